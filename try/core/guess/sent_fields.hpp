// Flattens what a consumer sends into the columns of a row. A secret counts by its digest.
#pragma once

#include <functional>
#include <nlohmann/json.hpp>

#include "try/core/facts.hpp"

namespace ackboard::trial {

using Normalizer = std::function<std::string(const std::string&)>;
// `normalized` replaces IDs with placeholders, before a long value is shortened.
void add_sent_fields(Values& fields, const nlohmann::json& body, const Normalizer& normalized,
                     const std::string& name = "");

// Tells most values apart, and is too short to reveal one.
std::string field_digest(const std::string& value);

}  // namespace ackboard::trial
