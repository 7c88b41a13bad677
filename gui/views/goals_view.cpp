// The goals: value beside goal, pass or fail in words and shape.
#include <algorithm>
#include <string>
#include <vector>

#include "gui/logic/texts.hpp"
#include "gui/views/player.hpp"
#include "gui/views/side_view.hpp"
#include "io/values/goal_text.hpp"

namespace ackboard {
namespace {

void draw_value(const Ui& ui, const GoalResult& result) {
  const std::string value = measure_text(result.goal, result.value);
  const std::string verdict = result.met ? say("✓ pass") : say("✗ fail");
  ImFont* font = result.met ? ui.fonts.body : ui.fonts.bold;
  const float width = text_size(font, font_size(font), value).x + ui.px(6) +
                      text_size(ui.fonts.small, font_size(ui.fonts.small), verdict).x;
  const bool fits = width <= ImGui::GetContentRegionAvail().x;
  text(result.met ? ui.theme.text : ui.theme.bad, font, value);
  if (fits) ImGui::SameLine(0, ui.px(6));  // else below it, beside the goal itself
  text(result.met ? ui.theme.good : ui.theme.bad, ui.fonts.small, verdict);
}

void draw_row(const Player& player, const Goal& goal) {
  const Ui& ui = player.ui;
  ImGui::TableNextRow();
  ImGui::TableNextColumn();
  wrapped(ui.theme.text, ui.fonts.body, label_text(*goal.measure));
  if (ImGui::IsItemHovered()) tooltip(ui, goal.measure->meaning);
  wrapped(ui.theme.faint, ui.fonts.small, say("needs: {1}", {goal_phrase(goal)}));
  for (std::size_t board = 0; board < player.session.boards(); ++board) {
    ImGui::TableNextColumn();
    for (const GoalResult& result : player.session.board(board).playback.report().goals) {
      if (result.goal.measure == goal.measure) draw_value(ui, result);
    }
  }
}

void draw_cost_row(const Player& player) {
  const Ui& ui = player.ui;
  const MeasureKind& cost = *find_measure_kind("monthly_cost");
  ImGui::TableNextRow();
  ImGui::TableNextColumn();
  wrapped(ui.theme.faint, ui.fonts.body, label_text(cost));
  for (std::size_t board = 0; board < player.session.boards(); ++board) {
    ImGui::TableNextColumn();
    text(ui.theme.faint, ui.fonts.body,
         measure_text(cost, player.session.board(board).playback.board().monthly_cost_micro_usd()));
  }
}

// Which board each column is about.
void draw_columns(const Player& player) {
  const Ui& ui = player.ui;
  ImGui::TableNextRow();
  ImGui::TableNextColumn();
  heading(ui, "Goals");
  // In the order of BoardsShown.
  static constexpr const char* kPlaces[][2] = {{later("left"), later("right")},
                                               {later("above"), later("below")},
                                               {later("first tab"), later("second tab")}};
  for (const char* place : kPlaces[static_cast<std::size_t>(player.boards_shown)]) {
    ImGui::TableNextColumn();
    text(ui.theme.faint, ui.fonts.small, place);
  }
}

}  // namespace

std::vector<Goal> goals_shown(const Session& session) {
  std::vector<Goal> shown;
  for (std::size_t board = 0; board < session.boards(); ++board) {
    for (const GoalResult& result : session.board(board).playback.report().goals) {
      const bool is_there = std::any_of(shown.begin(), shown.end(), [&result](const Goal& goal) {
        return goal.measure == result.goal.measure;
      });
      if (result.is_shown() && !is_there) shown.push_back(result.goal);
    }
  }
  return shown;
}

void draw_inconclusive(Player& player, const std::string& subject, const std::vector<std::string>& reasons) {
  Ui& ui = player.ui;
  wrapped(ui.theme.warning, ui.fonts.bold, say("? inconclusive") + (subject.empty() ? "" : ": " + subject));
  ui.note("inconclusive");
  for (const std::string& reason : reasons) wrapped(ui.theme.text, ui.fonts.small, "• " + reason);
}

void draw_goals(Player& player) {
  const Ui& ui = player.ui;
  const std::size_t boards = player.session.boards();
  for (std::size_t board = 0; board < boards; ++board) {
    const JudgedRun& run = player.session.board(board).judged;
    if (conclusion_of(run) == Conclusion::inconclusive)
      draw_inconclusive(player, boards > 1 ? say(run.label) : "", run.doubts);
  }
  const std::vector<Goal> goals = goals_shown(player.session);
  const bool has_goals = !goals.empty();
  const bool has_columns = boards > 1 && has_goals;
  if (!has_columns) heading(ui, "Goals");
  if (!has_goals) {
    wrapped(ui.theme.faint, ui.fonts.body, "This scenario states no goals.");
    return;
  }
  if (!ImGui::BeginTable("goals", static_cast<int>(boards) + 1)) return;
  ImGui::TableSetupColumn("goal", ImGuiTableColumnFlags_WidthStretch, 1.15F);
  for (std::size_t board = 0; board < boards; ++board)
    ImGui::TableSetupColumn("value", ImGuiTableColumnFlags_WidthStretch, 1.0F);
  if (has_columns) draw_columns(player);
  for (const Goal& goal : goals) draw_row(player, goal);
  const auto is_cost = [](const Goal& goal) { return goal.measure->unit == Unit::money; };
  if (player.levels.level() == nullptr && std::none_of(goals.begin(), goals.end(), is_cost))
    draw_cost_row(player);
  ImGui::EndTable();
}

}  // namespace ackboard
