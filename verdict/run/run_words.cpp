#include "verdict/run/run_words.hpp"

#include <algorithm>
#include <array>

#include "io/text/layout.hpp"
#include "io/text/unit_text.hpp"
#include "io/values/goal_text.hpp"

namespace ackboard {
namespace {

struct Wording {
  Verdict verdict;
  std::string_view name, one, many;
};

// In the order of the sentence.
constexpr std::array kWordings{
    Wording{Verdict::meets, "meets", "passes", "pass"},
    Wording{Verdict::misses_as_expected, "misses_as_expected", "fails as expected", "fail as expected"},
    Wording{Verdict::misses, "misses", "fails", "fail"},
    Wording{Verdict::meets_unexpectedly, "meets_unexpectedly", "does not fail as expected",
            "do not fail as expected"},
    Wording{Verdict::inconclusive, "inconclusive", "is inconclusive", "are inconclusive"},
    Wording{Verdict::differs, "not_deterministic", "is not deterministic", "are not deterministic"},
    Wording{Verdict::faulty, "faulty", "hit an internal error", "hit an internal error"},
};

ExitStatus status_of_verdict(Verdict verdict) {
  switch (verdict) {
    case Verdict::meets:
    case Verdict::misses_as_expected:
      return ExitStatus::all_met;
    case Verdict::inconclusive:
      return ExitStatus::inconclusive;
    case Verdict::misses:
    case Verdict::meets_unexpectedly:
      return ExitStatus::goal_missed;
    case Verdict::differs:
    case Verdict::faulty:
      return ExitStatus::internal_fault;
  }
  return ExitStatus::internal_fault;
}

std::size_t count_of(const ScenarioResult& scenario, Verdict verdict) {
  return static_cast<std::size_t>(
      std::count_if(scenario.variants.begin(), scenario.variants.end(),
                    [&](const VariantResult& variant) { return verdict_of(variant) == verdict; }));
}

// A run without a fault says little about a design, so its verdict must not read like that of a test.
std::string faultless_words(const ScenarioResult& scenario) {
  const std::vector<VariantResult>& all = scenario.variants;
  const auto untested =
      static_cast<std::size_t>(std::count_if(all.begin(), all.end(), [](const VariantResult& each) {
        return !each.has_faults() && verdict_of(each) == Verdict::meets;
      }));
  if (untested == all.size()) return untested == 1 ? " without faults" : ", all without faults";
  return untested == 0 ? "" : "; " + std::to_string(untested) + " passed without faults";
}

}  // namespace

std::string_view name_of(Verdict verdict) {
  return std::find_if(kWordings.begin(), kWordings.end(),
                      [verdict](const Wording& wording) { return wording.verdict == verdict; })
      ->name;
}

bool is_fine(Verdict verdict) { return status_of_verdict(verdict) == ExitStatus::all_met; }

ExitStatus status_of(const ScenarioResult& scenario) {
  ExitStatus status = scenario.is_complete() ? ExitStatus::all_met : ExitStatus::interrupted;
  for (const VariantResult& variant : scenario.variants) {
    if (variant.is_for_comparison && verdict_of(variant) == Verdict::inconclusive) continue;
    status = worse(status, status_of_verdict(verdict_of(variant)));
  }
  return status;
}

std::string verdict_sentence(const ScenarioResult& scenario) {
  std::string sentence;
  // What needs attention comes first.
  for (const bool fine : {false, true}) {
    for (const Wording& wording : kWordings) {
      const std::size_t count = count_of(scenario, wording.verdict);
      if (count == 0 || is_fine(wording.verdict) != fine) continue;
      sentence += sentence.empty() ? counted(count, "variant") : ", " + std::to_string(count);
      sentence += " " + std::string(count == 1 ? wording.one : wording.many);
    }
  }
  if (scenario.is_complete()) return sentence + faultless_words(scenario) + ".";
  return "stopped after " + std::to_string(scenario.variants.size()) + " of " +
         counted(scenario.asked, "variant") + (sentence.empty() ? "" : "; " + sentence) + ".";
}

namespace {

std::string measured(const RunReport& report, std::string_view measure, std::string_view one,
                     std::string_view many) {
  const std::int64_t value = value_of(report, measure).value_or(0);
  return rounded_text(Quantity::count, value) + " " + std::string(value == 1 ? one : many);
}

}  // namespace

std::string judged_goal_text(const GoalResult& result) {
  return std::string(result.goal.measure->label) + " " + measure_text(result.goal, result.value) +
         " (goal: " + goal_phrase(result.goal) + ")";
}

std::string violation_text(const Goal& goal, std::optional<std::int64_t> value) {
  return std::string(goal.measure->label) + " is " + measure_text(goal, value) + ", expected " +
         goal_phrase(goal);
}

std::string outcomes_hint(const Goal& goal, const Board& board) {
  const ToldBy by = goal.measure->told_by;
  if (!board.has_undos || !board.outcomes.empty() || (by != ToldBy::half_done && by != ToldBy::unapplied))
    return {};
  return R"(If a compensated job may keep some of its effects, list the allowed end states under "outcomes".)";
}

std::string implied_goal_text(const Goal& goal) {
  if (!goal.is_implied) return {};
  const ImpliedGoal& implied = implied_goal_on(*goal.measure);
  std::string otherwise(implied.otherwise);
  const std::int64_t fewer = goal.least.value_or(1) - 1;
  if (const std::size_t at = otherwise.find("at least %"); at != std::string::npos)
    otherwise.replace(at, 10, fewer == 0 ? "any" : "at least " + std::to_string(fewer));
  return "This is a default goal: " + std::string(implied.reason) + ", unless the goals say otherwise (" +
         otherwise + ").";
}

namespace {

std::string missed_text(const RunReport& report) {
  std::string text;
  for (const GoalResult& result : report.goals) {
    if (!result.met) text += (text.empty() ? "" : "; ") + violation_text(result.goal, result.value);
  }
  return text;
}

std::string unexpected_text(const VariantResult& variant) {
  std::vector<std::string> expected;
  for (const MeasureKind* measure : missing_failures(variant)) expected.emplace_back(measure->label);
  if (expected.empty()) return "is expected to fail, but passes every goal";
  const std::string others = missed_text(variant.report);
  return "is expected to fail on " + listed(expected) + ", but " +
         (others.empty() ? "passes every goal" : "fails only on other goals: " + others);
}

std::string difference_text(const VariantResult& variant) {
  return "is not deterministic: it gave fingerprint " + hexadecimal(variant.report.fingerprint) +
         " and final random number " + hexadecimal(variant.report.unseed) + ", then " +
         hexadecimal(variant.repeat->fingerprint) + " and " + hexadecimal(variant.repeat->unseed);
}

}  // namespace

std::string internal_error_text(const std::string& fault) {
  return "hit an internal error (please report this bug): " + fault;
}

std::string attention_text(const VariantResult& variant) {
  switch (verdict_of(variant)) {
    case Verdict::misses:
      return "fails: " + missed_text(variant.report);
    case Verdict::meets_unexpectedly:
      return unexpected_text(variant);
    case Verdict::inconclusive:
      return "is inconclusive: " + listed(variant.doubts);
    case Verdict::differs:
      return difference_text(variant);
    case Verdict::faulty:
      return internal_error_text(variant.report.outcome.fault.empty() ? variant.repeat->outcome.fault
                                                                      : variant.report.outcome.fault);
    case Verdict::meets:
    case Verdict::misses_as_expected:
      return {};
  }
  return {};
}

namespace {

// In seconds where that is exact and easy to read: "300 s" rather than "5 min", as the table has it.
std::string moment_text(Duration since_start) {
  const bool in_seconds = since_start % 1s == Duration{} && since_start < 1h;
  return in_seconds ? std::to_string(since_start / 1s) + " s" : exact_text(since_start);
}

std::string ending_text(const VariantResult& variant) {
  const Outcome& outcome = variant.report.outcome;
  switch (outcome.ending) {
    case Ending::until:
      if (variant.until != kEndless) return moment_text(variant.until);
      return rounded_text(outcome.ended_at.time_since_epoch()) + ", the end of simulated time";
    case Ending::event_limit:
      return rounded_text(outcome.ended_at.time_since_epoch()) + ", after " + number_text(outcome.events) +
             " events";
    case Ending::drained:
      return rounded_text(outcome.ended_at.time_since_epoch()) + ", when no events were left";
  }
  return {};
}

std::string unsettled_text(const VariantResult& variant) {
  return "had not finished at " + ending_text(variant) + ": " +
         measured(variant.report, "deliveries", "delivery", "deliveries") + ", " +
         measured(variant.report, "effects", "effect", "effects");
}

// Of each goal that chance decided: how its value spreads over the seeds, and where it is worst.
std::vector<std::string> seed_notes(const VariantResult& variant, const std::string& subject) {
  std::vector<std::string> notes;
  for (std::size_t at = 0; at < variant.spreads.size(); ++at) {
    const GoalSpread& spread = variant.spreads[at];
    const GoalResult& result = variant.report.goals[at];
    if (!result.is_shown() || (spread.least == spread.most && spread.always_exists)) continue;
    std::string text = subject + ": " + std::string(result.goal.measure->label) + " is ";
    if (spread.least)
      text += measure_text(result.goal, spread.least) + " to " + measure_text(result.goal, spread.most);
    if (!spread.always_exists)
      text += (spread.least ? ", or " : "") + measure_text(result.goal, std::nullopt);
    text += " on " + number_text(variant.seeds) + " seeds; the goal fails on " +
            (spread.missed == 0 ? "none" : number_text(spread.missed)) + ". The worst is seed " +
            std::to_string(spread.worst_seed) + ": run it again with --seed " +
            std::to_string(spread.worst_seed) + ".";
    notes.push_back(std::move(text));
  }
  return notes;
}

}  // namespace

std::vector<std::string> variant_notes(const VariantResult& variant, const std::string& subject) {
  std::vector<std::string> notes = seed_notes(variant, subject);
  if (!is_settled(variant.report)) {
    notes.push_back(subject + " " + unsettled_text(variant) + ".");
  } else if (!value_of(variant.report, "drain_time") && verdict_of(variant) != Verdict::inconclusive) {
    notes.push_back(subject + " ended with messages left in a broker or an outbox.");
  }
  if (variant.repeat && verdict_of(variant) != Verdict::differs) {
    notes.push_back(subject + " ran twice, both with fingerprint " + hexadecimal(variant.report.fingerprint) +
                    " (a hash of all events).");
  }
  return notes;
}

std::string hosted_provider_line(const Board& board) {
  for (const Part& part : board.parts) {
    if (part.role != Role::consumer || part.kind->name != "payment_provider") continue;
    return "Provider " + in_quotes(part.drafted) +
           " hosts the handler, so a rollback undoes its charge, unlike a real charge.";
  }
  return {};
}

std::string hosted_provider_line(const Scenario& scenario) {
  for (const Variant& variant : scenario.variants) {
    if (std::string line = hosted_provider_line(variant.board); !line.empty()) return line;
  }
  return {};
}

std::string hosted_provider_line(const std::vector<std::string>& files) {
  if (files.empty()) return {};
  const std::string others = files.size() > 1 ? " and " + counted(files.size() - 1, "other file") : "";
  return "In " + printable(files.front()) + others +
         ", a provider hosts the handler, so a rollback undoes its charge, unlike a real charge.";
}

}  // namespace ackboard
