// Tests the planner, the driver and the judging of progress together, with scripts and a fake clock.
#include "tests/support/catch.hpp"
#include "tests/try/scripted_trial.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial::driver_test {

using namespace std::chrono_literals;

Task<bool> correct(ScriptedTrial& trial, Job& job, Form form) {
  if (form == Form::unreadable) co_return true;
  const int status = co_await trial.post(job);
  co_return status == 200 || status == 402;
}

Task<bool> retries_everything(ScriptedTrial& trial, Job& job, Form form) {
  if (form == Form::unreadable) co_return false;
  const int status = co_await trial.post(job);
  co_return status == 200;
}

Task<bool> drops_client_errors(ScriptedTrial& trial, Job& job, Form /*form*/) {
  const int status = co_await trial.post(job);
  co_return status != 0 && status < 500;
}

Task<bool> requeues_after_one_retry(ScriptedTrial& trial, Job& job, Form form) {
  bool is_done = co_await correct(trial, job, form);
  if (!is_done) is_done = co_await correct(trial, job, form);
  co_return is_done;
}

Task<bool> gives_up_after_one_retry(ScriptedTrial& trial, Job& job, Form form) {
  const bool is_done = co_await correct(trial, job, form);
  if (!is_done) co_await correct(trial, job, form);
  co_return true;
}

Task<bool> requeues_only_once(ScriptedTrial& trial, Job& job, Form form) {
  bool is_done = co_await requeues_after_one_retry(trial, job, form);
  if (!is_done) is_done = co_await correct(trial, job, form);
  co_return is_done || job.attempts > 1;
}

Task<bool> drops_all_after_unreadable(ScriptedTrial& trial, Job& job, Form form) {
  trial.memory = trial.memory || form == Form::unreadable;
  if (trial.memory) co_return true;
  co_return co_await correct(trial, job, form);
}

// A duplicate leaves a lock behind, which only the next payment shows.
Task<bool> leaks_lock(ScriptedTrial& trial, Job& job, Form form) {
  if (trial.memory) co_return false;
  trial.memory = job.seen.contains(MomentKind::settled);
  co_return co_await correct(trial, job, form);
}

// After an error it publishes a retry, for which a redelivery stands here, and ignores a failed publish.
Task<bool> loses_retry(ScriptedTrial& trial, Job& job, Form form) {
  const bool is_done = co_await correct(trial, job, form);
  if (is_done) co_return true;
  const bool is_published = co_await trial.reach(MomentKind::published, job);
  co_return !is_published;
}

Task<bool> leaks_lock_at_decline(ScriptedTrial& trial, Job& job, Form /*form*/) {
  if (trial.memory) co_return false;
  const int status = co_await trial.post(job);
  trial.memory = status == 402;
  co_return true;
}

Task<bool> hangs_at_decline(ScriptedTrial& trial, Job& job, Form /*form*/) {
  const int status = co_await trial.post(job);
  if (status == 402) co_await trial.loop.sleep(Timeouts::kLease);
  co_return status == 200;
}

// It rejects the declined payment once, and its redelivery waits for the lock that the first attempt kept.
Task<bool> hangs_after_decline(ScriptedTrial& trial, Job& job, Form /*form*/) {
  if (trial.memory) {
    co_await trial.loop.sleep(Timeouts::kLease);
    co_return false;
  }
  const int status = co_await trial.post(job);
  trial.memory = status == 402;
  co_return status == 200;
}

Task<bool> pauses_before_retry(ScriptedTrial& trial, Job& job, Form form) {
  if (job.attempts > 1) co_await trial.loop.sleep(3s);
  co_return co_await retries_everything(trial, job, form);
}

// After the fault-free run, the charge no longer passes its injection point.
Task<bool> charges_unseen(ScriptedTrial& trial, Job& job, Form form) {
  if (job.run == 0) co_return co_await correct(trial, job, form);
  job.charges["/v1/charges"].resize(1);
  co_return true;
}

Task<bool> has_long_lease(ScriptedTrial& trial, Job& job, Form form) {
  if (job.attempts > 1) co_return false;
  co_return co_await correct(trial, job, form);
}

Task<> pay_out_later(ScriptedTrial& trial, Job& job, ConsumerPointer process) {
  co_await trial.loop.sleep(2s);
  if (process == trial.process()) co_await trial.post(job, "/v1/payouts");
}

Task<bool> pays_out_on_timer(ScriptedTrial& trial, Job& job, Form form) {
  trial.loop.spawn(pay_out_later(trial, job, trial.process()));
  co_return co_await correct(trial, job, form);
}

std::string result_of(ScriptedTrial::Script script, const std::string& fault = "") {
  ScriptedTrial trial(script);
  trial.options.fault = fault;
  const TrialAnswer answer = trial.run();
  const TrialRow* const row = decisive_run(answer);
  if (row == nullptr) return "passes " + std::to_string(answer.faults);
  return (is_break(row->outcome) ? "fails " : "inconclusive ") + row->name + ": " + row->found;
}

bool has_start(const std::vector<std::string>& texts, const std::string& start) {
  return std::ranges::any_of(texts, [&](const std::string& each) { return each.starts_with(start); });
}

TEST_CASE("driver: only the fault-free run is watched, and each run ends with a payment without faults") {
  ScriptedTrial trial(correct);
  CHECK(decisive_run(trial.run()) == nullptr);
  const std::deque<Run>& runs = trial.history.runs;
  CHECK(runs.at(1).start == 3s);
  for (std::size_t index = 1; index + 1 < runs.size(); ++index) {
    const Run& run = runs[index];
    INFO(fault_name(run.faults, source_of(trial.options)));
    CHECK(runs[index + 1].start - run.start < 3s);
    CHECK((run.has_hit() && run.jobs.back().attempts == 1 && run.faults.back().moment.job < run.job_count));
  }
}

TEST_CASE("driver: faults that were thinned out are counted, and can be selected") {
  ScriptedTrial thinned(correct), whole(correct);
  whole.options.settings["exhaustive"] = "true";
  CHECK(has_start(thinned.run().not_tested, "18 faults on payments that repeat"));  // of 11 for each
  CHECK_FALSE(has_start(whole.run().not_tested, "18 faults"));
  CHECK(whole.history.finished.size() >= thinned.history.finished.size() + 18);
  CHECK(result_of(correct, "cut before the charge of job 2") == "passes 1");
}

TEST_CASE(
    "driver: --fail-fast finds a later kind of fault sooner, and leaves out no run of a passing trial") {
  const auto faults_in = [](ScriptedTrial::Script script, bool fails_fast) {
    ScriptedTrial trial(script);
    trial.options.fails_fast = fails_fast;
    trial.run();
    std::multiset<std::string> names;
    for (const Run& run : finished_runs(trial.history))
      names.insert(fault_name(run.faults, source_of(trial.options)));
    return names;
  };
  CHECK(faults_in(correct, true) == faults_in(correct, false));
  const std::multiset<std::string> samples = faults_in(drops_client_errors, true);
  CHECK(samples.contains("rate limit before the charge of job 1"));
  CHECK_FALSE(samples.contains("kill at the delivery of job 1"));
  CHECK_FALSE(samples.contains("fail before the charge of job 3"));
  const std::multiset<std::string> dependent = faults_in(gives_up_after_one_retry, true);
  CHECK(dependent.contains("outage before the charge of job 1"));
  CHECK_FALSE(dependent.contains("kill at the delivery of job 1"));
}

TEST_CASE("driver: an outage also hits the redelivery of a consumer that retries by itself") {
  CHECK(result_of(requeues_only_once) ==
        "fails outage before the charge of job 1, then outage before the 4th charge of job 1: payment 1 "
        "never charged");
}

TEST_CASE("driver: a default trial runs the single faults of a quick one before the other crashes") {
  ScriptedTrial whole(correct);
  whole.run();
  const auto index_of = [&](FaultAction action, MomentKind point, std::uint32_t job = 1) {
    const auto run =
        std::ranges::find(whole.history.runs, std::vector{TrialFault{action, {point, job}}}, &Run::faults);
    REQUIRE(run != whole.history.runs.end());
    return run->index;
  };
  const std::size_t other_crash = index_of(FaultAction::kill, MomentKind::charged, 3);
  CHECK(index_of(FaultAction::kill, MomentKind::charged) < other_crash);
  CHECK(index_of(FaultAction::republish, MomentKind::settled) < other_crash);
  CHECK(index_of(FaultAction::rate_limit, MomentKind::requested) < other_crash);
}

TEST_CASE("driver: --fault repeats each run of a whole trial") {
  ScriptedTrial whole(correct);
  const TrialAnswer answer = whole.run();
  for (const TrialRow* const row : runs_of(answer)) {
    ScriptedTrial one(correct);
    one.options.fault = row->name;
    CHECK(runs_of(one.run()).size() == row->faults.size());
    CHECK(one.history.runs.back().faults == row->faults);
  }
}

TEST_CASE("driver: work on a timer is found, and lost in a crash") {
  CHECK(result_of(pays_out_on_timer, "kill after the acknowledgment of job 1") ==
        "fails kill after the acknowledgment of job 1: payment 1 never sent to /v1/payouts");
}

TEST_CASE("driver: the fresh payment shows a consumer that has stopped") {
  CHECK(result_of(leaks_lock) ==
        "fails republish after the acknowledgment of job 1: payment 4 never charged (your consumer did not "
        "recover: it rejected payment 4)");
}

TEST_CASE("driver: a lease that outlasts the wait is inconclusive") {
  const std::string result = result_of(has_long_lease, "kill before the charge of job 1");
  INFO(result);
  CHECK((result.starts_with("inconclusive") && result.find("Ackboard waited 35 s") != result.npos));
  CHECK(result_of(has_long_lease, "kill before the acknowledgment of job 1").starts_with("fails"));
}

TEST_CASE("driver: a run records why it is over") {
  const auto end_of = [](ScriptedTrial::Script script, const std::string& fault) {
    ScriptedTrial trial(script);
    trial.options.fault = fault + " before the charge of job 1";
    trial.run();
    return trial.history.runs.back().end;
  };
  CHECK(end_of(correct, "kill") == RunEnd::finished);
  CHECK(end_of(drops_client_errors, "rate limit") == RunEnd::incomplete);
  CHECK(end_of(has_long_lease, "kill") == RunEnd::progress_deadline);
  CHECK(end_of(retries_everything, "decline") == RunEnd::stopped);
}

struct RefereedRun {
  RefereedRun() {
    pass(0s);
    consumer->run = &run;
    consumer->group = std::numeric_limits<pid_t>::max();
    trial.context().supervisor.set_current(consumer);
    referee.emplace(trial.context(), run);
  }
  void pass(Millis time) {
    trial.loop.spawn(trial.loop.sleep(time));
    trial.loop.run_with_fake_clock();
  }
  bool gives_up_after(Millis time, std::size_t progress = 0) {
    pass(time);
    referee->silence(progress, consumer);
    return referee->gives_up(consumer, backlog);
  }
  Task<> subscribe() { co_await referee->until_subscribed(); }

  ScriptedTrial trial{correct};
  Run run;
  ConsumerPointer consumer = std::make_shared<Consumer>();
  Backlog backlog{"it is silent", 15s};
  std::optional<Referee> referee;
};

TEST_CASE_METHOD(RefereedRun, "driver: the referee names the limit that ended a run") {
  SECTION("a slow start, progress and a paused step are no silence") {
    CHECK_FALSE(gives_up_after(0s));
    CHECK_FALSE(gives_up_after(40s));
    consumer->is_subscribed = true;
    CHECK_FALSE(gives_up_after(14s));
    CHECK_FALSE(gives_up_after(14s, 1));
    run.is_stalled = true;
    CHECK_FALSE(gives_up_after(60s, 1));
    run.is_stalled = false;
    CHECK(gives_up_after(16s, 1));
    CHECK((run.end == RunEnd::progress_deadline && run.trouble == "it is silent" && !run.awaits_retry));
  }
  SECTION("a restart does not last forever") {
    CHECK_FALSE(gives_up_after(0s));
    CHECK(gives_up_after(76s));
    CHECK(run.end == RunEnd::start_deadline);
  }
  SECTION("the consumer never subscribes") {
    trial.loop.spawn(subscribe());
    pass(0s);
    CHECK((run.end == RunEnd::start_deadline && trial.loop.now() == Timeouts::kStart));
  }
  SECTION("a retry is not due") {
    backlog.is_retry = consumer->is_subscribed = true;
    CHECK(gives_up_after(16s));
    CHECK((run.end == RunEnd::retry_deadline && run.awaits_retry));
  }
  SECTION("the first reason stays") {
    run.trouble = "the process exited";
    CHECK(referee->gives_up(nullptr, backlog));
    referee->stop(RunEnd::delivery_limit);
    CHECK((referee->conclude(RunEnd::finished) == RunEnd::exit_limit && run.trouble == "the process exited"));
  }
  CHECK(run.is_stuck);
}

TEST_CASE("driver: a decline excuses retries, but no hang") {
  const std::string fault = "decline before the charge of job 1";
  CHECK(result_of(leaks_lock_at_decline, fault).starts_with("fails " + fault + ": payment 2 never charged"));
  CHECK(result_of(hangs_at_decline, fault).starts_with("inconclusive"));
  CHECK(result_of(hangs_after_decline, fault).starts_with("inconclusive"));
  CHECK(result_of(pauses_before_retry, fault) == "passes 1");
}

TEST_CASE("driver: a fault that could not be injected says how far its payment came") {
  ScriptedTrial trial(charges_unseen);
  trial.options.fault = "kill after the charge of job 1";
  CHECK(trial.run().rows.at(0).evidence ==
        std::vector<std::string>{
            "Events at \"after the charge\" for payment 1: 0 instead of 1. Ackboard saw no "
            "request for the payment."});
}

// It checks a whole batch against the earlier ones before it charges any of its messages.
Task<bool> trusts_own_batch(ScriptedTrial& trial, Job& job, Form form) {
  const bool is_done = co_await correct(trial, job, form);
  const auto& batch = trial.recorder.run_of(job).waves.front().messages;
  if (job.attempts > 1 && std::ranges::count(batch, job.number, &Message::payment) > 1)
    job.charges["/v1/charges"].emplace_back();
  co_return is_done;
}

TEST_CASE("driver: a batch can have one payment twice") {
  ScriptedTrial trial(trusts_own_batch);
  trial.options.settings = {{"lambda", "shop.handler"}};
  trial.history.traits.further.repeats_in_batch = true;
  const TrialAnswer answer = trial.run();
  REQUIRE(first_failure(answer) != nullptr);
  CHECK(first_failure(answer)->name == "batch twin at the delivery of job 1");
}

TEST_CASE("driver: a payment must survive a 429") {
  CHECK(result_of(drops_client_errors) ==
        "fails rate limit before the charge of job 1: payment 1 never charged");
}

TEST_CASE("driver: a point that only an error reveals gets faults too") {
  CHECK(result_of(loses_retry) ==
        "fails fail before the charge of job 1, then cut at the publish of job 1: payment 1 never charged");
}

TEST_CASE("driver: an error can hit a job that the fault-free run does not have") {
  const bool retries_itself = GENERATE(false, true);
  ScriptedTrial trial(retries_itself ? requeues_after_one_retry : correct);
  trial.options.jobs = 1;
  trial.options.most_faults = 2;
  trial.run();
  REQUIRE(trial.history.fault_free().jobs.size() == 2);
  const auto run = std::ranges::find_if(trial.history.runs, [](const Run& each) {
    return each.starts_with(FaultAction::batch) &&
           each.faults.back() == TrialFault{FaultAction::fail, {MomentKind::requested, 3, 1}};
  });
  REQUIRE(run != trial.history.runs.end());
  CHECK(run->has_hit());
  CHECK(run->absorbed_error == retries_itself);
}

TEST_CASE("driver: retrying a declined message is a policy, but an unreadable one must let the others pass") {
  ScriptedTrial declining(retries_everything), blocking(retries_everything);
  declining.options.settings["skip"] = "unreadable";
  CHECK(decisive_run(declining.run()) == nullptr);
  const Run& declined = declining.history.runs.back();
  CHECK((declined.is_blocked && declined.jobs.front().charges.empty()));
  CHECK(declining.loop.since(declined.start) < 3s);
  CHECK(blocking.run().rows.back().found == "payment 3 is held up by the unreadable message");
  CHECK(result_of(drops_all_after_unreadable) ==
        "fails unreadable at the delivery of job 2: payment 3 never charged");
}

}  // namespace ackboard::trial::driver_test
