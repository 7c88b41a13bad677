#include "try/sources/kafka/offers.hpp"

#include <array>

namespace ackboard::trial::kafka {
namespace {

struct RefusedApi {
  int key, newest;
  const char* error;
};

// These are offered too. Otherwise a client that needs one would send nothing, and the trial could only time
// out.
constexpr std::array kRefusedApis{
    RefusedApi{17, 1, "your consumer uses SASL. Set security.protocol to PLAINTEXT for the trial"},
    RefusedApi{76, 1, "your consumer uses a share group. Ackboard supports only consumer groups"},
    RefusedApi{88, 0,
               "your consumer uses group.protocol=streams. Ackboard supports only classic and consumer"}};

}  // namespace

// A client that asks in a newer version learns only the versions in which it may ask again (KIP-511).
Fields offered_versions(bool is_understood) {
  Fields response = object_with("error", is_understood ? 0 : kUnsupportedVersion);
  for (const Api& api : apis()) {
    if (is_understood || api.key == ApiKey::api_versions)
      response["apis"].push_back(
          {{"key", static_cast<int>(api.key)}, {"oldest", api.oldest}, {"newest", api.newest}});
  }
  for (const RefusedApi& api : kRefusedApis) {
    if (is_understood) response["apis"].push_back({{"key", api.key}, {"newest", api.newest}});
  }
  return response;
}

std::string unknown_request_error(int key, int version) {
  for (const RefusedApi& api : kRefusedApis) {
    if (api.key == key) return api.error;
  }
  return "your consumer sent version " + std::to_string(version) + " of the Kafka request with API key " +
         std::to_string(key) +
         ", which Ackboard does not offer. Let the client negotiate versions or set it to "
         "Kafka 2.1, and turn off administrative requests";
}

}  // namespace ackboard::trial::kafka
