#include "gui/views/commands.hpp"

#include <algorithm>
#include <array>

#include "gui/logic/handler_edit.hpp"
#include "gui/logic/step_words.hpp"
#include "gui/logic/texts.hpp"
#include "gui/views/drawers.hpp"
#include "gui/views/message_menu.hpp"
#include "gui/views/player.hpp"
#include "gui/views/stage_actions.hpp"
#include "gui/views/time_view.hpp"

namespace ackboard {
namespace {

constexpr KeyPress plain(char upper_case) { return {letter(upper_case)}; }
constexpr KeyPress plain(Key key) { return {key}; }
constexpr KeyPress control(char upper_case) { return {letter(upper_case), true}; }
constexpr KeyPress control(Key key) { return {key, true}; }
constexpr KeyPress control_shift(char upper_case) { return {letter(upper_case), true, true}; }
constexpr KeyPress shift(Key key) { return {key, false, true}; }
constexpr KeyPress kNoKey{};

void zoom(Player& player, float by) { player.camera.zoom_by(by); }

void move(Player& player, float x, float y) {
  player.camera.moved = {player.camera.moved.x + player.ui.px(x), player.camera.moved.y + player.ui.px(y)};
}

void next_part(Player& player) {
  const Sketch& sketch = player.sketch(0);
  const std::size_t next = sketch.index_of(player.part_in_hand()) + 1;
  if (!sketch.parts.empty()) player.select_part(sketch.parts[next < sketch.parts.size() ? next : 0].name);
}

void next_theme(Player& player) {
  player.settings.theme = player.settings.theme == "dark"    ? "light"
                          : player.settings.theme == "light" ? "high-contrast"
                                                             : "dark";
  player.keep_settings();
}

void change_step(Player& player, int by) {
  const std::optional<std::size_t> step = player.focused_step;
  if (!step) return player.tell("Put the focus on a step of the handler first: F6, then the arrows.");
  const std::string part = player.part_in_hand();
  if (!player.may_change(part, "handler")) return;
  const std::string_view list = player.focuses_compensation ? kGivingUpList : kHandlerList;
  const std::string named = player.handler_in_hand();
  const Node handler = steps_in(player.session.seen(), part, list, named);
  if (by == 0)
    return player.change_steps(part, list, without_step(handler, *step), say("a step less"), named);
  const std::size_t to = by < 0 ? *step - 1 : *step + 1;
  if (to >= handler_steps(handler).size()) return;
  player.ui.focus_wanted =
      (player.focuses_compensation ? "compensation step " : "step ") + std::to_string(to + 1);
  player.change_steps(part, list, with_step_moved(handler, *step, to), say("move a step"), named);
}

void close_or_clear(Player& player) {
  if (player.overlay != Overlay::none) {
    player.overlay = Overlay::none;
  } else if (player.drawer != Drawer::none) {
    player.drawer = Drawer::none;
  } else {
    player.notice.reset();
    player.picked.reset();
  }
}

void lose_or_remove(Player& player) {
  if (player.focused_step) return change_step(player, 0);
  if (player.picked && player.picked->board == 0) return lose(player, *player.picked);
  if (player.drawer == Drawer::part && player.levels.level() == nullptr)
    return remove_part(player, player.part_in_hand());
  player.tell("Choose a message on its way first: G.");
}

void next_level(Player& player) {
  const std::optional<std::size_t> place = player.levels.place();
  if (place && *place + 1 >= player.levels.levels().size()) return;
  player.open_level(place ? *place + 1 : 0);
}

// On the stage of a level.

void change_chosen_step(Player& player, int by) {
  const std::optional<std::size_t> step = player.selected_step;
  const ChangeRule* rule = player.levels.rule(player.session.consumer(), "handler");
  if (!step || player.stage.act() != Act::build || rule == nullptr || rule->steps.empty()) return;
  const Node handler = handler_in(player.session.seen(), player.session.consumer());
  const std::size_t last = handler_steps(handler).size() - 1;
  const std::size_t to = by < 0 ? (*step == 0 ? 0 : *step - 1) : std::min(*step + 1, last);
  player.change_steps(player.session.consumer(), kHandlerList,
                      by == 0 ? without_step(handler, *step) : with_step_moved(handler, *step, to),
                      say("move a step"));
  player.selected_step = by == 0 ? std::nullopt : std::optional(to);
}

bool runs(const Player& player) { return player.stage.act() == Act::run; }

const std::array kStageCommands{
    KeyCommand{"Level", "Space", later("what the blue button says"), plain(Key::space), kNoKey, press_next},
    KeyCommand{"Level", "End", later("to the verdict, at once"), plain(Key::end), kNoKey, skip_ahead},
    KeyCommand{"Level", ".", later("one step on"), plain(Key::period), control(Key::right),
               [](Player& p) {
                 if (runs(p)) p.stage.step(true);
               }},
    KeyCommand{"Level", ",", later("one step back"), plain(Key::comma), control(Key::left),
               [](Player& p) {
                 if (runs(p)) p.stage.step(false);
               }},
    KeyCommand{"Level", "R, Home", later("the run from its start"), plain('R'), plain(Key::home),
               [](Player& p) {
                 if (runs(p)) p.stage.go_to({});
               }},
    KeyCommand{"Level", "=, -", later("faster, slower"), plain(Key::equal), shift(Key::equal),
               [](Player& p) { p.stage.tempo = p.stage.tempo == Tempo::slow ? Tempo::normal : Tempo::fast; }},
    KeyCommand{"", "", "", plain(Key::minus), kNoKey,
               [](Player& p) { p.stage.tempo = p.stage.tempo == Tempo::fast ? Tempo::normal : Tempo::slow; }},
    KeyCommand{"Level", "Delete", later("the chosen step out"), plain(Key::remove), kNoKey,
               [](Player& p) { change_chosen_step(p, 0); }},
    KeyCommand{"", "", "", plain('I'), kNoKey, [](Player& p) { p.flip(Switch::id_check); }},
    KeyCommand{"", "", "", plain('U'), kNoKey, [](Player& p) { p.flip(Switch::call_key); }},
    KeyCommand{"", "", "", control(Key::up), kNoKey, [](Player& p) { change_chosen_step(p, -1); }},
    KeyCommand{"", "", "", control(Key::down), kNoKey, [](Player& p) { change_chosen_step(p, 1); }},
};

const std::array kFirstStopCommands{
    KeyCommand{"", "", "", plain('I'), plain(Key::space), [](Player& p) { p.flip(Switch::id_check); }},
    KeyCommand{"", "", "", plain(Key::end), kNoKey, [](Player& p) { p.stage.end(); }},
    KeyCommand{"", "", "", plain('R'), plain(Key::home),
               [](Player& p) { p.stage.play(p.session.shared_run()); }},
};

const std::array kCommands{
    KeyCommand{"Time", "Space", later("play or pause"), plain(Key::space), kNoKey,
               [](Player& p) { p.play_or_pause(); }},
    KeyCommand{"Time", ".", later("one event on"), plain(Key::period), control(Key::right),
               [](Player& p) { p.session.cursor().step_forwards(); }},
    KeyCommand{"Time", ",", later("one event back"), plain(Key::comma), control(Key::left),
               [](Player& p) { p.session.cursor().step_backwards(); }},
    KeyCommand{"Time", "R, Home", later("from the start"), plain('R'), plain(Key::home),
               [](Player& p) { p.session.cursor().restart(); }},
    KeyCommand{"Time", "End", later("to the end"), plain(Key::end), kNoKey,
               [](Player& p) {
                 p.session.cursor().clock().pause();
                 p.session.cursor().go_to(p.session.cursor().end());
               }},
    KeyCommand{"Time", "]", later("to the next fault, duplicate or lost write"), plain(Key::right_bracket),
               kNoKey, [](Player& p) { go_to_mark(p, true); }},
    KeyCommand{"Time", "[", later("to the one before"), plain(Key::left_bracket), kNoKey,
               [](Player& p) { go_to_mark(p, false); }},
    KeyCommand{"Time", "B", later("to the event that breaks the first goal"), plain('B'), kNoKey,
               [](Player& p) { p.go_to_break(); }},
    KeyCommand{"Time", "=", later("faster"), plain(Key::equal), shift(Key::equal),
               [](Player& p) { p.session.cursor().clock().faster(); }},
    KeyCommand{"Time", "-", later("slower; below 0.1x time waits for each message"), plain(Key::minus),
               kNoKey, [](Player& p) { p.session.cursor().clock().slower(); }},
    KeyCommand{"Boards", "E", later("open or close the settings of a part"), plain('E'), kNoKey,
               [](Player& p) { p.show(Drawer::part); }},
    KeyCommand{"Boards", "I", later("switch the ID check"), plain('I'), kNoKey,
               [](Player& p) { p.flip(Switch::id_check); }},
    KeyCommand{"Boards", "U", later("switch the idempotency key"), plain('U'), kNoKey,
               [](Player& p) { p.flip(Switch::call_key); }},
    KeyCommand{"Boards", "C", later("compare two boards on one clock"), plain('C'), kNoKey,
               [](Player& p) { p.session.set_compares(!p.session.compares()); }},
    KeyCommand{"Boards", "V", later("select the next variant"), plain('V'), kNoKey,
               [](Player& p) { p.next_variant(); }},
    KeyCommand{"Boards", "P", later("the next part's parameters"), plain('P'), kNoKey, next_part},
    KeyCommand{"Boards", "G", later("choose the next message on its way"), plain('G'), kNoKey,
               [](Player& p) {
                 if (!p.can_run() || !pick_next(p)) p.tell("Nothing is on its way now.");
               },
               true, false, true},
    KeyCommand{"Boards", "Delete",
               later("lose the chosen message; remove the step in focus or the selected part"),
               plain(Key::remove), kNoKey, lose_or_remove, true, false, true},
    KeyCommand{"Boards", "K", later("crash the selected part"), plain('K'), kNoKey,
               [](Player& p) { crash_now(p, p.part_in_hand()); }},
    KeyCommand{"Boards", "Page Up", later("zoom in (the wheel does it too)"), plain(Key::page_up), kNoKey,
               [](Player& p) { zoom(p, 1.2F); }},
    KeyCommand{"Boards", "Page Down", later("zoom out"), plain(Key::page_down), kNoKey,
               [](Player& p) { zoom(p, 1 / 1.2F); }},
    KeyCommand{"Boards", later("Shift+arrows"), later("move the board (so does dragging it)"),
               shift(Key::left), kNoKey, [](Player& p) { move(p, 40, 0); }},
    KeyCommand{"", "", "", shift(Key::right), kNoKey, [](Player& p) { move(p, -40, 0); }},
    KeyCommand{"", "", "", shift(Key::up), kNoKey, [](Player& p) { move(p, 0, 40); }},
    KeyCommand{"", "", "", shift(Key::down), kNoKey, [](Player& p) { move(p, 0, -40); }},
    KeyCommand{"Boards", "0", later("fit the board again"), plain(Key::digit_0), kNoKey,
               [](Player& p) { p.camera = {}; }},
    KeyCommand{"Changes", "Ctrl+Z", later("undo"), control('Z'), kNoKey, [](Player& p) { p.undo(); }},
    KeyCommand{"Changes", "Ctrl+Y", later("redo"), control('Y'), control_shift('Z'),
               [](Player& p) { p.redo(); }},
    KeyCommand{"Changes", "Ctrl+Backspace", later("undo all"), control(Key::backspace), kNoKey,
               [](Player& p) { p.session.undo_all(); }},
    KeyCommand{"Changes", "Ctrl+Up", later("the step in focus earlier"), control(Key::up), kNoKey,
               [](Player& p) { change_step(p, -1); }},
    KeyCommand{"Changes", "Ctrl+Down", later("the step in focus later"), control(Key::down), kNoKey,
               [](Player& p) { change_step(p, 1); }},
    KeyCommand{"Why", "L", later("the log of events"), plain('L'), kNoKey,
               [](Player& p) { p.show(Drawer::log); }},
    KeyCommand{"Why", "W", later("explanations, and the diagram of a job"), plain('W'), kNoKey,
               [](Player& p) { p.show(Drawer::story); }},
    KeyCommand{"Why", "X", later("the faults of the scenario"), plain('X'), kNoKey,
               [](Player& p) { p.show(Drawer::faults); }},
    KeyCommand{"Why", "F", later("try every single fault"), plain('F'), kNoKey,
               [](Player& p) { p.try_every_fault(); }},
    KeyCommand{"Levels", "M", later("the map"), plain('M'), kNoKey,
               [](Player& p) { p.show(Overlay::levels); }, false, true},
    KeyCommand{"Levels", "Y", later("open the level as a board, and go back"), plain('Y'), kNoKey,
               [](Player& p) { p.screen != Screen::board ? open_workbench(p) : back_to_stage(p); }},
    KeyCommand{"Levels", "H", later("the next hint"), plain('H'), kNoKey, [](Player& p) { p.next_hint(); },
               true, true},
    KeyCommand{"Levels", "N", later("the next level"), plain('N'), kNoKey, next_level, false},
    KeyCommand{"Files", "Ctrl+O", later("open a scenario"), control('O'), kNoKey,
               [](Player& p) { p.show(Overlay::open_file); }, false},
    KeyCommand{"Files", "Ctrl+S", later("save it"), control('S'), kNoKey, [](Player& p) { p.save(); }},
    KeyCommand{"Files", "Ctrl+Shift+S", later("save it under another name"), control_shift('S'), kNoKey,
               [](Player& p) { p.show(Overlay::save_file); }},
    KeyCommand{"Files", "Ctrl+V", later("open a copied link or code"), control('V'), kNoKey,
               [](Player& p) { p.paste_code(); }, false},
    KeyCommand{"Player", "F6", later("the keyboard's focus to the next area"), plain(function_key(6)), kNoKey,
               [](Player& p) { p.focus_next_area(); }, false},
    KeyCommand{"Player", later("arrows, Enter"), later("move the focus, press what it is on"), kNoKey, kNoKey,
               nullptr, false},
    KeyCommand{"Player", "S", later("settings"), plain('S'), kNoKey,
               [](Player& p) { p.show(Overlay::settings); }, false, true},
    KeyCommand{"Player", "T", later("the next theme"), plain('T'), kNoKey, next_theme, false},
    KeyCommand{"Player", "F1, ?", later("this sheet"), plain(Key::f1), shift(Key::slash),
               [](Player& p) { p.show(Overlay::keys); }, false, true},
    KeyCommand{"Player", "Esc", later("close what lies over the boards"), plain(Key::escape), kNoKey,
               close_or_clear, false, true},
    KeyCommand{"Player", "Ctrl+Q", later("quit"), control('Q'), kNoKey, [](Player& p) { p.quit(); }, false,
               true},
};

}  // namespace

std::span<const KeyCommand> commands() { return kCommands; }
std::span<const KeyCommand> stage_commands() { return kStageCommands; }
std::span<const KeyCommand> first_stop_commands() { return kFirstStopCommands; }

}  // namespace ackboard
