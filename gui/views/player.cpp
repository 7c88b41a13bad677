#include "gui/views/player.hpp"

#include <algorithm>
#include <array>
#include <iostream>
#include <utility>

#include "explain/story/story.hpp"
#include "gui/logic/texts.hpp"
#include "gui/views/commands.hpp"
#include "gui/views/main_view.hpp"
#include "gui/views/stage_actions.hpp"
#include "gui/views/stage_layout.hpp"
#include "io/counterexample/counterexample.hpp"
#include "io/document/node_edit.hpp"
#include "io/files/whole_file.hpp"
#include "io/text/quoted_text.hpp"
#include "io/values/goal_text.hpp"
#include "verdict/search/scenario_search.hpp"

namespace ackboard {
namespace {

constexpr double kNotice_s = 6;
constexpr double kKeepBoard_s = 0.5;       // after it changed
const ImVec2 kLeastRoom{740, 460};         // that everything needs at scale 1
const ImVec2 kLeastUprightRoom{360, 560};  // the same where one thing is shown at a time

ThemeName theme_named(const std::string& name) {
  if (name == "light") return ThemeName::light;
  return name == "high-contrast" ? ThemeName::high_contrast : ThemeName::dark;
}

// ImGui itself closes a menu by Escape, and moves in it by the arrows.
bool is_menu_open() {
  return ImGui::IsPopupOpen("", ImGuiPopupFlags_AnyPopupId | ImGuiPopupFlags_AnyPopupLevel);
}

}  // namespace

Player::Player() { apply_settings(); }

bool Player::is_upright() const { return room_.x / monitor_scale < kLeastRoom.x && room_.y > room_.x * 1.3F; }

void Player::fit_into(ImVec2 room) {
  if (room.x == room_.x && room.y == room_.y && scaled_for_stage_ == is_on_stage()) return;
  room_ = room;
  apply_scale();
}

float Player::workbench_scale() const {
  const float wanted =
      settings.scale > 0 ? static_cast<float>(settings.scale) : std::max(1.0F, monitor_scale);
  const ImVec2 least = is_upright() ? kLeastUprightRoom : kLeastRoom;
  const float most = std::min(room_.x / least.x, room_.y / least.y);
  return std::min(wanted, std::max(most, static_cast<float>(kLeastScale)));
}

void Player::apply_scale() {
  scaled_for_stage_ = is_on_stage();
  const float scale = scaled_for_stage_
                          ? stage_scale(room_, static_cast<float>(settings.scale), monitor_scale)
                          : workbench_scale();
  fonts_are_old = fonts_are_old || scale != ui.scale;
  ui.scale = scale;
  if (ImGui::GetCurrentContext() != nullptr) apply_theme(ui.theme, ui.scale);
}

void Player::apply_settings() {
  ui.theme = theme_of(theme_named(settings.theme));
  ui.reduced_motion = settings.reduced_motion;
  use_language(settings.language == "system" ? system_language : settings.language);
  apply_scale();
}

void Player::tell(std::string words, bool is_bad) {
  notice = Notice{std::move(words), is_bad, ui.seconds + kNotice_s};
}

void Player::greet(std::string words) {
  notice = Notice{std::move(words), false, ui.seconds + kNotice_s, true};
}

void Player::warn(const std::string& words) {
  std::cerr << "ackboard-player: " << printable(words) << "\n";
  if (!only_reads_) warning_ += (warning_.empty() ? "" : " ") + words;  // it is no part of a picture
}

void Player::load(const std::filesystem::path& settings_folder, const std::filesystem::path& data_folder,
                  bool only_reads) {
  if (!settings_folder.empty()) settings_file_ = settings_folder / "player.conf";
  apply_settings();  // what is wrong with a file is told in the system's language, or that of the settings
  ReadSettings read = read_settings(settings_file_);
  settings = kept_settings_ = for_now_ = read.settings;
  apply_settings();
  settings_damaged_ = !read.complaints.empty();
  std::string faults;
  for (const std::string& complaint : read.complaints)
    faults += (faults.empty() ? settings_file_.string() + ": " : "; ") + complaint;
  only_reads_ = only_reads;
  if (!faults.empty()) warn(faults + ".");
  progress = ProgressFile(data_folder.empty() ? data_folder : data_folder / "progress.json");
  if (const std::string told = progress.load(only_reads); !told.empty()) warn(told);
  if (only_reads) settings_file_.clear();
}

void Player::use_for_now(const Settings& asked_for) {
  settings = for_now_ = asked_for;
  apply_settings();
}

void Player::keep_settings() {
  apply_settings();
  kept_settings_ = with_changes(kept_settings_, for_now_, settings);
  for_now_ = settings;
  if (settings_file_.empty()) return;
  if (settings_damaged_) {
    settings_damaged_ = false;
    const std::filesystem::path kept = set_aside(settings_file_, "damaged");
    if (!kept.empty()) warn(say("The settings file that was not right is kept as {1}.", {kept.string()}));
  }
  if (const std::string fault = write_settings(settings_file_, kept_settings_); !fault.empty()) warn(fault);
}

void Player::show(std::string_view view) {
  if (view == "compare") compare(true);
  if (view == "board") drawer = Drawer::none;
  if (view == "log") drawer = Drawer::log;
  if (view == "story") drawer = Drawer::story;
  if (view == "story" && !session.board(0).stories.empty())
    selection.job = session.board(0).stories.front().job;
  if (view == "faults") drawer = Drawer::faults;
  if (view == "levels") overlay = Overlay::levels;
  if (view == "settings") overlay = Overlay::settings;
  if (view == "keys") overlay = Overlay::keys;
  if (view == "editor" && levels.level() == nullptr) editor.is_open = true;
  if (view == "search") try_every_fault();
}

void Player::try_every_fault(std::uint32_t most_faults) {
  const std::optional<Variant> variant = session.variant_now();
  if (!variant) return tell("This board cannot run yet.", true);
  drawer = Drawer::search;
  found.reset();
  editor.advice = {};
  SearchPolicy policy{.most_faults = most_faults};
  if (const Level* level = levels.level()) {
    policy.kinds = level->lesson.fault_kinds;
    policy.keeps_faults = true;
  }
  session.cursor().clock().pause();
  searched_generation = session.generation();
  search.start(variant_to_search(*variant, policy.keeps_faults),
               options_for(*variant, search_options_of(session.seed(), policy, {})));
}

bool Player::is_search_current() const {
  return found && searched_generation == session.generation() && session.problems().empty();
}

void Player::load_counterexample(std::size_t which) {
  if (!found || which >= found->result.breaks.size()) return;
  const std::vector<Injection>& schedule = found->result.breaks[which].faults;
  if (schedule.empty() || !found->scope.is_file()) return;
  // The schedule replays only on top of the faults that the search had.
  Node file = variant_file(found->variant, "", "", found->options.seed);
  add_schedule(file, found->variant, found->options, schedule);
  const bool stays_current = is_search_current() && levels.level() == nullptr;
  session.replace_faults(node_at(file, "faults"), fault_words(found->variant.board, schedule.front()));
  if (stays_current) searched_generation = session.generation();
  go_to_break();
}

void Player::compare(bool both, std::optional<Switch> both_ways) {
  session.set_compares(both, both_ways);
  boards_wanted = both;
}

void Player::flip(Switch which) {
  if (is_on_stage() || !levels.has_switch(session.consumer()))
    return tell(say("A level has no switch. “ID check on and off” is the first stop on the map (M)."));
  if (session.state_of(which) == SwitchState::absent) return tell(no_switch_words(session.seen(), which));
  session.flip(which);
}

bool Player::go_to_break() {
  on_stage = editor.is_open = false;
  const std::optional<Goal> broken = session.go_to_break();
  tell(broken ? say("From here on this goal is violated: {1} (needs: {2}).",
                    {label_text(*broken->measure), goal_phrase(*broken)})
              : say("All goals are met: no event breaks one."));
  return broken.has_value();
}

void Player::undo() {
  if (!session.edits().can_undo()) return tell("There is nothing to undo.");
  const std::string name = session.edits().undo_name();
  session.undo();
  tell(say("Undone: {1}.", {name}));
}

void Player::redo() {
  if (!session.edits().can_redo()) return tell("There is nothing to redo.");
  const std::string name = session.edits().redo_name();
  session.redo();
  tell(say("Done again: {1}.", {name}));
}

void Player::next_variant() {
  const std::vector<std::string>& names = session.variants();
  if (names.size() < 2) return tell("This scenario has no other variant.");
  const auto at = std::find(names.begin(), names.end(), session.variant());
  session.take_in_hand(static_cast<std::size_t>(at - names.begin() + 1) % names.size());
}

void Player::next_hint() {
  if (levels.level() == nullptr || (overlay != Overlay::none && overlay != Overlay::hint)) return;
  levels.next_hint(progress.progress);
  overlay = Overlay::hint;
}

void Player::focus_next_area() {
  if (is_on_stage()) {
    ui.area_wanted = "Stage";
    return;
  }
  static constexpr std::array kAreas{"Side", "Time", "Board", "Top", "Drawer"};
  const int areas = drawer == Drawer::none ? 4 : 5;
  ui.area_wanted = kAreas[static_cast<std::size_t>(area_)];
  area_ = (area_ + 1) % areas;
}

// While a field takes text, only keys with Ctrl and those that no text has are commands.
void Player::press(const KeyPress& key) {
  // ImGui's Tab goes to fields only; among the buttons of this dialog it goes from one to the next.
  if (overlay == Overlay::unsaved && key.key == Key::tab) tabs = key.shift ? -1 : 1;
  const bool types = ImGui::GetIO().WantTextInput;
  const bool is_text = static_cast<int>(key.key) < static_cast<int>(Key::escape) && !key.control && !key.alt;
  const bool edits_text =
      key.key == Key::remove || key.key == Key::home || key.key == Key::end || key.key == Key::escape ||
      (key.control && (key.key == letter('Z') || key.key == letter('Y') || key.key == letter('V') ||
                       key.key == Key::backspace || key.key == Key::left || key.key == Key::right));
  if (types && (is_text || edits_text)) return;
  const auto is_of_key = [&](const KeyCommand& command) {
    return command.act != nullptr &&
           (command.key == key || (command.other_key == key && key.key != Key::none));
  };
  if (is_on_stage() && overlay == Overlay::none && !is_menu_open()) {
    for (const KeyCommand& command : stage_commands()) {
      if (is_of_key(command)) return command.act(*this);
    }
  }
  if (is_editing() && overlay == Overlay::none && !is_menu_open()) {
    for (const KeyCommand& command : editor_commands()) {
      if (is_of_key(command)) return command.act(*this);
    }
  }
  for (const KeyCommand& command : commands()) {
    if (!is_of_key(command)) continue;
    if (is_editing() && (command.group == "Time" || command.group == "Boards" || command.group == "Why"))
      return;
    if (is_on_stage() && (command.group == "Time" || command.group == "Boards")) return;
    // What is shown is what ran: a board changes only where it is built.
    if (is_on_stage() && command.group == "Changes" && stage.act() != Act::build) {
      if (stage.act() != Act::verdict) return;
      stage.build();
    }
    if (is_on_stage() && command.group == "Why") open_workbench(*this);
    if (command.needs_board && !session.is_open()) return;
    if (is_menu_open() && !(message_menu_open && command.with_message)) return;
    if (overlay != Overlay::none && !command.over_dialogs) return;
    return command.act(*this);
  }
}

void Player::play_or_pause() {
  Cursor& cursor = session.cursor();
  if (cursor.clock().is_playing()) return cursor.clock().pause();
  if (cursor.is_at_end()) cursor.restart();
  cursor.clock().play();
}

// Only the board that was seen to run is judged, and only without mishaps of the person's own.
void Player::end_run() {
  const bool is_seen = stage.shared_run() == session.shared_run() && !levels.has_own_faults();
  if (is_seen && !stage.is_disturbed()) levels.end_run(progress.progress);
}

void Player::keep_progress() {
  keeps_board_at_.reset();
  if (const std::string fault = progress.save(); !fault.empty()) warn(fault);
}

bool Player::moves() const {
  if (notice || search.is_running() || levels.is_searching() || levels.is_seeking_flaw()) return true;
  if (is_on_stage()) return stage.is_playing() || (stage.to_lose() != nullptr && !ui.reduced_motion);
  return session.is_open() && !is_editing() && session.cursor().clock().is_playing();
}

void Player::frame(Duration passed) {
  ui.widgets.clear();
  leave_once_saved();
  reserve_space_key();
  if (overlay == Overlay::none && !is_menu_open()) keep_focus_from_commands();
  message_menu_open = false;
  ui.seconds += static_cast<double>(passed.count()) / 1e9;
  if (is_on_stage()) {
    if (overlay == Overlay::none && stage.pass(passed)) end_run();
  } else if (session.is_open() && !is_editing()) {
    session.pass(passed);
  }
  const bool won = levels.watch(session, progress.progress);
  // A knob that is dragged changes the board with every frame.
  if (levels.take_board_changed() && !keeps_board_at_) keeps_board_at_ = ui.seconds + kKeepBoard_s;
  if (won || (keeps_board_at_ && ui.seconds >= *keeps_board_at_)) keep_progress();
  take_search_result();
  if (notice && notice->until < ui.seconds) notice.reset();
  if (session.take_removed_faults() > 0)
    tell(say("Removed the faults that no longer fit this board. Undo restores them."));
  if (!warning_.empty()) tell(std::exchange(warning_, {}), true);
  if (!ui.area_wanted.empty()) focus_area(std::exchange(ui.area_wanted, {}));
  draw_main(*this);
}

}  // namespace ackboard
