#include "cli/report/search_report.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "cli/problems.hpp"
#include "cli/run_json.hpp"
#include "cli/search_limits.hpp"
#include "cli/search_text.hpp"
#include "cli/shell_words.hpp"
#include "cli/verdict.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"
#include "io/values/goal_text.hpp"
#include "io/values/value_text.hpp"

namespace ackboard {
namespace {

std::string joined_sentences(const std::vector<std::string>& sentences) {
  std::string text;
  for (const std::string& sentence : sentences) text += (text.empty() ? "" : " ") + sentence;
  return text;
}

// A search that found a violation before it was stopped is unfinished too, because it may have missed others.
bool is_unfinished(const VariantSearch& search) {
  // No search gets to the end of a run that never finishes, so its violation is the whole result.
  return !search.result.exhausted && (!search.result.endless || search.broken.empty());
}

std::string why_unfinished(const VariantSearch& search, const ScenarioSearch& whole) {
  if (search.result.endless) return R"(one run never ends; add "until")";
  if (search.result.out_of_memory) return "it ran out of memory";
  if (search.result.reached_limit && whole.most_schedules)
    return "it reached --max-schedules " + std::to_string(*whole.most_schedules);
  if (whole.end == SearchEnd::interrupted || whole.budget.empty()) return "it was interrupted";
  return "it used up its share of --budget " + whole.budget;
}

// Searches the variant again with the same options, and with no more faults than its counterexamples need.
std::string search_command_for(const std::string& file, const VariantSearch& search,
                               const ScenarioSearch& whole, const SearchArguments& arguments) {
  std::string command =
      replay_command(file, search.variant->name, whole.options.seed, arguments.read.set, kSearchCommand);
  if (command.empty()) return command;
  std::size_t faults = search.broken.empty() ? arguments.most_faults : 1;
  for (const BrokenGoal& broken : search.broken) faults = std::max(faults, broken.found.fault_count());
  command += " --faults " + std::to_string(std::min<std::size_t>(faults, arguments.most_faults));
  if (arguments.kinds_together.empty()) {
    std::string kinds;
    for (const FaultKind* kind : arguments.kinds)
      kinds += (kinds.empty() ? "" : ",") + std::string(kind->name);
    command += " --kinds " + kinds;
  }
  if (const auto outage = arguments.restart_after)
    command += " --restart-after " + (*outage == kEndless ? "never" : shell_word(exact_text(*outage)));
  if (arguments.keeps_faults) command += " --with-faults";
  if (arguments.most_schedules) command += " --max-schedules " + std::to_string(*arguments.most_schedules);
  return command;
}

bool is_break_of(const BrokenGoal& broken, const Goal& goal) {
  return broken.goal && broken.goal->measure == goal.measure && broken.goal->is_implied == goal.is_implied;
}

const BrokenGoal* break_of(const VariantSearch& search, const Goal& goal) {
  const auto found = std::find_if(search.broken.begin(), search.broken.end(),
                                  [&goal](const BrokenGoal& each) { return is_break_of(each, goal); });
  return found == search.broken.end() ? nullptr : &*found;
}

// A goal has a value only if a counterexample violates it. `variant` is that of the file: if the search added
// jobs, its own copy has fewer goals, which must not look removed.
VariantResult result_of_search(const Variant& variant, const VariantSearch& search,
                               const ScenarioSearch& whole) {
  VariantResult result;
  result.name = variant.name;
  result.label = variant.label;
  result.doubts = search.doubts;
  if (is_unfinished(search))
    result.doubts.push_back("the search did not finish: " + why_unfinished(search, whole));
  result.report.met = search.broken.empty();
  result.report.outcome.fault = search.result.out_of_memory ? "out of memory" : search.result.fault;
  for (const Goal& goal : variant.goals) {
    const BrokenGoal* broken = break_of(search, goal);
    result.report.goals.push_back(broken == nullptr
                                      ? GoalResult{goal, {}, true}
                                      : GoalResult{broken->goal.value_or(goal), broken->value, false});
  }
  for (const Fault& fault : variant.board.faults) result.conditions.faults.push_back(fault_text(fault));
  result.stated = variant.assume;
  result.assumed = with_defaults(variant.assume, variant.board);
  return result;
}

std::string violation_words(const BrokenGoal& broken, const Board& board) {
  std::string text = "The run never finishes";
  if (broken.goal)
    text = broken.is_counted ? judged_goal_text({*broken.goal, broken.value, false})
                             : goal_words(broken) + " is violated";
  const std::size_t faults = broken.found.fault_count();
  if (faults == 0) return text + (board.faults.empty() ? " without any fault" : " without an added fault");
  return text + " after " + (faults == 1 ? "one fault" : counted(faults, "fault"));
}

void add_counterexample(Check& check, const BrokenGoal& broken, const VariantSearch& search) {
  check.outcome = Check::Outcome::failed;
  check.message = violation_words(broken, search.variant->board);
  if (search.variant == search.with_more_jobs.get())
    check.message += ", with " + counted(search.variant->board.jobs, "job") + " at once";
  check.faults = broken.faults;
  check.fault_count = broken.found.fault_count();
  check.cause = joined_sentences(broken.causes);
  if (search.fix) check.fix = joined_sentences(fix_sentences(*search.fix));
}

// A goal that an unfinished search has not violated gets no check, because it did not pass either.
std::vector<Check> checks_of_goals(const Variant& variant, const VariantSearch& search,
                                   const VariantResult& result) {
  std::vector<Check> checks;
  for (const GoalResult& each : result.report.goals) {
    if (!each.is_shown() || (each.met && is_unfinished(search))) continue;
    const MeasureKind& measure = *each.goal.measure;
    checks.push_back({.name = std::string(measure.label) + ": " + goal_phrase(each.goal),
                      .place = place_of_goal(variant, measure.name),
                      .measure = &measure});
    if (const BrokenGoal* broken = break_of(search, each.goal))
      add_counterexample(checks.back(), *broken, search);
  }
  // The search can also violate a goal that it added itself.
  for (const BrokenGoal& broken : search.broken) {
    const auto is_broken = [&broken](const Goal& goal) { return is_break_of(broken, goal); };
    if (std::any_of(variant.goals.begin(), variant.goals.end(), is_broken)) continue;
    checks.push_back({.name = goal_words(broken), .place = place_of_goal(variant, {})});
    add_counterexample(checks.back(), broken, search);
  }
  return checks;
}

std::vector<Check> checks_of_search(const Variant& variant, const VariantSearch& search,
                                    const ScenarioSearch& whole, const VariantResult& result) {
  std::vector<Check> checks = checks_of_goals(variant, search, result);
  const auto add = [&](const char* name, Check::Outcome outcome, std::string message) {
    checks.push_back({.name = name,
                      .outcome = outcome,
                      .message = std::move(message),
                      .place = place_of_goal(variant, {})});
  };
  if (!search.result.fault.empty())
    add("Runs without an internal error", Check::Outcome::faulty, attention_text(result));
  if (is_unfinished(search)) {
    add("The search finishes", Check::Outcome::faulty,
        "The search did not finish: " + why_unfinished(search, whole));
    checks.back().is_unfinished = true;
  } else if (conclusion_of(search) == Conclusion::inconclusive) {
    add("Is conclusive", Check::Outcome::failed, attention_text(result));
  }
  return checks;
}

std::string outcome_of_search(const VariantSearch& search, const ScenarioSearch& whole) {
  const Conclusion conclusion = conclusion_of(search);
  if (conclusion == Conclusion::fail) return verdict_words(search, whole);
  const std::string tried = tried_schedules_text(search.result);
  if (conclusion != Conclusion::pass) return "is inconclusive" + (tried.empty() ? "" : " after " + tried);
  const std::uint64_t timings = search.result.timings.safe;
  return verdict_words(search, whole) +
         (timings == 0 ? "" : ", and " + number_text(timings) + " races and other timings");
}

ReportedVariant reported_variant(const Variant& of_file, const VariantSearch& search,
                                 const ScenarioSearch& whole, const Json& json) {
  ReportedVariant variant{.result = result_of_search(of_file, search, whole),
                          .checks = {},
                          .implied_goals = implied_goals_of(of_file.board),
                          .is_unfinished = is_unfinished(search),
                          .search = json,
                          .search_outcome = outcome_of_search(search, whole)};
  variant.checks = checks_of_search(of_file, search, whole, variant.result);
  if (conclusion_of(search) != Conclusion::pass) return variant;
  for (const Json& margin : json.value("margins", Json::array())) variant.margins.push_back(margin);
  return variant;
}

Json searched_variant_json(const ReportedVariant& variant, const Variant& searched) {
  const VariantResult& result = variant.result;
  Json goals = goals_json(result.report);
  for (Json& goal : goals) {
    if (variant.is_unfinished && goal["met"] == true) goal["met"] = nullptr;
    for (const Check& check : variant.checks) {
      if (check.fault_count && check.measure != nullptr && goal["met"] == false &&
          goal["measure"] == check.measure->name)
        goal["fault_count"] = *check.fault_count;
    }
  }
  Json faults = Json::array();
  for (std::size_t at = 0; at < result.conditions.faults.size(); ++at)
    faults.push_back({{"place", "faults." + std::to_string(at)}, {"fault", result.conditions.faults[at]}});
  Json json = {{"name", result.name},
               {"label", result.title()},
               {"met", result.report.met && variant.is_unfinished ? Json() : Json(result.report.met)},
               {"verdict", verdict_name(variant)},
               {"inconclusive_because", result.doubts},
               {"expect", searched.search_expects_miss ? "miss" : "meet"},
               {"goals", std::move(goals)},
               {"faults", std::move(faults)}};
  add_assumptions_json(json, result);
  json["failures"] = failures_json(variant.checks);
  json["search"] = variant.search;
  return json;
}

}  // namespace

ReportedFile reported_search(const ScenarioFile& file, const FileSearch& searched, const Json& json,
                             const SearchArguments& arguments) {
  const ScenarioSearch& search = searched.result();
  ReportedFile reported{
      .file = file.file, .name = file.name, .status = status_of(search), .scenario = search.name};
  reported.is_skipped = search.variants.empty();
  if (!reported.is_skipped) reported.limits = limits_of_search(search);
  Json variants = Json::array();
  for (std::size_t at = 0; at < search.variants.size(); ++at) {
    const VariantSearch& each = search.variants[at];
    ReportedVariant variant = reported_variant(searched.variants()[at], each, search, json["variants"][at]);
    for (Check& check : variant.checks) {
      check.seed = search.options.seed;
      check.limits = joined_sentences(reported.limits);
      if (check.outcome != Check::Outcome::passed)
        check.replay = search_command_for(file.file, each, search, arguments);
    }
    variants.push_back(searched_variant_json(variant, searched.variants()[at]));
    reported.variants.push_back(std::move(variant));
  }
  reported.json = file_element(json, reported.status);
  reported.json["variants"] = std::move(variants);
  reported.json["limits"] = reported.limits;
  reported.json["notes"] = notes_json(file.scenario->notes);
  return reported;
}

}  // namespace ackboard
