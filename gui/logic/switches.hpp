// What the player says about the switches of io/switches.
#pragma once

#include <string>
#include <string_view>

#include "io/switches/switches.hpp"

namespace ackboard {

// Both texts are untranslated. Precondition: the board has the switch.
std::string_view switch_meaning(Switch which, SwitchState state);
std::string_view switch_tooltip(Switch which);

// Why the board does not have the switch.
std::string no_switch_words(const Node& document, Switch which);

}  // namespace ackboard
