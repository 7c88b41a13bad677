// Two faults that stall a consumer. `freeze` stops the whole process; `slow` with `before` stops only one
// handler.
#include <string>

#include "tests/support/boards.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/searches.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::pauses_test {
namespace {

// The first replica gets the only job, which takes 20 s. Links take no time.
const std::string kTwoReplicas = R"({"version": 1, "name": "pauses",
  "board": {"shop": {"kind": "users", "jobs": 1}, "queue": {"kind": "broker"}, "db": {"kind": "database"},
            "worker": {"kind": "worker", "replicas": 2, "prefetch": 1, "handling_time": "20 s", "on_connection_loss": "finish"}},
  "links": [{"from": "shop", "to": "queue", "protocol": "amqp", "rtt": "0 s"},
            {"from": "queue", "to": "worker", "protocol": "amqp", "rtt": "0 s"},
            {"from": "worker", "to": "db", "protocol": "sql", "rtt": "0 s"}]})";

const std::string kRenewedLease =
    R"({"queue": {"redelivery": "lease", "lease": "25 s"}, "worker": {"renew_every": "5 s"}})";

std::string freeze(const std::string& lasts, const std::string& part = "worker 1",
                   const std::string& at = "1 s") {
  return R"({"kind": "freeze", "part": ")" + part + R"(", "at": ")" + at + R"(", "for": ")" + lasts + R"("})";
}

std::string pause_before(const std::string& step, const std::string& lasts,
                         const std::string& part = "worker 1") {
  return R"({"kind": "slow", "part": ")" + part + R"(", "job": 1, "before": ")" + step + R"(", "by": ")" +
         lasts + R"("})";
}

Run run_with(const std::string& parts, const std::string& faults) {
  return run_board(kTwoReplicas, R"({"board": )" + parts + R"(, "faults": [)" + faults + "]}");
}

std::string outcome(const Run& run) {
  return std::to_string(run.count("deliveries")) + " delivered, " + std::to_string(run.count("effects")) +
         " applied";
}

std::string error_of(const std::string& fault) {
  const auto read = read_scenario(patched(kTwoReplicas, R"({"faults": [)" + fault + "]}"), {});
  REQUIRE(read.error_or({}).size() == 1);
  return read.error().front().message;
}

}  // namespace

TEST_CASE("a pause delays its step and no earlier one") {
  const Run before_effect = run_with("{}", pause_before("effect", "7 s"));
  CHECK(before_effect.moments(What::applied) == std::vector<Duration>{27s});
  const Run before_ack = run_with("{}", pause_before("ack", "7 s"));
  CHECK(before_ack.moments(What::applied) == std::vector<Duration>{20s});
  CHECK(before_ack.moments(What::acknowledged) == std::vector<Duration>{27s});
}

TEST_CASE("the database finishes the statement of a frozen process, which acknowledges when it runs again") {
  const Run run = run_with("{}", freeze("30 s"));
  CHECK(run.moments(What::applied) == std::vector<Duration>{20s});
  CHECK(run.moments(What::thawed) == std::vector<Duration>{31s});
  CHECK(run.moments(What::acknowledged) == std::vector<Duration>{31s});
}

TEST_CASE("a frozen process renews no lease, but a paused handler does") {
  CHECK(outcome(run_with(kRenewedLease, freeze("23 s"))) == "1 delivered, 1 applied");
  const Run frozen = run_with(kRenewedLease, freeze("1 min"));
  CHECK(outcome(frozen) == "2 delivered, 2 applied");
  CHECK(frozen.moments(What::lease_ended) == std::vector<Duration>{25s});
  CHECK(outcome(run_with(kRenewedLease, pause_before("effect", "1 min"))) == "1 delivered, 1 applied");
  const std::string unrenewed = R"({"queue": {"redelivery": "lease", "lease": "25 s"}})";
  CHECK(outcome(run_with(unrenewed, pause_before("effect", "1 min"))) == "2 delivered, 2 applied");
}

TEST_CASE("a frozen process misses its heartbeats, but a paused handler does not") {
  CHECK(outcome(run_with("{}", freeze("100 s"))) == "1 delivered, 1 applied");
  CHECK(outcome(run_with("{}", freeze("200 s"))) == "2 delivered, 2 applied");
  CHECK(outcome(run_with("{}", pause_before("effect", "200 s"))) == "1 delivered, 1 applied");
}

TEST_CASE("a frozen Kafka consumer outlasts the session timeout, and a paused one only the poll timeout") {
  const auto outcome_with = [](const std::string& fault) {
    return outcome(run_board(finding("engine/kafka-silent-consumer-keeps-its-partition"),
                             R"({"faults": [)" + fault + "]}"));
  };
  CHECK(outcome_with(freeze("2 s", "first", "2 s")) == "1 delivered, 1 applied");
  CHECK(outcome_with(freeze("12 s", "first", "2 s")) == "2 delivered, 2 applied");
  CHECK(outcome_with(pause_before("effect", "12 s", "first")) == "1 delivered, 1 applied");
  CHECK(outcome_with(pause_before("effect", "6 min", "first")) == "2 delivered, 2 applied");
}

TEST_CASE("a stalled consumer keeps its transaction open, so the redelivery waits for its key") {
  const std::string inbox =
      R"({"queue": {"redelivery": "lease", "lease": "50 s"}, "worker": {"handler": "id_check"}})";
  for (const std::string& stall : {freeze("69 s"), pause_before("commit", "50 s")}) {
    INFO(stall);
    const Run run = run_with(inbox, stall);
    CHECK(outcome(run) == "2 delivered, 1 applied");
    CHECK(run.moments(What::waiting_for_key) == std::vector<Duration>{50s});
    CHECK(run.moments(What::applied) == std::vector<Duration>{70s});
  }
}

TEST_CASE("a crash ends a freeze or a pause, and rolls its transaction back") {
  const std::string alone = R"({"worker": {"replicas": 1, "handler": "id_check"}})";
  const std::string crash = R"(, {"kind": "crash", "part": "worker", "at": "2 s", "restart_after": "1 s"})";
  for (const std::string& stall :
       {freeze("10 s", "worker"), freeze("10 min", "worker"), pause_before("effect", "10 s", "worker")}) {
    INFO(stall);
    const Run run = run_with(alone, stall + crash);
    CHECK(outcome(run) == "2 delivered, 1 applied");
    CHECK(run.moments(What::applied) == std::vector<Duration>{23s});
    CHECK(run.times(What::thawed) == 0);
  }
  const Run again =
      run_with(alone, freeze("10 s", "worker") + crash + ", " + freeze("40 s", "worker", "4 s"));
  CHECK(again.moments(What::thawed) == std::vector<Duration>{44s});
  CHECK(again.moments(What::applied) == std::vector<Duration>{44s});
}

TEST_CASE("only a process can freeze, and only a handler can pause") {
  CHECK(says(error_of(freeze("1 s", "db")), "only a consumer or a relay can freeze"));
  CHECK(says(error_of(pause_before("effect", "1 s", "db")), "has no handler"));
  CHECK(says(error_of(R"({"kind": "slow", "part": "worker", "job": 1, "before": "ack", "factor": 2})"),
             "does not apply to a pause"));
}

}  // namespace ackboard::testing::pauses_test
