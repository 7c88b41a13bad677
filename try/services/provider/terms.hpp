// The terms of a provider request: how much it moves, in which currency, and for whom.
#pragma once

#include "try/core/facts.hpp"
#include "try/services/provider/provider_request.hpp"

namespace ackboard::trial {

Values terms_of(const ProviderRequest& request);
// Records the terms for their object. A confirmation or a capture gets all that earlier requests gave it.
void carry_terms(Values& terms, Values& of_object);
// Whether the path is that of a login, such as /oauth2/token or /installations/1/access_tokens.
bool is_login(const std::string& path);

}  // namespace ackboard::trial
