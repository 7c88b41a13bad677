#include "try/drive/run_executor.hpp"

#include "try/core/judge/checker.hpp"

namespace ackboard::trial {

Task<> RunExecutor::repeat(std::size_t& run, bool awaits_rows) {
  FaultSchedule schedule = static_cast<const FaultSchedule&>(history.runs[run]);
  schedule.awaits_rows = awaits_rows;
  if (loop.is_ok()) co_await execute(schedule, false);
  if (loop.is_ok()) run = history.runs.back().index;
}

void RunExecutor::distrust(const Run& run) {
  if (!waiter.skipper.has_verdict || run.end != RunEnd::retry_deadline) trusts_reuse = false;
}

bool RunExecutor::can_spare_copy(const Run& run) const {
  return waiter.skipper.has_verdict && run.has_lost_replica && run.hits == run.faults.size() &&
         !run.is_stuck && gap_of(options, history, run).empty();
}

Task<> RunExecutor::count() {
  if (counted_runs_ == history.runs.size() || !loop.is_ok()) co_return;
  const Elapsed start = loop.now();
  bool is_counted = co_await supervisor.count_effects(true);
  if (!is_counted) {  // the consumer may hold a lock
    co_await waiter.retire_all();
    is_counted = co_await supervisor.count_effects();
  }
  if (is_counted) counted_runs_ = history.runs.size();
  next_count_at_ = start + 10 * (loop.now() - start);
}

}  // namespace ackboard::trial
