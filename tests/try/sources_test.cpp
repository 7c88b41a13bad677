// The sources --sqs and --enqueue with real clients and servers, and the addresses that no source supports.
#include "tests/support/this_build.hpp"
#include "tests/try/local_server.hpp"
#include "tests/try/sdk.hpp"
#include "tests/try/shared_servers.hpp"
#include "try/sources/rabbitmq/own_broker.hpp"
#include "try/sources/unsupported.hpp"

using namespace ackboard::trial;

namespace {

const Names kNoFailures;
const std::string kMoto = ACKBOARD_SOURCE_DIR "/build/moto/bin/moto_server";

struct Emulator : LocalServer {
  Emulator() : LocalServer("exec " + kMoto + " -H 127.0.0.1 -p $PORT") {}

  [[nodiscard]] TrialOptions trial(const std::string& design, const std::string& fault,
                                   const std::string& queue = "payments") const {
    return one_fault(fault, {"node", "sqs_worker.js", design},
                     {{"sqs", queue}, {"emulator", "http://127.0.0.1:" + port}});
  }
};

struct Redis : OwnRedis {
  [[nodiscard]] std::string add_job() const {
    return "node " + guest_program("sdk/job_worker.js") + " bullmq add redis://127.0.0.1:" + port;
  }

  [[nodiscard]] TrialOptions trial(const std::string& design, const std::string& fault,
                                   const std::string& job_settings = "") const {
    TrialOptions options = one_fault(fault, {"node", "job_worker.js", "bullmq", design},
                                     {{"enqueue", job_settings + " " + add_job()}});
    options.add_pair("proxy", "redis=127.0.0.1:" + port);
    options.settings["disposable"] = "true";  // the trials of a test share their Redis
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
    return check_supported_addresses(options).error_or("");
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

TEST_CASE("the sources --sqs and --enqueue refuse options that cannot work", "[slow]") {
  const auto error_with = [](const Settings& settings) {
    return result_of(one_fault("", {"true", ""}, settings));
  };
  const std::string closed = "127.0.0.1:" + std::to_string(free_port());
  CHECK(mentions(error_with({{"sqs", "payments"}, {"emulator", "http://" + closed}}), "does not respond"));
  CHECK(mentions(error_with({{"sqs", "payments"}, {"emulator", closed}}), "needs a running emulator"));
  CHECK(mentions(error_with({{"sqs", "http://" + closed + "/1/payments"}}), "takes the name of a queue"));
  CHECK(mentions(error_with({{"enqueue", "true {id}"}}), "needs the store"));
  TrialOptions other_store = one_fault("", {"true", ""}, {{"enqueue", "true {id}"}});
  other_store.add_pair("proxy", "mysql=" + closed);
  CHECK(mentions(result_of(other_store), "a queue in this store needs --unfinished"));
  Settings settings{{"enqueue", "true {id}"}, {"database", "postgres://" + closed + "/test"}};
  CHECK(mentions(error_with(settings), "no store that Ackboard reads holds"));
  Settings reader = settings;
  reader["enqueue-stdin"] = "true";
  CHECK(mentions(error_with(reader), "so it gets no {id}"));
  reader["enqueue"] = "read id; echo adding $id";
  CHECK(mentions(error_with(reader), "the --enqueue command exited"));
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
        Names{"republish after the acknowledgment of job 1: " + kTwice,
              "batch after the acknowledgment of job 1: " + kTwice});
  CHECK(result_of(moto.trial("ignores_failed_entries", "fail at the batch entry")) ==
        "payment 1 never published to the queue receipts");
}

TEST_CASE("SQS refuses a queue that is not empty or has a redrive policy, and the query protocol",
          "[long][real]") {
  NEEDS_NODE_PACKAGE("@aws-sdk");
  NEEDS("test -x " + kMoto);
  const Emulator moto;
  const std::string address = "http://127.0.0.1:" + moto.port;
  // Node's arguments are the URL, the action and its parameters.
  const std::string post = R"(node -e 'const [, url, action, body] = process.argv;
    const headers = {"Content-Type": "application/x-amz-json-1.0", ...(action && {"X-Amz-Target": "AmazonSQS." + action}),
      Authorization: "AWS4-HMAC-SHA256 Credential=test/20250101/us-east-1/sqs/aws4_request, SignedHeaders=host, Signature=0"};
    fetch(url, {method: "POST", headers, body}).then((response) => process.exit(response.ok ? 0 : 1))' )";
  const auto call = [&](const std::string& action, const std::string& parameters) {
    REQUIRE(works(post + address + " " + action + " '" + parameters + "'"));
  };
  const auto error_for = [&](const std::string& queue) {
    TrialOptions options = moto.trial("keyed", "", queue);
    options.environment = {{"AWS_REGION", "us-east-1"}};
    return result_of(options);
  };
  call("CreateQueue", R"({"QueueName": "full"})");
  call("SendMessage", R"({"MessageBody": "old", "QueueUrl": ")" + address + R"(/123456789012/full"})");
  CHECK(mentions(error_for("full"), "the queue full is not empty"));
  call("CreateQueue", R"({"QueueName": "redriven", "Attributes": {"RedrivePolicy":
    "{\"maxReceiveCount\": 3, \"deadLetterTargetArn\": \"arn:aws:sqs:us-east-1:123456789012:full\"}"}})");
  CHECK(mentions(error_for("redriven"), "has a redrive policy"));
  TrialOptions old_sdk = moto.trial("keyed", "");
  old_sdk.command = {"sh", "-c", post + "$AWS_ENDPOINT_URL '' Action=ReceiveMessage"};
  CHECK(mentions(result_of(old_sdk), "the older query protocol"));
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
  // By its own timers, the library would redeliver only after ten minutes.
  for (const char* const fault : {"kill after the charge", "twin before the charge"}) {
    TrialOptions options = redis.trial("naive", fault);
    options.environment = {{"LOCK", "600000"}, {"STALLED_INTERVAL", "600000"}};
    CHECK(result_of(options) == kTwice);
  }
  // Ackboard ends no lock if the user lists the jobs. This one outlasts its patience, so a charge is still to
  // come.
  TrialOptions slow = redis.trial("naive", "kill after the charge");
  slow.settings["unfinished"] =
      "for id in $(redis-cli -p " + redis.port +
      " eval \"return {redis.call('lrange', 'bull:payments:wait', 0, -1), redis.call('lrange', "
      "'bull:payments:active', 0, -1)}\" 0); do redis-cli -p " +
      redis.port + " hget bull:payments:$id data; done";
  slow.environment = {{"LOCK", "600000"}};
  CHECK(result_of(slow).starts_with("payment 1 still waits for its retry; Ackboard waited"));
  CHECK(result_of(redis.trial("naive", "kill after the charge")).starts_with("the queue is not empty"));
}

TEST_CASE("the queue between an endpoint and its worker redelivers without its own timers", "[long][real]") {
  NEEDS_NODE_PACKAGE("bullmq");
  NEEDS("redis-server --version");
  const Redis redis;
  for (const std::string design : {"naive", "keyed"}) {
    TrialOptions options =
        one_fault("kill after the charge", {"node", "job_worker.js", "bullmq", "web"},
                  {{"webhook", "/webhook"},
                   {"payload", R"({"order_id": "{id}"})"},
                   {"worker", "node " + guest_program("sdk/job_worker.js") + " bullmq " + design}});
    options.add_pair("proxy", "redis=127.0.0.1:" + redis.port);
    options.settings["disposable"] = "true";
    options.environment = {{"LOCK", "600000"}, {"STALLED_INTERVAL", "600000"}};
    CHECK(result_of(options) == (design == "naive" ? kTwice : "holds"));
  }
}

TEST_CASE("a pg-boss worker is judged after its queue has redelivered", "[long][real]") {
  NEEDS_NODE_PACKAGE("pg-boss");
  const TestDatabase postgres;
  NEEDS_POSTGRES(postgres);
  const auto trial = [&](const std::string& design, const std::string& fault,
                         const std::string& timers = "") {
    const std::string add = "node " + guest_program("sdk/job_worker.js") + " pg-boss add " + postgres.url();
    return one_fault(fault, {"node", "job_worker.js", "pg-boss", design},
                     {{"database", postgres.url()}, {"enqueue", timers + " " + add}});
  };
  CHECK(result_of(trial("naive", "kill after the charge")) == kTwice);
  CHECK(failures_in(trial("keyed", "")) == kNoFailures);
  // The fetch names its job only in its result, so the first commit that is requested for a job completes it.
  // With the default timers, the library would redeliver after 15
  // minutes.
  for (const char* const fault : {"kill before the commit", "cut after the commit"}) {
    TrialOptions options = trial("naive", fault, "DEFAULT_TIMERS=1");
    options.environment = {{"DEFAULT_TIMERS", "1"}};
    CHECK(result_of(options) == (fault[0] == 'k' ? kTwice : "holds"));
  }
}
