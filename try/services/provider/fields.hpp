// The parameters of a request and the fields of an object, as JSON.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

namespace ackboard::trial {

using Fields = nlohmann::json;

// Reads a JSON object, or a form such as "amount=999&items[0][price]=p", whose values get Stripe's types.
Fields request_fields(const std::string& text);

// Null if `object` is no object or lacks the member.
const Fields& field_at(const Fields& object, std::string_view name);
// The same for a path such as "metadata.order".
Fields field_along(Fields value, const std::string& path);
// A string without its quotes, nothing for null, and JSON for any other value.
std::string plain_text(const Fields& value);
std::string text_at(const Fields& object, const std::string& name);
std::string json_text(const Fields& value);

// Objects are merged member by member. Any other value replaces the old one, and null is kept as a value.
void merge_fields(Fields& into, const Fields& changes);

}  // namespace ackboard::trial
