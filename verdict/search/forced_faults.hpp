// A *forced* fault lasts until a recovery runs, which is longer than the assumptions allow. This file says
// which of them a variant gets, and which goals still count under them.
#pragma once

#include "io/scenario/scenario.hpp"
#include "sim/search/run_judge.hpp"

namespace ackboard {

// Which steps fail at every delivery. It depends on the whole file, so that a variant cannot pass by having
// no recovery. Each value includes those before it.
enum class FailingSteps : std::uint8_t {
  none,
  calls,  // of the jobs that have several outcomes, whose charges are also declined for good
  all,
  all_charges,  // are declined for good, so that a redrive cannot stand in for a compensation
};
FailingSteps failing_steps_of(const Variant& variant);

// Whether the file allows that job more than one end state.
bool has_several_outcomes(const Board& board, JobId job);

// Whether the search lets that part decline the charges of any job for good.
bool declines_charges(const Board& board, FailingSteps failing, const Part& part);

// How long faults may last on their way to a scan. A stated assumption limits its own kind, and a stated
// pause also keeps the other kinds at their defaults.
Assumptions limits_until_scan(const Board& board, const SearchOptions& options);

// Whether a search has to judge the schedule with ForcedJudge.
bool is_forced(const Board& board, const SearchOptions& options, const Schedule& schedule);

class ForcedJudge : public RunJudge {
 public:
  ForcedJudge(const Board& board, const std::vector<Goal>& goals, const SearchOptions& options)
      : RunJudge(board, goals, options),
        board_(board),
        goals_(goals),
        options_(options),
        assumed_(options.assumed(board)) {}

  // The goals on harm that the run violates and that its faults do not excuse.
  MissedGoals harm_of(const Schedule& schedule, Time last_hits_at = kStart);
  // RunJudge::work(), and the events that harm_of() has added.
  [[nodiscard]] std::uint64_t all_work() const { return work() + work_until_expiry_; }

 private:
  MissedGoals harm_of_run(const Schedule& schedule, const How& how);
  MissedGoals excused(MissedGoals missed, const Schedule& schedule);
  MissedGoals harm_without_scans(Schedule schedule);
  bool has_kept_job_from_starting(const Injection& fault);
  bool keeps_effect(JobId job);
  [[nodiscard]] bool fails_without_until(const Schedule& schedule) const;

  const Board& board_;
  const std::vector<Goal>& goals_;
  const SearchOptions& options_;
  Assumptions assumed_;
  std::uint64_t work_until_expiry_ = 0;
};

}  // namespace ackboard
