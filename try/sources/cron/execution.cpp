// The part of the source that reports each execution as a delivery of the due payments.
#include "try/sources/cron/cron_source.hpp"

namespace ackboard::trial {

// No process exists before a start or after an exit.
Task<> CronSource::report(MomentKind point, Job& job, std::string detail) {
  const auto nobody = std::make_shared<Consumer>();
  nobody->run = &recorder.run_of(job);
  nobody->start.is_over = true;
  const auto connection = std::make_shared<Connection>(loop, nobody);
  co_await injector.at(point, &job, connection, nullptr, detail);
}

Task<Execution> CronSource::execute(Run& run) {
  const bool may_meet_others =
      traits.further.has_period && run.skipped > Elapsed(0) && run.index >= history.fault_free_runs;
  Snapshot before;
  if (may_meet_others) before = co_await supervisor.stores.read();
  run.last_delivered = due_.front()->number;
  for (Job* const job : due_) {
    ++job->attempts;
    job->is_out = true;
    job->is_settled = false;
    co_await report(MomentKind::delivered, *job, "");
  }
  if (!executor_->begin(run, *due_.front())) co_return Execution();
  bool has_ended = co_await executor_->until_end(run);
  if (!has_ended && may_meet_old_work(run)) has_ended = co_await until_old_work_ends(run);
  const Execution execution = co_await executor_->finish(run, has_ended);
  const std::string exit = execution.exit.empty() ? "" : " with " + execution.exit;
  for (Job* const job : due_) {
    job->is_out = false;
    job->is_settled = true;
    co_await report(MomentKind::acknowledged, *job, exit);
    co_await report(MomentKind::settled, *job, "");
    job->settled_at = job->last_seen_at;
  }
  has_met_others_ = false;
  if (may_meet_others) {
    const StoreDifference changes = co_await changes_since(before);
    has_met_others_ = other_work_.excuse(changes, recorder, run);
  }
  co_await supervisor.count_effects(true);
  co_return execution;
}

void CronSource::note_step(const Job& job) {
  Run& run = recorder.run_of(job);
  // So many steps are probably for old rows, and recording them would only slow the execution.
  if (may_meet_old_work(run) && run.moments.size() > kMostStepsOfOnePayment) recorder.close(job);
  if (job.is_out) run.last_delivered = job.number;
  if (run.is_baseline() && job.number == 1 && supervisor.current())
    waiter.skipper.check_clock_of(*supervisor.current());
}

// Moves `last` on to the present.
Task<StoreDifference> CronSource::changes_since(Snapshot& last) {
  const Snapshot before = last;
  last = co_await supervisor.stores.read();
  co_return StoreDifference(before, last, supervisor.stores.known_ids());
}

}  // namespace ackboard::trial
