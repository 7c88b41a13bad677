// Finds the rules for a request. The user's file wins over the API's file in apis/, and that one wins over
// apis/default.jsonc. Within a file, the first route that fits wins over the host's rules.
#pragma once

#include "try/services/mock/api_rules.hpp"
#include "try/services/provider/provider_request.hpp"

namespace ackboard::trial {

const ApiFile& default_api();
const ApiFile& api_of(Product product);
// Returns nullptr for an unknown host.
const ApiFile* api_at(const std::string& host);

// Returns nullptr if no route fits.
const MockRoute* route_for(const ApiFile& file, const ProviderRequest& request);
// A later file wins. A null pointer is skipped.
ApiRules rules_for(const ProviderRequest& request, std::initializer_list<const ApiFile*> files);

}  // namespace ackboard::trial
