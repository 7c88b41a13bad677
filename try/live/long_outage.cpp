#include "try/live/long_outage.hpp"

#include "io/text/unit_text.hpp"
#include "try/core/plan/points.hpp"

namespace ackboard::trial {

LongOutage::LongOutage(const TrialContext& context, Waiter& waiter) : TrialContext(context), waiter_(waiter) {
  const std::string given = options.setting("outage");
  if (given.empty()) return;
  const Parsed<Duration> parsed = parse_duration(given);
  const auto length = std::chrono::duration_cast<Millis>(parsed.value.value_or(Duration()));
  if (length < std::chrono::seconds(1) || length > Timeouts::kHorizon)
    loop.refuse("--outage: " + (parsed ? "give a time from 1s to 2h, such as 5min" : parsed.sentence));
  given_length_ = length;
}

void LongOutage::begin(Job& job, const ServiceError& error) {
  Run& run = recorder.run_of(job);
  job_ = &job;
  error_ = &error;
  request_ = job.sights.back();
  delivery_ = job.attempts;
  exits_ = run.exits;
  start_ = loop.now_with_skips();
  longest_pause_ = Millis(0);
  run.outage = {.errors = 1, .awaits_retry = true};
  run.outage.length = given_length_.value_or(Timeouts::kLongOutage);
  loop.spawn(await_retries(run));
}

// The limits of a broker, and of whatever restarts a process, are not under test.
bool LongOutage::has_left_consumer() const {
  return history.runs[job_->run].exits != exits_ ||
         (!source_of(options).consumer_redelivers && job_->attempts != delivery_);
}

bool LongOutage::is_on_for(const Job& job) const {
  return &job == job_ && elapsed() < history.runs[job.run].outage.length && !has_left_consumer();
}

const ServiceError* LongOutage::error_for(const Job& job) {
  const Sight& request = job.sights.back();
  if (&job != job_ || request.kind != request_.kind || request.queue.is_of_library ||
      dependency_of(request) != dependency_of(request_))
    return nullptr;
  Run& run = recorder.run_of(job);
  if (is_on_for(job)) {
    longest_pause_ = std::max(longest_pause_, elapsed() - run.outage.last_error);
    run.outage.last_error = elapsed();
    ++run.outage.errors;
    return error_;
  }
  if (request.operation == request_.operation && run.outage.end == OutageEnd::gave_up) {
    run.outage.end = has_left_consumer() ? OutageEnd::returned : OutageEnd::outlasted;
    recorder.trace(run, "The outage is over.");
  }
  return nullptr;
}

Task<> LongOutage::slow_down() {
  constexpr std::uint32_t kQuickErrors = 1'000;
  if (history.runs[job_->run].outage.errors <= kQuickErrors) co_return;
  const Skipper::Hold release = waiter_.skipper.release_paused_request();
  const Elapsed end = loop.now_with_skips() + Timeouts::kSlowAttempt;
  while (loop.is_ok() && loop.now_with_skips() < end) co_await loop.sleep(Timeouts::kRetirePoll);
}

// A backoff can sleep well past the end of the outage.
Millis LongOutage::time_of_last_retry() const {
  const Outage& outage = history.runs[job_->run].outage;
  const bool is_retrying = outage.errors > 1 && !job_->is_settled;
  return std::max(outage.length, outage.last_error + 3 * longest_pause_) +
         (is_retrying ? outage.length : Millis(0));
}

Task<> LongOutage::await_retries(Run& run) {
  Patience wait = waiter_.patience(run);
  const Elapsed skipped_before = run.skipped;
  while (loop.is_ok() && job_->run == run.index && !run.is_stuck && run.end == RunEnd::undecided &&
         run.outage.end == OutageEnd::gave_up && !has_left_consumer() && elapsed() < time_of_last_retry()) {
    co_await wait.step(Timeouts::kRelayPoll, time_of_last_retry());
    // Only a skip shows that this consumer allows one.
    if (!given_length_ && run.skipped > skipped_before) run.outage.length = Timeouts::kSkippedOutage;
  }
  run.outage.awaits_retry = false;
  loop.notify();
}

}  // namespace ackboard::trial
