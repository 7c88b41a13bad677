// The consumers of tests/try/guests/late_rows.py.
#include "tests/support/temporary_folder.hpp"
#include "tests/try/programs.hpp"
#include "tests/try/shared_servers.hpp"
#include "try/core/history.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial::late_rows_test {

using Settings = std::map<std::string, std::string>;

void check_verdict(const std::string& expected, const std::string& design, const Settings& settings = {},
                   const std::string& fault = "", std::uint32_t jobs = 1) {
  const TemporaryFolder folder;
  TrialOptions options;
  options.command = {python_with_pika(), guest_program("late_rows.py"), design, folder.file("shop.db")};
  options.settings.insert(settings.begin(), settings.end());
  if (!settings.contains("queue")) options.settings["webhook"] = "/webhook";
  options.jobs = jobs;
  options.watch = std::chrono::seconds(2);
  options.fault = fault;
  options.fails_fast = fault.empty();
  const TrialAnswer answer = run_trial(options);
  INFO(design << ": " << answer.trouble << answer.output << verdict_line(answer));
  CHECK(verdict_line(answer).starts_with(expected));
}

constexpr const char* kCrashAfterAnswer = "kill after the answer of job 1";

TEST_CASE("a crash loses the write of a timer", "[real]") {
  NEEDS(python_with_pika() + " --version");
  check_verdict("FAIL", "stock", {}, kCrashAfterAnswer);
}

TEST_CASE("the lost write of a timer is no pass, although its column may be bookkeeping", "[long][real]") {
  NEEDS(python_with_pika() + " --version");
  check_verdict("INCONCLUSIVE", "timestamp", {}, kCrashAfterAnswer);
  check_verdict("INCONCLUSIVE", "unnamed_sum", {}, kCrashAfterAnswer);
}

TEST_CASE("a crash between two late commits is found", "[long][real]") {
  NEEDS(python_with_pika() + " -c 'import psycopg2'");
  check_verdict("FAIL", "two_commits", {}, "kill after the 2nd SQLite commit of job 1");
  const TestDatabase postgres;
  NEEDS_POSTGRES(postgres);
  check_verdict("FAIL", "two_commits", {{"database", postgres.url()}});
}

TEST_CASE("a relay with one late commit passes, and so does a heartbeat", "[long][real]") {
  NEEDS(python_with_pika() + " --version");
  check_verdict("PASS", "one_commit");
  check_verdict("PASS", "heartbeat");
}

// The lease outlasts Ackboard's wait, so the relay lowers the stock during a later run.
TEST_CASE("work under a long lease does not count against a later fault", "[long][real]") {
  NEEDS(python_with_pika() + " --version");
  check_verdict("INCONCLUSIVE", "lease", {}, "", 2);
}

TEST_CASE("a relay may finish the work under a long lease by deleting its row", "[long][real]") {
  NEEDS(python_with_pika() + " --version");
  check_verdict("INCONCLUSIVE", "lease_and_delete");
}

TEST_CASE("a poll that changes nothing in SQLite is no commit", "[long][real]") {
  NEEDS(python_with_pika() + " --version");
  const TemporaryFolder folder;
  TrialOptions options;
  options.command = {python_with_pika(), guest_program("late_rows.py"), "lease", folder.file("shop.db")};
  options.settings["webhook"] = "/webhook";
  options.jobs = 1;
  options.fault = "kill after the answer of job 1";
  History history;
  CHECK(verdict_line(run_trial(options, &history)).starts_with("PASS"));
  // The order, the lease and the stock. A poll that happens to come during the delivery counts too.
  const std::uint32_t commits = count_of(history.runs.at(0).jobs.at(0).seen, MomentKind::written);
  CHECK((commits == 3 || commits == 4));
}

TEST_CASE("the late commits of a queue worker are injection points too", "[long][real]") {
  NEEDS_RABBITMQ();
  const TestBroker broker;
  const Settings queue{{"queue", "payments"}, {"broker", broker.url()}};
  const std::string crash = "kill after the 2nd SQLite commit of job 1";
  check_verdict("FAIL", "two_commits", queue, crash);
  check_verdict("PASS", "one_commit", queue, crash);
}

}  // namespace ackboard::trial::late_rows_test
