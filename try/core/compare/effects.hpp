// Reads the output of --effects, --effect and --state, and compares it with the fault-free run. All of these
// functions are pure.
#pragma once

#include "try/core/history.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {

struct EffectCommand {
  std::string option, name, script;  // --effects has no name

  [[nodiscard]] bool is_state() const { return option == "state"; }
  // "--effects", "--effect credit".
  [[nodiscard]] std::string title() const { return "--" + option + (name.empty() ? "" : " " + name); }
};

std::vector<EffectCommand> effect_commands(const TrialOptions& options);

// Stores a line that names the job. Returns false if the line should have a count and has none.
bool record_line(const EffectCommand& command, const std::string& line, Job& job);
void forget_lines(const EffectCommand& command, Job& job);
// What the command last printed for the job, in a form that can be compared. Empty if it printed nothing.
std::map<std::string, std::string> reading_of(const EffectCommand& command, const Run& run, const Job& job);

std::vector<Effect> effects_of(const TrialOptions& options, const Run& fault_free);
// 1 if the job has the effect as it does without faults, 0 if it lacks it, and more for a duplicate.
std::uint32_t times_of(const Effect& effect, const Baseline& baseline, const Run& run, const Job& job);
// Whether a job that should not have the effect has it.
bool has_named_effect(const History& history, const Effect& effect, const Run& run, const Job& job);
// How much a total should have changed in this run.
double expected_total(const Effect& effect, const Run& run);

// The payment's operations without faults, from the first one that the declined payment lacks.
std::vector<std::string> operations_from_decline(const History& history, const Job& job);
// The effects that follow a successful charge, and that the declined payment has too. With
// `may_record_failure` a count is left out, because it may include the row that records the failure.
std::vector<const Effect*> unpaid_effects(const History& history, const Run& run, const Job& declined,
                                          bool may_record_failure);

}  // namespace ackboard::trial
