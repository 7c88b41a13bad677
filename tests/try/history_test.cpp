// Tests the planner and the checker with the saved histories of real trials, without any process.
// To record them again: ACKBOARD_APPROVE=1 build/release/ackboard_try_tests "[histories]"
#include <cstdlib>
#include <fstream>
#include <map>
#include <optional>

#include "tests/support/temporary_folder.hpp"
#include "tests/try/history_json.hpp"
#include "tests/try/programs.hpp"
#include "tests/try/shared_servers.hpp"
#include "try/core/compare/standard.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/plan/planner.hpp"
#include "try/core/plan/promising.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial::history_test {

// How a history is recorded. `consumer` holds the arguments of endpoint.js or worker.py in tests/try/guests.
struct Recipe {
  std::vector<std::string> consumer;
  std::string fault{};
  std::string effects{};  // "cat" counts the lines of a file, "psql" the rows of a proxied database
  std::uint32_t jobs = 1, replicas = 0;
};

const std::map<std::string, Recipe>& recipes() {
  static const std::map<std::string, Recipe> all{
      {"webhook-naive", {{"naive"}}},
      {"webhook-third-job", {{"careless_at_third"}, "", "", 3}},
      {"webhook-new-key", {{"new_key_after_error"}}},
      {"webhook-trusts-first-copy", {{"running_is_done"}}},
      {"webhook-shared-state", {{"one_transaction_for_all"}}},
      {"webhook-other-body", {{"other_body"}, "kill after the charge of job 1"}},
      {"webhook-refund", {{"second_call", "/v1/refunds"}, "cut after the charge of job 1"}},
      {"webhook-other-call", {{"second_call", "/v2/payments"}, "cut after the charge of job 1"}},
      {"webhook-lease", {{"lease", "409"}, "kill after the charge of job 1"}},
      {"webhook-memory-lock", {{"locks_in_memory"}, "", "cat", 1, 2}},
      {"queue-keyed", {{"keyed"}}},
      {"queue-publishes-once", {{"tell_once"}, "kill at the publish of job 1"}},
      {"queue-auto-ack", {{"auto_ack"}, "kill at the delivery of job 1", "", 3}},
      {"postgres-two-commits", {{"commit_twice"}, "kill after the commit of job 1", "psql"}}};
  return all;
}

std::string path_of(const std::string& name) {
  return ACKBOARD_SOURCE_DIR "/tests/try/histories/" + name + ".json";
}

// The options that the planner and the checker read.
TrialOptions options_of(const std::string& name) {
  const Recipe& recipe = recipes().at(name);
  TrialOptions options;
  if (name.starts_with("webhook")) options.settings["webhook"] = "/webhook";
  if (!name.starts_with("webhook")) options.settings["queue"] = "payments";
  options.settings["effects"] = recipe.effects;
  options.fault = recipe.fault;
  options.jobs = recipe.jobs;
  options.replicas = recipe.replicas;
  return options;
}

// The standard is not saved, because it follows from the runs.
History restored_history(const nlohmann::json& json, const TrialOptions& options) {
  auto history = json.get<History>();
  history.baseline.standard = standard_of(options, history);
  return history;
}

struct SavedTrial {
  explicit SavedTrial(const std::string& name)
      : options(options_of(name)),
        history(restored_history(nlohmann::json::parse(std::ifstream(path_of(name))), options)) {}

  [[nodiscard]] TrialAnswer answer() const {
    TrialAnswer judged = check_history(options, history);
    add_untested(options, history, judged);
    return judged;
  }
  [[nodiscard]] TrialRow only_row() const { return answer().rows.at(0); }
  Run& only_run() { return history.runs.at(history.finished.at(0)); }

  // Plans a stage as if only the first `finished` runs had happened.
  [[nodiscard]] Plan plan(Stage stage, std::size_t finished) const {
    History earlier = history;
    earlier.finished.resize(finished);
    return plan_stage(stage, options, earlier);
  }

  [[nodiscard]] Names planned(Stage stage, std::size_t finished) const {
    Names names;
    for (const FaultSchedule& each : plan(stage, finished).schedules)
      names.push_back(fault_name(each.faults, source_of(options)));
    return names;
  }

  // Plans a stage after the runs of all stages before it.
  [[nodiscard]] Names planned(Stage stage) const {
    std::size_t finished = 0;
    for (const Stage earlier : kStages)
      finished += earlier < stage ? plan(earlier, finished).schedules.size() : 0;
    return planned(stage, finished);
  }

  TrialOptions options;
  History history;
};

// Everything in a result that does not depend on timing.
Names results_of(const TrialAnswer& answer) {
  Names results = answer.not_tested;
  // The number of possible pairs follows from the events after each fault, which can vary.
  for (std::string& each : results) {
    if (const std::size_t at = each.find(" pairs of faults (add"); at != each.npos) each.erase(0, at);
  }
  for (const TrialRow* const row : runs_of(answer)) results.push_back(row->name + ": " + row->found);
  // An equivalent fault must have the result that it had when it ran.
  std::erase_if(results,
                [](const std::string& each) { return each.find("an equivalent one ran") != each.npos; });
  for (const EquivalentFault& each : answer.equivalents)
    results.push_back(each.name + ": " +
                      std::ranges::find(answer.rows, each.substitute, &TrialRow::name)->found);
  std::ranges::sort(results);
  return results;
}

TEST_CASE("real trials give the results of the saved histories", "[histories][long][real]") {
  NEEDS_RABBITMQ();
  NEEDS("node --version");
  NEEDS(python_with_pika() + " -c 'import psycopg2'");
  const TestBroker broker;
  const TestDatabase postgres;
  NEEDS_POSTGRES(postgres);
  for (const auto& entry : recipes()) {
    const std::string& name = entry.first;
    const TemporaryFolder folder;
    TrialOptions options = options_of(name);
    options.command = {python_with_pika(), guest_program("worker.py")};
    if (name.starts_with("webhook")) options.command = {"node", guest_program("endpoint.js")};
    options.command.insert(options.command.end(), entry.second.consumer.begin(), entry.second.consumer.end());
    options.settings["broker"] = broker.url();
    options.settings["view"] = folder.file("");
    options.environment = {
        {"LEASES", folder.file("")}, {"NOTES", folder.file("")}, {"BOOKS", folder.file("")}};
    if (entry.second.effects == "cat") {
      std::ofstream(folder.file("books")).flush();
      options.environment.emplace_back("BOOKS", folder.file("books"));
      options.settings["effects"] = "cat " + folder.file("books");
    } else if (entry.second.effects == "psql") {
      options.settings["database"] = postgres.url();
      options.settings["effects"] =
          "psql -At " + postgres.url() + " -c 'select id, count(*) from payments group by id'";
    }
    History history;
    const TrialAnswer answer = run_trial(options, &history);
    INFO(name << ": " << answer.trouble << answer.output);
    REQUIRE(answer.end == TrialEnd::tried);
    if (std::getenv("ACKBOARD_APPROVE") != nullptr) std::ofstream(path_of(name)) << history_text(history);
    CHECK(results_of(SavedTrial(name).answer()) == results_of(answer));
    CHECK(check_history(options, restored_history(nlohmann::json::parse(history_text(history)), options))
              .notes == answer.notes);
  }
}

TEST_CASE("the planner asks for exactly the runs of each saved history") {
  for (const auto& entry : recipes()) {
    INFO(entry.first);
    const SavedTrial trial(entry.first);
    CHECK(check_baseline(trial.history).has_value());
    History replayed = trial.history;
    std::vector<std::size_t> left = std::exchange(replayed.finished, {});
    for (const Stage stage : kStages) {
      for (const FaultSchedule& schedule : plan_stage(stage, trial.options, replayed).schedules) {
        const auto found = std::ranges::find_if(left, [&](std::size_t index) {
          const Run& run = replayed.runs.at(index);
          return schedule.faults == run.faults && schedule.pace == run.pace &&
                 schedule.job_count == run.job_count;
        });
        // A saved history may lack the promising faults that follow a failure.
        if (found == left.end() && has_counted_failure(trial.options, replayed) &&
            is_one_of(schedule, promising_faults(Choices(trial.options, replayed))) && stage > Stage::singles)
          continue;
        REQUIRE(found != left.end());
        replayed.finished.push_back(*found);
        left.erase(found);
      }
    }
    CHECK(left.empty());
  }
}

TEST_CASE("history: an endpoint without keys charges twice, and only promising faults follow") {
  const SavedTrial trial("webhook-naive");
  CHECK(trial.answer().equivalents.at(0).name == "kill at the delivery of job 1");
  CHECK(names_of(trial.answer(), Outcome::holds) ==
        Names{"cut at the delivery", "kill before the charge", "cut before the charge",
              "fail before the charge", "kill after the answer", "rate limit before the charge",
              "related after the answer", "race before the charge", "related race before the charge"});
  CHECK(names_of(trial.answer(), Outcome::twice) ==
        Names{"twin before the charge", "kill after the charge", "cut after the charge",
              "twin after the charge", "kill before the answer", "cut before the answer",
              "early event at the delivery", "second event after the answer", "late event after the answer",
              "replay after the answer"});
  for (const Stage stage : {Stage::pairs, Stage::concurrent, Stage::concurrent_faults})
    CHECK(trial.planned(stage, 11).empty());
}

TEST_CASE("history: a quick trial runs its pauses before the samples of the rarer families") {
  SavedTrial trial("webhook-naive");
  trial.options.is_quick = true;
  const auto plans = [&](Stage stage, const char* fault) {
    return std::ranges::count(trial.planned(stage, 0), fault) == 1;
  };
  CHECK(plans(Stage::samples, "twin before the charge of job 1"));
  CHECK_FALSE(plans(Stage::dependent_samples, "rate limit before the charge of job 1"));
  CHECK(plans(Stage::other_samples, "rate limit before the charge of job 1"));
}

TEST_CASE("history: options add faults, select one, or name one that does not exist") {
  SavedTrial trial("webhook-naive");
  trial.options.wait = std::chrono::seconds(1);
  CHECK(trial.planned(Stage::singles, 0).at(6) == "stall after the charge of job 1");
  trial.options.most_faults = 2;
  CHECK(trial.planned(Stage::pairs, 11).at(0) ==
        "cut at the delivery of job 1, then kill at the 2nd delivery of job 1");
  trial.options.fault = "fail after the charge of job 1";
  CHECK(trial.planned(Stage::late_errors, 0) == Names{trial.options.fault});
  trial.options.fault = "kill after the chrage of job 1";
  CHECK(trial.plan(kStages.back(), 0).nearest == "kill after the charge of job 1");
  CHECK(trial.plan(kStages.back(), 0)
            .error.starts_with("there is no fault \"kill after the chrage of job 1\". Each job"));
}

TEST_CASE("history: a bug that affects only the third payment is found there") {
  const TrialAnswer answer = SavedTrial("webhook-third-job").answer();
  CHECK(names_of(answer, Outcome::twice).size() == 7);
  for (const TrialRow& row : answer.rows) {
    if (row.name.starts_with("second event after")) {  // it follows the third payment
      CHECK(row.found == "payment 1 charged twice");
    } else if (is_break(row.outcome)) {
      CHECK((row.name.ends_with("job 3") && row.found == "payment 3 charged twice"));
    }
  }
}

TEST_CASE("history: an error after the charge is planned only for a consumer that changes its key") {
  const SavedTrial trial("webhook-new-key");
  CHECK(trial.planned(Stage::late_errors, 9) == Names{"outage before the charge of job 1",
                                                      "rate limit before the charge of job 1",
                                                      "fail after the charge of job 1"});
  CHECK(names_of(trial.answer(), Outcome::twice) == Names{"fail after the charge"});
  CHECK(SavedTrial("queue-keyed").planned(Stage::late_errors) ==
        Names{"rate limit before the charge of job 1"});
}

TEST_CASE("history: a duplicate that trusts the first copy is followed by a kill of that copy") {
  const TrialAnswer answer = SavedTrial("webhook-trusts-first-copy").answer();
  CHECK(names_of(answer, Outcome::holds).size() == answer.rows.size());
  REQUIRE(first_failure(answer) != nullptr);
  CHECK(first_failure(answer)->name ==
        "twin before the charge of job 1, then kill before the charge of job 1");
  CHECK(first_failure(answer)->found == "payment 1 never charged");
}

TEST_CASE("history: a safe worker meets a 409 and concurrent runs, and passes", "[slow]") {
  SavedTrial trial("queue-keyed");
  CHECK(trial.planned(Stage::extras) == Names{"republish after the acknowledgment of job 1"});
  CHECK(trial.planned(Stage::batches) ==
        Names{"batch after the acknowledgment of job 1", "fail in a batch before the charge of job 2"});
  CHECK(trial.planned(Stage::pairs) ==
        Names{"fail before the charge of job 1, then fail before the 2nd charge of job 1",
              "kill after the charge of job 1, then busy before the 2nd charge of job 1",
              "republish after the acknowledgment of job 1, then fail before the 2nd charge of job 1",
              "republish after the acknowledgment of job 1, then kill after the 2nd charge of job 1",
              "batch after the acknowledgment of job 1, then fail before the charge of job 2",
              "batch after the acknowledgment of job 1, then kill after the charge of job 2"});
  CHECK(trial.planned(Stage::concurrent_faults, 27) ==
        Names{"kill before the charge of job 1", "kill after the charge of job 8",
              "cut after the charge of job 8", "kill before the acknowledgment of job 8",
              "cut before the acknowledgment of job 8"});
  CHECK(verdict_line(trial.answer()) ==
        "PASS: 25 single faults and 6 pairs caused no duplicate or missing charge. In an outage of up to 15 "
        "s, the message went back to its queue.");
  CHECK(trial.answer().equivalents.size() == 6);
  SECTION("and --skip applies to the concurrent runs too") {
    trial.options.settings["skip"] = "kill";
    CHECK(trial.planned(Stage::concurrent_faults, 27) ==
          Names{"cut after the charge of job 8", "cut before the acknowledgment of job 8"});
  }
  SECTION("but not with exactly one mail if a concurrent run repeats it") {
    trial.history.baseline.effects = {{Effect::Kind::mail, "mail"}};
    for (Run& run : trial.history.runs) {
      for (Job& job : run.jobs) job.mails = !job.can_succeed() ? 0 : run.is_serial() ? 1 : 2;
    }
    CHECK(verdict_line(trial.answer()).find("and no lost mail.") != std::string::npos);
  }
  SECTION("and a retry that comes too late for its 409 is listed as not tested") {
    for (Run& run : trial.history.runs) run.hits = std::min<std::size_t>(run.hits, 1);
    const TrialAnswer answer = trial.answer();
    CHECK(answer.pairs.empty());
    CHECK(std::ranges::any_of(answer.not_tested,
                              [](const std::string& gap) { return gap.starts_with("a 409"); }));
  }
  SECTION("unless a fault was never injected") {
    trial.only_run().hits = 0;
    CHECK(verdict_line(trial.answer()) == "INCONCLUSIVE: 1 of 25 single faults could not be injected.");
  }
  SECTION("unless a retry is still pending") {
    trial.only_run().awaits_retry = true;
    trial.only_run().jobs.at(0).put_aside = {"payments.retry"};
    CHECK(trial.only_row().found.starts_with("payment 1 still waits for its retry; Ackboard waited"));
    CHECK(trial.only_row().outcome == Outcome::inconclusive);
  }
  SECTION("unless a charge came only after the wait for it was given up") {
    trial.only_run().jobs.at(0).missed = {{{kRequestStore, trial.history.baseline.operations.at(0)}}};
    CHECK(trial.only_row().found == "payment 1 never charged");
  }
  SECTION("unless the fault-free run charges twice") {
    trial.history.runs.front().jobs.at(0).charges.begin()->second.push_back(
        trial.history.fault_free().jobs.at(0).charges.begin()->second.front());
    CHECK(check_baseline(trial.history).error_or("") ==
          "even without a fault, payment 1 was charged twice (expected once)");
  }
}

TEST_CASE("history: state that payments share fails only when one is overtaken") {
  const TrialAnswer answer = SavedTrial("webhook-shared-state").answer();
  CHECK(names_of(answer, Outcome::holds).size() == answer.rows.size());
  CHECK(answer.crowd.value().was_overtaken);
  CHECK(answer.crowd.value().found == "payments are never charged");
}

TEST_CASE("history: an in-memory lock fails only with a second process") {
  const TrialAnswer answer = SavedTrial("webhook-memory-lock").answer();
  CHECK(names_of(answer, Outcome::holds).size() == 20);
  CHECK(names_of(answer, Outcome::twice) == Names{"replica before the charge", "replica after the charge"});
}

TEST_CASE("history: a payment that is never accepted is lost, unless the endpoint asks for a later retry") {
  SavedTrial trial("webhook-other-body");
  CHECK(trial.only_row().found.starts_with("payment 1 done, but never accepted"));
  CHECK(trial.only_row().harms == std::set{Harm::never_accepted});
  CHECK(trial.only_row().outcome == Outcome::lost);
  trial.only_run().jobs.at(0).is_wanted_later = true;
  CHECK(trial.only_row().outcome == Outcome::inconclusive);
  CHECK(trial.only_row().doubt == Doubt::put_off);
  CHECK(verdict_line(trial.answer())
            .ends_with("the payment is done once, but your consumer never accepts the retry."));
}

TEST_CASE("history: a worker with auto-ack meets no duplicate, because the broker has no second copy") {
  SavedTrial trial("queue-auto-ack");
  trial.options.fault.clear();
  const Names faults = trial.planned(Stage::other_crashes, 0);  // all single faults that have not run
  CHECK(faults.size() == 10);
  for (const std::string& fault : faults) CHECK_FALSE(fault.starts_with("twin"));
}

TEST_CASE("history: each kind of effect has its finding") {
  const auto row_of = [](const char* name) { return SavedTrial(name).only_row(); };
  CHECK(row_of("webhook-refund").found == "payment 1 taken back at /v1/refunds");
  CHECK(row_of("webhook-refund").outcome == Outcome::lost);
  CHECK(has_only_questions(SavedTrial("webhook-other-call").answer()));
  CHECK(SavedTrial("webhook-other-call").answer().questions.at(0).place == "/v2/payments");
  CHECK(row_of("queue-publishes-once").found == "payment 1 never published to shipments");
  CHECK(row_of("queue-publishes-once").lacks_only_messages);
  CHECK(row_of("queue-auto-ack").found == "payments 1 to 3 never charged");
  CHECK(row_of("postgres-two-commits").harms == std::set{Harm::duplicate_effect});
  CHECK(row_of("webhook-lease").outcome == Outcome::holds);
  CHECK(SavedTrial("webhook-lease").answer().notes.at(0).find("which suggests a lease") != std::string::npos);
}

}  // namespace ackboard::trial::history_test
