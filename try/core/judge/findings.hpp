// Judges the end state of a run: its operations at the provider, its messages, the effects that the user
// named, and its changes in the stores.
#pragma once

#include "try/core/compare/damage.hpp"
#include "try/core/judge/finding.hpp"

namespace ackboard::trial {

// The members after `finding` are those of TrialRow.
struct EndState {
  Differences differences;  // in the stores
  RunFinding finding{};
  std::set<DamagedPlace> damage{};
  std::map<DamagedPlace, Extent> extents{};
  bool lacks_only_messages = false, is_acceptable = false, looks_harmless = false,
       differs_only_in_dates = false;
};

// Leaves out the `known` damage.
EndState judge_end_state(const History& history, const Run& run, const std::set<DamagedPlace>& known = {});
RunFinding check_second_payment(const History& history, const Run& run);

std::string state_text(const std::string& name, const Job& job);

// Names the wrong values of a run. It is empty if the run has other damage too, such as a duplicate row.
std::set<std::string> only_wrong_values(const History& history, const Run& run);
// The first control run after this one, or else the last one before it. It may be null.
const Run* control_of(const History& history, const Run& run);
// A failure is inconclusive if its values are also wrong without a fault.
std::optional<Excuse> excuse_of_control(const History& history, const Run& run, const RunFinding& finding);

// Says so if the related payments changed no common row, because their races then show nothing.
void note_unshared_account(const History& history, TrialAnswer& answer);

}  // namespace ackboard::trial
