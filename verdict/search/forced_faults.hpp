// A *forced* fault lasts until a recovery runs, which is longer than the assumptions allow. This file says
// which of them a variant gets, and which goals still count under them.
#pragma once

#include "io/scenario/scenario.hpp"
#include "sim/search/run_judge.hpp"

namespace ackboard {

// Which steps fail at every delivery. It depends on the whole file, so that a variant cannot pass by having
// no recovery.
enum class FailingSteps : std::uint8_t { none, calls, all };
FailingSteps failing_steps_of(const Variant& variant);

// Whether the file allows that job more than one end state.
bool has_several_outcomes(const Board& board, JobId job);

// Whether the search lets that part decline the charges of such jobs for good.
bool declines_charges(const Board& board, const Part& part);

// How long faults may last on their way to a scan. A stated assumption limits its own kind, and a stated
// pause also keeps the other kinds at their defaults.
Assumptions limits_until_scan(const Board& board, const SearchOptions& options);

// Whether a search has to judge the schedule with ForcedJudge.
bool is_forced(const Board& board, const SearchOptions& options, const Schedule& schedule);

class ForcedJudge : public RunJudge {
 public:
  ForcedJudge(const Board& board, const std::vector<Goal>& goals, const SearchOptions& options)
      : RunJudge(board, goals, options), board_(board), goals_(goals), assumed_(options.assumed(board)) {}

  // The goals on harm that the run violates and that its faults do not excuse.
  MissedGoals harm_of(const Schedule& schedule, Time last_hits_at = kStart);

 private:
  MissedGoals excused(MissedGoals missed, const Schedule& schedule);
  MissedGoals harm_without_scans(Schedule schedule);
  bool has_kept_job_from_starting(const Injection& fault);

  const Board& board_;
  const std::vector<Goal>& goals_;
  Assumptions assumed_;
};

}  // namespace ackboard
