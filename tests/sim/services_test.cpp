// Topics, handlers, delays, requests and cases. Each expected value follows from docs/services.md.
#include <string>

#include "sim/job_end.hpp"
#include "tests/support/boards.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/random_services.hpp"
#include "tests/support/searches.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::services_test {
namespace {

std::string service_file(const std::string& name) {
  return testing::patched(text_of_file("tests/data/services/" + name + ".json"), R"({"variants": null})");
}

// One job of each of two producers, and a worker with one thread. Links take no time.
constexpr std::string_view kPool = R"({"version": 1, "name": "pool",
  "board": {"logins": {"kind": "producer", "jobs": 1, "topic": "sms"},
    "campaign": {"kind": "producer", "jobs": 1, "topic": "mail"},
    "bus": {"kind": "broker", "product": "rabbitmq-3.13-quorum"},
    "sender": {"kind": "worker", "handling_time": "1 s", "handlers": {"sms": ["effect", "ack"], "mail": ["effect", "ack"]}}},
  "links": [{"from": ["logins", "campaign"], "to": "bus", "protocol": "amqp", "rtt": "0 s"},
            {"from": "bus", "to": "sender", "protocol": "amqp", "rtt": "0 s"}]})";

constexpr std::string_view kRequest = R"({"version": 1, "name": "request",
  "board": {"web": {"kind": "producer", "jobs": 1, "topic": "place", "confirm_timeout": "5 s"},
    "orders": {"kind": "worker", "handling_time": "1 s", "handlers": {"place": ["effect", "ack"]}}},
  "links": [{"from": "web", "to": "orders", "protocol": "http1", "rtt": "0 s"}]})";

// `pay` announces `paid` unless the card is declined, and `ship` acts on that.
constexpr std::string_view kBranches = R"({"version": 1, "name": "branches",
  "board": {"web": {"kind": "producer", "jobs": 4, "topic": "pay", "cases": ["ok", "declined"]},
    "bus": {"kind": "broker"},
    "shop": {"kind": "worker", "handlers": {
      "pay": [{"step": "effect", "name": "payment", "unless": "declined"},
              {"step": "publish", "topic": "paid", "unless": "declined"},
              {"step": "effect", "name": "apology", "if": "declined"}, "ack"],
      "paid": [{"step": "effect", "name": "parcel"}, "ack"]}}},
  "links": [{"from": ["web", "shop"], "to": "bus", "protocol": "amqp"}, {"from": "bus", "to": "shop", "protocol": "amqp"}]})";

std::string errors_of(std::string_view scenario, const std::string& patch) {
  const auto result = read_scenario(testing::patched(std::string(scenario), patch), {});
  std::string all;
  for (const Problem& problem : result.error_or({})) all += problem.path + ": " + problem.message + '\n';
  return all;
}

}  // namespace

TEST_CASE("handlers share the threads and the price of their worker") {
  const Run one = run_board(kPool);
  CHECK(one.moments(What::applied) == std::vector<Duration>{1s, 2s});
  CHECK(one.time("latency_max of logins") == 1s);
  CHECK(one.time("latency_max of campaign") == 2s);
  CHECK(run_board(kPool, R"({"board": {"sender": {"concurrency": 2}}})").time("completion_time") == 1s);
  const Run plain = run_board(kPool, R"({"board": {"sender": {"handlers": null}}})");
  CHECK(plain.count("applied") == 2);
  CHECK(plain.count("monthly_cost") == one.count("monthly_cost"));
}

TEST_CASE("a crash in one handler and a dropped connection return the deliveries of all queues") {
  const std::string fault =
      GENERATE(R"({"kind": "crash", "part": "sender", "handler": "sms", "before": "ack", "job": 1})",
               R"({"kind": "disconnect", "link": "bus->sender", "at": "500 ms"})");
  const Run run = run_board(kPool, R"({"faults": [)" + fault + "]}");
  CHECK(run.count("redeliveries") == 2);
  CHECK(run.count("duplicates of sms") == 1);
  CHECK(run.count("duplicates of mail") == 0);
}

TEST_CASE("the types of one topic share their order, and two topics do not") {
  const auto order = [](const std::string& sms, const std::string& mail) {
    return run_board(kPool, R"({"board": {"logins": {"topic": ")" + sms + R"("}, "campaign": {"topic": ")" +
                                mail + R"("},
      "bus": {"product": "kafka", "begins_at": "earliest", "partitions": 1},
      "sender": {"requeue_after": "10 s", "handlers": {"sms": {"topic": ")" +
                                sms + R"(", "handler": ["effect", "ack"]},
                                 "mail": {"topic": ")" +
                                mail + R"(", "handler": ["effect", "ack"]}}}},
      "links": [{"from": ["logins", "campaign"], "to": "bus", "protocol": "kafka"}, {"from": "bus", "to": "sender", "protocol": "kafka"}],
      "faults": [{"kind": "fail", "part": "sender", "handler": "sms", "step": "effect", "job": 1}]})")
        .order(What::applied);
  };
  CHECK(order("notice/sms", "notice/mail").starts_with("p1"));
  CHECK(order("sms", "mail").starts_with("p2"));
}

TEST_CASE("a delayed message is confirmed at once, and survives a crash of its broker") {
  const Run run = run_board(kPool, R"({"board": {"bus": {"delay": "30 s"}},
    "faults": [{"kind": "crash", "part": "bus", "at": "10 s"}]})");
  CHECK(run.moments(What::confirmed) == std::vector<Duration>{0s, 0s});
  CHECK(run.moments(What::applied) == std::vector<Duration>{31s, 32s});
  const Run cut = run_board(kPool, R"({"board": {"bus": {"delay": "30 s"}}, "until": "20 s"})");
  CHECK(cut.count("applied") == 0);
  CHECK(cut.count("lost_writes") == 0);
}

TEST_CASE("a producer repeats a request until it gets a response, or has used up its publishes") {
  CHECK(run_board(kRequest).time("completion_time") == 1s);
  const std::string lost = R"("faults": [{"kind": "lose", "what": "response", "job": 1}]})";
  const Run repeated = run_board(kRequest, "{" + lost);
  CHECK(repeated.moments(What::applied_again) == std::vector<Duration>{6s});
  CHECK(repeated.tally().accepted == 1);
  const Run once = run_board(kRequest, R"({"board": {"web": {"publishes": 1}}, )" + lost);
  CHECK(once.count("duplicates") == 0);
  CHECK(once.count("false_failures") == 1);
}

TEST_CASE("each case is owed only the effects of its own branch") {
  const Run run = run_board(kBranches);
  CHECK(run.count("applied") == 4);
  for (const char* effect : {"effects of payment", "effects of parcel", "effects of apology"})
    CHECK(run.count(effect) == 2);
  using Names = std::vector<std::string>;
  CHECK(end_of_case_names(run.board(), end_rules_of(run.board(), JobId{0})) == Names{"payment", "parcel"});
  CHECK(end_of_case_names(run.board(), end_rules_of(run.board(), JobId{3})) == Names{"apology"});
}

TEST_CASE("a branch that a crash skips is a lost write of that case alone") {
  const Run run = run_board(
      kBranches, R"({"board": {"shop": {"handlers": {"paid": ["ack", {"step": "effect", "name": "parcel"}]}}},
    "faults": [{"kind": "crash", "part": "shop", "handler": "paid", "before": "effect", "job": 3}]})");
  CHECK(run.count("lost_writes") == 1);
  CHECK(run.count("applied") == 3);
}

TEST_CASE("an effect of another case is a wrong outcome") {
  const Run run =
      run_board(kBranches, R"({"board": {"web": {"jobs": 2, "arrivals": "every 10 s"}, "shop": {"handlers": {
    "pay": [{"step": "effect", "name": "payment", "unless": "declined", "does": "set"},
            {"step": "publish", "topic": "paid", "unless": "declined"},
            {"step": "publish", "topic": "paid", "if": "redelivered"},
            {"step": "effect", "name": "apology", "if": "declined", "does": "set"}, "ack"]}}},
    "faults": [{"kind": "crash", "part": "shop", "handler": "pay", "before": "ack", "job": 2}]})");
  CHECK(run.count("wrong_outcomes") == 1);
}

TEST_CASE("errors name the nearest topic, and a job that never ends") {
  const std::tuple<std::string_view, const char*, const char*> rows[] = {
      {kPool, R"({"board": {"sender": {"handlers": {"mail": null, "mails": ["effect", "ack"]}}}})",
       "takes the topic `mails`, which nobody publishes"},
      {kPool, R"({"board": {"campaign": {"topic": "mial"}}})", "board.campaign: sends to the topic `mial`"},
      {kPool, R"({"board": {"campaign": {"topic": null}}})", R"(board.campaign: needs a "topic")"},
      {kRequest, R"({"board": {"web": {"topic": null}}})",
       R"(board.web: has no "topic"; did you mean `place`?)"},
      {kBranches, R"({"board": {"web": {"jobs": 1}}})", "board.web"},
      {kBranches,
       R"({"board": {"shop": {"handlers": {"paid": [{"step": "publish", "topic": "pay"}, "ack"]}}}})",
       "never leaves"}};
  for (const auto& [scenario, patch, expected] : rows) {
    const std::string errors = errors_of(scenario, patch);
    INFO(errors);
    CHECK(testing::contains(errors, expected));
  }
}

TEST_CASE("a completed claim ends a cycle") {
  const Run run = run_board(kBranches, R"({"board": {"shop": {"handlers": {
    "paid": ["claim", {"step": "effect", "name": "parcel"}, {"step": "publish", "topic": "paid"}, "complete", "ack"]}}}})");
  CHECK(run.count("effects of parcel") == 2);
  CHECK(run.count("suppressed") == 2);
}

TEST_CASE("a job that a retry handler loses is lost, although another case has no effects either") {
  CHECK(run_board(service_file("lost-retry")).count("lost_writes") == 1);
}

TEST_CASE("later messages that look alike are compared within their own topic") {
  const Run run = run_board(
      kPool, R"({"board": {"logins": {"content": "alike"}, "campaign": {"jobs": "logins", "delay": "1 s"},
    "bus": {"product": null, "drops_repeats_for": "5 min", "known_by": "content"}}})");
  CHECK(run.count("applied") == 1);
}

TEST_CASE("a rebalance that waits for Kafka does not hold up the service's requests") {
  const Run run = run_board(service_file("request-during-rebalance"));
  CHECK(run.count("effects of login") == 1);
  CHECK(run.time("latency_max of logins") < 1s);
}

TEST_CASE("an acknowledgment of all earlier messages spares a delayed one that joined the queue later") {
  const Run run = run_board(kBranches, R"({"board": {"web": {"jobs": 1, "cases": null},
    "bus": {"redelivery": "lease", "lease": "1 min", "ack_covers_earlier": true},
    "shop": {"concurrency": 2, "handlers": {"paid": null,
      "pay": [{"step": "publish", "topic": "work/late", "delay": "1 s"}, {"step": "publish", "topic": "work/soon"}, "ack"],
      "work/soon": [{"step": "effect", "takes": "2 s"}, "ack"], "work/late": [{"step": "effect", "takes": "5 s"}, "ack"]}}},
    "faults": [{"kind": "crash", "part": "shop", "at": "4 s"}]})");
  CHECK(run.count("applied") == 1);
}

TEST_CASE("one outbox feeds two brokers, and two services feed one queue") {
  CHECK(run_board(service_file("two-events")).count("effects") == 9);
  CHECK(run_board(service_file("fan-in")).count("applied") == 10);
}

TEST_CASE("two polled queues take turns, so that a backlog in one does not hold up the other") {
  const Run run = run_board(service_file("two-queues"));
  CHECK(run.count("applied") == 220);
  CHECK(run.time("latency_max of receipts") < 200ms);
  CHECK(run.time("latency_max of campaign") > 200 * 50ms / 4);
}

TEST_CASE("a job in the dead-letter queue of a retry topic is not lost") {
  const Run run = run_board(service_file("retry-topic"));
  CHECK(run.count("dead_lettered") == 10);
  CHECK(run.count("lost_writes") == 0);
  CHECK(run.exists("completion_time"));
  CHECK(run_board(service_file("retry-topic"), R"({"board": {"retries": {"delay": "30 s"}}})")
            .count("applied") == 60);
}

TEST_CASE("another subscriber changes no worker's random times") {
  const auto charges = [](const std::string& patch) {
    return run_board(service_file("draws"), patch).moments(What::applied, 0, "pay");
  };
  const std::vector<Duration> alone = charges(R"({"board": {"mail": null}, "links": [
    {"from": "shop", "to": "q", "protocol": "sqs"}, {"from": "q", "to": "pay", "protocol": "sqs", "queue": "pay"}]})");
  CHECK(alone.size() == 200);
  CHECK(charges("{}") == alone);
}

TEST_CASE("a tree of topics gives the counts of the same tree of brokers", "[slow]") {
  std::int64_t duplicates = 0, lost = 0, dead = 0;
  for (std::uint64_t number = 1; number <= 300; ++number) {
    const TwinScenarios twins = random_twins(number);
    INFO(twins.with_topics.dump());
    const Run topics = run_board(twins.with_topics.dump()), brokers = run_board(twins.with_brokers.dump());
    REQUIRE_FALSE(brokers.board().has_services);
    for (const char* measure : {"deliveries", "redeliveries", "effects", "duplicates", "suppressed",
                                "applied", "lost_writes", "partially_applied", "dead_lettered"}) {
      INFO(measure);
      REQUIRE(topics.count(measure) == brokers.count(measure));
    }
    duplicates += topics.count("duplicates");
    lost += topics.count("lost_writes");
    dead += topics.count("dead_lettered");
  }
  CHECK(std::min({duplicates, lost, dead}) > 0);
}

}  // namespace ackboard::services_test
