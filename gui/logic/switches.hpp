// The switches of a handler: one thing about it that is on or off, and what differs between the two is the
// lesson.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "io/document/document.hpp"
#include "io/switches/switch_request.hpp"

namespace ackboard {

struct SwitchWords {
  std::string_view name;
  std::string_view on, off;  // what that means
  std::string_view hint;
};
const SwitchWords& words_of(Switch which);
// "ID check on".
std::string position_words(Switch which, bool on);

// All of them take the value of the member "handler", as those of handler_edit.hpp do. Nothing: the handler
// has no such thing.
std::optional<bool> is_on(const Node& handler, Switch which);
Node switched(const Node& handler, Switch which, bool on);

}  // namespace ackboard
