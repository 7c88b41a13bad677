#include "try/sources/kafka/rebalance.hpp"

namespace ackboard::trial::kafka {
namespace {

constexpr Millis kNextHeartbeat{4'000};  // heartbeat.interval.ms is 3 s by default

std::uint32_t batch_of_payment(std::uint32_t payment) { return (payment - 1) / 2; }

}  // namespace

std::vector<std::vector<Message>> Rebalance::batches_of(const Wave& wave) {
  std::vector<std::vector<Message>> batches;
  for (const Message& message : wave.messages) {
    if (batches.empty() ||
        batch_of_payment(message.payment) != batch_of_payment(batches.back().front().payment))
      batches.emplace_back();
    batches.back().push_back(message);
  }
  return batches;
}

bool Rebalance::withholds(const Run& run, const LogEntry& entry, bool is_first) const {
  const std::uint32_t batch = batch_of_payment(entry.job->number);
  if (last_batch_) return batch > *last_batch_;
  return run.makes(Move::rebalance) && run.hits == 0 && batch > 0 && !is_first;
}

// Also waits for the consumer's reaction.
Task<> Rebalance::until_members(Coordinator::Phase phase, ConsumerPointer consumer, Millis limit) {
  const Elapsed end = loop.now() + limit;
  while (!coordinator_.have_all_reached(phase) && !consumer->is_dead && loop.is_ok() && loop.now() < end)
    co_await loop.changed();
  co_await waiter.until_idle(consumer, Timeouts::kBlocked, Timeouts::kSlowPoll);
}

// A removed member goes on at once, so that its next commit is what fails.
Task<> Rebalance::begin(ConsumerPointer paused, Ownership ownership) {
  Run& run = *paused->run;
  last_batch_ = 0;
  coordinator_.disturb(ownership);
  run.is_stalled = true;
  if (ownership != Ownership::lost) co_await until_members(Coordinator::Phase::told, paused, kNextHeartbeat);
  run.is_stalled = false;
  recorder.trace(run, ownership == Ownership::lost
                          ? "The group has removed your consumer. The step continues."
                          : "The group waits for its members. The step continues.");
  loop.spawn(complete(paused, ownership));
}

Task<> Rebalance::complete(ConsumerPointer consumer, Ownership ownership) {
  Run& run = *consumer->run;
  co_await until_members(Coordinator::Phase::joining, consumer, Timeouts::kProgress);
  last_batch_ = 1;
  co_await loop.sleep(Timeouts::kRetryTimer);
  co_await waiter.until_idle(consumer, waiter.blocked_window(), Timeouts::kGrace);
  coordinator_.admit();
  co_await until_members(Coordinator::Phase::assigned, consumer, Timeouts::kProgress);
  if (ownership == Ownership::revoked) {
    recorder.trace(run, "Another member has your consumer's partitions. It leaves without a commit.");
    coordinator_.give_back();
    co_await until_members(Coordinator::Phase::assigned, consumer, Timeouts::kProgress);
  }
  recorder.trace(run, "The rebalance is over.");
  last_batch_.reset();
  loop.notify();
}

}  // namespace ackboard::trial::kafka
