#include "gui/views/top_view.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "gui/logic/texts.hpp"
#include "gui/views/editor_view.hpp"
#include "gui/views/player.hpp"
#include "gui/views/stage_actions.hpp"
#include "gui/views/stars.hpp"

namespace ackboard {
namespace {

constexpr const char* kMore = later("More");

struct Way {
  const char* label;
  const char* hint;
  bool on;
  void (*go)(Player&);
  const char* name = label;  // of the widget
};

// The buttons of the toolbar, as far as they fit.
std::vector<Way> main_ways(const Player& player) {
  std::vector<Way> all;
  if (!player.session.is_open()) return all;
  if (player.levels.level() != nullptr) {
    all.push_back({later("Back to the level"), later("The stage (Y)"), false, back_to_stage});
  } else {
    // A narrow window has this button among its pages.
    if (!player.is_upright())
      all.push_back(
          {later("Edit"), later("Add, link and size parts (E)"), player.is_editing(), toggle_editor});
    all.push_back({later("Save"), "Ctrl+S", false, [](Player& p) { p.save(); }, "save board"});
    all.push_back({later("Share"), later("Copy a link to this board"), false, [](Player& p) { p.share(); },
                   "share board"});
  }
  if (player.is_editing()) return all;
  all.push_back({later("Why"), later("What went wrong, and the diagram of a job (W)"),
                 player.drawer == Drawer::story, [](Player& p) { p.show(Drawer::story); }});
  all.push_back({later("Try single faults"), later("One after the other, in the background (F)"),
                 player.drawer == Drawer::search, [](Player& p) { p.try_every_fault(); }});
  return all;
}

// The main actions, followed by those that are always in the menu.
std::vector<Way> ways(const Player& player) {
  std::vector<Way> all = main_ways(player);
  if (player.session.is_open() && !player.is_editing()) {
    all.push_back({later("Compare"), later("Two boards on one clock (C)"), player.session.compares(),
                   [](Player& p) { p.compare(!p.session.compares()); }});
    all.push_back({later("Log"), later("Every event (L)"), player.drawer == Drawer::log,
                   [](Player& p) { p.show(Drawer::log); }});
  }
  if (player.session.is_open())
    all.push_back({later("Faults"), later("The faults of the scenario (X)"), player.drawer == Drawer::faults,
                   [](Player& p) { p.show(Drawer::faults); }});
  all.push_back(
      {later("Open"), "Ctrl+O", false, [](Player& p) { p.show(Overlay::open_file); }, "open board"});
  all.push_back({later("Free play"), later("Start from an empty board or a template"),
                 player.overlay == Overlay::designs, [](Player& p) { p.show(Overlay::designs); }});
  all.push_back({later("Levels"), later("All levels, and files (M)"), player.overlay == Overlay::levels,
                 [](Player& p) { p.show(Overlay::levels); }});
  all.push_back({later("Settings"), "S", player.overlay == Overlay::settings,
                 [](Player& p) { p.show(Overlay::settings); }});
  all.push_back({later("Keys"), later("The cheat sheet (F1)"), player.overlay == Overlay::keys,
                 [](Player& p) { p.show(Overlay::keys); }});
  return all;
}

float width_of(const char* label) {
  return ImGui::CalcTextSize(say(label).c_str()).x + 2 * ImGui::GetStyle().FramePadding.x +
         ImGui::GetStyle().ItemSpacing.x;
}

// How many of the ways fit into that width; the others go into a menu.
std::size_t fitting(const std::vector<Way>& all, float room) {
  float width = width_of(kMore);
  std::size_t count = 0;
  while (count < all.size() && width + width_of(all[count].label) <= room)
    width += width_of(all[count++].label);
  return count;
}

void draw_more(Player& player, const std::vector<Way>& all, std::size_t first) {
  if (button(player.ui, kMore)) ImGui::OpenPopup("more");
  if (!ImGui::BeginPopup("more")) return;
  for (std::size_t at = first; at < all.size(); ++at) {
    if (ImGui::Selectable(say(all[at].label).c_str(), all[at].on)) all[at].go(player);
    player.ui.note(all[at].name);
    if (ImGui::IsItemHovered()) tooltip(player.ui, all[at].hint);
  }
  ImGui::EndPopup();
}

std::string title_of(const Player& player) {
  if (!player.session.is_open()) return "Ackboard";
  if (const Level* level = player.levels.level()) {
    return player.levels.number_words() + "  " + say(level->lesson.title) + "  " +
           stars_text(player.progress.progress.stars_of(*level));
  }
  return (player.session.edits().is_saved() ? "" : "• ") + player.session.name();
}

}  // namespace

void draw_top(Player& player, ImVec2 from, ImVec2 to) {
  Ui& ui = player.ui;
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, ImVec2(ui.px(14), ui.px(9)));
  begin_pane("Top", from, to, kBackPaneFlags | ImGuiWindowFlags_NoScrollbar);
  ImGui::PopStyleVar();
  const std::vector<Way> all = ways(player);
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const std::string title = title_of(player);
  const float room = ImGui::GetContentRegionAvail().x;
  const float title_width =
      std::min(text_size(ui.fonts.bold, font_size(ui.fonts.bold), title).x + ui.px(16), room * 0.34F);
  // Save and Share stay visible in a narrow window, at the cost of the title.
  const std::size_t least = player.session.is_open() && player.levels.level() == nullptr ? 2 : 0;
  const std::size_t shown = std::max(least, fitting(main_ways(player), room - title_width));
  float width = width_of(kMore);
  for (std::size_t way = 0; way < shown; ++way) width += width_of(all[way].label);
  const float left = room - width;
  draw_text(*ImGui::GetWindowDrawList(), ui.fonts.bold, font_size(ui.fonts.bold),
            {at.x, at.y + ImGui::GetStyle().FramePadding.y}, ui.theme.text, title, left - ui.px(10));
  ImGui::SetCursorPosX(ImGui::GetCursorPosX() + left);
  for (std::size_t way = 0; way < shown; ++way) {
    if (toggle(ui, all[way].label, all[way].on, all[way].hint, all[way].name)) all[way].go(player);
    ImGui::SameLine();
  }
  draw_more(player, all, shown);
  ImGui::End();
}

}  // namespace ackboard
