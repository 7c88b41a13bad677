// The part of the source that makes payments due with --setup.
#include "try/services/sql/script_command.hpp"
#include "try/sources/cron/cron_source.hpp"

namespace ackboard::trial {

// Many programs create their tables when they start, so one runs if the first --setup fails. That may have
// left rows, so the trial then begins again with new IDs.
Task<> CronSource::set_up(Run& run, const Job& job) {
  const std::string script = setup_script(options, job, folder);
  const bool is_set_up = co_await supervisor.set_up_within_run(
      script, run.is_baseline() && job.number == 1 && supervisor.may_lack_tables);
  if (is_set_up) co_return;
  const bool has_started = co_await executor_->start_once(run, *due_.front());
  if (!has_started) co_return;
  supervisor.may_lack_tables = options.interrupted();
  loop.fail(TrialEnd::interrupted);
}

// A --setup that resets the earlier payments cannot make two of them due.
Task<> CronSource::make_due(Run& run, const Job& job) {
  const StoreWatch& stores = supervisor.stores;
  const Snapshot before = stores.at_start();
  const Elapsed start = loop.now();
  co_await set_up(run, job);
  if (!run.is_baseline()) co_return;
  longest_setup_ = std::max(longest_setup_, loop.since(start));
  const StoreDifference changes(before, stores.at_start(), stores.known_ids());
  other_work_.learn(changes);
  if (job.number != 2) co_return;
  const auto names_first = [&](const auto& cell) {
    return find_id(cell.second, [&](JobId id) { return id == run.jobs.front().id; }).has_value();
  };
  for (const RowChange& each : changes.rows) {
    if (each.owner == 0 && changes_again(each, run.stores.rows)) {
      traits.further.adds_work = false;
      traits.gaps.emplace("new work during a run (--setup resets a record of the last run)");
    }
    if (std::ranges::none_of(each.before, names_first)) continue;
    traits.further.batches = false;
    traits.gaps.emplace("two payments due in one run (--setup changes the earlier payment)");
  }
}

// A --setup that has to wait for the paused execution could only end at a later point.
Task<> CronSource::add_work(Job& job) {
  Run& run = recorder.run_of(job);
  run.is_stalled = true;
  const Snapshot now = co_await supervisor.stores.read();
  const std::string script = setup_script(options, job, folder);
  bool is_due = now.unread == supervisor.stores.at_start().unread;
  if (is_due)
    is_due = co_await supervisor.set_up_within_run(script, true, Timeouts::kSlowPoll + 3 * longest_setup_);
  run.is_stalled = false;
  loop.notify();
  if (!is_due) {
    run.gap = "new work at some steps (--setup failed there, or waited for a lock of the run)";
    co_return;
  }
  job.is_withheld = false;
  job.is_out = true;
  ++job.attempts;
  due_.push_back(&job);
}

}  // namespace ackboard::trial
