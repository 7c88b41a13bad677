// Drops the requests, deliveries, messages and submissions that a run can no longer read. Each table keeps
// what the tables before it refer to. A new field that refers to such a row must be named here, unless the
// engine only compares it.
#include "sim/finished_rows.hpp"

#include <algorithm>
#include <vector>

#include "sim/parts/broker.hpp"
#include "sim/simulation.hpp"

namespace ackboard {
namespace {

constexpr std::size_t kRowsWorthDropping = 4096;

// The first delivery that an event, a worker or a store refers to, directly or through a request.
std::uint32_t first_referenced_delivery(const Simulation& simulation) {
  const State& state = simulation.state();
  auto first = static_cast<std::uint32_t>(state.deliveries.size());
  const auto keep = [&first](std::uint32_t delivery) { first = std::min(first, delivery); };
  const auto keep_call = [&](std::uint32_t call) {
    if (call != kNone) keep(state.calls[call].delivery);
  };
  state.queue.for_each([&](Time, std::uint64_t, const Event& event) {
    if (is_about_delivery(event.signal)) keep(event.subject);
    if (is_about_call(event.signal)) keep_call(event.subject);
    if (is_about_submission(event.signal)) keep_call(state.submissions[event.subject].call);
  });
  for (const AttemptRow& row : state.attempts) {
    if (row.is_active()) keep(row.delivery);
    for (std::uint32_t at = row.batch; at != kNone; at = state.deliveries[at].next_buffered) keep(at);
  }
  for (const TransactionRow& row : state.transactions) {
    if (row.is_open) keep(row.delivery);
  }
  for (const WaitingRow& row : state.waiting) keep_call(row.call);
  for (const LinkRow& link : state.links) {
    if (link.kept > 0) keep(link.last_kept);
  }
  return first;
}

void drop_requests(State& state, std::uint32_t referenced_delivery) {
  std::uint32_t call = state.calls.first();
  while (call < state.calls.size() && state.calls[call].delivery < referenced_delivery) ++call;
  state.calls.drop_before(call);
}

// Every redrive is pending from the start of the run, or from the moment of its first dead letter.
std::vector<bool> brokers_before_redrive(const State& state) {
  std::vector<bool> redrives(state.parts.size());
  state.queue.for_each([&redrives](Time, std::uint64_t, const Event& event) {
    if (event.signal == Signal::dead_letters_back) redrives[index(event.part)] = true;
  });
  return redrives;
}

void drop_messages(Simulation& simulation, FinishedRows& finished) {
  State& state = simulation.state();
  const std::vector<bool> redrives = brokers_before_redrive(state);
  const auto is_final = [&](const MessageRow& row) {
    if (row.state == MessageState::dead_lettered) return !redrives[index(row.broker)];
    if (row.state != MessageState::settled) return row.state > MessageState::settled;
    // A crash brings back a message whose acknowledgment was not saved yet.
    return state.now >= later(row.since, simulation.params<BrokerParams>(row.broker).saves_acks_after);
  };
  std::size_t referenced = state.messages.size();
  for (const DeliveryRow& row : state.deliveries) referenced = std::min(referenced, index(row.message));
  std::uint32_t at = state.messages.first();
  for (; at < referenced && is_final(state.messages[at]); ++at) {
    const MessageRow& row = state.messages[at];
    finished.messages.add(row);
    if (row.state == MessageState::dead_lettered) finished.dead_letters.push_back(row);
  }
  state.messages.drop_before(at);
}

// For each range of State::submissions, the first row that something refers to.
std::vector<std::size_t> first_referenced_submissions(const State& state) {
  const SplitLog<SubmissionRow>& all = state.submissions;
  std::vector<std::size_t> firsts(all.ranges(), SIZE_MAX);
  const auto keep = [&](std::size_t at) {
    std::size_t& first = firsts[all.range_of(at)];
    first = std::min(first, at);
  };
  // A producer that publishes a job again also reads the job's first submission.
  const auto keep_first_of = [&](JobId job) {
    if (all.has(index(job))) keep(index(job));
  };
  state.queue.for_each([&](Time, std::uint64_t, const Event& event) {
    if (event.signal == Signal::asked_again) keep(event.subject);
    if (!is_about_submission(event.signal)) return;
    keep(event.subject);
    keep_first_of(all[event.subject].job);
  });
  for (const SubmissionRow& row : all.rows_from(state.jobs.size())) {
    if (row.state == SubmissionState::unconfirmed) keep_first_of(row.job);
  }
  for (const MessageRow& row : state.messages) keep(index(row.submission));
  for (const StagedRow& row : state.staged) keep(index(row.submission));
  for (const CallRow& row : state.calls) {
    if (row.submission != kNone) keep(row.submission);
  }
  // A relay that crashes publishes again what it has not marked as sent.
  for (const OutboxRow& row : state.open_outbox()) {
    if (&row >= state.outbox.data() + state.parts[index(row.store)].sent) keep(index(row.submission));
  }
  return firsts;
}

void drop_submissions(State& state) {
  SplitLog<SubmissionRow>& all = state.submissions;
  const std::vector<std::size_t> referenced = first_referenced_submissions(state);
  for (std::size_t range = 0; range < all.ranges(); ++range) {
    RowLog<SubmissionRow>& rows = all.range(range);
    std::uint32_t at = rows.first();
    for (const std::size_t end = std::min(referenced[range], rows.size()); at < end; ++at) {
      if (rows[at].state < SubmissionState::accepted) break;
      // While a producer can still read a job's first submission, it reads the later ones too.
      if (const std::size_t job = index(rows[at].job); job < rows.first() && all.has(job)) break;
    }
    rows.drop_before(at);
  }
}

}  // namespace

bool reopens_deliveries(const Board& board) {
  return board.positions > 0 ||
         std::any_of(board.queues.begin(), board.queues.end(), [&board](const BrokerQueue& queue) {
           return board.params<BrokerParams>(queue.broker).redelivers_group;
         });
}

void Simulation::drop_finished_rows() {
  const std::uint32_t referenced = first_referenced_delivery(*this);
  drop_requests(state_, referenced);
  if (reopens_deliveries(board_)) return;

  std::uint32_t delivery = state_.deliveries.first();
  for (; delivery < referenced && !state_.deliveries[delivery].is_live(); ++delivery)
    ++finished_.deliveries[index(state_.deliveries[delivery].broker_side)];
  state_.deliveries.drop_before(delivery);
  if (board_.merges_jobs) return;  // a skipped job keeps its message until another job's write covers it

  drop_messages(*this, finished_);
  auto place = static_cast<std::uint32_t>(state_.places.size());
  for (const MessageRow& row : state_.messages) place = std::min(place, row.place);
  state_.places.drop_before(place);
  drop_submissions(state_);
}

void Simulation::drop_many_requests() {
  if (state_.calls.kept() >= kRowsWorthDropping) drop_requests(state_, first_referenced_delivery(*this));
}

// Waiting until the rows have doubled keeps the cost of moving the others linear.
void Simulation::drop_rows_if_many() {
  const auto rows = [this] {
    return state_.deliveries.kept() + state_.calls.kept() + state_.messages.kept();
  };
  if (rows() < kRowsWorthDropping + (ended_ ? 0 : 2 * rows_after_drop_)) return;
  drop_finished_rows();
  rows_after_drop_ = rows();
  // finish() needs memory too. A table that has kept many rows would be there twice while it is copied.
  if (!ended_ || rows() >= kRowsWorthDropping) return;
  state_.calls.free_spare_rows();
  state_.deliveries.free_spare_rows();
  state_.messages.free_spare_rows();
  for (std::size_t range = 0; range < state_.submissions.ranges(); ++range)
    state_.submissions.range(range).free_spare_rows();
}

}  // namespace ackboard
