// How the player opens levels and files, and saves.
#include <cerrno>
#include <cstring>
#include <expected>
#include <utility>

#include "gui/logic/board_edit.hpp"
#include "gui/logic/board_link.hpp"
#include "gui/logic/texts.hpp"
#include "gui/views/drawers.hpp"
#include "gui/views/player.hpp"
#include "gui/views/stage_actions.hpp"
#include "io/files/embedded.hpp"
#include "io/files/whole_file.hpp"
#include "levels/level/level.hpp"

namespace ackboard {
namespace {

// With more jobs than this single messages cannot be watched from start to end.
constexpr std::uint32_t kMostWatchedJobs = 60;

// What the command line says goes before what the settings say, and is not kept.
Settings with(Settings settings, const CommandLine& line) {
  if (line.width > 0) {
    settings.width = line.width;
    settings.height = line.height;
  }
  if (line.scale) settings.scale = *line.scale;
  if (!line.theme.empty()) settings.theme = line.theme;
  return settings;
}

}  // namespace

std::expected<void, std::string> Player::start(const CommandLine& line) {
  use_for_now(with(settings, line));
  line.what.empty() && line.view == "editor" ? start_editing(*this, kEmptyBoard) : open(line.what);
  if (!session.is_open()) return std::unexpected(notice ? notice->words : say("Nothing could be opened."));
  if (!line.variant.empty() && !session.take_in_hand(line.variant)) {
    if (levels.level() != nullptr)
      return std::unexpected(say("A level has no variants here; --variant is for files."));
    std::string names;
    for (const std::string& name : session.variants()) names += (names.empty() ? "" : ", ") + name;
    return std::unexpected(names.empty()
                               ? say("There is no variant named {1}; the file has none.", {line.variant})
                               : say("There is no variant named {1}; there are {2}.", {line.variant, names}));
  }
  if (session.boards() == 0) return {};
  if (screen == Screen::first_stop) {
    stage.play(session.shared_run());  // of the variant that was asked for
    if (only_reads_ || ui.reduced_motion) stage.end();
  }
  if (line.at) session.cursor().go_to(*line.at);
  if (line.at_break && !go_to_break()) session.cursor().go_to(session.cursor().end());
  show(line.view);
  return {};
}

bool Player::has_unsaved_edits() const {
  return !leaves_unsaved_ && session.is_open() && !levels.place() && !session.edits().is_saved();
}

void Player::leave_for(std::function<void()> what) {
  ui.finish_typing();
  keep_draft();
  if (!has_unsaved_edits()) return what();
  left_for_ = std::move(what);
  overlay = Overlay::unsaved;
}

void Player::leave_unsaved() {
  overlay = Overlay::none;
  leaves_unsaved_ = true;
  std::exchange(left_for_, nullptr)();
  leaves_unsaved_ = false;
}

void Player::save_and_leave() {
  save();
  leaves_once_saved_ = true;
  leave_once_saved();
}

void Player::leave_once_saved() {
  if (!leaves_once_saved_ || overlay == Overlay::save_file) return;
  leaves_once_saved_ = false;
  if (!has_unsaved_edits()) leave_unsaved();
}

void Player::keep_work() {
  ui.finish_typing();
  keep_draft();
  if (levels.watch(session, progress.progress) || levels.take_board_changed() || keeps_board_at_)
    keep_progress();
}

void Player::quit() {
  leave_for([this] {
    keep_work();
    wants_to_quit = true;
  });
}

void Player::open(const std::string& what) {
  if (what.empty() || (what == kFirstStop && !is_there(what))) {
    open_first_stop();
    if (what.empty() && !progress.progress.levels.empty()) overlay = Overlay::levels;
    return;
  }
  const std::optional<std::size_t> level = levels.find(what);
  if (level && !is_there(what)) return open_level(*level);
  if (looks_like_link(what) && !is_there(what)) return open_code(what);
  open_file(what);
  if (session.is_open() || is_there(what)) return;
  const std::string near = nearest_level(what);
  tell(near.empty() ? say("There is no file and no level named {1}.", {what})
                    : say("There is no file and no level named {1}; the nearest level is {2}.", {what, near}),
       true);
}

void Player::open_level(std::size_t place) {
  if (place >= levels.all_levels().size()) return;
  if (has_unsaved_edits()) return leave_for([this, place] { open_level(place); });
  if (keeps_board_at_) keep_progress();
  // Another player may have written the file.
  if (const auto loaded = progress.load(); !loaded) warn(loaded.error());
  levels.open(place, session);
  session.set_has_switch(levels.has_switch(session.consumer()));
  opened();
  begin_level(*this);
  // A picture is one of the level.
  if (only_reads_) return;
  std::optional<Node> left = levels.left_board(progress.progress),
                      best = levels.best_board(progress.progress);
  if (!left && !best) return;
  session.change(left ? *left : *best, left ? say("the board as you left it") : say("your best solution"));
  levels.borrow(session);
  stage.open(false);  // a player who has built something needs neither the arrival nor a guess
  tell(left ? say("This is the board as you left it. You can restart it in the menu.")
            : say("This is your best solution. You can restart it in the menu."));
}

void Player::open_text(std::string_view text, const std::filesystem::path& file) {
  if (has_unsaved_edits())
    return leave_for([this, kept = std::string(text), file] { open_text(kept, file); });
  const std::vector<Problem> problems = session.open(text, file);
  if (!problems.empty()) {
    const Problem& first = problems.front();
    std::string words = file.empty()
                            ? say("This board cannot be opened: {1}", {first.message})
                            : say("{1} cannot be opened: {2}", {file.filename().string(), first.message});
    if (!first.nearest.empty()) words += " " + say("Did you mean \"{1}\"?", {first.nearest});
    if (first.place.line > 0) words += " (" + place_text(first.place) + ")";
    if (problems.size() > 1)
      words += " " + say("And {1} more; `ackboard check` tells all.", {problems.size() - 1});
    return tell(words, true);
  }
  levels.close();
  session.set_has_switch(true);
  opened();
  screen = Screen::board;
}

void Player::open_first_stop() {
  leave_for([this] {
    open_text(mini_board_files().front().text, {});
    session.set_compares(true);
    screen = Screen::first_stop;
    stage.open(false);
    stage.tempo = Tempo::fast;
    stage.play(session.shared_run());
  });
}

void Player::open_draft(const Draft& draft) {
  leave_for([this, draft] {
    open_text(draft.text, {});
    session.take_in_hand(draft.variant);
  });
}

// A board that is as it was opened keeps the draft that it may have come from.
void Player::keep_draft() {
  if (!session.is_open() || (levels.level() != nullptr && !levels.needs_draft())) return;
  const std::string text = document_text(session.edits().document());
  const bool is_in_file = !session.file().empty() && session.edits().is_saved();
  if (!is_in_file && (text == kept_draft_ || session.edits().is_saved())) return;
  if (is_in_file && !session.edits().can_undo() && !session.edits().can_redo()) return;
  const auto kept = drafts.replace(std::exchange(kept_draft_, text),
                                   {session.name(), session.variant(), is_in_file ? "" : text});
  if (!kept) warn(kept.error());
}

void Player::opened() {
  kept_draft_ = document_text(session.edits().document());
  ui.typing = {};
  drawer = Drawer::none;
  overlay = Overlay::none;
  selection = {};
  editor = {};
  notice.reset();  // it was about the board before
  asked_about_comments_ = false;
  picked.reset();
  camera = {};
  search.cancel();
  found.reset();
  session.cursor().clock().set_speed(settings.speed);
  if (!settings.speed && session.boards() > 0 && session.board(0).playback.board().jobs > kMostWatchedJobs)
    session.cursor().clock().set_speed(1.0);
}

void Player::open_file(const std::filesystem::path& file) {
  if (has_unsaved_edits()) return leave_for([this, file] { open_file(file); });
  errno = 0;
  const std::optional<std::string> text = read_whole_file(file);
  if (!text) {
    std::error_code failed;
    const std::string why = std::filesystem::is_directory(file, failed) ? say("it is a directory")
                            : errno == 0                                ? say("it is not a file")
                                                                        : std::strerror(errno);
    return tell(say("{1} cannot be read: {2}.", {file.string(), why}), true);
  }
  open_text(*text, file);
}

void Player::show_solution() {
  std::optional<Node> document = levels.solution();
  if (!document) return;
  session.change(std::move(*document), say("the solution"));
  stage.build();
}

void Player::save() {
  ui.finish_typing();
  if (session.file().empty()) return show(Overlay::save_file);
  if (session.has_comments() && !asked_about_comments_) {
    asked_about_comments_ = true;
    return tell(
        "Saving drops the comments of this file. Save again to save it all the same, or elsewhere with "
        "Ctrl+Shift+S.",
        true);
  }
  const auto saved = session.save(session.file());
  keep_draft();
  tell(saved ? say("Saved {1}.", {session.file().string()}) : saved.error(), !saved);
}

}  // namespace ackboard
