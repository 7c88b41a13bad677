// The terms of a provider request: how much it moves, in which currency, and for whom.
#pragma once

#include "try/core/facts.hpp"
#include "try/services/provider/provider_request.hpp"

namespace ackboard::trial {

Values terms_of(const ProviderRequest& request);
// A confirmation or a capture names no amount, so it takes that of the object in its response.
void add_implied_terms(Values& terms, const ProviderAnswer& answer);
// Whether the path is that of a login, such as /oauth2/token or /installations/1/access_tokens.
bool is_login(const std::string& path);

}  // namespace ackboard::trial
