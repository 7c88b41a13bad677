// Executes the planner's stages, likely failures first, and judges the runs as it goes.
//
// A run may take over the process of the run before. Its result stands only if it went as it would in a new
// process, and the first failure of each problem is confirmed in a new one. A wrong value also needs a
// control run without faults. If one fault has different
// results for different payments, the age of the process may matter, and all such runs are repeated.
#pragma once

#include "try/core/plan/planner.hpp"
#include "try/drive/late_work.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial {

class Stages : private SourceContext {
 public:
  // Executes one run, which is then the last of the history.
  using Execute = std::function<Task<>(const FaultSchedule&, bool may_reuse)>;

  Stages(const SourceContext& context, LateWork& late_work, Execute execute)
      : SourceContext(context), late_work_(late_work), execute_(std::move(execute)) {}

  // Whether a payment without faults has an effect after --watch. The trial must then begin again.
  Task<bool> finds_timer_work();
  Task<> run_all();
  // The serial runs that were planned but not finished.
  [[nodiscard]] std::size_t unfinished() const { return planned_ - done_; }

 private:
  Task<bool> run_stages();
  Task<> run_plan(const Plan& plan);
  [[nodiscard]] bool may_reuse_for(const FaultSchedule& schedule);
  Task<> repeat(std::size_t& run, bool awaits_rows = false);
  Task<> repeat_if_missed(std::size_t& run);
  Task<> repeat_if_astray(std::size_t& run);
  Task<> repeat_if_unready(std::size_t& run);
  Task<> repeat_if_lease_was_unknown(std::size_t& run);
  Task<> count();
  Task<> review(std::size_t& run);
  Task<> idle_between_payments(Millis time, bool may_reuse);
  Task<std::string> damage_of_idling(Millis time, bool may_reuse);
  Task<> control_period();
  Task<> control_skipping(const Run& run);
  Task<bool> control_values(const Run& run);
  Task<> sample_sequence();
  Task<> end_if_spoiled(const Run& run);
  Task<> control_next_day(const Run& run);
  Task<> end_stage();
  void doubt_replaced_run(const Run& reused, const Run& fresh);
  void compare_with_confirmation(const TrialRow& reused, Run& earlier, const Run& fresh);
  [[nodiscard]] bool has_new_damage(const TrialRow& row) const;
  bool needs_whole_wait(const TrialRow& row, const Run& run);
  [[nodiscard]] bool is_confirmed(const Cause& cause, const TrialRow& row) const;
  [[nodiscard]] bool has_uneven_results() const;
  [[nodiscard]] bool goes_on() const {
    return loop.is_ok() && can_start_ && !(options.fails_fast && !problems_.empty());
  }

  LateWork& late_work_;
  Execute execute_;
  std::size_t planned_ = 0, expected_ = 0, done_ = 0, counted_runs_ = 0;
  Millis longer_start_limit_ = 3 * std::max(supervisor.start_limit, Timeouts::kStart);
  int useless_repeats_ = 0;
  Elapsed next_count_at_{0};
  std::map<std::size_t, Millis> known_leases_;  // when each run with a duplicate ended
  bool can_start_ = true, trusts_reuse_ = true, has_awaited_rows_ = false, has_repeated_burst_ = false;
  std::set<std::size_t> reviewed_;
  std::set<DamagedPlace> awaited_damage_;
  std::set<std::uint32_t> fresh_jobs_;                // their first crash has run
  std::vector<std::pair<Cause, TrialRow>> problems_;  // the confirmed failures
  std::size_t passed_over_ = 0;  // the planned runs that a quick trial left out after a failure
};

}  // namespace ackboard::trial
