// The bar at the top of every screen, and the one table of what it and its menu offer.
#include <algorithm>
#include <vector>

#include "gui/views/fields.hpp"
#include "gui/views/player.hpp"
#include "gui/views/screen_frame.hpp"
#include "gui/views/signs.hpp"
#include "gui/views/stage_actions.hpp"
#include "io/text/say.hpp"

namespace ackboard {
namespace {

// Where an action is offered, as bits.
enum Offered : std::uint8_t {
  kOnMap = 1,
  kOnFirstStop = 2,
  kOnStage = 4,
  kOnLevelBoard = 8,
  kOnFreeBoard = 16
};
constexpr unsigned kInLevel = kOnStage | kOnLevelBoard, kOnBoard = kOnLevelBoard | kOnFreeBoard,
                   kAnywhere = 31;

struct TopAction {
  const char* label;
  const char* name;
  unsigned offered, in_bar;  // the menu has those that are not in the bar
  void (*act)(Player&);
};

void show_hints(Player& player) {
  player.levels.hints() == 0 ? player.next_hint() : player.show(Overlay::hint);
}

template <Drawer kDrawer>
void open_drawer(Player& player) {
  if (player.screen != Screen::board) open_workbench(player);
  player.open_drawer(kDrawer);
}

template <Overlay kOverlay>
void open_overlay(Player& player) {
  player.show(kOverlay);
}

constexpr TopAction kTopActions[] = {
    {later("Back to the level"), "Back to the level", kOnLevelBoard, kOnLevelBoard, back_to_stage},
    {later("Hint"), "Hint", kOnStage, kOnStage, show_hints},
    {later("Map"), "Map", kAnywhere - kOnMap, kAnywhere, open_overlay<Overlay::levels>},
    {later("Back"), "close overlay", kOnMap, kOnMap, open_overlay<Overlay::levels>},
    {later("Sandbox"), "Sandbox", kAnywhere, kOnMap, open_overlay<Overlay::designs>},
    {later("Share"), "share board", kAnywhere - kOnMap, kOnFreeBoard, [](Player& player) { player.share(); }},
    {later("Save"), "save board", kOnFreeBoard, kOnFreeBoard, [](Player& player) { player.save(); }},
    {later("Open a file"), "open board", kOnMap | kOnFreeBoard, 0, open_overlay<Overlay::open_file>},
    {later("Open as a board"), "Open as a board", kOnFirstStop | kOnStage, 0, open_workbench},
    {later("Goals"), "Goals", kOnBoard, 0, open_drawer<Drawer::goals>},
    {later("Variants"), "Variants", kOnFreeBoard, 0, open_drawer<Drawer::variants>},
    {later("Faults"), "Faults", kOnStage | kOnBoard, 0, open_drawer<Drawer::faults>},
    {later("Why"), "Why", kOnStage | kOnBoard, 0, open_drawer<Drawer::story>},
    {later("Log"), "Log", kOnStage | kOnBoard, 0, open_drawer<Drawer::log>},
    {later("Compare"), "Compare", kOnStage | kOnBoard, 0,
     [](Player& player) {
       if (player.screen != Screen::board) open_workbench(player);
       player.session.set_compares(!player.session.compares());
     }},
    {later("Restart this level"), "Restart this level", kOnStage, 0,
     [](Player& player) {
       player.session.undo_all();
       player.stage.build();
     }},
    {later("Copy this board’s code"), "copy code", kInLevel, 0, [](Player& player) { player.copy_code(); }},
    {later("Paste a code"), "Paste a code", kAnywhere, 0, [](Player& player) { player.paste_code(); }},
    {later("Settings"), "Settings", kAnywhere, 0, open_overlay<Overlay::settings>},
    {later("Keys"), "Keys", kAnywhere, 0, open_overlay<Overlay::keys>},
};

unsigned place_of_bar(const Player& player) {
  if (player.overlay == Overlay::levels) return kOnMap;
  if (player.screen == Screen::first_stop) return kOnFirstStop;
  if (player.screen == Screen::stage) return kOnStage;
  return player.levels.level() != nullptr ? kOnLevelBoard : kOnFreeBoard;
}

// Returns the action that the user chose.
const TopAction* draw_top_menu(Ui& ui, const std::vector<const TopAction*>& actions, ImVec2 corner) {
  ImGui::SetNextWindowPos(corner, ImGuiCond_Always, {1, 0});
  ImGui::SetNextWindowSizeConstraints({ui.px(220), 0},
                                      {FLT_MAX, ImGui::GetIO().DisplaySize.y - corner.y - ui.px(8)});
  if (!ImGui::BeginPopup("menu")) return nullptr;
  const TopAction* chosen = nullptr;
  for (const TopAction* action : actions) {
    if (menu_item(ui, say(action->label), action->name)) chosen = action;
  }
  scroll_by_dragging();
  ImGui::EndPopup();
  return chosen;
}

}  // namespace

Box draw_top_bar(Player& player, const std::string& title) {
  Ui& ui = player.ui;
  const Signs signs(ui);
  const float middle = ui.px(kTopBar) / 2, right = ImGui::GetIO().DisplaySize.x - ui.margin() + ui.px(12);
  Box row{{ui.margin(), middle - ui.px(22)}, {right, middle + ui.px(22)}};
  if (bar_button(ui, row, BarEnd::right, say("Menu"), "Menu", ButtonLook::quiet)) ImGui::OpenPopup("menu");
  std::vector<const TopAction*> in_bar, in_menu;
  float spare = row.width() - signs.size_of(kBodyText, title).x;
  for (const TopAction& action : kTopActions) {
    if ((action.offered & place_of_bar(player)) == 0) continue;
    const bool is_main = (action.in_bar & place_of_bar(player)) != 0;
    if (is_main) spare -= signs.size_of(kBodyText, say(action.label), true).x + ui.px(33);
    (is_main && spare >= 0 ? in_bar : in_menu).push_back(&action);
  }
  const TopAction* chosen = draw_top_menu(ui, in_menu, {right, row.to.y});
  std::reverse(in_bar.begin(), in_bar.end());
  for (const TopAction* action : in_bar) {
    if (bar_button(ui, row, BarEnd::right, say(action->label), action->name, ButtonLook::quiet))
      chosen = action;
  }
  const float height = signs.height_of_lines(kBodyText, title, row.width());
  signs.lines({row.from.x, middle - height / 2 + ui.px(1)}, kBodyText, ui.theme.faint, title, row.width());
  row.from.x += signs.size_of(kBodyText, title).x + ui.px(20);
  if (chosen != nullptr) player.after_frame(chosen->act);
  return row;
}

}  // namespace ackboard
