#include "io/json/stored_values.hpp"

#include <algorithm>
#include <cmath>

namespace ackboard {

const Json& member_of(const Json& object, const char* name) {
  static const Json none;
  const auto found = object.find(name);
  return found == object.end() ? none : *found;
}

bool has_element(const Json& list, const Json& value) {
  return list.is_array() && std::find(list.begin(), list.end(), value) != list.end();
}

const Json* find_by(const Json& list, const char* member, const Json& value) {
  if (!list.is_array()) return nullptr;
  const auto found = std::find_if(list.begin(), list.end(), [&](const Json& each) {
    return each.is_object() && each.contains(member) && each[member] == value;
  });
  return found == list.end() ? nullptr : &*found;
}

std::optional<std::int64_t> amount_of_json(Unit unit, const Json& value) {
  if (value.is_boolean()) return value.get<bool>() ? 1 : 0;
  if (!value.is_number()) return std::nullopt;
  return std::llround(value.get<double>() * parts_of_unit(unit));
}

}  // namespace ackboard
