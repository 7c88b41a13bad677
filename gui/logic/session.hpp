// What is open in the player: a scenario document that is edited, the runs of the one or two boards that are
// shown, and where they stand. Knows of no window.
//
// Every change runs at once. A document that cannot be read (a handler in the making) is kept, with what is
// wrong with it, and the boards of the last one that could be are shown until it can.
#pragma once

#include <array>
#include <expected>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "gui/logic/board_run.hpp"
#include "gui/logic/cursor.hpp"
#include "gui/logic/edits.hpp"
#include "gui/logic/switches.hpp"
#include "io/scenario/scenario.hpp"

namespace ackboard {

class Session {
 public:
  // Opens a document, even an unfinished one, which has no boards yet. If it returns problems, all is as it
  // was.
  std::vector<Problem> open(std::string_view bytes, std::filesystem::path file);
  [[nodiscard]] bool is_open() const { return edits_.has_value(); }
  [[nodiscard]] const std::filesystem::path& file() const { return file_; }
  // Whether that file has comments, which saving drops.
  [[nodiscard]] bool has_comments() const { return has_comments_; }
  // The text that was opened, before any edit.
  [[nodiscard]] const std::string& source() const { return source_; }
  [[nodiscard]] std::string name() const;

  // The document, and how it is changed. `name` says what was done.
  [[nodiscard]] const Edits& edits() const { return *edits_; }
  // As the variant in hand sees it.
  [[nodiscard]] const Node& seen() const { return seen_; }
  void set_value(const std::vector<std::string>& path, Node value, std::string name);
  void add_fault(Node fault, std::string name);
  void replace_faults(const Node& faults, std::string name);
  void remove_fault(std::size_t fault, std::string name);
  void change(Node document, std::string name);
  // The variant in hand for the functions of board_edit.hpp, and the way to store their result.
  [[nodiscard]] Node scenario() const;
  // Also removes the faults that the edit left without a target.
  void change_variant(Node edited, std::string name);
  // Returns how many faults change_variant() has removed since the last call.
  std::size_t take_removed_faults() { return std::exchange(removed_faults_, 0); }
  // Counts the changes of the document and of the variant in hand.
  [[nodiscard]] std::uint64_t revision() const { return revision_; }
  void undo();
  void redo();
  void undo_all();
  // Writes the document. Fails if the file cannot be written.
  std::expected<void, std::string> save(const std::filesystem::path& file);
  // What is wrong with the document; empty if the boards are those of the document.
  [[nodiscard]] const std::vector<Problem>& problems() const { return problems_; }

  // What is right about the value at that path ("board.payments.handler"), but hardly what was meant; empty:
  // nothing.
  [[nodiscard]] std::string note_of(const std::string& path) const;

  // Variants. The one in hand is shown first and edited.
  [[nodiscard]] const std::vector<std::string>& variants() const { return variants_; }
  [[nodiscard]] std::string variant() const {
    return variants_.empty() ? std::string() : variants_[in_hand_];
  }
  void take_in_hand(std::size_t variant);
  bool take_in_hand(std::string_view variant);  // false if there is none of that name

  // The other board: the same with a switch the other way, if one is named; else another variant or, of a
  // file without, the same with the ID check the other way; or, where there is no switch, the board as it was
  // opened.
  void set_compares(bool compares, std::optional<Switch> both_ways = std::nullopt);
  [[nodiscard]] bool compares() const { return compares_; }
  // The switch that stands the other way on the other board.
  [[nodiscard]] std::optional<Switch> both_ways() const;

  [[nodiscard]] SwitchState state_of(Switch which) const { return switches_[index(which)]; }
  // An empty `worker` means all workers. A second flip restores what the first one changed.
  void flip(Switch which, std::string_view worker = {});
  void set_has_switch(bool has_switch) { has_switch_ = has_switch; }
  // The consumer that the list of steps is about; the first of the board.
  [[nodiscard]] std::string consumer() const { return consumer_; }

  // The boards that are shown, in their order: off before on, and otherwise as in the file. A switch that is
  // partly on is compared as off and on, so neither is the board in hand.
  [[nodiscard]] const std::vector<std::size_t>& shown() const { return shown_; }
  [[nodiscard]] std::size_t place_of(std::size_t board) const;
  // The label of the variant in hand.
  [[nodiscard]] std::string board_label() const;

  // The boards that were run. The first is the one in hand.
  [[nodiscard]] std::size_t boards() const { return runs_.size(); }
  [[nodiscard]] BoardRun& board(std::size_t at) { return *runs_[at]; }
  [[nodiscard]] const BoardRun& board(std::size_t at) const { return *runs_[at]; }
  // The board in hand, for who shows it longer than the document stays as it is.
  [[nodiscard]] std::shared_ptr<const BoardRun> shared_run() const { return runs_.front(); }
  [[nodiscard]] Cursor& cursor() { return cursor_; }
  [[nodiscard]] const Cursor& cursor() const { return cursor_; }
  // Counts the runs that were made, so that a view knows that what it kept is old.
  [[nodiscard]] std::uint64_t generation() const { return generation_; }

  void pass(Duration passed);
  void go_to_entry(std::size_t at, EntryId id) {
    cursor_.go_to_position(at, board(at).playback.position_of(id));
  }
  // Pauses at the event that breaks the first goal of the board in hand; false if it meets all.
  std::optional<Goal> go_to_break();

  // The variant in hand as it is now; nothing while the document cannot be read.
  [[nodiscard]] std::optional<Variant> variant_now() const;
  [[nodiscard]] std::uint64_t seed() const { return seed_; }

 private:
  void change_faults(const Node& document, const Node& faults, std::string name);
  void document_changed();
  void run();
  void add_other_variant(std::vector<Variant>& boards);
  void add_both_ways(std::vector<Variant>& boards, Switch which);

  std::optional<Edits> edits_;
  std::filesystem::path file_;
  bool has_comments_ = false;
  std::string source_;
  std::vector<std::string> variants_;
  std::size_t in_hand_ = 0;
  bool compares_ = false;
  std::optional<Switch> both_ways_;  // as it was asked for
  bool has_switch_ = true;
  std::array<SwitchState, kSwitches.size()> switches_{};
  std::map<std::string, SwitchPanel> panels_;  // by variant
  Node seen_;
  std::string consumer_;
  std::vector<Problem> problems_;
  std::optional<Scenario> scenario_;  // the last that could be read
  std::vector<std::shared_ptr<BoardRun>> runs_;
  std::vector<std::size_t> shown_{0};
  Cursor cursor_;
  std::uint64_t seed_ = 1;
  std::uint64_t generation_ = 0;
  std::uint64_t revision_ = 0;
  std::size_t removed_faults_ = 0;
};

}  // namespace ackboard
