// Checks of Ackboard's own invariants. They stay on in release builds.
#pragma once

#include <stdexcept>

namespace ackboard::trial {

// Throws std::logic_error, which the command reports as a bug in Ackboard. Check only what no consumer and no
// input can make false.
inline void require(bool holds, const char* violation) {
  if (!holds) throw std::logic_error(violation);
}

}  // namespace ackboard::trial
