// The steps of a run that show a cause, in a few words each.
#pragma once

#include "try/trial.hpp"

namespace ackboard::trial {

// The kinds of step that a rule names. The faults of the run are always among them.
using EventKinds = unsigned;
namespace shown {
inline constexpr EventKinds kDeliveries = 1,  // with their acknowledgments
    kReads = 2,
                            kWrites = 4,  // with their commits
    kCalls = 8,                           // to the provider or another API
    kSends = 16,                          // mails and messages
    kAllButReads = kDeliveries | kWrites | kCalls | kSends;
}  // namespace shown

// Only the payments that the faults hit or damaged count. A burst has no trace, and so no events.
std::vector<std::string> events_of_run(const TrialRow& row, EventKinds kinds);

}  // namespace ackboard::trial
