// The books of a run must balance: what was counted as it went must be what the rows add up to, and every
// job, message and delivery must be in exactly one place. Checked at the end of every run, in release builds
// too, because a wrong count is worse than none.
#include <expected>
#include <string>

#include "sim/stores/database.hpp"

namespace ackboard {
namespace {

// Collects the first thing that does not balance.
class Books {
 public:
  void must_equal(std::uint64_t counted, std::uint64_t summed, const char* what) {
    if (counted != summed) note(counted, summed, what);
  }
  std::expected<void, std::string> take() { return std::move(result_); }

 private:
  void note(std::uint64_t counted, std::uint64_t summed, const char* what) {
    if (!result_) return;
    result_ = std::unexpected(std::string(what) + ": counted " + std::to_string(counted) +
                              ", the rows add up to " + std::to_string(summed));
  }
  std::expected<void, std::string> result_;
};

void check_messages(const State& state, MessageSums sums, Books& books) {
  for (const MessageRow& row : state.messages) sums.add(row);
  const Counters& counters = state.counters;
  books.must_equal(counters.held,
                   sums[MessageState::delayed] + sums[MessageState::ready] + sums[MessageState::unsettled],
                   "messages held");
  books.must_equal(counters.dead_lettered, sums[MessageState::dead_lettered], "messages dead-lettered");
  books.must_equal(counters.dropped, sums[MessageState::dropped], "messages dropped");
  books.must_equal(counters.lost_in_crash, sums[MessageState::lost_in_crash], "messages lost in a crash");
  books.must_equal(counters.deliveries, sums.deliveries, "deliveries");
  books.must_equal(counters.deliveries, state.deliveries.size(), "rows of deliveries");
  books.must_equal(counters.redeliveries, sums.redeliveries, "redeliveries");
  std::uint64_t ready = 0;
  for (const ReadySet& set : state.ready) ready += set.size();
  books.must_equal(ready, sums[MessageState::ready], "messages ready");
}

// A message is unsettled exactly as long as its latest delivery is.
void check_deliveries(const State& state, const Tally& tally, Books& books) {
  std::uint64_t unsettled = 0, latest = 0;
  for (const MessageRow& row : state.messages) {
    if (row.state != MessageState::unsettled) continue;
    ++unsettled;
    latest += std::uint64_t{state.deliveries[index(row.latest)].broker_side == BrokerSide::unsettled};
  }
  books.must_equal(unsettled, tally.deliveries_in_flight, "deliveries in flight");
  books.must_equal(unsettled, latest, "latest deliveries in flight");
  books.must_equal(tally.counters.deliveries,
                   tally.deliveries_settled + tally.deliveries_expired + tally.deliveries_returned +
                       tally.deliveries_in_flight,
                   "deliveries by their end");
}

void check_jobs(const State& state, const Tally& tally, Books& books) {
  books.must_equal(tally.counters.effects, tally.effects_in_rows, "effects");
  books.must_equal(tally.counters.publishes, tally.publishes, "publishes");
  books.must_equal(tally.messages, state.messages.size(), "messages");
  books.must_equal(
      tally.accepted,
      tally.accepted_applied + tally.accepted_held + tally.accepted_dead_lettered + tally.accepted_lost,
      "accepted jobs by their end");
}

void check_record(const Board& board, const State& state, Books& books) {
  std::uint64_t committed = 0;
  for (const KeySpace& space : board.key_spaces) {
    if (space.record_at == KeySpace::kNoRecord || board.parts[index(space.keeper)].role == Role::called)
      continue;
    for (std::size_t job = 0; job < state.jobs.size(); ++job) {
      const std::uint32_t row = state.record[space.record_at + job];
      committed += std::uint64_t{row == kCommitted || row == kWithoutResult};
    }
  }
  // Without a unique key a row can be there twice, and other keys have rows elsewhere.
  if (committed > state.counters.record_rows)
    books.must_equal(state.counters.record_rows, committed, "rows of the record");
}

// Who handles something holds it.
void check_attempts(const State& state, const Tally& tally, Books& books) {
  std::uint64_t running = 0;
  for (const AttemptRow& row : state.attempts) running += std::uint64_t{row.is_active()};
  books.must_equal(running, tally.deliveries_running, "deliveries that are handled");
}

}  // namespace

std::expected<void, std::string> Simulation::check_books() const {
  if (state_.failed_check != nullptr) return std::unexpected(state_.failed_check);
  Books books;
  check_messages(state_, finished_.messages, books);
  check_deliveries(state_, tally_, books);
  check_jobs(state_, tally_, books);
  check_record(board_, state_, books);
  check_attempts(state_, tally_, books);
  return books.take();
}

}  // namespace ackboard
