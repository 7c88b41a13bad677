#include "try/live/long_outage.hpp"

#include "try/core/fault_features.hpp"
#include "try/core/plan/points.hpp"
#include "try/live/option_values.hpp"

namespace ackboard::trial {

LongOutage::LongOutage(const TrialContext& context, Waiter& waiter) : TrialContext(context), waiter_(waiter) {
  const TimeOption outage = outage_option(options);
  if (!outage.error.empty()) loop.refuse(outage.error);
  given_length_ = outage.time;
}

void LongOutage::begin(Job& job) {
  Run& run = recorder.run_of(job);
  job_ = &job;
  request_ = job.sights.back();
  failed_operations_ = {request_.operation};
  skipped_at_start_ = run.skipped;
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
         (!source_has(options, SourceProperty::retries_in_consumer) &&
          job_->attempts != delivery_ + history.runs[job_->run].outage.republished);
}

// Only a skip shows that this consumer allows one.
void LongOutage::lengthen_if_skipped() {
  Run& run = recorder.run_of(*job_);
  if (!given_length_ && run.skipped > skipped_at_start_ && run.outage.end == OutageEnd::gave_up)
    run.outage.length = Timeouts::kSkippedOutage;
}

bool LongOutage::is_on_for(const Job& job) const {
  return &job == job_ && elapsed() < history.runs[job.run].outage.length && !has_left_consumer();
}

const ServiceError* LongOutage::error_for(Job& job) {
  const Sight& request = job.sights.back();
  Run& run = recorder.run_of(job);
  if (&job == job_ && request.kind == MomentKind::published) run.outage.has_published = true;
  if (&job != job_ || is_unnamed_step(request.kind) || request.queue.is_of_library ||
      request.is_of_worker != request_.is_of_worker || dependency_of(request) != dependency_of(request_))
    return nullptr;
  const ServiceError* const error = error_at(request, kind_of(FaultAction::long_outage), source_of(options));
  if (error == nullptr) return nullptr;
  lengthen_if_skipped();
  // A topic from which the payment has come back is for retries.
  if (source_has(options, SourceProperty::retries_in_consumer) && request.operation == request_.operation)
    job.put_aside.clear();
  if (is_on_for(job)) {
    // Any other request may be the one that records the failure.
    if (std::ranges::count(history.baseline.sights, request.operation, &Sight::operation) > 0)
      failed_operations_.insert(request.operation);
    longest_pause_ = std::max(longest_pause_, elapsed() - run.outage.last_error);
    run.outage.last_error = elapsed();
    ++run.outage.errors;
    run.outage.has_published = false;
    return error;
  }
  if (failed_operations_.contains(request.operation) && run.outage.end == OutageEnd::gave_up) {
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
  while (loop.is_ok() && job_->run == run.index && !run.is_stuck && run.end == RunEnd::undecided &&
         run.outage.end == OutageEnd::gave_up && !has_left_consumer() && elapsed() < time_of_last_retry()) {
    // A published retry may stand behind the job that Ackboard holds back, so that time does not count.
    if (run.outage.has_published && waiter_.is_between_jobs()) {
      const Elapsed since = loop.now_with_skips();
      co_await loop.sleep(Timeouts::kRetirePoll);
      start_ += loop.now_with_skips() - since;
    } else {
      co_await wait.step(Timeouts::kRelayPoll, time_of_last_retry());
    }
    lengthen_if_skipped();
    if (waiter_.is_over_budget()) loop.fail(TrialEnd::budget_ended);
  }
  run.outage.awaits_retry = false;
  loop.notify();
}

}  // namespace ackboard::trial
