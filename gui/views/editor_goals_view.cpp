// The editor's page of goals: each with its bound, which can be typed, and its value in the current run.
#include "gui/logic/variant_edit.hpp"
#include "gui/views/drawers.hpp"
#include "gui/views/fields.hpp"
#include "gui/views/player.hpp"
#include "io/document/node_edit.hpp"
#include "io/document/patch.hpp"
#include "io/values/goal_text.hpp"

namespace ackboard {
namespace {

// Returns nullptr while the board cannot run.
const RunReport* current_report(const Session& session) {
  return session.problems().empty() ? &session.board(0).playback.report() : nullptr;
}

void set_goal(Player& player, const MeasureKind& measure, const std::string& bound) {
  const Node goal = bound == "true" || bound == "false" ? value_from_text(bound) : string_node(bound);
  std::vector<Problem> problems;
  if (!read_goal(measure, Spot{goal, {}, problems})) return player.tell(problems.front().message, true);
  Session& session = player.session;
  session.change(with_goal(session.edits().document(), session.variant(), measure.name, goal),
                 label_text(measure) + " " + bound);
}

// A new goal forbids what counts as harm. For any other measure it keeps the current value as the limit.
std::string first_bound(const Session& session, const MeasureKind& measure) {
  if (measure.unit == Unit::truth) return "true";
  for (const ToldBy harm :
       {ToldBy::duplicate, ToldBy::lost_write, ToldBy::half_done, ToldBy::stale, ToldBy::dead_letter,
        ToldBy::told_wrong, ToldBy::wrong_total, ToldBy::below_minimum, ToldBy::wrong_outcome}) {
    if (measure.told_by == harm && measure.unit == Unit::count && measure.name != "effects" &&
        measure.name != "applied")
      return "none";
  }
  if (const RunReport* report = current_report(session)) {
    const bool more_is_better = measure.unit == Unit::rate || measure.name == "applied";
    for (const MeasureResult& result : report->measures) {
      if (result.measure == &measure && result.value)
        return (more_is_better ? ">= " : "<= ") + exact_text(measure.unit, *result.value);
    }
  }
  return "any";
}

void draw_goal_result(const Ui& ui, const GoalResult& result) {
  wrapped(result.met ? ui.theme.good : ui.theme.bad, ui.fonts.small,
          (result.met ? say("✓ pass") : say("✗ fail")) + ": " + measure_text(result.goal, result.value));
}

void draw_goal_field(Player& player, const Member& goal) {
  Ui& ui = player.ui;
  const MeasureKind* measure = find_measure_kind(goal.name);
  ImGui::TableNextRow();
  ImGui::TableNextColumn();
  wrapped(ui.theme.text, ui.fonts.body, measure != nullptr ? label_text(*measure) : goal.name);
  if (measure != nullptr && ImGui::IsItemHovered()) tooltip(ui, measure->meaning);
  if (const RunReport* report = current_report(player.session)) {
    for (const GoalResult& result : report->goals) {
      if (result.goal.measure == measure) draw_goal_result(ui, result);
    }
  }
  ImGui::TableNextColumn();
  const std::string shown = goal.value.kind != Node::Kind::boolean ? goal.value.text
                            : goal.value.boolean                   ? "true"
                                                                   : "false";
  text_field(ui, "goal " + goal.name, shown, width_beside_remove_button(ui),
             [&player, measure](const std::string& typed) {
               if (measure != nullptr) set_goal(player, *measure, typed);
             });
  Session& session = player.session;
  if (remove_button(ui, "remove goal " + goal.name))
    session.change(with_goal(session.edits().document(), session.variant(), goal.name, {}),
                   say("without {1}", {goal.name}));
}

void draw_goal_choices(Player& player, const Node& goals) {
  if (button(player.ui, "+ Add a goal")) ImGui::OpenPopup("measures");
  ImGui::SetNextWindowSizeConstraints({}, {FLT_MAX, ImGui::GetIO().DisplaySize.y * 0.7F});
  if (!ImGui::BeginPopup("measures")) return;
  std::vector<const MeasureKind*> measures(measure_kinds().begin(), measure_kinds().end());
  if (player.session.problems().empty()) {
    const Board& board = player.session.board(0).playback.board();
    for (const MeasureKind* measure : measures_of_effects(board)) measures.push_back(measure);
    const std::vector<std::string_view> producers = producer_names(board);
    for (const MeasureKind* measure : measure_kinds()) {
      if (measure->of_producer == nullptr || producers.size() < 2) continue;
      for (const std::string_view producer : producers)
        measures.push_back(find_measure_kind(std::string(measure->name).append(" of ").append(producer)));
    }
    std::erase(measures, nullptr);
  }
  for (const MeasureKind* measure : measures) {
    if (goals.find(measure->name) != nullptr) continue;
    std::string label = label_text(*measure);
    std::erase(label, '`');
    if (menu_item(player.ui, label, std::string("add goal ").append(measure->name)))
      set_goal(player, *measure, first_bound(player.session, *measure));
    if (ImGui::IsItemHovered()) tooltip(player.ui, measure->meaning);
  }
  scroll_by_dragging();
  ImGui::EndPopup();
}

}  // namespace

void draw_editor_goals(Player& player) {
  Ui& ui = player.ui;
  const Node goals = node_at(player.session.seen(), "goals");
  const bool is_fixed = player.levels.level() != nullptr;
  if (!is_fixed) {
    wrapped(ui.theme.faint, ui.fonts.small,
            "A goal is a limit that every run must keep, such as `none`, `< 2 s` or `<= 20 USD`.");
    if (begin_params()) {
      for (const Member& goal : goals.members) draw_goal_field(player, goal);
      ImGui::EndTable();
    }
    draw_goal_choices(player, goals);
  }
  for (const std::string& problem : player.sketch(0).problems)
    wrapped(ui.theme.warning, ui.fonts.small, problem);
  const RunReport* report = current_report(player.session);
  if (report == nullptr) return;
  for (const GoalResult& result : report->goals) {
    if (!result.is_shown() || (!result.goal.is_implied && !is_fixed)) continue;
    wrapped(ui.theme.text, ui.fonts.body,
            say(result.goal.is_implied ? later("Default goal: {1}, {2}") : later("{1}: {2}"),
                {label_text(*result.goal.measure), goal_phrase(result.goal)}));
    draw_goal_result(ui, result);
  }
  const JudgedRun& run = player.session.board(0).judged;
  if (conclusion_of(run) == Conclusion::inconclusive) draw_inconclusive(player, run.doubts);
}

}  // namespace ackboard
