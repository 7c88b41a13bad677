#include "explain/time/experiments.hpp"

#include <algorithm>
#include <cassert>
#include <utility>

namespace ackboard {
namespace {

constexpr std::uint64_t kEventsOfExperiments = 8'000'000;  // about half a second
constexpr std::uint64_t kLeastExperiments = 4;             // however long one run is

bool leaves_out(const Intervention& change, std::size_t fault) {
  return std::find(change.faults.begin(), change.faults.end(), fault) != change.faults.end();
}

// A changed board may loop forever. If the late run does too, a longer experiment would not end either.
std::uint64_t event_limit_of_experiment(const LateJob& late) {
  return late.is_cut_short ? late.events : 4 * late.events + 10'000;
}

}  // namespace

BoardDraft changed_draft(const Board& board, const Intervention& change) {
  assert(board.draft != nullptr);
  BoardDraft draft = *board.draft;
  // A search removes the faults of a board, and an explanation may remove its `until`.
  draft.until = board.until;
  draft.faults.clear();
  for (std::size_t at = 0; at < board.faults.size(); ++at) {
    if (!leaves_out(change, at)) draft.faults.push_back({board.faults[at].kind, board.faults[at].params});
  }
  for (const Relaxation& limit : change.limits) relax(draft, limit);
  return draft;
}

Experiments::Experiments(const RunRecipe& recipe, const Goal& goal, const LateJob& late)
    : recipe_(recipe),
      goal_(goal),
      late_(late),
      budget_(std::max(kEventsOfExperiments, kLeastExperiments * late.events)) {}

std::optional<Experiment> Experiments::run(Intervention change) {
  if (spent_ >= budget_ || recipe_.is_stopped()) {
    has_refused_ = true;
    return std::nullopt;
  }
  const auto board = make_board(changed_draft(*recipe_.board, change));
  if (!board) return std::nullopt;
  std::vector<Injection> injected;
  for (std::size_t at = 0; at < recipe_.injected.size(); ++at) {
    if (!leaves_out(change, recipe_.board->faults.size() + at)) injected.push_back(recipe_.injected[at]);
  }
  const RunRecipe changed{&*board, recipe_.seed, injected, recipe_.stop, event_limit_of_experiment(late_)};
  RunPass pass(changed, Keep::tally);
  const Tally& tally = pass.finish();
  constexpr std::uint64_t kEventsOfOneElement = 20;  // what it costs to lay out a part or a link
  spent_ += tally.counters.events + kEventsOfOneElement * (board->parts.size() + board->links.size());
  const std::optional<std::int64_t> value = late_.unfinished > 0
                                                ? value_or_last_job(*goal_.measure, tally, *board)
                                                : goal_.measure->value(tally, *board);
  const bool is_cut_short = tally.ending == Ending::event_limit && !late_.is_cut_short;
  if (!value || is_cut_short || tally.applied + tally.withdrawn < late_.completed) return std::nullopt;
  return Experiment{std::move(change), *value, tally.counters.events};
}

std::int64_t Experiments::gain_of(std::int64_t value) const {
  return overrun_of(goal_, late_.value) - std::max<std::int64_t>(overrun_of(goal_, value), 0);
}

bool Experiments::removes_most(std::int64_t value) const {
  return removes_all(value) || gain_of(value) > overrun_of(goal_, late_.value) / 2;
}

}  // namespace ackboard
