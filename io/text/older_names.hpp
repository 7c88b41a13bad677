// The names that some keys and words had in earlier releases. The reader translates them, so all other code
// knows only the manual's names. Reports for programs and solution codes keep the older names, because users
// have stored those and have scripts that read them.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "sim/measure_kind.hpp"

namespace ackboard {

enum class NameScope : std::uint8_t {
  part,     // a key of any part
  worker,   // a key of a worker, which also has the keys of any part
  measure,  // the name of a measure
  expect,   // the value of "expect", or its key
  word,     // a kind of part, or a choice
};

struct OlderName {
  std::string_view name, older;
  NameScope scope = NameScope::part;
};

std::span<const OlderName> older_names();

// Each function takes a name, or a dotted path that ends in one. It returns any other text unchanged.
std::string current_name(std::string_view path, NameScope scope);
std::string report_name(std::string_view path, NameScope scope);

std::string report_name(const MeasureKind& measure);

// Returns the scope of the keys of a part of this kind.
NameScope scope_of_part(std::string_view kind);

// Returns the measure that has this current or older name, or null.
inline const MeasureKind* measure_named(std::string_view name) {
  return find_measure_kind(current_name(name, NameScope::measure));
}

}  // namespace ackboard
