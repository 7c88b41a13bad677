#include "gui/logic/session.hpp"

#include <algorithm>
#include <expected>
#include <tuple>
#include <utility>

#include "gui/logic/break_moment.hpp"
#include "gui/logic/document_edit.hpp"
#include "gui/logic/sketch.hpp"
#include "gui/logic/stale_faults.hpp"
#include "gui/logic/texts.hpp"
#include "gui/logic/variant_edit.hpp"
#include "gui/logic/variant_labels.hpp"
#include "io/document/document.hpp"
#include "io/document/node_edit.hpp"
#include "io/files/whole_file.hpp"
#include "io/scenario/standard_words.hpp"
#include "io/text/encoding.hpp"
#include "levels/level/level.hpp"

namespace ackboard {
namespace {

std::string first_consumer(const Node& seen) {
  for (const bool can_be_called : {false, true}) {
    for (const Member& part : node_at(seen, "board").members) {
      const PartKind* kind = find_part_kind(text_at(part.value, "kind"));
      if (kind != nullptr && kind->role == Role::consumer && kind->can_be_called == can_be_called)
        return part.name;
    }
  }
  return {};
}

bool has_value_at(const Node& node, Place place) {
  return node.place == place ||
         std::any_of(node.members.begin(), node.members.end(),
                     [place](const Member& each) { return has_value_at(each.value, place); });
}

// Problems with a file that is too large to be shown.
std::vector<Problem> problems_of_size(const Scenario& scenario) {
  for (const Variant& variant : scenario.variants) {
    if (variant.board.jobs <= kMostShownJobs) continue;
    const std::string why =
        say("The player shows boards of up to {1} jobs, and this one has {2}; `ackboard run` runs it.",
            {kMostShownJobs, variant.board.jobs});
    return {Problem{{}, "board", why, ""}};
  }
  return {};
}

}  // namespace

std::vector<Problem> Session::open(std::string_view bytes, std::filesystem::path file) {
  const std::string text = as_utf8(bytes);
  if (auto checked = check_encoding(text, file.string()); !checked) return {std::move(checked.error())};
  auto read = read_scenario_or_level(text, {});
  ParsedDocument parsed = parse_scenario_document(text);
  if (read) {
    if (auto problems = problems_of_size(*read); !problems.empty()) return problems;
  } else if (!parsed.root || !parsed.problems.empty() || !is_only_unfinished(*parsed.root, read.error())) {
    return std::move(read.error());
  }
  edits_.emplace(std::move(*parsed.root));
  file_ = std::move(file);
  has_comments_ = ackboard::has_comments(text);
  source_ = text;
  variants_ = variant_names(edits_->document());
  in_hand_ = 0;
  compares_ = false;
  shown_ = {0};
  both_ways_.reset();
  panels_.clear();
  cursor_ = Cursor();
  scenario_.reset();
  runs_.clear();
  document_changed();
  cursor_.restart();
  return {};
}

std::string Session::name() const { return is_open() ? text_at(edits_->document(), "name") : ""; }

void Session::change(Node document, std::string name) {
  edits_->change(with_true_labels(std::move(document), edits_->first()), std::move(name));
  document_changed();
}

Node Session::scenario() const { return scenario_of(edits_->document(), variant()); }

void Session::change_variant(Node edited, std::string name) {
  removed_faults_ += remove_stale_faults(scenario(), edited);
  change(with_scenario(edits_->document(), variant(), edited), std::move(name));
}

std::string Session::note_of(const std::string& path) const {
  if (!problems_.empty() || !scenario_) return {};
  // The file and each variant can have a value at this path, each with notes of its own.
  const Node& board =
      node_at(scenario_->variants[std::min(in_hand_, scenario_->variants.size() - 1)].document, "board");
  for (const Problem& note : scenario_->notes) {
    if (note.path == path && has_value_at(board, note.place)) return note.message;
  }
  return {};
}

void Session::set_value(const std::vector<std::string>& path, Node value, std::string name) {
  change(with_value(edits_->document(), variant(), path, std::move(value)), std::move(name));
}

void Session::add_fault(Node fault, std::string name) {
  Node faults = faults_of(edits_->document(), variant());
  faults.items.push_back(std::move(fault));
  change_faults(edits_->document(), faults, std::move(name));
}

void Session::replace_faults(const Node& faults, std::string name) {
  Node document = edits_->document();
  if (!variants_.empty())
    set_member(object_at(object_at(document, "variants"), variant()), "more_faults", {});
  change_faults(document, faults, std::move(name));
}

void Session::change_faults(const Node& document, const Node& faults, std::string name) {
  Node shared = with_faults(document, variant(), faults);
  // Another variant may not have the part.
  const bool fits = read_scenario_or_level(document_text(shared), {}).has_value();
  change(fits ? std::move(shared) : with_faults(document, variant(), faults, true), std::move(name));
}

void Session::remove_fault(std::size_t fault, std::string name) {
  change(without_fault(edits_->document(), variant(), fault), std::move(name));
}

void Session::undo() {
  edits_->undo();
  document_changed();
}

void Session::redo() {
  edits_->redo();
  document_changed();
}

void Session::undo_all() {
  edits_->undo_all();
  document_changed();
}

std::expected<void, std::string> Session::save(const std::filesystem::path& file) {
  if (auto written = write_whole_file(file, document_text(edits_->document()), FileKind::scenario); !written)
    return written;
  file_ = file;
  has_comments_ = false;
  edits_->mark_saved();
  return {};
}

void Session::take_in_hand(std::size_t variant) {
  if (variant >= variants_.size()) return;
  in_hand_ = variant;
  document_changed();
}

bool Session::take_in_hand(std::string_view variant) {
  const auto at = std::find(variants_.begin(), variants_.end(), variant);
  if (at == variants_.end()) return false;
  take_in_hand(static_cast<std::size_t>(at - variants_.begin()));
  return true;
}

void Session::set_compares(bool compares, std::optional<Switch> both_ways) {
  compares_ = compares;
  both_ways_ = both_ways;
  run();
}

void Session::flip(Switch which, std::string_view worker) {
  if (state_of(which) == SwitchState::absent || !has_switch_) return;
  const bool is_built_in = file_.empty() && edits_->is_saved();
  const Node pressed = panels_[variant()].press(scenario(), which, worker);
  change(with_scenario(edits_->document(), variant(), pressed),
         position_words(which, switch_state(pressed, which, worker)));
  if (is_built_in) edits_->mark_saved();  // trying a switch is no work that needs saving
}

std::optional<Switch> Session::both_ways() const {
  if (!compares_ || !has_switch_) return std::nullopt;
  const std::optional<Switch> which =
      both_ways_ || !variants_.empty() ? both_ways_ : std::optional(Switch::id_check);
  return which && state_of(*which) != SwitchState::absent ? which : std::nullopt;
}

void Session::document_changed() {
  ++revision_;
  variants_ = variant_names(edits_->document());
  in_hand_ = std::min(in_hand_, variants_.empty() ? 0 : variants_.size() - 1);
  seen_ = seen_by(edits_->document(), variant());
  consumer_ = first_consumer(seen_);
  for (const Switch which : kSwitches) switches_[index(which)] = switch_state(seen_, which);
  auto read = read_scenario_or_level(document_text(edits_->document()), {});
  problems_ = read ? problems_of_size(*read) : std::move(read.error());
  if (!problems_.empty()) return;
  scenario_ = std::move(*read);
  run();
}

std::size_t Session::place_of(std::size_t board) const {
  return static_cast<std::size_t>(std::find(shown_.begin(), shown_.end(), board) - shown_.begin());
}

std::string Session::board_label() const { return variant_label(edits_->document(), variant()); }

void Session::add_other_variant(std::vector<Variant>& boards) {
  if (variants_.size() > 1) {
    const std::size_t other = in_hand_ == 0 ? 1 : 0;
    boards.push_back(scenario_->variants[other]);
    boards.back().label = variant_label(edits_->document(), variants_[other]);
    const auto order = [&](std::size_t board, std::size_t in_file) {
      return std::tuple(switch_state(boards[board].document, Switch::id_check),
                        switch_state(boards[board].document, Switch::call_key), in_file);
    };
    shown_ = order(0, in_hand_) < order(1, other) ? std::vector<std::size_t>{0, 1}
                                                  : std::vector<std::size_t>{1, 0};
  } else if (variants_.empty() && !has_switch_) {
    auto read = read_scenario_or_level(document_text(edits_->first()), {});
    if (!read) return;
    boards.push_back(std::move(read->variants.front()));
    boards.back().label = say("As you found it");
    shown_ = {1, 0};
  }
}

void Session::add_both_ways(std::vector<Variant>& boards, Switch which) {
  std::vector<std::size_t> shown;
  for (const bool on : {false, true}) {
    const bool is_in_hand = on ? is_on(state_of(which)) : state_of(which) == SwitchState::off;
    shown.push_back(is_in_hand ? 0 : boards.size());
    if (is_in_hand) continue;
    // A press gives the board that the user gets from the switch, such as a check that was not atomic before.
    SwitchPanel panel = panels_[variant()];
    Node twin = panel.press(scenario(), which);
    const SwitchState pressed = switch_state(twin, which);
    if (state_of(which) == SwitchState::partial || pressed == SwitchState::partial)
      twin = switched(scenario(), which, on);
    auto read = read_scenario_or_level(document_text(with_scenario(edits_->document(), variant(), twin)), {});
    if (!read) return boards.resize(1);
    boards.push_back(std::move(read->variants[in_hand_]));
  }
  for (Variant& board : boards) board.label = position_words(which, switch_state(board.document, which));
  shown_ = std::move(shown);
}

void Session::run() {
  if (!scenario_ || !problems_.empty()) return;
  seed_ = scenario_->seed;
  std::vector<Variant> boards{scenario_->variants[std::min(in_hand_, scenario_->variants.size() - 1)]};
  boards.front().label = variants_.empty() ? say("Your board") : board_label();
  shown_ = {0};
  if (const std::optional<Switch> which = both_ways()) {
    add_both_ways(boards, *which);
  } else if (compares_) {
    add_other_variant(boards);
  }
  runs_.clear();
  for (Variant& board : boards) runs_.push_back(std::make_shared<BoardRun>(std::move(board), seed_));
  std::vector<Playback*> playbacks;
  for (const auto& each : runs_) playbacks.push_back(&each->playback);
  cursor_.show(std::move(playbacks));
  ++generation_;
}

void Session::pass(Duration passed) {
  cursor_.pass(passed, [this](Time now) {
    Surroundings around{cursor_.last_event(now), cursor_.next_event(now), {}};
    for (const auto& each : runs_) {
      for (const Lane& lane : each->flights.lanes()) {
        const Lane::Stretch stretch = lane.started_within(now, lane.way);
        if (stretch.first == stretch.last || lane.way <= Duration::zero()) continue;
        if (!around.shortest_way || lane.way < *around.shortest_way) around.shortest_way = lane.way;
      }
    }
    return around;
  });
}

std::optional<Goal> Session::go_to_break() {
  if (runs_.empty()) return std::nullopt;
  Playback& playback = runs_[0]->playback;
  const auto broken = first_break(playback);
  if (!broken) return std::nullopt;
  cursor_.go_to_position(0, broken->position);
  return playback.report().goals[broken->goal].goal;
}

std::optional<Variant> Session::variant_now() const {
  if (!scenario_ || !problems_.empty()) return std::nullopt;
  return scenario_->variants[std::min(in_hand_, scenario_->variants.size() - 1)];
}

}  // namespace ackboard
