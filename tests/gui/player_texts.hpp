// Every text that the player says, as it is found in its sources, in the library's and in the declarations.
#pragma once

#include <map>
#include <string>

namespace ackboard {

// Each with its form for many; empty: it has none.
using Texts = std::map<std::string, std::string>;
const Texts& all_texts();

}  // namespace ackboard
