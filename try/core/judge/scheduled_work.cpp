#include "try/core/judge/scheduled_work.hpp"

#include "io/text/quoted_text.hpp"
#include "try/core/compare/run_comparison.hpp"
#include "try/core/judge/checker.hpp"

namespace ackboard::trial {

bool is_for_old_row(const History& history, const Run& run) {
  return history.traits.further.has_period && history.traits.charges_name_jobs && run.skipped > Elapsed(0) &&
         run.index >= history.fault_free_runs;
}

bool has_own_effect(const History& history, const Job& job) {
  return !job.charges.empty() || job.mails > 0 || !job.messages.empty() || !job.lines.empty() ||
         !job.counts.empty() ||
         std::ranges::count(history.runs.at(job.run).stores.rows, job.id, &RowChange::owner) > 0;
}

bool is_passed_over(const History& history, const Job& job) {
  return !has_own_effect(history, job) && has_own_effect(history, history.fault_free().jobs.front());
}

std::string lockout_text(const History& history, const Run& run) {
  const std::vector<RowChange>& usual = history.runs.at(history.fault_free_runs - 1).stores.rows;
  std::set<std::string> names;
  for (const RowChange& row : run.stores.rows) {
    if (row.owner == 0 && std::ranges::count(usual, row.place, &RowChange::place) == 0)
      names.insert(row.place.name);
  }
  return "later runs do no work" +
         (names.empty() ? "" : ", and a change remains in " + listed({names.begin(), names.end()}));
}

std::size_t unfinished_work(const History& history, const Run& run, bool counts_any_row) {
  std::size_t count = 0;
  for (const Job& job : run.jobs) count += missing_effects(history, job).size();
  for (const Deviation& each : counts_any_row ? deviations_of(history, run) : Deviations())
    count += each.lacks_usual && !each.owners.contains(0) ? 1U : 0U;
  return count;
}

}  // namespace ackboard::trial
