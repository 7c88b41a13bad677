// Consumers that are broken in ways that people break them, and some that look broken and are not: each must
// get the right verdict, and the same each time. ACKBOARD_TRY_PASSES=10 tries each so often.
#include <algorithm>
#include <boost/asio/ip/udp.hpp>
#include <cstdlib>
#include <fstream>

#include "tests/support/temporary_folder.hpp"
#include "tests/try/programs.hpp"
#include "tests/try/shared_folder.hpp"
#include "tests/try/shared_servers.hpp"
#include "try/process/processes.hpp"
#include "try/sources/rabbitmq/own_broker.hpp"
#include "try/verdict.hpp"

using namespace ackboard::trial;
using ackboard::TemporaryFolder;

namespace {

struct Expected {
  std::string design;  // of tests/try/guests
  Outcome worst = Outcome::holds;
};

int passes() {
  const char* const asked = std::getenv("ACKBOARD_TRY_PASSES");
  return asked == nullptr ? 1 : std::atoi(asked);
}

// Lost is worse than twice: a guest may do both.
Outcome worst_of(const TrialAnswer& answer) {
  Outcome worst = answer.crowd ? answer.crowd->outcome : Outcome::holds;
  for (const TrialRow& row : answer.rows) {
    if (worst == Outcome::holds || row.outcome == Outcome::lost) worst = row.outcome;
  }
  return worst;
}

void check_verdicts(TrialOptions options, const std::vector<std::string>& program,
                    const std::vector<Expected>& all) {
  for (int pass = 0; pass < passes(); ++pass) {
    for (const Expected& expected : all) {
      options.command = program;
      options.command.push_back(expected.design);
      const TrialAnswer answer = run_trial(options);
      INFO(expected.design << ", pass " << pass + 1 << ": " << answer.trouble << answer.output);
      for (const TrialRow& row : answer.rows) UNSCOPED_INFO(row.name << ": " << row.found);
      CHECK(answer.end == TrialEnd::tried);
      CHECK(worst_of(answer) == expected.worst);
      const auto holds = [](const TrialRow& pair) { return pair.outcome == Outcome::holds; };
      if (expected.worst == Outcome::holds)
        CHECK(std::all_of(answer.pairs.begin(), answer.pairs.end(), holds));
    }
  }
}

TrialOptions payments_of(const TestBroker& broker, std::uint32_t jobs) {
  TrialOptions options;
  options.settings["queue"] = "payments";
  options.settings["broker"] = broker.url();
  options.jobs = jobs;
  return options;
}

std::string rows_of(const std::string& database) {
  return "python3 -c \"import sqlite3; [print(*row) for row in sqlite3.connect('" + database +
         "').execute('select id, count(*) from payments group by id')]\"";
}

}  // namespace

TEST_CASE("endpoints that people write get the right verdict", "[people][long][real]") {
  NEEDS("node --version");
  TrialOptions options;
  options.settings["webhook"] = "/webhook";
  options.settings["secret"] = "whsec_test";
  options.jobs = 2;
  check_verdicts(options, {"node", guest_program("endpoint.js")},
                 {{"naive", Outcome::twice},
                  {"answer_first", Outcome::lost},
                  {"answer_soon", Outcome::lost},
                  {"swallow", Outcome::lost},
                  {"never_looks", Outcome::lost},
                  {"fresh_key", Outcome::twice},
                  {"retry", Outcome::twice},
                  {"remember_first", Outcome::lost},
                  {"remember_last", Outcome::twice},
                  {"new_key_after_error", Outcome::twice},
                  {"keyed"},
                  {"keyed_by_event", Outcome::twice},
                  {"shared"}});
}

TEST_CASE("who accepts a repeat while the first copy runs loses the payment when that dies",
          "[people][long][real]") {
  NEEDS("node --version");
  TrialOptions options;
  options.settings["webhook"] = "/webhook";
  options.jobs = 1;
  options.tries_many_at_once = false;
  options.command = {"node", guest_program("endpoint.js"), "running_is_done"};
  const TrialAnswer answer = run_trial(options);
  CHECK(worst_of(answer) == Outcome::holds);
  REQUIRE(first_failure(answer) != nullptr);
  CHECK(first_failure(answer)->name ==
        "twin before the charge of job 1, then kill before the charge of job 1");
  CHECK(first_failure(answer)->found == "payment 1 never charged");

  options.fault = first_failure(answer)->name;
  options.command.back() = "shared";  // lets the repeat wait
  CHECK(run_trial(options).pairs.at(0).outcome == Outcome::holds);
}

TEST_CASE("workers that people write get the right verdict", "[people][rabbitmq][long][real]") {
  NEEDS_RABBITMQ();
  const TestBroker broker;
  TrialOptions options = payments_of(broker, 2);
  const std::vector<std::string> program{python_with_pika(), guest_program("worker.py")};
  SECTION("without a database") {
    check_verdicts(options, program,
                   {{"naive", Outcome::twice},
                    {"ack_first", Outcome::lost},
                    {"ack_finally", Outcome::lost},
                    {"swallow", Outcome::lost},
                    {"delivery_key", Outcome::lost},
                    {"hash_key", Outcome::twice},
                    {"fresh_key", Outcome::twice},
                    {"remember", Outcome::twice},
                    {"in_thread", Outcome::lost},
                    {"skip_redelivered", Outcome::lost},
                    {"refuse", Outcome::lost},
                    {"auto_ack", Outcome::lost},
                    {"mail_twice", Outcome::twice},
                    {"child_is_written_off", Outcome::lost},
                    {"child"},
                    {"republish"},
                    {"keyed"},
                    {"pool"},
                    {"requeue_keyed"},
                    {"every_third"},
                    {"poll"},
                    {"deaf"}});
  }
  SECTION("with rows of its own") {
    const std::vector<Expected> designs{{"check_then_act", Outcome::twice},
                                        {"record_first", Outcome::lost},
                                        {"commit_late", Outcome::lost},
                                        {"one_transaction"}};
    for (const Expected& design : designs) {  // each with tables of its own: only one has a unique column
      const TemporaryFolder folder;
      options.environment = {{"SHOP_DB", folder.file("shop.db")}};
      options.settings["effects"] = rows_of(folder.file("shop.db"));
      check_verdicts(options, program, {design});
    }
  }
}

TEST_CASE(
    "a watched database shows a death on either side of a commit, and an error that is taken for a repeat",
    "[people][rabbitmq][real]") {
  NEEDS_RABBITMQ();
  NEEDS(python_with_pika() + " -c 'import psycopg2'");
  const TestDatabase postgres;
  NEEDS_POSTGRES(postgres);
  const TestBroker broker;
  const TemporaryFolder notes;
  TrialOptions options = payments_of(broker, 1);
  options.settings["database"] = postgres.url();
  options.environment = {{"NOTES", notes.file("")}};
  options.settings["effects"] =
      "psql -At " + postgres.url() + " -c 'select id, count(*) from payments group by id'";
  options.fault = "kill after the commit of job 1";
  check_verdicts(options, {python_with_pika(), guest_program("worker.py")},
                 {{"commit_twice", Outcome::twice}, {"commit_in_function", Outcome::twice}});
  options.fault = "kill before the commit of job 1";
  check_verdicts(options, {python_with_pika(), guest_program("worker.py")},
                 {{"mark_elsewhere", Outcome::lost}});
  options.fault = "fail before the commit of job 1";
  check_verdicts(options, {python_with_pika(), guest_program("worker.py")},
                 {{"conflict_is_a_repeat", Outcome::lost}, {"conflict_is_tried_again"}});
  options.fault = "fail at the query of job 1";
  check_verdicts(options, {python_with_pika(), guest_program("worker.py")},
                 {{"any_error_is_a_repeat", Outcome::lost}, {"commit_twice"}});
  options.fault = "fail at the connection of job 1";
  check_verdicts(options, {python_with_pika(), guest_program("worker.py")},
                 {{"drops_without_connection", Outcome::lost}, {"connects_each_time"}});
  options.fault = "kill after the 2nd commit of job 1";  // which takes a lease
  check_verdicts(options, {python_with_pika(), guest_program("worker.py")}, {{"inbox"}});
  options.fault = "kill after the 3rd commit of job 1";
  check_verdicts(options, {python_with_pika(), guest_program("worker.py")},
                 {{"inbox_in_two_steps", Outcome::twice},
                  {"inbox_in_two_steps_acked_late", Outcome::twice},
                  {"inbox_in_two_steps_polled_late", Outcome::twice}});
  REQUIRE(works("psql " + postgres.url() + " -c 'alter database " + postgres.name() +
                " set default_transaction_isolation = serializable'"));
  options.fault = "fail before the commit of job 1";
  check_verdicts(
      options, {python_with_pika(), guest_program("worker.py")},
      {{"conflict_is_unexpected", Outcome::lost}, {"conflict_without_transaction", Outcome::lost}});
}

namespace {

TrialOptions endpoint_with_one_connection(const TestDatabase& postgres) {
  TrialOptions options;
  options.settings = {{"webhook", "/webhook"},
                      {"payload", "{id}"},
                      {"database", postgres.url()},
                      {"effects", "psql -At " + postgres.url() + " -c 'select id from orders'"}};
  options.jobs = 1;
  options.command = {python_with_pika(), guest_program("one_connection.py")};
  return options;
}

}  // namespace

TEST_CASE("an endpoint with a database is tried as two processes", "[people][real]") {
  NEEDS(python_with_pika() + " -c 'import psycopg2'");
  const TestDatabase postgres;
  NEEDS_POSTGRES(postgres);
  TrialOptions options = endpoint_with_one_connection(postgres);
  options.fault = "replica before the commit of job 1";
  const TrialAnswer apart = run_trial(options);
  CHECK(apart.rows.at(0).outcome == Outcome::holds);
  CHECK_FALSE(apart.shares_transactions);
  const auto is_commit = [](const Sight& sight) { return sight.kind == MomentKind::committing; };
  CHECK(std::count_if(apart.sights.begin(), apart.sights.end(), is_commit) == 1);  // none of its idle relay
}

TEST_CASE("the handlers of an endpoint may not share a transaction", "[people][real]") {
  NEEDS(python_with_pika() + " -c 'import psycopg2'");
  const TestDatabase postgres;
  NEEDS_POSTGRES(postgres);
  TrialOptions options = endpoint_with_one_connection(postgres);
  options.budget = std::chrono::minutes(2);
  options.settings["skip"] = "fail, cut";  // it recovers from neither, and a failure ends the trial
  CHECK(run_trial(options).shares_transactions);
}

namespace {

// Each has queues of its own, for their arguments differ.
TrialAnswer with_retry_queue(const TestBroker& broker, const std::string& design,
                             const std::string& delay_ms) {
  TrialOptions options = payments_of(broker, 1);
  options.settings["queue"] = design;
  options.environment = {{"QUEUE", design}, {"DELAY_MS", delay_ms}};
  options.command = {python_with_pika(), guest_program("worker.py"), design};
  options.fault =
      design == "retry_queue" ? "fail before the charge of job 1" : "cut after the charge of job 1";
  return run_trial(options);
}

}  // namespace

TEST_CASE("a payment in a retry queue is judged when it has come back", "[people][rabbitmq][real]") {
  NEEDS_RABBITMQ();
  const TestBroker broker;
  CHECK(with_retry_queue(broker, "retry_queue", "4000").rows.at(0).outcome == Outcome::holds);
  CHECK(with_retry_queue(broker, "retry_with_new_key", "1500").rows.at(0).found == "payment 1 charged twice");
}

TEST_CASE("a payment that stays in a retry queue for minutes is no verdict",
          "[people][rabbitmq][long][real]") {
  NEEDS_RABBITMQ();
  const TestBroker broker;
  const TrialAnswer answer = with_retry_queue(broker, "retry_with_new_key", "300000");
  CHECK(answer.rows.at(0).outcome == Outcome::inconclusive);
  CHECK(answer.rows.at(0).found.starts_with("payment 1 still waits for its retry; Ackboard waited"));
  CHECK(answer.notes.at(0).starts_with("Messages from this trial remain in retry_with_new_key.retry"));
}

TEST_CASE("a worker that never subscribes gets no verdict", "[people][rabbitmq][long][real]") {
  NEEDS_RABBITMQ();
  const TestBroker broker;
  TrialOptions options = payments_of(broker, 1);
  options.command = {"sleep", "100"};
  options.settings["startup"] = "2s";
  const TrialAnswer answer = run_trial(options);
  CHECK(answer.end == TrialEnd::guest_failed);
  CHECK(answer.trouble.find("the worker never read from a queue at AMQP_URL") != std::string::npos);
}

TEST_CASE("what cannot be tried is no verdict, and says why", "[people][rabbitmq][real]") {
  NEEDS_RABBITMQ();
  static const TestBroker broker;  // one for all sections
  TrialOptions options = payments_of(broker, 1);
  const std::string look = python_with_pika() +
                           " -c \"import pika; c = pika.BlockingConnection(pika.URLParameters('" +
                           options.settings["broker"] + "')).channel(); ";
  SECTION("it is wrong without any fault") {
    options.command = {python_with_pika(), guest_program("worker.py"), "charge_twice"};
    const TrialAnswer answer = run_trial(options);
    CHECK(verdict_line(answer) == "FAIL: even without a fault, payment 1 was charged twice.");
  }
  SECTION("somebody's message lies in its queue, and stays there") {
    REQUIRE(
        std::system(
            (look + "c.queue_declare('payments', durable=True); c.basic_publish('', 'payments', b'mine')\"")
                .c_str()) == 0);
    options.command = {python_with_pika(), guest_program("worker.py"), "keyed"};
    const TrialAnswer answer = run_trial(options);
    CHECK(answer.end == TrialEnd::bad_input);
    CHECK(answer.trouble.find("the queue payments is not empty: it has 1 message.") == 0);
    CHECK(std::system((look + "assert c.basic_get('payments')[2] == b'mine'\"").c_str()) == 0);
  }
  SECTION("another trial has its queue") {
    std::FILE* const other = popen((look + "c.queue_declare('ackboard-try.payments', exclusive=True); "
                                           "print(flush=True); import time; time.sleep(5)\"")
                                       .c_str(),
                                   "r");
    CHECK(std::fgetc(other) == '\n');
    options.command = {"true"};
    CHECK(run_trial(options).trouble.find("another trial is using the queue payments") == 0);
    pclose(other);
  }
}

TEST_CASE("a port that another trial has given away is not given again") {
  using boost::asio::ip::udp;
  boost::asio::io_context loop;
  udp::socket other(loop, udp::v4());
  boost::system::error_code taken;
  const std::uint16_t ours = free_port(), next = static_cast<std::uint16_t>(ours + 1);
  other.bind({boost::asio::ip::address_v4::loopback(), ours}, taken);
  CHECK(taken.failed());
  other.bind({boost::asio::ip::address_v4::loopback(), next}, taken);
  CHECK(free_port() != next);
}

TEST_CASE("what a guest leaves behind ends with the trial", "[people][rabbitmq][real]") {
  NEEDS_RABBITMQ();
  const SharedFolder folder;
  TrialOptions options;
  options.settings["queue"] = "payments";
  options.command = {python_with_pika(), guest_program("worker.py"), "parent"};
  options.environment = {{"CHILDREN", folder.file("children")}};
  options.jobs = 1;
  options.fault = "twin after the charge of job 1";
  const TrialAnswer answer = run_trial(options);
  INFO(answer.trouble << answer.output);
  CHECK(answer.end == TrialEnd::tried);
  std::ifstream children(folder.file("children"));
  std::size_t count = 0;
  for (pid_t child = 0; children >> child; ++count) CHECK_FALSE(activity_of(child).is_alive);
  CHECK(count > 0);
}
