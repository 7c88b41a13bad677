// What the mock of a payment provider remembers and answers. No wires here: a request in, an answer out.
//
// A repeat gets the first answer, the same key with another request 422, unless its rules are others.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace ackboard::trial {

struct ProviderRequest {
  std::string method;
  std::string path;  // without what follows a question mark
  std::string body;
  std::string key;      // of the header Idempotency-Key; empty: none
  std::string about{};  // the digits of the job that its address names; empty: none
  std::string event{};  // that was sent for that job; the provider has the objects in it
};

struct ProviderAnswer {
  int status = 200;
  std::string body;
  bool is_new = false;  // something was done that had not been done before
  std::string id{};     // of what was made then
};

// Of keys, as a board's payment provider has them.
struct ProviderRules {
  bool knows_keys = true;         // else each request is a new one
  bool requires_key = false;      // without one nothing is done: 400
  bool compares_requests = true;  // else a known key gets the first answer, whatever is asked with it
  bool replays_errors = false;    // else a request that failed runs again
};

// Copies count on together, so that no id of a charge comes twice: people keep them, and know a charge by its
// id.
class ProviderBook {
 public:
  explicit ProviderBook(ProviderRules rules = {}, std::uint32_t last_id = 1000)
      : rules_(rules), last_id_(std::make_shared<std::uint32_t>(last_id)) {}

  ProviderAnswer answer(const ProviderRequest& request);
  // Charges nothing and returns 503. With `replays_errors`, a retry with the same key gets that error again.
  ProviderAnswer fail(const ProviderRequest& request);
  // The first request with this key still runs: 409, as Stripe and the IETF's draft have it.
  static ProviderAnswer busy();
  // Not the provider's own answer, which was made and is remembered: 504.
  static ProviderAnswer gateway_error();

 private:
  [[nodiscard]] ProviderAnswer look_up(const ProviderRequest& request) const;

  struct First {
    std::string request;
    ProviderAnswer answer;
  };
  ProviderRules rules_;
  std::map<std::string, First> by_key_;
  std::map<std::string, std::string> objects_;  // by path and id
  std::shared_ptr<std::uint32_t> last_id_;
};

// What kind of business a request does: its path without the ids in it. "/v1/charges" for
// "/v1/charges/ch_12/capture" is "/v1/charges/*/capture".
std::string operation_of(std::string_view path);

// It moves no money, and one more harms nobody: a payment intent is made that another of these confirms.
bool is_preparation(const std::string& operation, const std::vector<std::string>& operations);

}  // namespace ackboard::trial
