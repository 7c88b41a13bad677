#include "report/level/level_output.hpp"

#include <algorithm>
#include <optional>

#include "io/counterexample/counterexample.hpp"
#include "io/document/document.hpp"
#include "io/document/node_edit.hpp"
#include "io/document/spot.hpp"
#include "io/scenario/standard_words.hpp"
#include "io/text/older_names.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"
#include "io/values/goal_text.hpp"
#include "io/values/value_text.hpp"
#include "levels/level/changes.hpp"
#include "levels/level/coverage_words.hpp"
#include "levels/level/judge.hpp"
#include "levels/level/path.hpp"
#include "levels/level/retired.hpp"
#include "report/json/problems_json.hpp"
#include "report/text/problems_text.hpp"

namespace ackboard {
namespace {

Value value_on(const Board& board, const ChangeRule& rule) {
  return rule.spec->get(board.parts[index(*board.find_part(rule.part))].params);
}

// "call (to bank, key business_id)": a step with what it states.
std::string step_words(const Node& step) {
  const Node* name = step.find("step");
  if (name == nullptr) return step.text;
  std::string stated;
  for (const Member& member : step.members) {
    if (&member.value == name) continue;
    const bool is_text = member.value.kind != Node::Kind::boolean;
    stated += (stated.empty() ? "" : ", ") + member.name + ' ' +
              (is_text                ? member.value.text
               : member.value.boolean ? "true"
                                      : "false");
  }
  return name->text + " (" + stated + ')';
}

std::string words_of(const ParamSpec& spec, const Value& value) {
  const auto* handler = std::get_if<Handler>(&value);
  if (handler == nullptr) {
    const std::string text = value_text(spec, value);
    return text.empty() ? "not set" : text;
  }
  std::string text;
  const Node steps = value_node(spec, Handler{{}, handler->steps});
  for (const Node& step : steps.items) text += (text.empty() ? "" : ", ") + step_words(step);
  return text.empty() ? "no steps" : text;
}

std::string goals_words(const std::vector<Goal>& goals) {
  std::string text;
  for (const Goal& goal : goals) {
    if (goal.is_implied) continue;
    text += (text.empty() ? "" : "; ") + std::string(goal.measure->label) + ": " + goal_phrase(goal);
  }
  return text;
}

std::string choices_words(const Prediction& prediction) {
  std::vector<std::string> choices;
  for (const std::int64_t choice : prediction.choices)
    choices.push_back(measure_text(*prediction.measure, choice));
  return choices.empty() ? "" : " " + alternatives(choices) + '?';
}

// "1 to 8", "true or false", "of the steps begin, record": what a rule allows.
std::string allowed_words(const ChangeRule& rule) {
  if (!rule.steps.empty()) {
    return "any order of the steps " + words_of(*rule.spec, Handler{{}, rule.steps});
  }
  if (rule.is_range) return range_words(rule).empty() ? "any value" : range_words(rule);
  std::vector<std::string> values;
  for (const Value& value : rule.one_of) {
    const std::string text = value_text(*rule.spec, value);
    values.push_back(text.empty() ? "not set" : text);
  }
  return alternatives(values);
}

std::string heading(const std::string& words, const Style& style) {
  return "\n" + inked(style, Ink::bold, words) + "\n";
}

std::string board_text(const Level& level) {
  Node board = level.untouched.document;
  std::erase_if(board.members.own(), [](const Member& member) { return member.name == "goals"; });
  return document_text(board);
}

// Returns "queue.max_attempts", or "queue.tries" for a JSON report.
std::string setting_name(const Level& level, const ChangeRule& rule, KeyNames names) {
  const std::string path = names == KeyNames::report ? report_path(level, rule) : rule.path;
  return path.substr(path.find('.') + 1);
}

std::string rules_text(const Level& level, const Style& style) {
  std::string text = heading("You may change", style);
  for (const ChangeRule& rule : level.lesson.may_change) {
    text += paragraph("  ",
                      setting_name(level, rule, KeyNames::manual) + ": " + allowed_words(rule) + "; now " +
                          words_of(*rule.spec, value_on(level.untouched.board, rule)) + '.',
                      style.columns);
  }
  return text;
}

std::string stars_text(const Level& level, const Style& style) {
  std::string text = heading("Stars", style);
  const Par& par = level.lesson.par;
  text += paragraph("  1  ", "Meet the goals. " + goals_words(level.untouched.goals) + '.', style.columns);
  text += paragraph("  2  ",
                    "Meet them under any one additional " + fault_kinds_words(level.lesson.fault_kinds) + '.',
                    style.columns);
  std::string besides =
      par.steps ? "At most " + counted(*par.steps - fixed_steps(level), "step") + " in your handler" : "";
  if (!par.goals.empty()) besides += (besides.empty() ? "" : "; ") + goals_words(par.goals);
  text += paragraph("  3  ", besides + '.', style.columns);
  return text;
}

std::string concept_text(const Level& level, const Concept& taught, const Style& style) {
  std::string text =
      heading("At work: " + taught.term, style) + paragraph("  ", taught.meaning, style.columns) +
      paragraph("  ", taught.snippet_for + (taught.example.empty() ? "" : ", from " + taught.example) + ':',
                style.columns);
  for (const std::string& line : taught.snippet) text.append("    ").append(line) += '\n';
  if (taught.has_exercise) text += "  Fix it in real code: ackboard levels exercise " + level.name + '\n';
  return text;
}

std::string solution_text(const Level& level, const Style& style) {
  std::string text = heading("Solution", style);
  for (const std::string& words :
       change_words(level, changes_between(level, level.solution.board), KeyNames::manual)) {
    text += paragraph("  ", words, style.columns);
  }
  const Debrief& debrief = level.lesson.debrief;
  text += paragraph("  ", level.lesson.idea, style.columns) + paragraph("  ", debrief.why, style.columns) +
          paragraph("  ", debrief.where, style.columns) +
          paragraph("  Source: ", debrief.source + '.', style.columns);
  if (debrief.limit) text += paragraph("  ", limit_words(*debrief.limit), style.columns);
  if (level.lesson.at_work) text += concept_text(level, *level.lesson.at_work, style);
  if (const auto& prediction = level.lesson.prediction) {
    const RunReport report = run_and_judge(level.untouched.board, level.seed, {});
    text += heading("Answer to the question", style) +
            paragraph("  ",
                      measure_text(*prediction->measure, value_in(report, *prediction->measure)) + '.' +
                          (prediction->because.empty() ? "" : ' ' + because_words(*prediction, report)),
                      style.columns);
  }
  text += heading("Common attempts", style);
  for (std::size_t at = 0; at < level.answers.size(); ++at) {
    text += paragraph("  ", level.answers[at].label + ": " + level.lesson.answers[at].why, style.columns);
  }
  return text;
}

}  // namespace

std::vector<std::string> change_words(const Level& level, const Changes& changes, KeyNames names) {
  std::vector<std::string> words;
  for (const Change& change : changes) {
    const ChangeRule& rule = level.lesson.may_change[change.rule];
    words.push_back(setting_name(level, rule, names) + ": " +
                    words_of(*rule.spec, value_on(level.untouched.board, rule)) + " -> " +
                    words_of(*rule.spec, change.value));
  }
  return words;
}

std::string board_file_text(const Level& level, const Variant& board) {
  return document_text(variant_file(board, level.original_name, level.summary, level.seed));
}

Json board_file_json(const Level& level, const Variant& board) {
  return json_of(scenario_in_report(variant_file(board, level.original_name, level.summary, level.seed)));
}

std::string level_text(const Level& level, const LevelParts& parts, const Style& style) {
  const Lesson& lesson = level.lesson;
  const std::optional<std::size_t> at = find_level(level.name);
  const std::string title = inked(style, Ink::bold, lesson.title) + " (" + level.name + "), ";
  std::string text =
      at ? std::to_string(*at + 1) + "  " + title + "chapter " + std::string(chapter_of(*at).title)
         : title + "retired";
  text += "\n\n";
  if (!lesson.is_first_format) text += paragraph("", inked(style, Ink::bold, lesson.task), style.columns);
  text += paragraph("", lesson.story, style.columns);
  if (!lesson.break_first.empty()) text += paragraph("", lesson.break_first, style.columns);
  text += heading("Board", style) + board_text(level) + rules_text(level, style) + stars_text(level, style);
  if (lesson.prediction)
    text += heading("Before you run it", style) +
            paragraph("  ", lesson.prediction->question + choices_words(*lesson.prediction), style.columns);
  if (parts.hint > 0) {
    text += heading("Hint " + std::to_string(parts.hint), style) +
            paragraph("  ", lesson.hints[parts.hint - 1], style.columns);
  }
  if (parts.solution) text += solution_text(level, style);
  return text;
}

namespace {

Json rules_json(const Level& level) {
  Json rules = Json::array();
  for (const ChangeRule& rule : level.lesson.may_change) {
    rules.push_back({{"path", report_path(level, rule)}, {"allowed", allowed_words(rule)}});
  }
  return rules;
}

Json kinds_json(const Level& level) {
  Json kinds = Json::array();
  for (const FaultKind* kind : level.lesson.fault_kinds) kinds.push_back(kind->name);
  return kinds;
}

Json prediction_json(const Level& level, const Prediction& prediction, bool answered) {
  const MeasureKind& measure = *prediction.measure;
  Json choices = Json::array();
  for (const std::int64_t choice : prediction.choices) choices.push_back(amount_json(measure.unit, choice));
  Json json = {
      {"question", prediction.question}, {"measure", report_name(measure)}, {"choices", std::move(choices)}};
  if (answered) {
    const RunReport report = run_and_judge(level.untouched.board, level.seed, {});
    json["right"] = amount_json(measure.unit, value_in(report, measure));
    json["because"] = because_words(prediction, report);
  }
  return json;
}

Json par_json(const Par& par) {
  Json goals = Json::object();
  std::optional<std::int64_t> cost;
  for (const Goal& goal : par.goals) {
    goals[report_name(*goal.measure)] = goal.text;
    if (goal.measure->name == "monthly_cost") cost = goal.most;
  }
  return {{"monthly_cost", amount_json(Unit::money, cost)},
          {"steps", par.steps ? Json(*par.steps) : Json()},
          {"goals", std::move(goals)}};
}

void add_solution(const Level& level, Json& json) {
  const Debrief& debrief = level.lesson.debrief;
  json["solution"] = board_file_json(level, level.solution);
  json["debrief"] = {{"why", debrief.why}, {"where", debrief.where}, {"source", debrief.source}};
  if (const auto& taught = level.lesson.at_work) {
    json["concept"] = {{"term", taught->term},
                       {"meaning", taught->meaning},
                       {"snippet_for", taught->snippet_for},
                       {"snippet", taught->snippet},
                       {"example", taught->example.empty() ? Json() : Json(taught->example)},
                       {"exercise", taught->has_exercise}};
  }
  if (debrief.limit) {
    Json misses = Json::array();
    for (const MeasureKind* measure : debrief.limit->misses) misses.push_back(report_name(*measure));
    json["debrief"]["limit"] = {
        {"misses", std::move(misses)}, {"why", debrief.limit->why}, {"see", debrief.limit->see}};
  }
  Json& answers = json["answers"] = Json::array();
  for (std::size_t at = 0; at < level.answers.size(); ++at) {
    answers.push_back({{"name", level.answers[at].name},
                       {"label", level.answers[at].label},
                       {"why", level.lesson.answers[at].why}});
  }
}

}  // namespace

Json level_head_json(const Level& level) {
  const std::optional<std::size_t> at = find_level(level.name);
  return {{"place", at ? Json(*at + 1) : Json()},
          {"name", level.name},
          {"chapter", at ? Json(chapter_of(*at).title) : Json()},
          {"on_path", at && is_on_path(*at)},
          {"title", level.lesson.title},
          {"task", level.lesson.task},
          {"idea", level.lesson.idea},
          {"retired", level.is_retired}};
}

Json level_json(const Level& level, const LevelParts& parts) {
  const Lesson& lesson = level.lesson;
  Json json = {{"schema_version", kSchemaVersion}};
  json.update(level_head_json(level));
  json["story"] = lesson.story;
  if (!lesson.break_first.empty()) json["break_first"] = lesson.break_first;
  json["may_change"] = rules_json(level);
  json["fault_kinds"] = kinds_json(level);
  json["par"] = par_json(lesson.par);
  json["scenario"] = board_file_json(level, level.untouched);
  if (lesson.prediction) {
    json["prediction"] = prediction_json(level, *lesson.prediction, parts.solution);
  }
  if (parts.hint > 0) json["hint"] = lesson.hints[parts.hint - 1];
  if (parts.solution) add_solution(level, json);
  return json;
}

namespace {

// A retired level cannot be edited, so advice about it would be of no use.
std::vector<Problem> advice_on(const Level& level) {
  return level.is_retired ? std::vector<Problem>() : level.lesson.advice;
}

std::string proofs_verdict(const std::vector<Level>& levels, const std::vector<Proof>& proofs,
                           const Style& style) {
  std::size_t checks = 0, failed = 0;
  std::uint64_t runs = 0, faults = 0;
  for (const Proof& proof : proofs) {
    checks += proof.claims.size();
    for (const Claim& claim : proof.claims) failed += claim.holds ? 0U : 1U;
    runs += proof.runs;
    faults += proof.schedules;
  }
  const bool is_complete = proofs.size() == levels.size() && !proofs.back().stopped;
  const std::string subject =
      levels.size() == 1 ? "the level " + printable(levels.front().name) : counted(levels.size(), "level");
  const std::string verdict =
      failed > 0 ? "FAIL: " + subject + " failed " + number_text(failed) + " of " + counted(checks, "check")
      : is_complete ? "PASS: " + subject + " passed all " + counted(checks, "check")
                    : "INTERRUPTED: " + subject + " passed " + counted(checks, "check") + " so far";
  return inked(style, failed == 0 && is_complete ? Ink::green : Ink::red,
               paragraph("",
                         verdict + " (" + number_text(runs) + (runs == 1 ? " run" : " runs") + ", " +
                             number_text(faults) + " single faults" + ").",
                         style.columns));
}

std::string findings_text(const Level& level, const Proof& proof, const Style& style) {
  std::string text;
  for (const Claim& claim : proof.claims) {
    if (claim.holds) continue;
    text +=
        inked(style, Ink::red, paragraph("  FAIL    ", claim.words + ". " + claim.objection, style.columns));
  }
  for (const Problem& advice : advice_on(level)) {
    text += paragraph(
        "  advice  ",
        printable("line " + std::to_string(advice.place.line) + ", " + advice.path + ": " + advice.message),
        style.columns);
  }
  return text;
}

}  // namespace

std::string proofs_text(const std::vector<Level>& levels, const std::vector<Proof>& proofs,
                        const Style& style) {
  std::string text = proofs_verdict(levels, proofs, style);
  for (std::size_t at = 0; at < proofs.size(); ++at) {
    const std::string findings = findings_text(levels[at], proofs[at], style);
    if (!findings.empty()) text += (levels.size() > 1 ? heading(levels[at].name, style) : "") + findings;
  }
  if (levels.size() > 1) return text;
  for (const Claim& claim : proofs.front().claims) {
    if (claim.holds) text += paragraph("  ok      ", claim.words, style.columns);
  }
  return text;
}

Json proof_json(const Level& level, const Proof& proof) {
  const std::optional<std::size_t> at = find_level(level.name);
  Json claims = Json::array();
  for (const Claim& claim : proof.claims) {
    claims.push_back({{"claim", claim.words}, {"holds", claim.holds}, {"objection", claim.objection}});
  }
  return {{"place", at ? Json(*at + 1) : Json()},
          {"name", level.name},
          {"holds", proof.holds()},
          {"stopped", proof.stopped},
          {"runs", proof.runs},
          {"schedules", proof.schedules},
          {"claims", std::move(claims)},
          {"advice", notes_json(advice_on(level))}};
}

Json level_list_json() {
  Json json = {{"schema_version", kSchemaVersion}, {"levels", Json::array()}, {"retired", Json::array()}};
  for (std::size_t at = 0; at < level_files().size(); ++at)
    json["levels"].push_back(level_head_json(built_in_level(at)));
  for (const RetiredLevelFile& file : retired_level_files())
    json["retired"].push_back(level_head_json(read_retired_level(file)));
  return json;
}

std::string level_list_text(const Style& style) {
  std::string text;
  for (std::size_t at = 0; at < level_files().size(); ++at) {
    const Chapter& chapter = chapter_of(at);
    if (at == chapter.first) text += (at == 0 ? "" : "\n") + inked(style, Ink::bold, chapter.title) + "\n";
    const Level level = built_in_level(at);
    const std::string place = std::to_string(at + 1);
    text += paragraph((place.size() < 2 ? " " : "") + place + "  ",
                      level.lesson.title + " (" + level.name + (is_on_path(at) ? ")" : "), a side trip"),
                      style.columns) +
            paragraph("    ", level.lesson.task, style.columns);
  }
  std::vector<std::string> path;
  for (const std::size_t at : path_levels()) path.push_back(std::to_string(at + 1));
  return text + "\n" +
         paragraph("The path: ",
                   "levels " + listed(path) + ", then ackboard levels exercise " +
                       std::to_string(first_level_with_exercise() + 1),
                   style.columns);
}

}  // namespace ackboard
