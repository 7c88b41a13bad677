#include "try/live/leases.hpp"

#include <algorithm>

#include "try/core/waits.hpp"

namespace ackboard::trial {

bool Leases::may_wait_for(const Job& job) const {
  // These runs have other reasons for a rejection, so they wait only for a lease that is known.
  const Run& run = history.runs[job.run];
  if (run.has_hopeless_job() || !run.omitted_fields.empty()) return false;
  const bool may_be_too_old =
      run.is_reused && (run.hits == 0 || source_has(options, SourceProperty::responds_to_sender));
  if ((may_be_too_old || run.is_next_day || run.starts_with(FaultAction::related)) &&
      traits.longest_lease <= Timeouts::kShortestLease)
    return false;
  return job.first_rejected_at && skipper_.unskipped_since(*job.first_rejected_at) < patience_ &&
         !is_over_budget(*this) && !options.interrupted() && job.run > 0;
}

bool Leases::keeps_pause(Elapsed paused_at, bool is_rejected) const {
  // A short lease can expire unnoticed during a restart.
  if (is_rejected && (traits.longest_lease > Millis(0) || traits.uses_redis) &&
      loop.since(paused_at) < Timeouts::kShortestLease)
    return true;
  return (traits.longest_lease > Timeouts::kShortestLease || (is_rejected && !options.fault.empty())) &&
         loop.since(paused_at) < Timeouts::kHold;
}

void Leases::learn(const Job& job, Millis skipped) {
  const Run& run = history.runs[job.run];
  if (!job.first_rejected_at || run.is_baseline() || run.has_race() || run.has_hopeless_job()) return;
  if (job.is_settled && !measured_.insert(job.id).second) return;  // in an earlier wave
  const Millis waited = loop.since(*job.first_rejected_at) + skipped;
  if (job.is_settled) {
    const auto [attempt, time] = last_faults_[job.id];
    const Rejections rejections{job.attempts, attempt, waited,
                                std::chrono::floor<Millis>(loop.now_with_skips() - time),
                                !job.seen_of_copy.empty()};
    traits.longest_lease = std::max(traits.longest_lease, lease_shown_by(rejections));
  } else if (waited >= patience_) {
    // Later runs do not wait so long again, but still outlast a short lease.
    patience_ = std::clamp(2 * traits.longest_lease, Timeouts::kWorthANote, patience_);
  } else if (is_over_budget(*this)) {
    loop.fail(TrialEnd::budget_ended);  // the lease might still have expired
  }
}

}  // namespace ackboard::trial
