#include "try/live/lockstep.hpp"

#include "try/core/compare/runs.hpp"
#include "try/live/source.hpp"

namespace ackboard::trial {

// The code between a response and the next request belongs to the turn of the request before. A commit to
// SQLite is a system call that holds the lock of the whole file.
bool Lockstep::can_hold(const Sight& step) const {
  const InjectionPoint& point = point_of(step.kind, source_of(options));
  return !point.is_inbound && point.has_connection && step.kind != MomentKind::connecting &&
         party_at(step.kind) != Party::source && !step.queue.is_of_library;
}

bool Lockstep::holds_last_step_of(const Job& job, const Consumer& consumer) const {
  const Run& run = history.runs[job.run];
  return run.is_lockstep() && run.hits > 0 && run.gap.empty() && &run == consumer.run && job.number <= 2 &&
         can_hold(job.sights.back());
}

Turns& Lockstep::turns_of(const Run& run) {
  if (turns_.contains(run.index)) return turns_.at(run.index);
  std::vector<Sight> usual = history.baseline.sights;
  std::erase_if(usual, [this](const Sight& each) { return !can_hold(each); });
  return turns_.try_emplace(run.index, usual).first->second;
}

Task<> Lockstep::take_turn(Source& source, Job& job, ConsumerPointer consumer) {
  Run& run = recorder.run_of(job);
  Job& other = run.jobs.at(2 - job.number);
  Turns& turns = turns_of(run);
  // A commit may have released the lock for which the other payment waits.
  bool may_be_released = job.sights.size() > 1 && job.sights.end()[-2].kind == MomentKind::committed &&
                         other.sights.size() > 1 && !turns.holds_request();
  const Turns::Ticket ticket = turns.arrive(job.number, job.sights.back());
  run.is_stalled = run.is_ungated = true;
  loop.notify();
  if (ticket.arrival == 1) {
    recorder.trace(run,
                   "Ackboard delivers the next payment. From here on, the two take turns at each request.",
                   StoryLine::Kind::fault);
    if (job.number == 1) co_await source.overtake(other, consumer);
  }
  const bool has_late_work = works_after_ack(history);
  const auto is_due = [&] {
    const bool awaits_other = may_be_released && turns.arrivals() == ticket.arrival;
    return (turns.is_due(ticket) && !awaits_other) || (other.is_settled && !has_late_work);
  };
  while (!is_due() && !consumer->is_dead && loop.is_ok()) {
    const std::size_t arrivals = turns.arrivals();
    const Condition has_news = [&] { return is_due() || turns.arrivals() != arrivals; };
    const Elapsed since = loop.now();
    co_await waiter_.until_overtaken(consumer, has_news);
    if (has_news()) continue;
    turns.note_blocked(other.number);
    may_be_released = false;
    // On a shared connection, each request blocks the next. Such waits must not add up to a timeout.
    if (ticket.arrival > 1) blocked_for_[run.index] += loop.since(since);
    if (blocked_for_[run.index] > Timeouts::kGrace)
      run.gap = "the end of the lockstep run (the two payments kept blocking each other)";
  }
  turns.leave(ticket);
  run.is_stalled = turns.holds_request();
  run.last_delivered = job.number;
  loop.notify();
}

}  // namespace ackboard::trial
