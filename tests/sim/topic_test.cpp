// Topics: nothing is given back, and whoever reads a partition next begins at the last committed position.
#include <algorithm>
#include <string>

#include "tests/support/boards.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::topic_test {
namespace {

const std::string kTopic = R"({
  "version": 1,
  "name": "topic",
  "board": {
    "users":  {"kind": "users", "jobs": 10},
    "kafka":  {"kind": "broker", "redelivery": "offset", "begins_at": "earliest", "session_timeout": "3 s"},
    "worker": {"kind": "worker", "handler": [{"step": "effect", "name": "charge"}, "ack"]}
  },
  "links": [
    {"from": "users", "to": "kafka",  "protocol": "kafka"},
    {"from": "kafka", "to": "worker", "protocol": "kafka"}
  ]
})";

Run run_topic(const std::string& worker, const std::string& faults) {
  return run_board(kTopic, R"({"board": {"worker": )" + worker + R"(}, "faults": [)" + faults + "]}");
}

}  // namespace

TEST_CASE(
    "a consumer that is taken for dead has its last commit refused, and what that stood for comes again") {
  const std::string fault = R"({"kind": "rebalance", "part": "worker", "job": 5})";
  CHECK(run_topic("{}", fault).charged_twice() == "p5");
  const Run in_polls = run_topic(R"({"batch": 5})", fault);
  CHECK(in_polls.charged_twice() == "p1 p2 p3 p4 p5");
  CHECK(in_polls.times(What::partition_moved) == 1);
}

TEST_CASE("a crash repeats what was handled since the last commit") {
  const std::string fault = R"({"kind": "crash", "part": "worker", "after": "effect", "job": 8})";
  CHECK(run_topic("{}", fault).charged_twice() == "p8");
  CHECK(run_topic(R"({"ack_every": 3})", fault).charged_twice() == "p7 p8");
}

TEST_CASE("a consumer that commits after several records commits the last ones when nothing is left to do") {
  const Run run = run_topic(R"({"ack_every": 4})", "");
  const std::vector<Duration> settled = run.moments(What::settled);
  REQUIRE(settled.size() == 10);
  CHECK(std::count(settled.begin(), settled.end(), settled[0]) == 4);
  CHECK(std::count(settled.begin(), settled.end(), settled[4]) == 4);
  CHECK(std::count(settled.begin(), settled.end(), settled[8]) == 2);
  CHECK(settled[9] - run.moments(What::acknowledged).back() == 500500us);  // a fetch that brings nothing
  CHECK(run.exists("drain_time"));
}

TEST_CASE("a commit that is lost with its connection is sent again, and nothing comes twice") {
  const Run run = run_topic("{}", R"({"kind": "lose", "what": "acknowledgment", "job": 4})");
  CHECK(run.times(What::acknowledgment_lost) == 1);
  CHECK(run.count("duplicates") == 0);
  CHECK(run.exists("drain_time"));
}

TEST_CASE("a consumer whose handlers fail one after the other reads on, and each job is done once") {
  const Run run = run_board(kTopic, R"({
    "board": {"users": {"arrivals": "every 5 ms"},
              "worker": {"workers": 2, "prefetch": 8, "requeue_after": "1 s"}},
    "faults": [{"kind": "fail", "part": "worker", "step": "effect", "job": 1},
               {"kind": "fail", "part": "worker", "step": "effect", "job": 2}]})");
  CHECK(run.count("applied") == 10);
  CHECK(run.count("duplicates") == 0);
}

TEST_CASE("a consumer that goes back while it is not connected repeats all that follows, committed or not") {
  const Run run = run_topic(R"({"workers": 2, "prefetch": 8, "requeue_after": "100 ms"})",
                            R"({"kind": "fail", "part": "worker", "step": "effect", "job": 1},
                               {"kind": "disconnect", "link": "kafka->worker", "at": "100 ms", "for": "50 ms"})");
  CHECK(run.count("lost_writes") == 0);
  CHECK(run.charged_twice() == "p2 p3 p4 p5 p6 p7 p8 p9 p10");
}

}  // namespace ackboard::topic_test
