// Drops the deliveries and requests that a run can no longer read. A new field that refers to either must be
// named here, unless the engine only compares it.
#include <algorithm>

#include "sim/parts/broker.hpp"
#include "sim/parts/consumer.hpp"
#include "sim/simulation.hpp"

namespace ackboard {
namespace {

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
    if (event.signal == Signal::publish_arrives || event.signal == Signal::confirm_arrives)
      keep_call(state.submissions[event.subject].call);
  });
  for (const AttemptRow& row : state.attempts) {
    if (row.is_active()) keep(row.delivery);
    for (std::uint32_t at = row.batch; at != kNone; at = state.deliveries[at].next_buffered) keep(at);
  }
  for (const TransactionRow& row : state.transactions) {
    if (row.is_open) keep(row.delivery);
  }
  for (const WaitingRow& row : state.waiting) keep_call(row.call);
  for (const Link& link : simulation.board().links) {
    if (link.talk != Talk::consuming) continue;
    const auto& consumer = simulation.part_state<ConsumerState>(link.client);
    if (consumer.kept > 0) keep(consumer.last_kept);
  }
  return first;
}

// An offset that moves back, or a redelivered message group, reopens deliveries that were settled long ago.
bool reopens_deliveries(const Board& board) {
  return board.positions > 0 ||
         std::any_of(board.queues.begin(), board.queues.end(), [&board](const BrokerQueue& queue) {
           return board.params<BrokerParams>(queue.broker).redelivers_group;
         });
}

}  // namespace

void Simulation::drop_finished_rows() {
  const std::uint32_t referenced = first_referenced_delivery(*this);
  std::uint32_t call = state_.calls.first();
  while (call < state_.calls.size() && state_.calls[call].delivery < referenced) ++call;
  state_.calls.drop_before(call);
  if (reopens_deliveries(board_)) return;

  std::uint32_t delivery = state_.deliveries.first();
  for (; delivery < referenced && !state_.deliveries[delivery].is_live(); ++delivery)
    ++dropped_deliveries_[index(state_.deliveries[delivery].broker_side)];
  state_.deliveries.drop_before(delivery);
}

}  // namespace ackboard
