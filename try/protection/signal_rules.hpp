// Which signals a trial may send: any to its own processes, and none to others.
#pragma once

#include "try/process/protection.hpp"

namespace ackboard::trial {

// Each process that the guard, or a guard inside its folder, has started belongs to the trial.
Ruling rule_on_signal(const SystemCall& call, const Caller& caller, const ProcessGuard& guard);

}  // namespace ackboard::trial
