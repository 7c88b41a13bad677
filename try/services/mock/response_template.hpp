// Fills the placeholders in the responses of a response file.
#pragma once

#include <functional>

#include "try/services/mock/api_rules.hpp"
#include "try/services/provider/provider_request.hpp"

namespace ackboard::trial {

// Gives the value of a placeholder's name, or nothing for other text in braces.
using Placeholders = std::function<std::optional<Fields>(const std::string&)>;

// All but {created}. The result refers to `request`.
Placeholders placeholders_of(const ProviderRequest& request, std::string new_id);
std::string filled_text(const std::string& text, const Placeholders& value_of);
// Sets the parts of `answer` that the response has. `adjust` can change a JSON body before it is written.
void apply_response(const MockResponse& response, const Placeholders& value_of, ProviderAnswer& answer,
                    const std::function<void(Fields&)>& adjust = {});
// The response to a request that the API does not execute. Its status may still be 200.
ProviderAnswer refusal_from(const MockResponse& response, const ProviderRequest& request, std::string id);
// Merges a JSON template into the body of a success.
void add_to_body(const std::string& json, const ProviderRequest& request, ProviderAnswer& answer);

}  // namespace ackboard::trial
