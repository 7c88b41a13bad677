// What the player's views ask of the boards: the part in hand, what may be changed, and what is kept of runs.
#include <algorithm>
#include <bit>
#include <utility>

#include "gui/views/player.hpp"

namespace ackboard {

std::string Player::part_in_hand() const {
  return kind_of(selection.part) != nullptr ? selection.part : session.consumer();
}

const PartKind* Player::kind_of(const std::string& part) const {
  const Node* board = session.seen().find("board");
  const Node* node = board != nullptr ? board->find(part) : nullptr;
  const Node* kind = node != nullptr ? node->find("kind") : nullptr;
  return kind != nullptr ? find_part_kind(kind->text) : nullptr;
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

std::string Player::refusal_of(const std::string& part, const ParamSpec& spec, const Value& value) const {
  const ChangeRule* rule = levels.rule(part, spec.name);
  return rule == nullptr ? std::string() : refusal(*rule, canonical(value));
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
}

}  // namespace ackboard
