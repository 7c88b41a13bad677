// Without a contract, names decide whether a deviation is a failure or a question. They never excuse one, so
// a wrong word here cannot cause a pass.
#pragma once

#include "try/core/compare/deviation.hpp"
#include "try/core/history.hpp"

namespace ackboard::trial {

bool may_be_harmless(const History& history, const Deviation& deviation);

}  // namespace ackboard::trial
