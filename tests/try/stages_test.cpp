// Tests the repeats and confirmations of Stages, with scripts and a fake clock.
#include "tests/support/catch.hpp"
#include "tests/try/scripted_trial.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial::stages_test {

Task<bool> correct(ScriptedTrial& trial, Job& job, Form form) {
  if (form == Form::unreadable) co_return true;
  const int status = co_await trial.post(job);
  co_return status == 200 || status == 402;
}

Task<bool> swallows_errors(ScriptedTrial& trial, Job& job, Form form) {
  co_await correct(trial, job, form);
  co_return true;
}

Task<bool> swallows_errors_when_old(ScriptedTrial& trial, Job& job, Form form) {
  const bool is_done = co_await correct(trial, job, form);
  co_return is_done || (trial.recorder.run_of(job).is_reused && job.attempts == 1);
}

// The first run with faults does not reach its injection point.
Task<bool> misses_point_once(ScriptedTrial& trial, Job& job, Form form) {
  if (job.run != 1) co_return co_await correct(trial, job, form);
  job.charges["/v1/charges"].resize(1);
  co_return true;
}

// Any process may swap the first two steps. An old one also commits after its charge instead of before it.
// With `IsByChance`, a new one can do that too.
template <bool IsByChance>
Task<bool> reorders_steps(ScriptedTrial& trial, Job& job, Form form) {
  const bool swaps = job.number == 2, is_late = trial.recorder.run_of(job).is_reused || (IsByChance && swaps);
  co_await trial.reach(swaps ? MomentKind::committing : MomentKind::queried, job);
  co_await trial.reach(swaps ? MomentKind::queried : MomentKind::committing, job);
  if (!is_late) co_await trial.reach(MomentKind::committed, job);
  const bool is_done = co_await correct(trial, job, form);
  if (is_late) co_await trial.reach(MomentKind::committed, job);
  co_return is_done;
}

// One fault stands for a duplicate that the second process never gets.
Task<bool> loses_copy(ScriptedTrial& trial, Job& job, Form form) {
  Run& run = trial.recorder.run_of(job);
  run.has_lost_replica = fault_name(run.faults, source_of(trial.options)) == "cut after the charge of job 1";
  return correct(trial, job, form);
}

// The price rises after the first run, or else for each payment that is delivered again.
template <bool IsEarlyBird>
Task<bool> changes_price(ScriptedTrial& trial, Job& job, Form form) {
  const bool is_done = co_await correct(trial, job, form);
  const bool costs_more = IsEarlyBird ? job.run > 0 : job.attempts > 1;
  if (job.charges.contains("/v1/charges"))
    job.charges["/v1/charges"].at(0)["amount"] = costs_more ? "999" : "499";
  co_return is_done;
}

TEST_CASE("stages: a wrong value fails only if a control run has the right one", "[slow]") {
  ScriptedTrial drifting(changes_price<true>), broken(changes_price<false>), losing(swallows_errors);
  drifting.options.fault = broken.options.fault = GENERATE("", "kill after the charge of job 1");
  const TrialAnswer answer = drifting.run();
  REQUIRE((!is_failure(answer) && decisive_run(answer) != nullptr));
  CHECK(decisive_run(answer)->doubt == Doubt::drift);
  CHECK(std::ranges::count_if(drifting.history.runs, &Run::is_control) == 1);
  CHECK(is_failure(broken.run()));
  CHECK(std::ranges::any_of(broken.history.runs, &Run::is_control));
  CHECK(is_failure(losing.run()));
  CHECK(std::ranges::none_of(losing.history.runs, &Run::is_control));
}

TEST_CASE("stages: a correct consumer passes the same faults in fewer processes") {
  ScriptedTrial fresh(correct), kept(correct);
  kept.keeps_process = true;
  const TrialAnswer answer = kept.run();
  CHECK((decisive_run(answer) == nullptr && answer.doubts.empty()));
  CHECK(answer.faults == fresh.run().faults);
  CHECK(kept.history.runs.size() == fresh.history.runs.size());
  CHECK(std::ranges::any_of(kept.history.runs, &Run::is_reused));
}

TEST_CASE("stages: another order of steps needs a new process unless new processes vary there too") {
  const auto runs_of_cut = [](ScriptedTrial::Script script) {
    ScriptedTrial trial(script);
    trial.keeps_process = true;
    CHECK_FALSE(is_failure(trial.run()));
    return std::ranges::count_if(trial.history.runs, [&](const Run& run) {
      return fault_name(run.faults, source_of(trial.options)) == "cut after the charge of job 1";
    });
  };
  CHECK(runs_of_cut(reorders_steps<true>) == 1);
  CHECK(runs_of_cut(reorders_steps<false>) == 2);
}

TEST_CASE("stages: a trial that ends before a fault does not take a control run for that fault's run") {
  ScriptedTrial trial(correct);
  bool is_interrupted = false;
  trial.options.interrupted = [&] { return is_interrupted; };
  trial.options.progress = [&](std::size_t, std::size_t) {
    if (!std::exchange(is_interrupted, true))
      trial.recorder.start_run({workload_of(WorkloadKind::plain, 1)}).is_reused = true;
  };
  CHECK(trial.run().rows.empty());
  CHECK(trial.loop.ending().end == TrialEnd::interrupted);
}

TEST_CASE("stages: a failure is reported only after a new process has confirmed it") {
  ScriptedTrial trial(swallows_errors);
  trial.keeps_process = trial.options.fails_fast = true;
  trial.options.settings["skip"] = "kill";
  int failures = 0;
  trial.options.on_failure = [&](const std::string&) { ++failures; };
  CHECK(is_failure(trial.run()));
  CHECK(failures == 1);
  const std::deque<Run>& runs = trial.history.runs;
  const Run& confirmation = runs.back();
  const auto first = std::ranges::find(runs, confirmation.faults, &Run::faults);
  CHECK((first->is_reused && !confirmation.is_reused));
  CHECK(std::ranges::count(trial.history.finished, first->index) == 0);
  CHECK(std::ranges::count(trial.history.finished, confirmation.index) == 1);
}

TEST_CASE("stages: a failure that a new process does not repeat is a doubt, and ends the reuse") {
  ScriptedTrial trial(swallows_errors_when_old);
  trial.keeps_process = true;
  const TrialAnswer answer = trial.run();
  CHECK_FALSE(is_failure(answer));
  CHECK_FALSE(answer.doubts.empty());
  CHECK_FALSE(trial.history.runs.back().is_reused);
}

TEST_CASE("stages: after a failure, a late retry does not end the reuse, but a hang does") {
  const auto [has_verdict, end, goes_on] =
      GENERATE(table<bool, RunEnd, bool>({{true, RunEnd::retry_deadline, true},
                                          {false, RunEnd::retry_deadline, false},
                                          {true, RunEnd::progress_deadline, false}}));
  const ScriptedTrial trial(correct);
  trial.context().waiter.skipper.has_verdict = has_verdict;
  RunExecutor executor(trial.context(), {});
  Run stuck;
  stuck.end = end;
  executor.distrust(stuck);
  CHECK(executor.trusts_reuse == goes_on);
}

TEST_CASE("stages: a run whose second process got no copy is repeated only while the trial can pass") {
  ScriptedTrial trial(loses_copy);
  trial.keeps_process = true;
  const bool has_verdict = GENERATE(false, true);
  trial.context().waiter.skipper.has_verdict = has_verdict;
  const TrialAnswer answer = trial.run();
  CHECK((!is_failure(answer) && decisive_run(answer) != nullptr));
  CHECK(std::ranges::count_if(trial.history.runs, &Run::has_lost_replica) == (has_verdict ? 1 : 2));
}

TEST_CASE("stages: a fault that did not hit is repeated") {
  ScriptedTrial trial(misses_point_once);
  trial.options.fault = "kill after the charge of job 1";
  CHECK(trial.run().rows.at(0).outcome == Outcome::holds);
  REQUIRE(trial.history.runs.size() == 3);
  CHECK((!trial.history.runs[1].has_hit() && trial.history.runs[2].has_hit()));
}

}  // namespace ackboard::trial::stages_test
