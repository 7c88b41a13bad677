// Paths such as data.object.id or items[0].sku, and the places of their values in a JSON text. A path may
// lead into a string that holds JSON, as the body of an event does.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace ackboard::trial {

// The strings and integers of a JSON text, by their paths. Other text has none.
std::map<std::string, std::string> values_by_path(const std::string& json);
// "items.0.sku" for "$.items[0].sku" or "/items/0/sku".
std::string plain_path(std::string path);
// The offset at which the text spells the value of that path. Nothing is returned if it has escapes.
std::optional<std::size_t> offset_of_value(const std::string& json, const std::string& path);

}  // namespace ackboard::trial
