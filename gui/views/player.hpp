// The player: what is open, what is shown beside it, and one frame of it. Knows ImGui and no window.
#pragma once

#include <array>
#include <expected>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "explain/diagram/sequence.hpp"
#include "explain/story/chronicle.hpp"
#include "explain/story/story.hpp"
#include "gui/logic/background_search.hpp"
#include "gui/logic/command_line.hpp"
#include "gui/logic/drafts.hpp"
#include "gui/logic/editor.hpp"
#include "gui/logic/failure_marks.hpp"
#include "gui/logic/level_play.hpp"
#include "gui/logic/part_counts.hpp"
#include "gui/logic/progress.hpp"
#include "gui/logic/queue_length.hpp"
#include "gui/logic/selection.hpp"
#include "gui/logic/session.hpp"
#include "gui/logic/settings.hpp"
#include "gui/logic/stage.hpp"
#include "gui/views/board_canvas.hpp"
#include "gui/views/keys.hpp"
#include "gui/views/ui.hpp"

namespace ackboard {

enum class Screen : std::uint8_t { first_stop, stage, board };

// The name that opens the first stop, in the place of a level's name.
inline constexpr std::string_view kFirstStop = "start";

// What lies beside the board, one at a time.
enum class Drawer : std::uint8_t { none, part, goals, variants, log, story, faults, search };

// What lies over everything, one at a time.
enum class Overlay : std::uint8_t {
  none,
  levels,
  settings,
  keys,
  open_file,
  save_file,
  unsaved,
  hint,
  lesson,
  ending,
  designs
};

// The message that the pointer is over, or that was clicked.
struct PickedFlight {
  std::size_t board = 0;
  std::size_t lane = 0;
  std::size_t flight = 0;
  friend bool operator==(const PickedFlight&, const PickedFlight&) = default;
};

class Player {
 public:
  Player();

  // Once a frame, between ImGui::NewFrame() and ImGui::Render().
  void frame(Duration passed);
  // That much time went by without a frame, because nothing moved.
  void slept(Duration passed) { ui.seconds += static_cast<double>(passed.count()) / 1e9; }
  // Something goes on by itself, so that the next frame is another one.
  [[nodiscard]] bool moves() const;
  // Before the frame. Keys that no command has go to ImGui alone.
  void press(const KeyPress& key);

  // Reads settings and progress, and keeps them there from now on; or reads them only.
  void load(const std::filesystem::path& settings_folder, const std::filesystem::path& data_folder,
            bool only_reads = false);
  // Before the window opens: what the command line asks for holds now and is not kept.
  void use_for_now(const Settings& asked_for);
  void keep_settings();
  // Opens what the command line or the address of a page asks for. Fails if that cannot be done.
  std::expected<void, std::string> start(const CommandLine& line);
  // A file, a board's code, or a level by its name or place; the first stop or the map if it is empty.
  // Where that would drop edits of a file that were not saved, a person is asked first.
  void open(const std::string& what);
  void open_level(std::size_t place);
  // Opens the mini board with its one switch, and plays it.
  void open_first_stop();
  void open_draft(const Draft& draft);
  void open_file(const std::filesystem::path& file);
  // Opens a link or a bare code: a whole scenario, a solution to a level, or a level.
  void open_code(std::string_view text);
  void paste_code();  // from the clipboard
  // Returns the query and fragment of a link to what is open; nothing if it is too large for a link.
  [[nodiscard]] std::optional<std::string> link() const;
  // Copies that link, or only its code if `player_url` is empty, and tells the result.
  void share();
  // Puts the level's solution on the board, as a change that can be undone; that solves nothing.
  void show_solution();
  // A view by its name on the command line.
  void show(std::string_view view);
  void show(Drawer which) { drawer = drawer == which ? Drawer::none : which; }
  void open_drawer(Drawer which) { drawer = which; }
  void select_part(const std::string& part);
  void show(Overlay which) { overlay = overlay == which ? Overlay::none : which; }
  void save();
  // Does it, or asks first if that would drop edits of free play that were not saved.
  void leave_for(std::function<void()> what);
  // What was asked for goes on now, after edits of a file that were not saved stood in its way.
  void save_and_leave();
  void leave_unsaved();
  [[nodiscard]] bool has_unsaved_edits() const;
  // Stores the draft or the level's board now, with a value that is still being typed.
  void keep_work();
  void quit();
  void undo();
  void redo();
  void next_variant();
  void next_hint();
  void focus_next_area();
  // Runs `ackboard search --faults N` on the board in hand, in the background. In a level it keeps the faults
  // and tries only the level's kinds, as the second star does.
  void try_every_fault(std::uint32_t most_faults = 1);
  // Whether `found` is about the board in hand.
  [[nodiscard]] bool is_search_current() const;
  // Makes a counterexample the faults of the scenario, paused at the event that violates the goal.
  void load_counterexample(std::size_t which);
  void open_text(std::string_view text, const std::filesystem::path& file);
  void play_or_pause();
  // Flips the switch, or says why it does not apply.
  void flip(Switch which);
  // Pauses at the event that breaks the first goal. False, and says so, if none does.
  bool go_to_break();
  // Says it for a few seconds, or until the screen or the board changes.
  void tell(std::string words, bool is_bad = false);
  // Says what befell a person's files there too, once all is opened, and on standard error, where it stays.
  void warn(const std::string& words);
  // Runs the action once the frame is drawn, so that no view draws from a board that it has replaced.
  void after_frame(std::function<void(Player&)> action);

  // Before the fonts are loaded and before each frame. A large window enlarges everything, and a narrow one
  // changes the layout.
  void fit_into(ImVec2 room);
  void apply_settings();  // to colours and pace; the fonts when `fonts_are_old`

  Session session;
  Settings settings;
  Ui ui;
  float monitor_scale = 1;      // of the monitor's own
  std::string system_language;  // as the system calls it: id_ID.UTF-8
  std::string player_url;       // the address of play.html for shared links; may be empty
  bool system_reduces_motion = false;
  bool fonts_are_old = true;  // the scale changed: whoever draws loads them anew before the next frame
  bool wants_to_quit = false;

  Selection selection;
  Drawer drawer = Drawer::none;
  Overlay overlay = Overlay::none;
  Overlay shown_overlay = Overlay::none;  // in the last frame
  Camera camera;
  std::optional<PickedFlight> picked;
  bool scrubs = false;       // the timeline is dragged
  bool menu_wanted = false;  // for the picked message, in the next frame
  bool message_menu_open = false;

  Screen screen = Screen::board;
  Stage stage;                                // of a level, or of the first stop
  bool is_new_act = false;                    // the screen or the stage's act changed before this frame
  double act_since = 0;                       // in Ui::seconds
  std::array<double, kStars> stars_won_at{};  // the same
  std::optional<std::size_t> selected_step;   // of the worker on the stage
  ImVec2 beside_handler{};  // the top left corner of the area that a hint may cover on the stage
  // A step that is dragged on the stage: one of the worker's, by its place, or a new one.
  struct DraggedStep {
    std::optional<std::size_t> from;
    Node step;
  };
  std::optional<DraggedStep> dragged_step;
  [[nodiscard]] bool is_on_stage() const {
    return screen == Screen::stage && session.is_open() && levels.level() != nullptr;
  }
  void end_run();    // of the level: it was seen to its end
  void copy_code();  // of the board, to the clipboard

  Editor editor;
  // Otherwise the board screen shows only a sketch of the document.
  [[nodiscard]] bool can_run() const { return session.boards() > 0 && session.problems().empty(); }
  [[nodiscard]] bool is_id_check_on() const { return is_on(session.state_of(Switch::id_check)); }
  // The board that is drawn where two have no room. After each change it is the one in hand again.
  [[nodiscard]] std::size_t front_board() const;
  void bring_to_front(std::size_t board);

  DraftFile drafts;
  std::vector<Draft> listed_drafts;  // when the sandbox was opened
  LevelPlay levels;
  ProgressFile progress;
  BackgroundSearch search;
  std::optional<FinishedSearch> found;
  std::vector<Sequence> found_diagrams;  // one for each counterexample in `found`
  bool shows_all_margins = false;
  std::uint64_t searched_generation = 0;  // of the session, when the search began

  // Fields that are being filled in.
  std::array<char, 16> log_filter{};
  std::array<char, 512> path{};
  bool path_wants_focus = false;                            // in the next frame: it was not right
  int tabs = 0;                                             // how far Tab goes on among the buttons
  int unsaved_focus = -1;                                   // the button that Tab goes to in the next frame
  std::filesystem::path path_to_replace;                    // another file, which was asked about
  std::size_t log_followed = static_cast<std::size_t>(-1);  // the line that the log scrolled to

  // What is said for a while.
  struct Notice {
    std::string words;
    bool is_bad = false;
    double until = 0;
    bool is_shown = false;
  };
  std::optional<Notice> notice;

  // The part whose parameters are shown, and its kind; nullptr if there is none.
  [[nodiscard]] std::string part_in_hand() const;
  [[nodiscard]] const PartKind* kind_of(const std::string& part) const;
  // The handler of that part whose steps are shown. It is empty for a plain `handler`.
  [[nodiscard]] std::string handler_in_hand() const;
  // What the open level lets a person change; all of it in free play.
  [[nodiscard]] bool may_change(const std::string& part, std::string_view parameter) const;
  [[nodiscard]] bool may_use_step(const std::string& part, std::string_view step) const;
  // Fails if the open level does not allow this value of the parameter.
  [[nodiscard]] std::expected<void, std::string> check_setting(const std::string& part, const ParamSpec& spec,
                                                               const Value& value) const;
  // `list` is the `handler` or `on_giving_up` of the part or of its named handler. `name` is that of the
  // change.
  void change_steps(const std::string& part, std::string_view list, Node steps, std::string name,
                    const std::string& handler = {});
  std::optional<std::size_t> focused_step;  // of the handler, by the keyboard or a click
  bool focuses_compensation = false;        // that step is one of `on_giving_up`

  // Of the boards as they stand, kept while they stand there.
  const std::vector<PartCounts>& counts(std::size_t board);
  // Of their runs, kept until there are others.
  const Chronicle& chronicle(std::size_t board);
  const Sequence& diagram(std::size_t board, JobId job);
  // A diagram for each distinct cause of a violated goal.
  const std::vector<Sequence>& failures(std::size_t board);
  const std::vector<QueueSample>& queue_samples(std::size_t board);
  // The sketch of board 0 follows the document, even while it cannot run.
  const Sketch& sketch(std::size_t board);
  // Of the run on the stage.
  const FailureMarks& failure_marks();

 private:
  void opened();
  void take_search_result();
  void leave_once_saved();
  void open_scenario_code(const std::string& code);
  void open_solution_code(const std::string& code);
  std::function<void()> left_for_;  // what waits for the answer
  bool only_reads_ = false;
  bool loads_counterexample_ = false;  // the first one that the running search finds
  bool asked_about_comments_ = false;
  bool leaves_once_saved_ = false;  // the answer was to save, and the file needs a name first
  bool leaves_unsaved_ = false;     // the answer was to go on without saving
  void keep_progress();
  std::optional<double> keeps_board_at_;  // in the player's seconds
  std::string warning_;                   // for the next frame
  ImVec2 room_{1280, 720};
  void apply_scale();
  void notice_changes();
  void finish_frame();
  void keep_draft();
  std::string kept_draft_;            // the text of this board in the drafts; empty if it has none
  std::uint64_t shown_revision_ = 0;  // of the session, in the last frame
  std::pair<Screen, Act> shown_act_{};
  std::pair<std::uint64_t, std::size_t> front_{};  // a generation of the session, and its board
  std::pair<Stage::Run, FailureMarks> failure_marks_;
  static constexpr std::size_t kMostBoards = 3;
  std::array<std::pair<std::uint64_t, Sketch>, kMostBoards> sketches_;  // with the revision and generation
  std::size_t area_ = 0;                                                // that F6 went to last

  std::filesystem::path settings_file_;
  bool settings_damaged_ = false;  // it is set aside before it is written anew
  Settings kept_settings_;         // as the file has them
  Settings for_now_;               // as they were before a person changed any
  struct KeptCounts {
    std::uint64_t generation = 0;
    std::size_t position = static_cast<std::size_t>(-1);
    std::vector<PartCounts> counts;
  };
  std::array<KeptCounts, kMostBoards> kept_;
  struct KeptTales {
    std::uint64_t generation = 0;
    std::optional<Chronicle> chronicle;
    JobId job = kNoJob;
    Sequence of_job;
    std::optional<std::vector<Sequence>> failures;
    std::vector<QueueSample> queue_samples;
  };
  KeptTales& tales(std::size_t board);
  std::array<KeptTales, kMostBoards> tales_;
};

}  // namespace ackboard
