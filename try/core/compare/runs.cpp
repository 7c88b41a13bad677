#include "try/core/compare/runs.hpp"

#include <algorithm>

namespace ackboard::trial {

std::vector<std::reference_wrapper<const Run>> finished_runs(const History& history) {
  std::vector<std::reference_wrapper<const Run>> runs;
  runs.reserve(history.finished.size());
  for (const std::size_t run : history.finished) runs.emplace_back(history.runs[run]);
  return runs;
}

const Job& fault_free_job(const History& history, std::uint32_t number) {
  const std::vector<Job>& jobs = history.fault_free().jobs;
  return jobs.at(std::min<std::size_t>(number, jobs.size()) - 1);
}

const Sight& sight_at(const Run& run, const Moment& moment) {
  static const Sight none;
  std::uint32_t count = 0;
  for (const Sight& sight : run.jobs.at(moment.job - 1).sights) {
    if (sight.kind == moment.kind && ++count == moment.count) return sight;
  }
  return none;
}

bool has_concurrent_run(const History& history) {
  return std::ranges::any_of(finished_runs(history), [](const Run& run) { return !run.is_serial(); });
}

bool works_after_ack(const History& history) {
  const auto is_late = [](const Job& job) {
    // A queue library tidies up after it has finished a job.
    const auto last = std::find_if(job.sights.rbegin(), job.sights.rend(),
                                   [](const Sight& each) { return !each.queue.is_of_library; });
    return last == job.sights.rend() || last->kind != MomentKind::settled;
  };
  return history.traits.rows_come_late || std::ranges::any_of(history.fault_free().jobs, is_late);
}

bool may_miss_writes(const History& history) {
  const Traits& traits = history.traits;
  return !traits.watches_files || traits.has_unwatched_state || !traits.other_servers.empty() ||
         !traits.unseen_effects.empty() || !traits.uncompared.empty();
}

bool may_have_relay(const History& history) {
  return history.traits.has_relay || history.traits.looks_up_work || works_after_ack(history);
}

bool may_write_later(const History& history) {
  const auto only_reads_later = [](const Job& job) {
    const auto last = std::find_if(job.sights.rbegin(), job.sights.rend(), [](const Sight& each) {
      return !each.queue.is_of_library && each.kind != MomentKind::connecting &&
             named_form_of(each.kind) != MomentKind::looked_up && each.durability != Durability::read;
    });
    return last != job.sights.rend() && last->kind == MomentKind::settled &&
           job.work_after_ack() < Timeouts::kRelaySign;
  };
  const Traits& traits = history.traits;
  return traits.has_relay || traits.looks_up_work || traits.rows_come_late ||
         (works_after_ack(history) && !std::ranges::all_of(history.fault_free().jobs, only_reads_later));
}

bool works_only_through_queue(const TrialOptions& options, const History& history) {
  return source_has(options, SourceProperty::hands_to_worker) && !history.stores.queue_library.empty() &&
         !history.traits.has_own_relay && !history.traits.rows_come_late;
}

bool repeats_finished_job(const History& history, const Run& run) {
  if (!run.is_serial() || run.faults.size() != 1) return false;
  const auto& [action, moment, order] = run.faults.front();
  return action == FaultAction::second_event || action == FaultAction::republish ||
         action == FaultAction::batch || action == FaultAction::second_run || run.ends_keys() ||
         action == FaultAction::more_runs || action == FaultAction::missed_run ||
         (moment.kind == MomentKind::acknowledged && !works_after_ack(history));
}

const PlaceInfo& info_at(const History& history, const StorePlace& place) {
  static const PlaceInfo unknown;
  return history.stores.places.contains(place) ? history.stores.places.at(place) : unknown;
}

PaymentRange payments_of(const Run& run) {
  PaymentRange payments{0, 0};
  for (const Job& job : run.jobs) {
    if (run.owes(job)) ++payments.least;
    // Each retry of a payment that cannot succeed may record its attempt.
    if (!job.is_withheld) payments.most += job.can_succeed() ? 1 : std::max(job.attempts, 1U);
  }
  return payments;
}

}  // namespace ackboard::trial
