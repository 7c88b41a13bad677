#include "gui/logic/part_counts.hpp"

#include <algorithm>

#include "sim/entities.hpp"
#include "sim/queues/queue_kind.hpp"
#include "sim/totals.hpp"

namespace ackboard {
namespace {

void count_jobs(const Part& part, const State& state, PartCounts& counts) {
  for (std::size_t at = 0; at < part.jobs; ++at) {
    const JobRow& row = state.jobs[index(part.first_job) + at];
    if (row.publishes > 0) ++counts.published;
    if (row.accepted) ++counts.confirmed;
    if (row.told_failed && !row.accepted) ++counts.told_failed;
  }
}

// A producer of later messages has no jobs, so its submissions are counted instead.
void count_later_messages(const Board& board, const State& state, std::vector<PartCounts>& counts) {
  for (std::size_t at = board.jobs; at < state.submissions.size(); ++at) {
    if (!state.submissions.has(at)) continue;
    const SubmissionRow& row = state.submissions[at];
    if (row.publishes == 0) continue;
    const PartId producer = board.destinations[index(row.destination)].producer;
    if (producer == kNoPart || board.parts[index(producer)].follows == kNoPart) continue;
    ++counts[index(producer)].published;
    if (row.state == SubmissionState::accepted) ++counts[index(producer)].confirmed;
    if (row.state == SubmissionState::told_failed) ++counts[index(producer)].told_failed;
  }
}

void count_messages(const State& state, std::vector<PartCounts>& counts) {
  for (const MessageRow& row : state.messages) {
    PartCounts& of = counts[index(row.broker)];
    if (row.state == MessageState::delayed) ++of.delayed;
    if (row.state == MessageState::ready) ++of.ready;
    if (row.state == MessageState::unsettled) ++of.unsettled;
    if (row.state == MessageState::dead_lettered) ++of.dead_lettered;
    if (row.state == MessageState::dropped) ++of.dropped;
  }
}

// What lies in the outbox of a database, and what its relay has sent.
void count_outbox(const Board& board, const State& state, std::vector<PartCounts>& counts) {
  for (const OutboxRow& row : state.outbox) {
    const bool is_sent = state.submissions[index(row.submission)].state == SubmissionState::accepted;
    if (!is_sent) ++counts[index(row.store)].in_outbox;
    for (const LinkId link : board.parts[index(row.store)].links) {
      if (board.links[index(link)].talk == Talk::relaying && is_sent)
        ++counts[index(board.links[index(link)].client)].published;
    }
  }
}

void count_deliveries(const Board& board, const State& state, std::vector<PartCounts>& counts) {
  for (const DeliveryRow& row : state.deliveries) {
    PartCounts& of = counts[index(board.links[index(row.link)].client)];
    if (row.client_side == ClientSide::done) ++of.handled;
    const PartId broker = board.links[index(row.link)].server;
    const bool waits = row.is_delayed && row.broker_side == BrokerSide::unsettled;
    if (!waits || !board.parts[index(broker)].queue_kind->is_sender) continue;
    --counts[index(broker)].unsettled;
    ++counts[board.parts[index(broker)].first_replica].to_retry;  // a producer's, if it sends requests
  }
}

PartCounts count_effects(const Board& board, const State& state) {
  PartCounts counts;
  for (std::size_t job = 0; job < board.jobs; ++job) {
    bool again = false;
    for (std::size_t effect = 0; effect < board.most_effects; ++effect) {
      const std::size_t place = job * board.most_effects + effect;
      const UndoRow undo = board.has_undos ? state.undos[place] : UndoRow{};
      again = again || state.effects[place].effects > 1 + undo.redone || undo.surplus > 0;
    }
    if (state.jobs[job].missing == 0) ++counts.applied;
    if (again) ++counts.charged_twice;
  }
  return counts;
}

}  // namespace

std::vector<PartCounts> part_counts(BoardRun& run, std::size_t position) {
  const Board& board = run.playback.board();
  const State& state = run.playback.state_at(position);
  const std::size_t entries = run.playback.entries_at(position);
  std::vector<PartCounts> counts(board.parts.size());
  count_messages(state, counts);
  count_later_messages(board, state, counts);
  count_deliveries(board, state, counts);
  count_outbox(board, state, counts);
  for (std::size_t at = 0; board.entities == 1 && at < board.effects_of(JobId{0}).size(); ++at) {
    const Effect& effect = board.effects_of(JobId{0})[at];
    if (effect.has_total)
      counts[index(effect.holder)].totals.emplace_back(
          effect.name, board.users_of(JobId{0}).opening + state.totals[cell_of(board, JobId{0}, at)].change);
  }
  const PartCounts effects = count_effects(board, state);
  const auto consumers = std::count_if(board.parts.begin(), board.parts.end(),
                                       [](const Part& part) { return part.role == Role::consumer; });
  for (std::size_t at = 0; at < board.parts.size(); ++at) {
    const Part& part = board.parts[at];
    counts[at].up = state.parts[at].up;
    counts[at].is_frozen = counts[at].up && state.now < state.parts[at].frozen_until;
    if (part.role == Role::publisher) count_jobs(part, state, counts[at]);
    const PartId id{static_cast<std::uint16_t>(at)};
    counts[at].books = run.books.of(id, entries);
    counts[at].unbooked = static_cast<std::uint32_t>(run.books.unbooked(id, entries).size());
    if (part.role != Role::consumer) continue;
    counts[at].is_one_of_several = consumers > 1;
    counts[at].applied = effects.applied;
    counts[at].charged_twice = effects.charged_twice;
  }
  return counts;
}

}  // namespace ackboard
