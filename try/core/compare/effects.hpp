// Reads the output of --effects, --effect and --state, and compares it with the fault-free run. All of these
// functions are pure.
#pragma once

#include "try/core/history.hpp"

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
// The value of a text that is one number. An empty text, such as the sum of no rows, is 0.
std::optional<double> number_in(std::string_view text);
std::string number_text(double number);

// What the command last printed for the job, in a form that can be compared. Empty if it printed nothing.
std::map<std::string, std::string> reading_of(const EffectCommand& command, const Run& run, const Job& job);

std::vector<Effect> effects_of(const TrialOptions& options, const Run& fault_free);
// 1 if the job has the effect as it does without faults, 0 if it lacks it, and more for a duplicate.
std::uint32_t times_of(const Effect& effect, const Baseline& baseline, const Run& run, const Job& job);
// How much a total should have changed in this run.
double expected_total(const Effect& effect, const Run& run);

}  // namespace ackboard::trial
