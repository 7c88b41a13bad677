#include "cli/report/report.hpp"

#include <algorithm>
#include <string_view>

#include "cli/search.hpp"
#include "cli/shell_words.hpp"
#include "cli/verdict.hpp"
#include "cli/verified_fix.hpp"
#include "io/text/quoted_text.hpp"
#include "io/values/goal_text.hpp"

namespace ackboard {
namespace {

// With more, the trace of a run takes gigabytes, and its story minutes.
constexpr std::uint32_t kMostToldJobs = 20'000;

std::string cause_of_miss(const Variant& variant, const Goal& goal, std::uint64_t seed) {
  if (variant.board.jobs > kMostToldJobs) return {};
  BrokenGoal broken;
  broken.goal = goal;
  SearchOptions options;
  options.seed = seed;
  explain_break(variant, options, broken);
  return broken.causes.empty() ? std::string() : broken.causes.front();
}

Check check_of_goal(const Variant& variant, const VariantResult& result, std::size_t at, std::uint64_t seed) {
  const GoalResult& goal = result.report.goals[at];
  Check check;
  check.name = std::string(goal.goal.measure->label) + ": " + goal_phrase(goal.goal);
  check.message = judged_goal_text(goal);
  check.place = place_of_goal(variant, goal.goal.measure->name);
  check.measure = goal.goal.measure;
  check.seed = at < result.spreads.size() ? result.spreads[at].worst_seed : seed;
  if (goal.met || result.expect_miss) return check;
  check.outcome = Check::Outcome::failed;
  check.cause = cause_of_miss(variant, goal.goal, *check.seed);
  if (result.fix) {
    for (const std::string& sentence : fix_sentences(*result.fix))
      check.fix += (check.fix.empty() ? "" : " ") + sentence;
  }
  return check;
}

// What no goal says: that a variant proves nothing, or does not miss what it should.
std::optional<Check> check_besides(const Variant& variant, const VariantResult& result, std::uint64_t seed) {
  const Verdict verdict = verdict_of(result);
  if (verdict == Verdict::meets || verdict == Verdict::misses) return std::nullopt;
  Check check;
  check.name = verdict == Verdict::inconclusive ? "Is conclusive"
               : result.expect_miss             ? "Fails as expected"
                                                : "Runs without an internal error";
  check.message = attention_text(result);
  check.seed = seed;
  check.place = place_of_goal(variant, {});
  if (verdict == Verdict::differs || verdict == Verdict::faulty) {
    check.outcome = Check::Outcome::faulty;
  } else if (!is_fine(verdict)) {
    check.outcome = Check::Outcome::failed;
  }
  return check;
}

}  // namespace

Place place_of_goal(const Variant& variant, std::string_view measure) {
  const Node* goals = variant.document.find("goals");
  if (goals == nullptr) return {};
  const Node* goal = goals->find(measure);
  return goal != nullptr ? goal->place : goals->place;
}

std::vector<Goal> implied_goals_of(const Board& board) {
  std::vector<Goal> goals;
  add_implied_goals(goals, board);
  return goals;
}

std::string_view verdict_name(const ReportedVariant& variant) {
  const Verdict verdict = verdict_of(variant.result);
  return variant.is_unfinished && verdict == Verdict::inconclusive ? "incomplete" : name_of(verdict);
}

std::vector<std::string> margin_sentences(const ReportedVariant& variant) {
  std::vector<std::string> sentences;
  for (const Json& margin : variant.margins) sentences.push_back(margin.value("text", ""));
  return sentences;
}

bool Report::is_all_skipped() const {
  return !files.empty() &&
         std::all_of(files.begin(), files.end(), [](const ReportedFile& file) { return file.is_skipped; });
}

bool Report::has_unfinished_search() const {
  return std::any_of(files.begin(), files.end(), [](const ReportedFile& file) {
    return std::any_of(file.variants.begin(), file.variants.end(),
                       [](const ReportedVariant& variant) { return variant.is_unfinished; });
  });
}

Json file_element(Json document, ExitStatus status) {
  document.erase("schema_version");
  document.erase("engine");
  Json json = {{"file", document["file"]}, {"status", static_cast<int>(status)}};
  json.update(document);
  return json;
}

Json failures_json(const std::vector<Check>& checks) {
  Json failures = Json::array();
  for (const Check& check : checks) {
    if (check.outcome == Check::Outcome::passed) continue;
    failures.push_back({{"check", check.name},
                        {"message", check.message},
                        {"cause", check.cause.empty() ? Json() : Json(check.cause)},
                        {"line", check.place.line > 0 ? Json(check.place.line) : Json()},
                        {"replay", check.replay.empty() ? Json() : Json(check.replay)}});
    if (!check.faults.empty()) failures.back()["faults"] = check.faults;
  }
  return failures;
}

std::vector<Check> checks_of(const Variant& variant, const VariantResult& result, std::uint64_t seed,
                             const Replay& replay) {
  std::vector<Check> checks;
  for (std::size_t at = 0; at < result.report.goals.size(); ++at) {
    if (result.report.goals[at].is_shown()) checks.push_back(check_of_goal(variant, result, at, seed));
  }
  if (auto besides = check_besides(variant, result, seed)) checks.push_back(std::move(*besides));
  for (Check& check : checks) {
    if (check.outcome != Check::Outcome::passed)
      check.replay = replay_command(replay.file, variant.name, check.seed.value_or(seed), replay.set);
  }
  return checks;
}

std::vector<Check> checks_of_problems(const ReportedFile& file) {
  std::vector<Check> checks;
  for (const Problem& problem : file.problems) {
    std::string message = problem.path.empty() ? problem.message : problem.path + ": " + problem.message;
    if (!problem.nearest.empty()) message += " Did you mean " + problem.nearest + "?";
    checks.push_back({.name = "Is a valid scenario",
                      .outcome = Check::Outcome::faulty,
                      .message = std::move(message),
                      .place = problem.place});
  }
  return checks;
}

std::vector<FailedCheck> failed_checks(const Report& report) {
  std::vector<FailedCheck> failed;
  for (const ReportedFile& file : report.files) {
    for (Check& check : checks_of_problems(file)) failed.push_back({&file, nullptr, std::move(check)});
    for (const ReportedVariant& variant : file.variants) {
      for (const Check& check : variant.checks) {
        if (check.outcome != Check::Outcome::passed) failed.push_back({&file, &variant, check});
      }
    }
  }
  return failed;
}

std::string sentence_of(const Check& check) {
  const bool has_end = check.message.ends_with('.') || check.message.ends_with('?');
  if (!check.regression.empty()) return check.message + "; regression: " + check.regression + '.';
  return has_end ? check.message : check.message + '.';
}

std::string counterexample_of(const Check& check) {
  std::string text;
  for (const std::string& fault : check.faults) text += (text.empty() ? "" : "; and ") + fault;
  return text.empty() ? text : text + '.';
}

std::string details_of(const Check& check) {
  std::string text = printable(sentence_of(check));
  const auto add = [&text](const char* label, const std::string& value) {
    if (!value.empty()) text += std::string("\n") + label + printable(value);
  };
  add("Counterexample: ", counterexample_of(check));
  add("Cause: ", check.cause);
  add("Fix: ", check.fix);
  add("Seed: ", check.seed ? std::to_string(*check.seed) : "");
  add("Reproduce: ", check.replay);
  add("Limits: ", check.limits);
  return text;
}

}  // namespace ackboard
