// Finds the idempotency key of a request.
#pragma once

#include "try/core/net/http_request.hpp"
#include "try/services/mock/api_rules.hpp"

namespace ackboard::trial {

struct RequestKey {
  std::string value;  // empty if the request has none
  KeyPlace place{};   // with the name that the request uses
};

// Returns the key at the first of the rules' places that has one.
RequestKey key_in(const HttpRequest& request, const ApiRules& rules);
// "the header Idempotency-Key".
std::string key_place_text(const KeyPlace& place);

}  // namespace ackboard::trial
