// The responses after which a sender gives an event up, as --final-status lists them.
#pragma once

#include "try/trial.hpp"

namespace ackboard::trial {

struct FinalStatuses {
  explicit FinalStatuses(const TrialOptions& options);

  std::set<int> all;
  std::string error;  // in --final-status or --may-refuse
};

}  // namespace ackboard::trial
