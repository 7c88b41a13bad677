// The languages that the player speaks: a catalog each (gui/texts/*.po), which translates what say() is
// given.
#pragma once

#include <string_view>
#include <vector>

#include "io/text/say.hpp"

namespace ackboard {

// The codes of all languages that there are, "en" first.
std::vector<std::string_view> languages();
// By a code or by what a system calls its own: "id", "id_ID.UTF-8". False, and English, if there is no such
// catalog. What is said already stays as it was.
bool use_language(std::string_view wanted);
bool is_translated(std::string_view english);

}  // namespace ackboard
