// A request to the mock provider and its response, apart from HTTP.
#pragma once

#include "try/core/job_ids.hpp"
#include "try/core/provider_rules.hpp"
#include "try/services/provider/fields.hpp"

namespace ackboard::trial {

struct ProviderRequest {
  std::string method;
  std::string path;  // without the query
  std::string body;
  std::string key;  // the idempotency key; empty if there is none
  std::string query{};
  Product product = Product::any;  // the API that the client expects
  std::string operation{};         // if more than the path tells it from others
  std::string account{};           // that a header selects
  JobId job = 0;                   // fills the placeholders of a response
  bool sets = false;               // it changes the object at its path, and creates none

  [[nodiscard]] bool is_lookup() const { return method == "GET" || method == "HEAD"; }
  [[nodiscard]] Fields parameters() const {
    Fields all = request_fields(body);
    if (!query.empty()) merge_fields(all, request_fields(query));
    return all;
  }
};

struct ProviderAnswer {
  int status = 200;
  std::string body;
  bool is_new = false;  // the request had an effect
  std::string id{};     // of the object that it created or changed
  bool is_replay = false, is_key_reused = false;
  std::string note{};  // a sentence for the trace
  std::vector<std::pair<std::string, std::string>> headers{};
  bool is_refusal = false;          // whatever the status says
  bool is_duplicate = false;        // a unique value was known
  bool is_for_other_route = false;  // it replays the response of another operation

  [[nodiscard]] bool has_failed() const { return status >= 400 || is_refusal; }
};

// An error in Stripe's format. `details` has further members, such as "code" and "param".
inline ProviderAnswer provider_error(int status, const std::string& message,
                                     Fields details = Fields::object()) {
  details.emplace("type", status >= 500 ? "api_error" : "invalid_request_error");
  details["message"] = message;
  ProviderAnswer answer{status, json_text({{"error", std::move(details)}})};
  answer.note = "The provider responds with status " + std::to_string(status) + ": " + message;
  return answer;
}

}  // namespace ackboard::trial
