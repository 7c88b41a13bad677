// What the player's views ask of the boards: the part in hand, what may be changed, and what is kept of runs.
#include <algorithm>
#include <bit>
#include <expected>
#include <utility>

#include "gui/logic/board_edit.hpp"
#include "gui/logic/step_words.hpp"
#include "gui/views/player.hpp"

namespace ackboard {

std::string Player::part_in_hand() const {
  return kind_of(selection.part) != nullptr ? selection.part : session.consumer();
}

const PartKind* Player::kind_of(const std::string& part) const { return kind_of_part(session.seen(), part); }

std::string Player::handler_in_hand() const {
  const std::vector<std::string> names = handler_names(session.seen(), part_in_hand());
  return std::ranges::contains(names, editor.handler) ? editor.handler : names.front();
}

bool Player::may_change(const std::string& part, std::string_view parameter) const {
  return levels.level() == nullptr || levels.rule(part, parameter) != nullptr;
}

bool Player::may_use_step(const std::string& part, std::string_view step) const {
  if (levels.level() == nullptr) return true;
  const ChangeRule* rule = levels.rule(part, "handler");
  return rule != nullptr && std::any_of(rule->steps.begin(), rule->steps.end(),
                                        [&](const HandlerStep& each) { return each.kind->name == step; });
}

std::expected<void, std::string> Player::check_setting(const std::string& part, const ParamSpec& spec,
                                                       const Value& value) const {
  const ChangeRule* rule = levels.rule(part, spec.name);
  if (rule == nullptr) return {};
  return check_allowed(*rule, canonical(value));
}

void Player::change_steps(const std::string& part, std::string_view list, Node steps, std::string name,
                          const std::string& handler) {
  if (levels.level() != nullptr)
    return session.set_value({"board", part, std::string(list)}, std::move(steps), std::move(name));
  session.change_variant(with_part_steps(session.scenario(), part, list, std::move(steps), handler),
                         std::move(name));
}

const std::vector<PartCounts>& Player::counts(std::size_t board) {
  KeptCounts& kept = kept_[board];
  const std::size_t position = session.cursor().position(board);
  if (kept.generation != session.generation() || kept.position != position) {
    kept = {session.generation(), position, part_counts(session.board(board), position)};
  }
  return kept.counts;
}

Player::KeptTales& Player::tales(std::size_t board) {
  KeptTales& kept = tales_[board];
  if (kept.generation == session.generation() && kept.chronicle) return kept;
  kept.generation = session.generation();
  kept.job = kNoJob;
  kept.failures.reset();
  kept.queue_samples.clear();
  const Playback& playback = session.board(board).playback;
  kept.chronicle.emplace(playback.board(), playback.trace());
  return kept;
}

const Chronicle& Player::chronicle(std::size_t board) { return *tales(board).chronicle; }

const Sequence& Player::diagram(std::size_t board, JobId job) {
  KeptTales& kept = tales(board);
  if (std::exchange(kept.job, job) == job) return kept.of_job;
  const BoardRun& run = session.board(board);
  Cause cause;
  for (const Story& story : run.stories) {
    if (story.job == job) cause = cause_of(story);
  }
  kept.of_job = sequence_of(run.playback.recording(), cause, job);
  return kept.of_job;
}

const std::vector<Sequence>& Player::failures(std::size_t board) {
  std::optional<std::vector<Sequence>>& kept = tales(board).failures;
  if (kept) return *kept;
  kept.emplace();
  const Recording& recording = session.board(board).playback.recording();
  for (const GoalResult& goal : recording.report().goals) {
    if (!goal.met) add_distinct(*kept, failure_sequence(recording, goal.goal.measure));
  }
  return *kept;
}

const std::vector<QueueSample>& Player::queue_samples(std::size_t board) {
  std::vector<QueueSample>& kept = tales(board).queue_samples;
  if (kept.empty()) kept = queue_lengths(session.board(board).playback);
  return kept;
}

const Sketch& Player::sketch(std::size_t board) {
  auto& [version, kept] = sketches_[board];
  const std::uint64_t now = session.revision() + session.generation();  // both only grow
  if (std::exchange(version, now) != now)
    kept = board == 0 ? sketch_of(session) : sketch_of(session.board(board).playback.variant());
  return kept;
}

const FailureMarks& Player::failure_marks() {
  if (failure_marks_.first != stage.shared_run())
    failure_marks_ = {stage.shared_run(), find_failure_marks(*levels.level(), stage.run(), stage.why())};
  return failure_marks_.second;
}

std::size_t Player::front_board() const {
  return can_run() && front_.first == session.generation() ? front_.second : 0;
}

void Player::bring_to_front(std::size_t board) {
  if (screen == Screen::first_stop && board != 0) return flip(Switch::id_check);
  front_ = {session.generation(), board};
}

void Player::select_part(const std::string& part) {
  selection.part = part;
  drawer = Drawer::part;
}

void Player::take_search_result() {
  std::optional<FinishedSearch> finished = search.take();
  if (!finished) return;
  found = std::move(finished);
  found_diagrams.clear();
  shows_all_margins = false;
  const Variant& variant = searched_variant(*found, found->variant);
  for (const Break& broken : found->result.breaks) {
    const auto goal = static_cast<std::size_t>(std::countr_zero(broken.bit));
    const MeasureKind* measure = goal < variant.goals.size() ? variant.goals[goal].measure : nullptr;
    found_diagrams.push_back(failure_sequence(variant, found->options.seed, measure, broken.faults));
  }
  if (std::exchange(loads_counterexample_, false) && is_search_current()) load_counterexample(0);
}

}  // namespace ackboard
