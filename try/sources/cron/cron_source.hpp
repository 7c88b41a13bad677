// One execution of the program stands for a delivery, and the next one for its redelivery. The exit status
// acknowledges nothing, so only the effects show whether work is left. Messages call an execution a run.
#pragma once

#include "try/live/option_values.hpp"
#include "try/sources/cron/executor.hpp"
#include "try/sources/cron/other_work.hpp"
#include "try/sources/cron/period_result.hpp"

namespace ackboard::trial {

class CronSource : public Source, private SourceContext {
 public:
  explicit CronSource(const SourceContext& context);

  Task<> start() override;
  void attach(const ConsumerPointer& /*consumer*/) override {}
  Task<> open(Run& run) override;
  Task<> send(Run& run, const Wave& wave) override;
  Task<> redeliver(Job& job, ConsumerPointer paused) override;
  Task<> add_work(Job& job) override;
  void note_step(const Job& job) override;

 private:
  static constexpr Millis kShortestInterval{60'000};
  static constexpr std::size_t kMostStepsOfOnePayment = 500;
  static constexpr int kLaterPeriods = 3;

  [[nodiscard]] bool has_timer() const { return waiter.skipper.own_timer.has_value(); }

  // due_work.cpp
  Task<> set_up(Run& run, const Job& job);
  Task<> make_due(Run& run, const Job& job);

  // execution.cpp
  Task<> report(MomentKind point, Job& job, std::string detail);
  Task<Execution> execute(Run& run);
  Task<StoreDifference> changes_since(Snapshot& last);

  // overlaps.cpp
  Task<bool> add_execution(Run& run, Job& job);
  Task<bool> has_locked_out_others(const Run& run, const Job& job);
  std::vector<Millis> pauses_to_try();
  Task<> outlast_lock(Run& run, Job& job, bool waits_for_lock);

  // first_runs.cpp
  [[nodiscard]] bool may_meet_old_work(const Run& run) const;
  Task<bool> until_old_work_ends(Run& run);
  Task<> finish_old_work(Run& run);
  [[nodiscard]] std::string advice_on_endless_run() const;
  Task<> learn_from_execution(Run& run);

  // periods.cpp
  bool keeps_period();
  Task<int> execute_in_periods(Run& run, int periods);
  Task<> learn_from_periods(Run& run);
  Task<> miss_execution(Run& run);
  [[nodiscard]] bool has_unrecorded_charge(const Run& run) const;
  Task<> retry_charge_next_period(Run& run);
  Task<> execute_recurring_tick(Run& run);
  Task<> close_first_payment(Run& run);
  Task<> leave_unjudged(Run& run);

  // reruns.cpp
  Task<> execute_past_faults(Run& run);
  Task<> execute_until_done(Run& run);
  void record_losses(Run& run, const Patience& wait, bool is_unharmed);

  std::unique_ptr<Executor> executor_;
  const Millis period_ = period_option(options).time.value_or(Millis(0));
  std::time_t began_at_ = 0;             // of the current run
  std::optional<PeriodResult> on_time_;  // of a payment for which no run was missed
  OtherWork other_work_;
  bool has_met_others_ = false;  // the last execution also did such work
  Millis longest_setup_{0};
  Millis takeover_{0};  // the longest time after a crash until another execution did the work
  std::vector<Job*> due_;
  std::size_t given_up_ = 0;  // the unfinished work of this run for which the wait has ended
  bool is_slow_ = false;      // the last execution did not end by itself
  Millis first_pause_ = kShortestInterval, real_patience_ = std::max(Timeouts::kLease, options.wait);
};

}  // namespace ackboard::trial
