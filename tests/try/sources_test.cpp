// The sources --sqs and --enqueue with real clients and servers, and the addresses that no source supports.
#include <fcntl.h>
#include <sys/wait.h>

#include <thread>

#include "tests/this_build.hpp"
#include "tests/try/postgres.hpp"
#include "tests/try/sdk.hpp"
#include "try/process/processes.hpp"
#include "try/sources/unsupported.hpp"

using namespace ackboard::trial;

namespace {

const Names kNoFailures;
const std::string kMoto = ACKBOARD_SOURCE_DIR "/build/moto/bin/moto_server";

// A server on a free loopback port, which is appended to its command.
class LocalServer {
 public:
  explicit LocalServer(Names command) {
    command.push_back(port);
    const int nowhere = open("/dev/null", O_WRONLY | O_CLOEXEC);
    group_ = launch({std::move(command), {{"AWS_EC2_METADATA_DISABLED", "true"}}, nowhere}, guard_).group;
    close(nowhere);
    for (int attempt = 0; attempt < 600 && !works("bash -c ': </dev/tcp/127.0.0.1/" + port + "'"); ++attempt)
      std::this_thread::sleep_for(std::chrono::milliseconds(100));
  }
  ~LocalServer() {
    kill_group(group_);
    waitpid(group_, nullptr, 0);
    guard_.forget(group_);
  }
  LocalServer(const LocalServer&) = delete;
  LocalServer& operator=(const LocalServer&) = delete;

  const std::string port = std::to_string(free_port());

 private:
  ProcessGuard guard_;
  pid_t group_ = -1;
};

struct Emulator : LocalServer {
  Emulator() : LocalServer({kMoto, "-H", "127.0.0.1", "-p"}) {}

  [[nodiscard]] TrialOptions trial(const std::string& design, const std::string& fault,
                                   const std::string& queue = "payments") const {
    return one_fault(fault, {"node", "sqs_worker.js", design},
                     {{"sqs", queue}, {"emulator", "http://127.0.0.1:" + port}});
  }
};

struct Redis : LocalServer {
  Redis() : LocalServer({"redis-server", "--bind", "127.0.0.1", "--save", "", "--port"}) {}

  [[nodiscard]] TrialOptions trial(const std::string& design, const std::string& fault,
                                   const std::string& job_settings = "") const {
    const std::string add =
        "node " + guest_program("sdk/job_worker.js") + " bullmq add redis://127.0.0.1:" + port;
    TrialOptions options =
        one_fault(fault, {"node", "job_worker.js", "bullmq", design},
                  {{"enqueue", job_settings + " " + add},
                   {"unfinished", "redis-cli -p " + port + " --eval " + example("bullmq_unfinished.lua") +
                                      " , bull:payments"}});
    options.add_pair("proxy", "redis=127.0.0.1:" + port);
    return options;
  }
};

// The faults of a whole trial that did not pass.
Names failures_in(TrialOptions options) {
  options.fault.clear();
  const TrialAnswer answer = run_trial(options);
  if (answer.rows.empty()) return {answer.trouble + answer.output};
  Names failures;
  for (const auto& rows : {answer.rows, answer.pairs}) {
    for (const TrialRow& row : rows) {
      if (row.outcome != Outcome::holds) failures.push_back(row.name + ": " + row.found);
    }
  }
  if (answer.crowd) failures.push_back(answer.crowd->found);
  return failures;
}

}  // namespace

TEST_CASE("the address of a broker that is not supported is refused in those words") {
  const auto error_with = [](const std::string& name, const std::string& value) {
    TrialOptions options;
    options.settings[name] = value;
    return unsupported_address_error(options);
  };
  CHECK(error_with("broker", "kafka://127.0.0.1:19092").starts_with("Kafka is not supported"));
  CHECK(error_with("broker", "localhost:9092,localhost:9093").starts_with("Kafka is not supported"));
  CHECK(error_with("queue", "nats://127.0.0.1/payments").starts_with("NATS is not supported"));
  CHECK(error_with("broker", "redis://127.0.0.1").ends_with("use --enqueue"));
  CHECK(error_with("broker", "amqp://127.0.0.1:9092").empty());
  CHECK(error_with("webhook", "http://127.0.0.1:9092/hook").empty());
  CHECK(error_with("queue", "kafka").empty());
  CHECK(works(
      std::string(ackboard::kCommandPath) +
      " try --queue payments --broker kafka://127.0.0.1:9092 -- true 2>&1 | grep 'Kafka is not supported'"));
}

TEST_CASE("the sources --sqs and --enqueue refuse options that cannot work") {
  const auto error_with = [](const Settings& settings) {
    return result_of(one_fault("", {"true", ""}, settings));
  };
  const std::string closed = "127.0.0.1:" + std::to_string(free_port());
  CHECK(mentions(error_with({{"sqs", "payments"}, {"emulator", "http://" + closed}}), "does not respond"));
  CHECK(mentions(error_with({{"sqs", "payments"}, {"emulator", closed}}), "needs a running emulator"));
  CHECK(mentions(error_with({{"sqs", "http://" + closed + "/1/payments"}}), "takes the name of a queue"));
  CHECK(mentions(error_with({{"enqueue", "true {id}"}}), "needs the store"));
  Settings settings{{"enqueue", "true {id}"}, {"database", "postgres://" + closed + "/test"}};
  CHECK(mentions(error_with(settings), "needs --unfinished"));
  settings["unfinished"] = "echo job 14";
  CHECK(mentions(error_with(settings), "the queue is not empty"));
  settings["unfinished"] = "true";
  CHECK(mentions(error_with(settings), "the --unfinished command does not print"));
}

TEST_CASE("SQS workers with a bug fail at the fault that exposes it", "[long][real]") {
  NEEDS_NODE_PACKAGE("@aws-sdk");
  NEEDS("test -x " + kMoto);
  const Emulator moto;
  CHECK(result_of(moto.trial("naive", "kill after the charge")) == kTwice);
  CHECK(result_of(moto.trial("naive", "cut after the charge")) == kTwice);
  CHECK(result_of(moto.trial("naive", "twin before the charge", "payments.fifo")) == kTwice);
  CHECK(result_of(moto.trial("deletes_first", "kill after the acknowledgment")) == kLost);
  CHECK(result_of(moto.trial("marks_first", "kill after the request")) == kLost);
  CHECK(result_of(moto.trial("marks_first", "fail at the AWS request")) == kLost);
  CHECK(result_of(moto.trial("swallows_send_error", "fail at the publish")) ==
        "payment 1 never published to the queue receipts");
  CHECK(result_of(moto.trial("notifies_last", "kill at the publish")) ==
        "payment 1 never published to the queue receipts");
  CHECK(failures_in(moto.trial("keyed_by_message", "")) ==
        Names{"republish after the acknowledgment of job 1: " + kTwice});
}

TEST_CASE("correct SQS workers pass", "[long][real]") {
  NEEDS_NODE_PACKAGE("@aws-sdk");
  NEEDS("test -x " + kMoto);
  const Emulator moto;
  CHECK(failures_in(moto.trial("keyed", "")) == kNoFailures);
  CHECK(result_of(moto.trial("batches", "fail before the charge")) == "holds");
  CHECK(result_of(moto.trial("retries_by_sending", "fail before the charge")) == "holds");
}

TEST_CASE("a BullMQ worker is judged after its queue has redelivered", "[long][real]") {
  NEEDS_NODE_PACKAGE("bullmq");
  NEEDS("redis-server --version");
  const Redis redis;
  CHECK(result_of(redis.trial("naive", "kill after the charge")) == kTwice);
  CHECK(result_of(redis.trial("naive", "twin before the charge")) == kTwice);
  CHECK(result_of(redis.trial("keyed", "fail before the charge", "ATTEMPTS=1")) == kLost);
  CHECK(failures_in(redis.trial("keyed", "")) == kNoFailures);
  // The lock outlasts the trial's patience, so the second charge is still to come.
  TrialOptions slow = redis.trial("naive", "kill after the charge");
  slow.environment = {{"LOCK", "600000"}};
  CHECK(result_of(slow) == "payment 1 still waits for its retry");
}

TEST_CASE("a pg-boss worker is judged after its queue has redelivered", "[long][real]") {
  NEEDS_NODE_PACKAGE("pg-boss");
  const OwnPostgres postgres;
  REQUIRE(postgres.is_there());
  const auto trial = [&](const std::string& design, const std::string& fault) {
    const std::string add = "node " + guest_program("sdk/job_worker.js") + " pg-boss add " + postgres.url();
    return one_fault(fault, {"node", "job_worker.js", "pg-boss", design},
                     {{"database", postgres.url()},
                      {"enqueue", add},
                      {"unfinished", "psql " + postgres.url() +
                                         " -Atc \"select data from pgboss.job where state < 'completed'\""}});
  };
  CHECK(result_of(trial("naive", "kill after the charge")) == kTwice);
  CHECK(failures_in(trial("keyed", "")) == kNoFailures);
}
