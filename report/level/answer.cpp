#include "report/level/answer.hpp"

#include <algorithm>

#include "io/text/older_names.hpp"
#include "io/text/unit_text.hpp"
#include "io/values/goal_text.hpp"
#include "levels/level/board_code.hpp"
#include "levels/level/card_words.hpp"
#include "levels/level/coverage_words.hpp"
#include "levels/level/path.hpp"
#include "report/json/run_json.hpp"
#include "report/level/level_output.hpp"
#include "report/text/comparison.hpp"
#include "report/text/result_text.hpp"
#include "verdict/run/run_words.hpp"
#include "verdict/search/search_words.hpp"

namespace ackboard {

namespace {

std::string table_text(const AnswerResult& result, const Style& style) {
  ScenarioResult scenario{result.level->name, {}, result.level->seed, 1, {}};
  VariantResult variant;
  variant.name = "Your board";
  variant.report = result.judgement.report;
  scenario.variants.push_back(std::move(variant));
  return comparison_text(comparison_of(scenario), style);
}

std::string changes_text(const AnswerResult& result, const Style& style) {
  const std::vector<std::string> words = change_words(*result.level, result.answer.changes, KeyNames::manual);
  if (words.empty()) return paragraph("", "You changed nothing.", style.columns);
  std::string text = "Your changes:\n";
  for (const std::string& each : words) text += paragraph("  ", printable(each), style.columns);
  return text;
}

std::string goals_words(const AnswerResult& result) {
  if (!result.judgement.report.met) return "Your board fails a goal";
  if (result.judgement.stars[Star::goals]) return "Your board meets all goals";
  std::string words = dodged_words(*result.answer.variant, result.judgement.dodged);
  words.pop_back();  // its point
  return words;
}

std::uint64_t single_faults_tried(const SearchResult& result) {
  return result.depths.size() > 1 ? result.depths[1].schedules : 0;
}

std::string faults_words(const AnswerResult& result) {
  const VariantSearch* faults = result.faults();
  if (faults == nullptr) return "Not tested, because this star needs the first one";
  if (!faults->broken.empty()) return "One additional fault violates a goal";
  if (!holds(faults->result)) return "The fault search did not finish";
  return "Your board meets them under any one " + fault_kinds_words(result.level->lesson.fault_kinds) + " (" +
         number_text(single_faults_tried(faults->result)) + " single faults)";
}

std::string par_words(const AnswerResult& result) {
  const Judgement& judgement = result.judgement;
  const Par& par = result.level->lesson.par;
  const std::size_t fixed = fixed_steps(*result.level);
  std::string text = par.steps ? counted(judgement.steps - fixed, "step") + " (goal: at most " +
                                     std::to_string(*par.steps - fixed) + ')'
                               : "";
  for (const Goal& goal : par.goals) {
    text += (text.empty() ? "" : "; ") + std::string(goal.measure->label) + ": " +
            measure_text(goal, judged(goal, judgement.report).value) + " (goal: " + goal_phrase(goal) + ')';
  }
  if (result.level->lesson.is_first_format)
    return judgement.stars[Star::goals] ? text : text + ". This star needs the first one";
  return judgement.stars[Star::faults] ? text : text + ". This star needs the first two";
}

std::string star_text(const AnswerResult& result, Star star, const std::string& words, const Style& style) {
  const bool won = result.judgement.stars[star];
  return inked(style, won ? Ink::green : Ink::yellow,
               paragraph(std::string(won ? "  * " : "  - ") + padded(std::string(name_of(star)), 8),
                         words + '.', style.columns));
}

// One failure often violates several goals, and is told only for the first.
std::string broken_text(const std::vector<BrokenGoal>& all, const AnswerResult& result, const Style& style) {
  std::string text;
  for (auto broken = all.begin(); broken != all.end(); ++broken) {
    const auto has_told_it = [&](const BrokenGoal& each) {
      return !each.causes.empty() && tells_the_same(each.explanation, broken->explanation);
    };
    if (std::any_of(all.begin(), broken, has_told_it)) continue;
    text += "\n" +
            paragraph("", missed_words(*broken, result.answer.variant->board, result.search), style.columns);
    for (const std::string& fault : broken->faults) text += paragraph("  - ", fault, style.columns);
    text += cause_text(in_card_words(broken->explanation, result.answer.variant->board), style);
  }
  return text;
}

// One goal can have several causes, and one cause can violate several goals.
std::string missed_text(const AnswerResult& result, const Style& style) {
  if (result.causes.empty()) return broken_text(result.missed, result, style);
  const Board& board = result.answer.variant->board;
  std::string text = "\n";
  for (const BrokenGoal& each : result.missed)
    text += paragraph("", missed_words(each, board, result.search), style.columns);
  for (const MainCause& cause : result.causes) {
    Sequence told = in_card_words(cause.sequence, board);
    if (cause.others > 0)
      told.headline += " " + counted(cause.others, "other job") + " had this kind of problem.";
    text += cause_text(told, style);
  }
  return text;
}

std::string next_level_line(const Level& level) {
  const std::optional<std::size_t> place = find_level(level.name);
  if (!place) return {};
  const std::optional<std::size_t> next = level_after(*place);
  return std::string("\nNext: ackboard levels ") + (next ? "show " : "exercise ") +
         std::to_string(next.value_or(first_level_with_exercise()) + 1) + "\n";
}

}  // namespace

std::string missing_star_words(const AnswerResult& result) {
  const Stars& stars = result.judgement.stars;
  const auto violated = [](const BrokenGoal& broken) {
    return broken.goal ? violation_text(*broken.goal, broken.value) : "The run never finishes";
  };
  if (!stars[Star::goals])
    return result.missed.empty() ? goals_words(result) : violated(result.missed.front());
  if (stars[Star::faults]) return stars[Star::par] ? "" : par_words(result);
  const std::vector<BrokenGoal>& broken = result.faults()->broken;
  return broken.empty() ? faults_words(result) : "With one more fault: " + violated(broken.front());
}

std::string answer_text(const AnswerResult& result, const Style& style) {
  const Level& level = *result.level;
  const std::size_t stars = result.judgement.stars.count();
  std::string text =
      inked(style, Ink::bold,
            paragraph("",
                      std::string(verdict_word(status_of(result))) + ": " + counted(stars, "star") + " of " +
                          std::to_string(kStars) + " on " + (level.is_retired ? "the retired level " : "") +
                          level.lesson.title + " (" + level.name + ").",
                      style.columns));
  text += star_text(result, Star::goals, goals_words(result), style);
  text += star_text(result, Star::faults, faults_words(result), style);
  text += star_text(result, Star::par, par_words(result), style);
  if (result.judgement.stars[Star::faults]) {
    text += paragraph("", untried_words(level.lesson.fault_kinds), style.columns);
    if (!result.limit.empty()) text += paragraph("", result.limit, style.columns);
  }
  text += missed_text(result, style);
  if (const VariantSearch* faults = result.faults()) text += broken_text(faults->broken, result, style);
  text += "\n" + changes_text(result, style) + "\n" + table_text(result, style);
  if (stars < kStars) text += "\nFor a hint: ackboard levels show " + level.name + " --hint 1\n";
  return result.judgement.stars[Star::faults] ? text + next_level_line(level) : text;
}

namespace {

Json goals_with_units(const RunReport& report) {
  Json goals = Json::array();
  for (const GoalResult& result : report.goals) {
    goals.push_back(goal_json(result));
    goals.back()["unit"] = unit_name(*result.goal.measure);
  }
  return goals;
}

Json broken_json(const BrokenGoal& broken) {
  return {{"measure", broken.goal ? Json(report_name(*broken.goal->measure)) : Json()},
          {"faults", broken.faults},
          {"causes", broken.causes}};
}

Json faults_json(const VariantSearch& search) {
  Json breaks = Json::array();
  for (const BrokenGoal& broken : search.broken) breaks.push_back(broken_json(broken));
  return {{"schedules", single_faults_tried(search.result)},
          {"exhausted", search.result.exhausted},
          {"breaks", std::move(breaks)}};
}

}  // namespace

Json answer_json(const AnswerResult& result) {
  const Judgement& judgement = result.judgement;
  Json stars = Json::object();
  for (const Star star : {Star::goals, Star::faults, Star::par})
    stars[std::string(name_of(star))] = judgement.stars[star];
  Json missed = Json::array();
  for (const BrokenGoal& each : result.missed) missed.push_back(broken_json(each));
  RunReport par;
  for (const Goal& goal : result.level->lesson.par.goals) par.goals.push_back(judged(goal, judgement.report));
  const VariantSearch* faults = result.faults();
  return {{"schema_version", kSchemaVersion},
          {"engine", kEngine},
          {"level", result.level->original_name},
          {"retired", result.level->is_retired},
          {"code", board_code(*result.level, result.answer.changes)},
          {"changes", change_words(*result.level, result.answer.changes, KeyNames::report)},
          {"met", judgement.report.met},
          {"dodged", judgement.dodged},
          {"stars", std::move(stars)},
          {"goals", goals_with_units(judgement.report)},
          {"par_goals", goals_with_units(par)},
          {"missed", std::move(missed)},
          {"faults", faults != nullptr ? faults_json(*faults) : Json()},
          {"monthly_cost", amount_json(Unit::money, judgement.monthly_cost_micro_usd)},
          {"steps", judgement.steps}};
}

}  // namespace ackboard
