// Finds the payment of a read that names none, such as the lookup of a plan or a lock on a shared row.
#pragma once

#include "try/process/consumer.hpp"
#include "try/services/unnamed_writes.hpp"

namespace ackboard::trial {

class UnnamedReads {
 public:
  // `form` is the request without its values, and `of_transaction` the payment that its transaction has
  // named, if any. Any other read belongs to the payment in progress, provided that the first run shows it to
  // be no poll.
  Job* job_of(const Consumer& consumer, const std::string& form, Job* of_transaction, Elapsed now) {
    constexpr std::size_t kMostForms = 2'000;
    Run& run = *consumer.run;
    if (!run.is_serial() || run.is_duplicating) return nullptr;
    Job* const job = of_transaction != nullptr ? of_transaction : run.current();
    const bool is_for_job = job != nullptr && !run.is_watched && is_at_work(*job, now) &&
                            !(job->is_out && consumer.is_starting());
    if (of_transaction != nullptr) return is_for_job ? job : nullptr;
    if (run.is_baseline() && forms_.size() < kMostForms)
      ++(is_for_job ? forms_[form].at_work : forms_[form].idle);
    const auto seen = forms_.find(form);
    if (!is_for_job || seen == forms_.end() || seen->second.at_work == 0) return nullptr;
    // A consumer may also send its handler's read once while it starts.
    return seen->second.idle <= (job->is_out ? 1U : 0U) ? job : nullptr;
  }

 private:
  struct Counts {
    std::size_t at_work = 0, idle = 0;
  };

  // The time counts from the last other step, so that reads alone cannot prolong a payment.
  static bool is_at_work(const Job& job, Elapsed now) {
    return has_named_late_step(job) && now - job.last_seen_at + skipped_time - job.skipped_at_step <
                                           (job.is_out ? Timeouts::kGrace : Timeouts::kBlockedInBaseline);
  }

  std::map<std::string, Counts> forms_;  // in the first run
};

}  // namespace ackboard::trial
