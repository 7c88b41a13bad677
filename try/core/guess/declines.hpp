// Judges a payment whose charge the provider declines for good. The consumer may retry it, drop it or record
// the failure. It must not make the business changes that follow a successful charge.
#pragma once

#include "try/core/guess/place_comparison.hpp"

namespace ackboard::trial {

struct UnpaidChanges {
  Differences in_stores;
  std::vector<std::string> operations;  // at the provider
  std::vector<const Effect*> effects;   // that the user named
};

UnpaidChanges unpaid_changes(const History& history, const Run& run, const Job& declined);

}  // namespace ackboard::trial
