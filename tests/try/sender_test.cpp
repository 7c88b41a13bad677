// What the sender decides, on histories without a process: final statuses, duplicates of --enqueue, and jobs
// that carry only the number of a row. known/cause_cases.py has whole trials.
#include "tests/support/catch.hpp"
#include "try/core/compare/standard.hpp"
#include "try/core/compare/undone_changes.hpp"
#include "try/core/guess/evidence.hpp"
#include "try/core/guess/refusal_signs.hpp"
#include "try/core/judge/refusals.hpp"
#include "try/core/known_queues.hpp"
#include "try/core/row_numbers.hpp"
#include "try/kinds.hpp"
#include "try/sources/webhook/final_statuses.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial::sender_test {

constexpr JobId kUsual = 100'000'001, kFirst = 100'000'002, kSecond = 100'000'003;
constexpr std::int64_t kSnapshotTime = 1'800'000'000;  // at time 0, any value would look like a time

Run& add_run(History& history, const std::vector<JobId>& ids) {
  Run& run = history.runs.emplace_back();
  run.index = history.runs.size() - 1;
  run.stores.unix_time_s = kSnapshotTime;
  for (const JobId id : ids) {
    Job& job = run.jobs.emplace_back();
    job.id = id;
    job.run = run.index;
    job.number = static_cast<std::uint32_t>(run.jobs.size());
    job.is_settled = true;
  }
  return run;
}

RowChange new_row(const char* store, const char* table, Values values, JobId owner) {
  return {{store, table}, {}, std::move(values), owner};
}

TEST_CASE("the option --final-status takes 4xx or a list of such statuses") {
  const auto read = [](const char* list, const char* may_refuse = "") {
    TrialOptions options;
    options.settings = {{"webhook", "/"}, {"final-status", list}, {"may-refuse", may_refuse}};
    return FinalStatuses(options);
  };
  CHECK(read("4xx").all.size() == 100);
  CHECK(read("400, 422").all == std::set{400, 422});
  for (const char* const bad : {"500", "5xx", "4000", "400,", "all"}) CHECK_FALSE(read(bad).error.empty());
  CHECK_FALSE(read("", "true").error.empty());
}

TEST_CASE("a refused payment has no net effect only if everything is undone") {
  History history;
  const auto entry = [](const char* amount, JobId owner) {
    return new_row("PostgreSQL", "ledger", {{"amount", amount}}, owner);
  };
  add_run(history, {kUsual}).stores.rows = {entry("-40", kUsual)};
  history.baseline.standard = standard_of({}, history);
  history.has_contract = true;
  history.baseline.operations = {"/v1/charges"};
  Run& run = add_run(history, {kFirst});
  Job& job = run.jobs.front();
  CHECK(effect_of_refused(history, job).empty());
  run.stores.rows = {entry("-40", kFirst)};
  CHECK(effect_of_refused(history, job) == "written to ledger");
  run.stores.rows.push_back(entry("30", kFirst));
  CHECK(effect_of_refused(history, job) == "written to ledger");
  run.stores.rows.back() = entry("40", kFirst);
  CHECK(effect_of_refused(history, job).empty());
  job.charges["/v1/charges"] = {Values{{"amount", "40"}}};
  CHECK(effect_of_refused(history, job) == "charged");
  job.charges["/v1/refunds"] = {Values{{"amount", "10"}}};
  CHECK(effect_of_refused(history, job) == "charged");
  job.charges["/v1/refunds"] = {Values{{"amount", "40"}}};
  CHECK(effect_of_refused(history, job).empty());
  job.charges.erase("/v1/charges");
  CHECK(effect_of_refused(history, job) == "refunded");
  job.charges = {{"/v1/transfers", {Values{{"amount", "40"}}}}};
  CHECK_FALSE(effect_of_refused(history, job).empty());
}

TEST_CASE("a refusal may not keep a fee, a shared change, a credit or an earlier delivery's record") {
  History history;
  const auto entry = [](const char* amount, const char* fee, JobId owner) {
    return new_row("PostgreSQL", "ledger", {{"amount", amount}, {"fee", fee}}, owner);
  };
  const auto marker = [](JobId owner) {
    return new_row("PostgreSQL", "processed", {{"kind", "event"}}, owner);
  };
  const RowChange upgrade{{"PostgreSQL", "accounts"}, Values{{"plan", "free"}}, Values{{"plan", "pro"}}, 0};
  add_run(history, {kUsual}).stores.rows = {entry("-40", "-2", kUsual), marker(kUsual), upgrade};
  history.baseline.standard = standard_of({}, history);
  history.has_contract = true;
  Run& run = add_run(history, {kFirst});
  Job& job = run.jobs.front();
  run.stores.rows = {entry("-40", "-2", kFirst), entry("40", "0", kFirst)};
  CHECK(effect_of_refused(history, job) == "written to ledger");
  run.stores.rows.back() = entry("40", "2", kFirst);
  CHECK(effect_of_refused(history, job).empty());
  run.stores.rows = {upgrade};
  CHECK(effect_of_refused(history, job) == "written to accounts");

  run.stores.rows = {new_row("PostgreSQL", "wallet_credits", {{"amount", "40"}}, kFirst)};
  CHECK(effect_of_refused(history, job) == "written to wallet_credits");
  history.has_contract = false;
  run.stores.rows = {marker(kFirst)};
  job.attempts = 1;
  CHECK(effect_of_refused(history, job).empty());
  job.attempts = 2;
  CHECK(effect_of_refused(history, job) == "written to processed");
}

TEST_CASE("a failure word does not excuse a row that also has a part of the success") {
  const auto says_failed = [](const Values& before, const Values& success, const Values& after) {
    const StorePlace place{"PostgreSQL", "orders"};
    Run run;
    run.stores.unix_time_s = kSnapshotTime;
    run.stores.rows = {{place, before, success, kUsual}, {place, before, after, kFirst}};
    const ChangeSum usual = sum_of_changes(run, {kUsual}), changes = sum_of_changes(run, {kFirst});
    return says_payment_failed(place, sum_at(changes, place), sum_at(usual, place));
  };
  const Values paid{{"status", "paid"}, {"mail_status", "sent"}};
  for (const Values& before : {Values{}, Values{{"status", "new"}, {"mail_status", "none"}}}) {
    CHECK(says_failed(before, paid, {{"status", "failed"}, {"mail_status", "none"}}));
    CHECK_FALSE(says_failed(before, paid, {{"status", "paid"}, {"mail_status", "failed"}}));
  }
  CHECK_FALSE(
      says_failed({}, {{"amount", "999"}, {"sync", "done"}}, {{"amount", "999"}, {"sync", "failed"}}));
}

TEST_CASE("only a payment that met a fault or a race may stay refused") {
  TrialOptions options;
  options.settings["may-refuse"] = "true";
  History history;
  Run& run = add_run(history, {kFirst, kSecond});
  for (Job& job : run.jobs) job.refused_with = 409;
  run.hits = 1;
  run.faults = {{FaultAction::fail, {MomentKind::queried}}};
  CHECK(may_stay_refused(options, run, run.jobs[0]));
  run.faults = {{FaultAction::related, {MomentKind::settled}}};
  for (const Job& job : run.jobs) CHECK_FALSE(may_stay_refused(options, run, job));
  run.faults.clear();
  run.pace = Pace::saturated;
  CHECK_FALSE(may_stay_refused(options, run, run.jobs[0]));
  run.jobs[1].refused_with = 0;
  CHECK(may_stay_refused(options, run, run.jobs[0]));
}

TEST_CASE("a reversal is no duplicate, but a second pair of entries is") {
  const auto kind_with = [](const std::vector<const char*>& usual, const std::vector<const char*>& actual) {
    History history;
    for (const auto& [id, amounts] : {std::pair(kUsual, usual), std::pair(kFirst, actual)}) {
      Run& run = add_run(history, {id});
      for (const char* const amount : amounts)
        run.stores.rows.push_back(new_row("PostgreSQL", "ledger", {{"amount", amount}}, id));
    }
    Differences found{{Difference::Kind::repeated, {"PostgreSQL", "ledger"}, "", "", 2, {kFirst}}};
    restate_undone_changes(history, history.runs.back(), found);
    return found.front().kind;
  };
  CHECK(kind_with({"-40"}, {"-40", "40"}) == Difference::Kind::different);
  CHECK(kind_with({"-40"}, {"-40", "-40"}) == Difference::Kind::repeated);
  CHECK(kind_with({"-40", "40"}, {"-40", "40", "-40", "40"}) == Difference::Kind::repeated);
}

TEST_CASE("a pass says so if only a retry after a 4xx did the work") {
  History history;
  add_run(history, {kUsual});
  Run& run = add_run(history, {kFirst});
  run.faults = {{FaultAction::fail, {MomentKind::queried}}};
  run.moments = {{MomentKind::committed}, {MomentKind::delivered}};
  history.finished = {1};
  const auto assumptions_if_retried_at = [&](std::size_t moments) {
    run.jobs.front().retried = {422, moments};
    TrialAssumptions assumptions;
    assume_retries(history, Webhook::kKind, assumptions);
    return assumptions;
  };
  CHECK(assumptions_if_retried_at(0).contains("status:422"));
  CHECK(assumptions_if_retried_at(1).empty());
}

TEST_CASE("a duplicate of --enqueue has its own cause, which comes after the worker's") {
  TrialAnswer answer;
  answer.source = &Enqueue::kKind;
  for (const FaultAction action : {FaultAction::republish, FaultAction::kill}) {
    TrialRow& row = answer.rows.emplace_back();
    row.faults = {{action, {MomentKind::committed}}};
    row.outcome = Outcome::twice;
    row.harms = {Harm::duplicate_effect};
    row.clues[Clue::second_copy];
  }
  answer.rows.front().clues[Clue::enqueued_twice] = "letters";
  const std::vector<Cause> causes = causes_of(answer);
  REQUIRE(causes.size() == 2);
  CHECK(causes[0].ids.at(0) == "no_deduplication");
  CHECK(causes[1].ids.at(0) == "enqueued_twice");
  CHECK(causes[1].fixes.at(0).find("--skip republish") != std::string::npos);
}

TEST_CASE("a job waits for a restart only if a later worker took it") {
  using std::chrono::minutes;
  TrialAnswer answer;
  answer.source = &Enqueue::kKind;
  TrialRow row;
  row.faults = {{FaultAction::kill, {MomentKind::committing}}};
  row.outcome = Outcome::lost;
  row.harms = {Harm::missing_effect, Harm::no_recovery};
  row.broken_jobs = {1};
  row.horizon = minutes(120);
  row.story = {{.at = minutes(1), .text = "", .kind = StoryLine::Kind::fault},
               {.at = minutes(105), .text = "", .moment = Moment{MomentKind::committed}}};
  CHECK(cause_of_failure(answer, row).ids.at(0) == "job_not_resumed");
  row.story.push_back({.at = minutes(121), .text = "", .moment = Moment{MomentKind::queried}});
  CHECK(cause_of_failure(answer, row).ids.at(0) == "waits_for_restart");
}

TEST_CASE("a job with the number of a row belongs to that row's payment") {
  History history;
  recognize_queues({{"redis", "_kombu.binding.celery"}}, history.stores);
  for (const char* const table : {"mails", "logs"}) history.stores.places[{"PostgreSQL", table}].key = {"id"};
  add_run(history, {kFirst, kSecond});
  RowNumbers numbers;
  numbers.set_argument_names(argument_names(history.stores));
  const auto task = [](const std::string& arguments) {
    return R"({"headers": {"retries": 1, "argsrepr": ")" + arguments + R"(", "delivery_mode": 2}})";
  };
  std::vector<RowChange> rows{new_row("PostgreSQL", "mails", {{"id", "1"}}, kFirst),
                              new_row("PostgreSQL", "logs", {{"id", "2"}}, kFirst)};
  numbers.follow(history, rows);
  CHECK(numbers.payment_in(task("(1,)")) == kFirst);
  CHECK_FALSE(numbers.payment_in(task("(9,)")));
  numbers.awaits_rows = true;  // only the log has that number so far
  CHECK_FALSE(numbers.payment_in(task("(2,)")));
  numbers.awaits_rows = false;
  rows.push_back(new_row("PostgreSQL", "mails", {{"id", "2"}}, kSecond));
  rows.push_back(new_row("redis", "celery", {{"key", "celery"}, {"value.headers.argsrepr", "(2,)"}}, 0));
  numbers.follow(history, rows);
  CHECK(rows.back().owner == kSecond);
  CHECK(numbers.payment_in(task("(2,)")) == kSecond);
  CHECK_FALSE(numbers.payment_in(task("(1, 2)")));
}

}  // namespace ackboard::trial::sender_test
