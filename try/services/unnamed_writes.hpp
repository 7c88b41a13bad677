// Finds the payment of a write that names none. A queue worker often claims or deletes a job by the queue's
// own ID, and may do so outside any delivery that Ackboard can see.
//
// With --enqueue, such a write gets faults while the queue holds the payment, and for 1 s after the payment's
// last other step. A known library's write gets them only until the job is taken, and for that second. With
// --worker, it gets them for that second, or until the next payment if it is SQL. With a broker, it gets them
// during a delivery, and for 0.3 s after other work that follows the acknowledgment. A commit that changes a
// row always gets them.
#pragma once

#include <algorithm>

#include "try/core/history.hpp"
#include "try/core/net/trial_time.hpp"

namespace ackboard::trial {

inline constexpr const char* kUnreachedWrite = "its write names no payment, and no fault could reach it";

// Whether a step that certainly belongs to the payment has followed its acknowledgment.
inline bool has_named_late_step(const Job& job) {
  const auto last = std::find_if(job.sights.rbegin(), job.sights.rend(),
                                 [](const Sight& each) { return !is_unnamed_step(each.kind); });
  return last != job.sights.rend() && last->kind != MomentKind::settled &&
         last->kind != MomentKind::acknowledged;
}

// Call this for a response that hands the job to the consumer. A library reads a job several times for one
// attempt, and --enqueue has counted the first.
inline void count_delivery(const Run& run, Job& job, bool is_of_library) {
  const bool has_worked = !job.requests.empty() && job.requests.back().delivery == job.attempts;
  const bool follows_attempt = run.hits > 0 && !job.sights.empty() && !job.is_settled &&
                               (has_worked || run.moments.size() == run.moments_at_hit);
  if (!is_of_library || (follows_attempt && !is_extra(run.faults[run.hits - 1].action))) ++job.attempts;
}

class UnnamedWrites {
 public:
  struct Write {
    std::string form;           // the request without its values
    bool may_be_setup = false;  // if it comes once at the start, it is no poll
    bool may_be_claim = false;  // it can follow the payment's last step by a whole polling interval
    bool is_of_library = false;
    bool may_add_job = false;  // so the handler may send it at any time
  };

  UnnamedWrites(const TrialOptions& options, Traits& traits)
      : traits_(traits),
        has_stored_queue_(source_has(options, SourceProperty::hides_deliveries)),
        has_worker_(source_has(options, SourceProperty::hands_to_worker)) {}

  [[nodiscard]] bool has_stored_queue() const { return has_stored_queue_; }
  [[nodiscard]] bool has_worker() const { return has_worker_; }

  // Call this for each write that names no payment. A poll or a heartbeat belongs to none, because its
  // injection points would never recur.
  Job* job_of(Run& run, const Write& write, Elapsed now) {
    Job* const job = run.is_serial() && !run.is_watched ? run.current() : nullptr;
    if (job == nullptr && run.is_baseline()) note_idle_write(run, write, now + skipped_time);
    if (job == nullptr || (!has_stored_queue_ && !job->seen.contains(MomentKind::delivered))) return nullptr;
    const bool may_be_starting = job->seen.empty() || run.is_duplicating;
    const auto idle = idle_.find(write.form);
    if (idle != idle_.end() && (idle->second.is_routine || (may_be_starting && idle->second.is_early)))
      return nullptr;
    const bool is_near = follows_named_step(*job, now);
    // A library also writes on timers that are too slow to show before the first payment.
    const bool may_fetch = has_stored_queue_ || (has_worker_ && write.may_be_claim);
    const bool is_expected =
        write.may_add_job ? is_taken(*job) && !job->is_settled : may_fetch && !is_taken(*job);
    if (write.is_of_library) return is_near || (is_expected && run.hits == 0) ? job : nullptr;
    if (!is_near && is_heartbeat(*job, write.form)) return nullptr;
    return !job->is_settled || is_near || (has_worker_ && write.may_be_claim) ? job : nullptr;
  }

  // Counts a write that names no payment. It is a heartbeat if it keeps coming while one job waits in a
  // queue.
  bool is_heartbeat(const Job& job, const std::string& form) {
    constexpr std::size_t kMostRepeats = 8;
    if (std::exchange(waiting_job_, job.id) != job.id || repeats_.size() > kMostPlaces) repeats_.clear();
    return (has_stored_queue_ || has_worker_) && ++repeats_[form] > kMostRepeats;
  }

  // Adds a place to Traits::uncompared. The write must name a payment.
  void record_named(const std::string& place, const std::string& reason) {
    if (traits_.uncompared.size() < kMostPlaces) traits_.uncompared.emplace(place, reason);
    suspected_.erase(place);
  }

  // Adds a place to Traits::uncompared for as long as the write has come with each fault-free payment, and is
  // no heartbeat. Call job_of() first.
  void record_unnamed(const Run& run, const std::string& form, const std::string& place,
                      const std::string& reason) {
    if (!run.is_baseline() || run.last_delivered == 0 || suspects_.size() >= kMostPlaces) return;
    Suspect& suspect = suspects_[{form, place}];
    if (suspect.reason.empty()) suspect.reason = reason;
    suspect.payments.insert(run.last_delivered);
    update_suspected(run);
  }

 private:
  static constexpr std::size_t kMostPlaces = 200;

  // A write that came while the consumer had no payment.
  struct IdleWrite {
    Elapsed first_at{0};
    bool is_early = false;       // it came before the first payment
    std::size_t late_count = 0;  // after the last payment
    bool is_routine = false;
  };
  struct Suspect {
    std::string reason;
    std::set<std::uint32_t> payments;
  };

  static bool is_taken(const Job& job) {
    return !std::ranges::all_of(job.sights, is_unnamed_step, &Sight::kind);
  }

  // An endpoint and its worker do their setup at different times.
  void note_idle_write(const Run& run, const Write& write, Elapsed now) {
    const Millis longest_setup = (has_worker_ ? Timeouts::kBlockedInBaseline : Timeouts::kWarmUp) / 2;
    IdleWrite& idle = idle_.try_emplace(write.form, IdleWrite{now}).first->second;
    idle.is_early = idle.is_early || !run.is_watched;
    if (run.is_watched) ++idle.late_count;
    idle.is_routine = (idle.is_early && !write.may_be_setup) || now - idle.first_at > longest_setup;
    update_suspected(run);
  }

  // The time counts from a named step, so that a heartbeat cannot prolong a payment. A heartbeat must not
  // make a consumer seem to work after its acknowledgment either.
  bool follows_named_step(const Job& job, Elapsed now) {
    const auto last = std::find_if(job.sights.rbegin(), job.sights.rend(),
                                   [](const Sight& each) { return !is_unnamed_read(each.kind); });
    if (last == job.sights.rend() || !(is_unnamed_step(last->kind) || is_sqlite_write(last->kind)))
      named_step_at_ = job.last_seen_at + job.skipped_at_step;
    const Elapsed gap = now + skipped_time - named_step_at_;
    if (has_worker_ || has_stored_queue_) return gap < Timeouts::kBlockedInBaseline;
    return has_named_late_step(job) && gap < Timeouts::kWarmUp;
  }

  void update_suspected(const Run& run) {
    for (const std::string& place : std::exchange(suspected_, {})) traits_.uncompared.erase(place);
    for (const auto& [write, suspect] : suspects_) {
      const auto& [form, place] = write;
      const auto idle = idle_.find(form);
      // Each payment may have one such write on a timer.
      const bool is_periodic = idle != idle_.end() &&
                               (idle->second.is_early ? idle->second.is_routine || idle->second.late_count > 0
                                                      : idle->second.late_count > run.jobs.size());
      if (!is_periodic && suspect.payments.size() == run.jobs.size() &&
          traits_.uncompared.emplace(place, suspect.reason).second)
        suspected_.insert(place);
    }
  }

  Traits& traits_;
  bool has_stored_queue_, has_worker_;
  Elapsed named_step_at_{0};  // on the trial's clock
  JobId waiting_job_ = 0;
  std::map<std::string, std::size_t> repeats_;                       // by form, for that job
  std::map<std::string, IdleWrite> idle_;                            // by form
  std::map<std::pair<std::string, std::string>, Suspect> suspects_;  // by form and place
  std::set<std::string> suspected_;  // the places that record_unnamed() has added
};

}  // namespace ackboard::trial
