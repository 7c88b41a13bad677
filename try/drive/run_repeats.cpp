#include "try/drive/run_repeats.hpp"

#include <ranges>

#include "try/core/compare/runs.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/judge/end_state.hpp"
#include "try/core/plan/points.hpp"
#include "try/core/plan/usual_steps.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial {
namespace {

// The events of a job up to this one. A pool that is already filled needs no new connection. The
// responses to a pipeline come between any of its requests, and a queue library has a routine of its own.
std::vector<Moment> path_to(const Moment& last, const Run& run) {
  std::vector<Moment> path;
  for (const Point& point : points_of(run)) {
    const MomentKind kind = point.moment.kind;
    if (point.moment == last) break;
    if (point.moment.job == last.job && kind != MomentKind::connecting && kind != MomentKind::called &&
        kind != MomentKind::unnamed_called && !point.sight->queue.is_of_library &&
        (!is_unnamed_read(kind) || kind == last.kind))
      path.push_back(point.moment);
  }
  return path;
}

using Way = std::vector<std::pair<MomentKind, std::string>>;

Way steps_to(const Moment& last, const Run& run) {
  Way steps;
  for (const Moment& step : path_to(last, run)) steps.emplace_back(step.kind, sight_at(run, step).operation);
  return steps;
}

// A consumer that sends several requests at once takes those steps in any order, in a new process too. The
// runs without faults show a window from the first such step to the last. Returns whether the two ways to the
// event differ only in the order within that window.
bool differs_by_chance(const History& history, const Moment& moment, const Run& run, const Run& usual) {
  const auto all_steps = [&](const Run& of, std::uint32_t job) {
    return steps_to({moment.kind, job, 0}, of);
  };
  const Way whole = all_steps(usual, moment.job);
  std::ptrdiff_t first = std::ssize(whole), end = 0;
  for (const Run& plain : history.runs | std::views::take(history.fault_free_runs)) {
    for (const Job& job : plain.jobs) {
      const Way other = all_steps(plain, job.number);
      if (other == whole || !std::ranges::is_permutation(other, whole)) continue;
      first = std::min(first, std::ranges::mismatch(whole, other).in1 - whole.begin());
      end = std::max(end, whole.rend() - std::mismatch(whole.rbegin(), whole.rend(), other.rbegin()).first);
    }
  }
  if (first >= end) return false;
  // A few runs do not show every order. A neighboring step may move too if it has the text of one that moved,
  // or no text of its own, like a commit.
  const Way moved(whole.begin() + first, whole.begin() + end);
  const auto may_move = [&](std::ptrdiff_t index) {
    const std::string& operation = whole.begin()[index].second;
    return operation.empty() || std::ranges::count(moved, operation, &Way::value_type::second) > 0;
  };
  while (first > 0 && may_move(first - 1)) --first;
  while (end < std::ssize(whole) && may_move(end)) ++end;
  const std::multiset window(whole.begin() + first, whole.begin() + end);
  const auto fixed_steps = [&](const Run& of) {
    Way steps = steps_to(moment, of);
    const auto from = steps.begin() + std::min(first, std::ssize(steps)),
               to = steps.begin() + std::min(end, std::ssize(steps));
    std::sort(from, to);
    // At an event within the window, some of its steps have not come yet.
    if (std::ssize(steps) < end && std::includes(window.begin(), window.end(), from, to))
      steps.erase(from, to);
    return std::pair(steps, sight_at(of, moment).operation);
  };
  return fixed_steps(run) == fixed_steps(usual);
}

bool went_as_usual(const History& history, const Run& run) {
  const Moment& moment = run.faults.front().moment;
  // A library's requests are numbered together with the application's.
  const auto is_like = [&](const Run& usual) {
    return (path_to(moment, run) == path_to(moment, usual) ||
            differs_by_chance(history, moment, run, usual)) &&
           (moment.job > usual.jobs.size() ||
            sight_at(usual, moment).queue.is_of_library == sight_at(run, moment).queue.is_of_library);
  };
  const std::optional<FaultAction> points_from = kind_of(run.faults.front().action).points_from;
  const auto has_its_points = [&](const Run& other) {
    const bool is_source = points_from && other.faults.size() == 1 && other.starts_with(*points_from);
    return (is_source || (run.reference > 0 && other.index == run.reference)) && is_like(other);
  };
  return run.has_hit() && !run.is_stuck &&
         (is_extra(run.faults.front().action) || run.has_sequence() || is_like(history.usual_run()) ||
          std::ranges::any_of(history.runs, has_its_points));
}

}  // namespace

bool RunRepeats::may_reuse_for(const FaultSchedule& schedule) {
  if (!executor_.trusts_reuse || schedule.pace != Pace::serial || schedule.starts_with(FaultAction::sequence))
    return false;
  const Moment& moment = schedule.faults.front().moment;
  const bool is_first_crash =
      schedule.starts_with(FaultAction::kill) && fresh_jobs_.insert(moment.job).second;
  if (is_first_crash && (may_depend_on_process_age(history) || may_miss_writes(history))) return false;
  // A pool opens its connections for the first payment, and a cache is filled for it.
  const std::vector<Job>& usual = history.usual_run().jobs;
  if (moment.kind == MomentKind::connecting) return count_of(usual.back().seen, moment.kind) >= moment.count;
  if (const WarmUpSteps& warm_up = injector.warm_up_steps(); warm_up.exist())
    return !warm_up.need_new_process(moment);
  if (schedule.is_lockstep()) return usual.back().seen == usual.front().seen;
  return !is_unnamed_read(moment.kind) ||
         count_of(usual.back().seen, moment.kind) >= count_of(usual.front().seen, moment.kind);
}

Task<> RunRepeats::repeat_if_unusable(std::size_t& run) {
  co_await repeat_if_unready(run);
  const Run& reused = history.runs[run];
  if (reused.is_reused && reused.has_lost_replica) co_await executor_.count();
  if (reused.is_reused && executor_.can_start && !went_as_usual(history, reused) &&
      !executor_.can_spare_copy(reused)) {
    if (reused.is_stuck && !reused.account) executor_.distrust(reused);
    co_await executor_.repeat(run);
    co_await repeat_if_unready(run);
    doubt_replaced_run(reused, history.runs[run]);
  }
  co_await repeat_if_missed(run);
  co_await repeat_if_astray(run);
}

// A start may only have been slow, so the run is repeated with more time. If that does not help, the trial
// ends, because each further run could wait as long.
Task<> RunRepeats::repeat_if_unready(std::size_t& run) {
  Run& first = history.runs[run];
  if (!loop.is_ok() || first.end != RunEnd::start_deadline || first.is_next_day) co_return;
  co_await executor_.count();
  if (const auto row = row_of(options, history, first); row && is_break(row->outcome)) co_return;
  supervisor.start_limit = longer_start_limit_;
  co_await executor_.repeat(run);
  const Run& second = history.runs[run];
  if (!loop.is_ok() || second.end != RunEnd::start_deadline) co_return;
  executor_.can_start = false;
  constexpr int kMostSlowdown = 10;  // of a start on a busy machine
  if (first.hits > 0 && longer_start_limit_ > kMostSlowdown * traits.longest_start)
    first.end = RunEnd::never_ready;
  run = first.index;
}

// A background task of the consumer can take a step out of turn once. Repeats end when they do not help.
Task<> RunRepeats::repeat_if_missed(std::size_t& run) {
  constexpr int kMostUselessRepeats = 2;
  const Run& seen = history.runs[run];
  if (!loop.is_ok() || seen.faults.size() != 1 || seen.hits > 0 || seen.is_stuck || seen.awaits_retry ||
      !seen.is_serial() || seen.has_batch() || seen.makes(Move::send_rival) ||
      useless_repeats_ >= kMostUselessRepeats)
    co_return;
  co_await executor_.count();
  const std::optional<TrialRow> row = row_of(options, history, seen);
  if (!row || !row->harms.empty() || !unaccepted_deviations(history, seen).empty())
    co_return;  // a repeat must not hide a wrong result
  co_await executor_.repeat(run);
  if (history.runs[run].hits == 0) ++useless_repeats_;
}

Task<> RunRepeats::repeat_if_astray(std::size_t& run) {
  if (!history.runs[run].went_astray) co_return;
  co_await executor_.count();
  // A run with a wrong result has no gap, and stands.
  if (!gap_of(options, history, history.runs[run]).empty()) co_await executor_.repeat(run);
}

// A reused process may reject a payment because of a lease, for which such a run does not wait, or because it
// has not read the rows of --setup. Anything else that a new process does not repeat comes from its age.
void RunRepeats::doubt_replaced_run(const Run& reused, const Run& fresh) {
  const auto charges_twice = [&](const Run& run) {
    const std::optional<TrialRow> row = row_of(options, history, run);
    return row && row->harms.contains(Harm::duplicate_charge);
  };
  if (charges_twice(reused) && !charges_twice(fresh))
    traits.doubts[std::string("your consumer ") +
                  (source_of(options).calls_api ? "repeated an API call" : "charged twice") +
                  " after several runs in one process, but not in a new one"] =
        "Look for state that outlives a payment, such as a counter or a cache.";
  const bool may_reject =
      reused.account || traits.longest_lease > Timeouts::kShortestLease ||
      (!options.setting("setup").empty() && std::ranges::none_of(reused.jobs, &Job::is_settled));
  const auto is_unexplained = [&](const Job& job) {
    const bool was_hit = reused.hits > 0 && job.number == reused.faults[reused.hits - 1].moment.job;
    return job.attempts > 0 && !job.is_settled &&
           (!(job.is_answered || job.first_rejected_at) || !(may_reject || was_hit || job.is_wanted_later));
  };
  if (!reused.is_stuck || fresh.is_stuck || std::ranges::none_of(reused.jobs, is_unexplained)) return;
  traits.doubts["your consumer stopped working after several runs in one process (" + reused.trouble + ")"] =
      "Look for a connection or a lock that an error does not release. If your consumer reads the rows of "
      "--setup only when it starts, add --fresh.";
}

// Whether one fault has different results for different payments.
bool RunRepeats::has_uneven_results() const {
  std::map<TrialFault, Outcome> outcomes;
  return std::ranges::any_of(finished_runs(history), [&](const Run& run) {
    const std::optional<TrialRow> row =
        run.is_serial() && run.faults.size() == 1 ? row_of(options, history, run) : std::nullopt;
    if (!row) return false;
    TrialFault fault = run.faults.front();
    fault.moment.job = 1;
    return outcomes.try_emplace(fault, row->outcome).first->second != row->outcome;
  });
}

void RunRepeats::note_lease(std::size_t run) {
  const Run& finished = history.runs[run];
  if (finished.makes(Move::redeliver) || finished.makes(Move::send_rival))
    known_leases_[run] = traits.longest_lease;
}

// A duplicate that ran before the crashes did not wait for a lease that they revealed.
Task<> RunRepeats::repeat_if_lease_was_unknown(std::size_t& run) {
  const auto known = known_leases_.find(run);
  if (known == known_leases_.end() || !options.is_quick) co_return;
  const auto missed = [&](Millis least) { return known->second <= least && traits.longest_lease > least; };
  const Run& seen = history.runs[run];
  const bool was_accepted =
      seen.jobs.at(seen.faults.front().moment.job - 1).seen_of_copy.contains(MomentKind::acknowledged);
  if (was_accepted || !(missed(Millis(0)) || missed(Timeouts::kShortestLease))) co_return;
  co_await executor_.execute(seen, executor_.trusts_reuse);
  if (!loop.is_ok()) co_return;
  run = history.runs.back().index;
  const Run& reused = history.runs[run];
  if (!reused.is_reused || went_as_usual(history, reused)) co_return;
  co_await executor_.repeat(run);
  doubt_replaced_run(reused, history.runs[run]);
}

}  // namespace ackboard::trial
