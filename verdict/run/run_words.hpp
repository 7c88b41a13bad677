// What the results mean: for each variant, for the scenario, and for the exit status.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "verdict/exit_status.hpp"
#include "verdict/run/scenario_run.hpp"
#include "verdict/run_doubts.hpp"

namespace ackboard {

// As in JSON: meets, misses_as_expected, ...
std::string_view name_of(Verdict verdict);

// Verdicts that need no attention.
bool is_fine(Verdict verdict);

ExitStatus status_of(const ScenarioResult& scenario);

// "1 variant passes, 1 fails as expected."
std::string verdict_sentence(const ScenarioResult& scenario);

// "Duplicates 200 (goal: none)".
std::string judged_goal_text(const GoalResult& result);

std::string internal_error_text(const std::string& fault);

// Why a variant needs attention, without its name and a point; empty: it does not.
std::string attention_text(const VariantResult& variant);

// "Duplicates is 200, expected none".
std::string violation_text(const Goal& goal, std::optional<std::int64_t> value);

// Why a goal that the file does not state applies, and how to relax it. Empty for a stated goal.
std::string implied_goal_text(const Goal& goal);

// A compensated job may be meant to keep some effects. If a violation of this goal can come from that,
// returns the sentence that says how to allow it.
std::string outcomes_hint(const Goal& goal, const Board& board);

// Sentences about a variant that its column cannot show: the spread over seeds, that the run did not finish,
// that two runs agreed. `subject` is how they begin.
std::vector<std::string> variant_notes(const VariantResult& variant, const std::string& subject);

// One line that says that a rollback undoes a charge on this board. Empty unless a provider hosts a handler.
std::string hosted_provider_line(const Board& board);
std::string hosted_provider_line(const Scenario& scenario);  // of the first variant that has one

// The same line once for these files. Empty if there are none.
std::string hosted_provider_line(const std::vector<std::string>& files);

}  // namespace ackboard
