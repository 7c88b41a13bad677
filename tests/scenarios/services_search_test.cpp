// The search on published designs with several services, and on orders that only a held delivery brings
// about.
#include <nlohmann/json.hpp>
#include <set>
#include <string>

#include "tests/support/boards.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/searches.hpp"
#include "tests/support/source_files.hpp"

namespace ackboard::testing::services_search_test {
namespace {

Answer search_text(const std::string& scenario) {
  return ackboard_says({"search", "-", "--faults", "1", "--format", "json"}, scenario);
}

// `shipping` has one thread. `paid` always arrives a second before `packed`, whose handler relies on that.
constexpr const char* kTwoEvents = R"({"version": 1, "name": "two-events",
  "board": {"web": {"kind": "producer", "jobs": 1, "topic": "paid"},
    "packers": {"kind": "producer", "jobs": "web", "delay": "1 s", "topic": "packed"},
    "bus": {"kind": "broker", "max_attempts": "unlimited"},
    "shipping": {"kind": "worker", "requeue_after": "1 s", "handlers": {
      "paid": [{"step": "status", "from": "new", "becomes": "paid"}, "ack"],
      "packed": [{"step": "status", "from": "paid", "becomes": "shipped"}, "ack"]}}},
  "links": [{"from": ["web", "packers"], "to": "bus", "protocol": "amqp"}, {"from": "bus", "to": "shipping", "protocol": "amqp"}],
  "goals": {"duplicates": "none", "lost_writes": "none"}})";

bool fails_under_slow_faults(const std::string& scenario) {
  const Variant variant = searched(scenario);
  SearchOptions options = usual_search(1);
  options.kinds = {find_fault_kind("slow")};
  const JudgedSearch judged = judge_search(variant, options);
  for (const Break& found : judged.result.breaks) {
    REQUIRE(found.faults.size() == 1);
    CHECK(found.faults.front().point.question == Question::travelling);
    CHECK_FALSE(passes_with(variant, found.faults));
  }
  return !judged.result.breaks.empty();
}

}  // namespace

TEST_CASE("the search finds the bugs of five published designs, and passes their repairs", "[large]") {
  using Goals = std::set<std::string>;
  const std::pair<const char*, Goals> designs[] = {
      {"credit-saga", {"duplicates", "lost_writes", "applied"}},
      {"shop", {"duplicates", "lost_writes", "applied"}},
      {"retry-topics", {"duplicates"}},
      {"shipping-join", {"duplicates", "lost_writes", "wrong_outcomes"}},
      {"notifications", {"duplicates", "lost_writes", "applied"}}};
  for (const auto& [name, expected] : designs) {
    INFO(name);
    const std::string path = source_path("tests/data/services/" + std::string(name) + ".json");
    CHECK(ackboard_says({"run", path}).status == 0);
    CHECK(ackboard_says({"search", path, "--variant", "repaired", "--faults", "1"}).status == 0);
    const Answer broken =
        ackboard_says({"search", path, "--variant", "broken", "--faults", "1", "--format", "json"});
    CHECK(broken.status == 1);
    const nlohmann::json report = nlohmann::json::parse(broken.out);
    Goals violated;
    for (const nlohmann::json& each : report.at("variants").at(0).at("breaks"))
      violated.insert(each.at("measure").get<std::string>());
    CHECK(violated == expected);
  }
}

TEST_CASE("a held delivery reorders two queues of a worker with one thread") {
  CHECK(fails_under_slow_faults(kTwoEvents));
}

TEST_CASE("a hold outlasts a delay, unless the file assumes a shorter pause") {
  // After its `ack_timeout` of 30 min, the broker delivers a message again that is held on its link.
  const std::string late = patched(kTwoEvents, R"({"board": {"packers": {"delay": "2 h"}}})");
  CHECK(fails_under_slow_faults(late));
  CHECK_FALSE(fails_under_slow_faults(patched(late, R"({"search": {"assume": {"pause": "1 min"}}})")));
}

TEST_CASE("a message that waits in its queue is overtaken there only if the queue keeps no order") {
  const std::string one_queue = patched(kTwoEvents, R"({"board": {"web": {"topic": "order/paid"},
    "packers": {"delay": "2 h", "topic": "order/packed"},
    "shipping": {"handlers": {"paid": null, "packed": null,
      "order/paid": [{"step": "status", "from": "new", "becomes": "paid"}, "ack"],
      "order/packed": [{"step": "status", "from": "paid", "becomes": "shipped"}, "ack"]}}}})");
  CHECK_FALSE(fails_under_slow_faults(one_queue));
  const std::string with_leases = patched(one_queue, R"({"board": {"bus": {"redelivery": "lease"}},
    "links": [{"from": ["web", "packers"], "to": "bus", "protocol": "http1"},
              {"from": "bus", "to": "shipping", "protocol": "http1"}]})");
  CHECK(fails_under_slow_faults(with_leases));
  CHECK_FALSE(fails_under_slow_faults(
      patched(with_leases, R"({"board": {"bus": {"redelivery": null, "product": "redis-streams"}}})")));
}

TEST_CASE("a round robin can put two messages of one job into different partitions") {
  const std::string by_key = patched(kTwoEvents, R"({"board": {"web": {"topic": "order/paid"},
    "packers": {"delay": "20 s", "topic": "order/packed"},
    "bus": {"product": "kafka", "max_attempts": null, "partitions": 2, "begins_at": "earliest"},
    "shipping": {"replicas": 2, "handlers": {"paid": null, "packed": null,
      "order/paid": [{"step": "status", "from": "new", "becomes": "paid"}, "ack"],
      "order/packed": [{"step": "status", "from": "paid", "becomes": "shipped"}, "ack"]}},
    "db": {"kind": "database"}},
    "links": [{"from": ["web", "packers"], "to": "bus", "protocol": "kafka"},
              {"from": "bus", "to": "shipping", "protocol": "kafka"}, {"from": "shipping", "to": "db", "protocol": "sql"}]})");
  const auto status_of = [](const std::string& scenario) {
    return ackboard_says({"search", "-", "--faults", "1", "--kinds", "slow"}, scenario).status;
  };
  CHECK(status_of(by_key) == 0);
  CHECK(status_of(patched(by_key, R"({"board": {"bus": {"partition_by": "turn"}}})")) == 1);
}

TEST_CASE("a message that waits in its queue holds up only its own group") {
  const Answer run = ackboard_says({"run", "-"}, R"({"version": 1, "name": "groups",
    "board": {"web": {"kind": "producer", "jobs": 4}, "worker": {"kind": "worker"},
      "queue": {"kind": "broker", "product": "sqs-fifo", "message_groups": 4}},
    "links": [{"from": "web", "to": "queue", "protocol": "sqs"}, {"from": "queue", "to": "worker", "protocol": "sqs"}],
    "faults": [{"kind": "slow", "link": "queue->worker", "what": "delivery", "job": 1, "by": "50 s", "in_queue": true}],
    "goals": {"latency_p50": "< 1 s", "completion_time": "> 50 s"}})");
  INFO(run.out << run.error);
  CHECK(run.status == 0);
}

TEST_CASE("a fault in a file holds a message in its queue, without a redelivery") {
  const Answer run = ackboard_says({"run", "-", "--format", "json"}, patched(kTwoEvents, R"({"faults": [
    {"kind": "slow", "link": "bus->shipping", "what": "delivery", "topic": "paid", "job": 1, "by": "2 h",
     "in_queue": true}], "goals": {"redeliveries": "none"}})"));
  CHECK(run.status == 1);
  const nlohmann::json measures =
      nlohmann::json::parse(run.out).at("files").at(0).at("variants").at(0).at("measures");
  CHECK(measures.at("redeliveries").at("value") == 0);
  CHECK(measures.at("lost_writes").at("value") == 1);  // the job never becomes `shipped`
}

TEST_CASE("a case that debits nothing does not hide a race for the last debit") {
  const Answer search = search_text(text_of_file("tests/data/services/free-case.json"));
  CHECK(search.status == 1);
  CHECK(nlohmann::json::parse(search.out).at("variants").at(0).at("breaks").at(0).at("measure") ==
        "below_minimum");
}

TEST_CASE("the first handler's dead letter does not excuse a retry handler that drops its message") {
  const Answer search = search_text(patched(text_of_file("scenarios/designs/retry-topic.json"),
                                            R"({"variants": null, "board": {"billing": {"handlers": {
    "retry": ["ack", {"step": "call", "key": "business_id"}]}}}})"));
  CHECK(search.status == 1);
  CHECK(nlohmann::json::parse(search.out).at("variants").at(0).at("breaks").at(0).at("measure") == "applied");
}

TEST_CASE("the note on a topic without a handler names the nearest topic that has one") {
  const Answer check =
      ackboard_says({"check", "-"}, patched(kTwoEvents, R"({"board": {"shipping": {"handlers": {
    "paid": [{"step": "status", "from": "new", "becomes": "paid"}, {"step": "publish", "topic": "pakced"}, "ack"]}}},
    "links": [{"from": ["web", "packers", "shipping"], "to": "bus", "protocol": "amqp"},
              {"from": "bus", "to": "shipping", "protocol": "amqp"}]})"));
  CHECK((check.out + check.error).contains("`pakced` (did you mean `packed`?)"));
}

TEST_CASE("a stated pause that outlasts a chain of retry topics is a counterexample") {
  const auto status_with = [](const std::string& pause) {
    return search_text(patched(text_of_file("scenarios/designs/retry-topic.json"),
                               R"({"variants": null, "search": {"assume": {"pause": ")" + pause + R"("}}})"))
        .status;
  };
  // The first request times out after 10 s, and the retry's three follow from 40 s to 70 s.
  CHECK(status_with("30 s") == 0);
  CHECK(status_with("2 min") == 1);
}

}  // namespace ackboard::testing::services_search_test
