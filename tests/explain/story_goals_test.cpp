// Why a goal was missed: what decided it, up to the end of the run, and no coincidence.
#include <string>

#include "explain/story/draft.hpp"
#include "explain/story/story.hpp"
#include "explain/time/overrun.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/told.hpp"

namespace ackboard::story_goals_test {
namespace {

std::string cause_in(const Board& board, std::string_view measure) {
  Simulation simulation(board);
  simulation.run({.keep = Keep::trace});
  return tell_cause(board, simulation.trace(), find_measure_kind(measure)->told_by).sentence;
}

std::string cause_of(std::string_view measure, const std::string& patch, std::string_view scenario = kBoard) {
  return cause_in(patched(scenario, patch), measure);
}

}  // namespace

TEST_CASE("a broker that would come up after the end of the run is told to be down then, and not for ever") {
  const auto cause = [](const std::string& restart) {
    return cause_of("settled",
                    R"({"until": "500 ms", "board": {"users": {"jobs": 1}}, "faults": [{"kind": "crash",
        "part": "broker", "after": "publish", "nth": 1)" +
                        restart + "}]}");
  };
  CHECK(cause("") ==
        "Job 1 is still held by the broker, and has no effect: the broker crashed at 0.001 s and was not up "
        "again when the run ended at 0.5 s.");
  CHECK(cause(R"(, "restart_after": "never")").ends_with("crashed at 0.001 s and did not come up again."));
}

TEST_CASE("a job that is due after the end of the run is why it did not settle, drain or complete") {
  const std::string patch =
      R"({"until": "390 ms", "board": {"users": {"jobs": 3, "arrivals": "every 200 ms"}}})";
  for (const std::string_view measure : {"settled", "drain_time", "completion_time", "applied"}) {
    CHECK(cause_of(measure, patch) == "Job 3 had not been published when the run ended at 0.39 s.");
  }
}

TEST_CASE("what was under way at the end of the run is told as that") {
  const auto cause = [](std::string_view measure, const std::string& until) {
    return cause_of(measure, R"({"until": ")" + until + R"(", "board": {"users": {"jobs": 1}}})");
  };
  CHECK(cause("drain_time", "400 us") ==
        "Job 1, published at 0 s, had not reached the broker when the run ended at 0.0004 s.");
  CHECK(cause("applied", "400 us") ==
        "Job 1 has no effect: it was published at 0 s, and the run ended at 0.0004 s.");
  CHECK(cause("settled", "100 ms") ==
        "Job 1 is still held by the broker, and has no effect: it was published at 0 s, and the run ended at "
        "0.1 s.");
}

TEST_CASE("a job that its users could never publish is told with the broker that stayed down") {
  CHECK(cause_of("applied", R"({"board": {"users": {"jobs": 2, "arrivals": "every 1 s"}}, "faults": [{"kind":
      "crash", "part": "broker", "at": "0.5 s", "restart_after": "never"}]})") ==
        "Job 2 was never published: the broker crashed at 0.5 s and did not come up again.");
}

TEST_CASE("what a handler never acknowledges is told as held for that") {
  CHECK(cause_of("drain_time", R"({"board": {"payments": {"handler": ["effect"]}}})")
            .find(" is still held by the broker, because its handler never sends an acknowledgment") !=
        std::string::npos);
}

TEST_CASE("what the end of the trace cuts off is no other cause") {
  // The lease is always a little too short. The last attempt had not been done at 1 s: how long it would have
  // taken is not known.
  const std::string cause = cause_of("settled", R"({"until": "1 s", "board": {"users": {"jobs": 2}, "broker":
      {"lease": "151 ms", "tries": "unlimited"}, "payments": {"prefetch": 2}}})",
                                     kLeaseBoard);
  CHECK(cause ==
        "Job 1 is still held by the broker: each time its lease expired before its acknowledgment arrived "
        "(0.152 s, 0.453 s and 0.754 s).");
}

TEST_CASE("large ordinals have a separator of thousands, and the article that people say") {
  CHECK(ordinal(16'690) == "16,690th");
  CHECK(nth_time(11'001) == "an 11,001st time");
  CHECK(nth_time(18) == "an 18th time");
  CHECK(nth_time(110) == "a 110th time");
}

TEST_CASE("a fault or an expired lease is blamed for a latency only if it delayed the job") {
  const auto cause = [](const std::string& patch, Duration limit) {
    const Board board = patched(kLeaseBoard, patch);
    Goal goal;
    goal.measure = find_measure_kind("latency_max");
    goal.most = limit.count();
    return tell_overrun({&board}, goal).value().sentence;
  };
  const std::string undelayed = cause(R"({"board": {"users": {"jobs": 1}}})", 100ms);
  CHECK(cause(R"({"board": {"users": {"jobs": 1, "confirm_timeout": "50 ms"}},
      "faults": [{"kind": "lose", "what": "confirm", "job": 1}]})",
              100ms) == undelayed);
  CHECK(cause(R"({"board": {"broker": {"lease": "100 ms"}}})", 100ms) == undelayed);
  const auto blames_lost_ack = [&](const std::string& lease) {
    return cause(R"({"board": {"users": {"jobs": 3}, "broker": {"lease": ")" + lease + R"("}}, "faults": [)" +
                     lose_acknowledgment(1) + "]}",
                 450ms)
               .find("Without th") != std::string::npos;
  };
  CHECK_FALSE(blames_lost_ack("30 s"));
  CHECK(blames_lost_ack("200 ms"));
}

TEST_CASE("no job is told to decide how many rows a record has, or what a board costs") {
  CHECK(cause_of("record_peak", R"({"faults": [)" + lose_acknowledgment(4) + "]}").empty());
  CHECK(cause_of("monthly_cost", "{}").empty());
}

TEST_CASE("a sentence goes on in the order of time, and tells a crash once") {
  CHECK(cause_of("deliveries", R"({"board": {"users": {"jobs": 1}, "payments": {"handler": "id_check"}}, )" +
                                   links("10 ms", "1 ms") +
                                   R"(, "faults": [{"kind": "crash", "part": "broker", "at": "9 ms"}]})") ==
        "Job 1 was delivered 3 times: the broker crashed at 0.009 s before its confirm had come, and the "
        "producer published it again at 1.069 s.");
}

TEST_CASE("who finishes without a connection is not told to acknowledge before the repeat that came first") {
  CHECK(told_patched(kBoard, R"({"board": {"users": {"jobs": 2}, "payments": {"handler":
      "every_delivery_runs_the_effect", "workers": 2, "on_connection_loss": "finish", "handling_time":
      "exponential 150 ms"}}, "faults": [)" +
                                 lose_acknowledgment(1) + "]}")
            .back() ==
        "Job 2 was charged at 0.104 s and again at 0.186 s: its connection was lost at 0.052 s with the "
        "acknowledgment of job 1, payments kept working, the broker delivered it again at 0.059 s, and "
        "nothing remembered the first charge.");
}

TEST_CASE("a lease that ran on through a crash that is told is told with the crash, which is named once") {
  const std::string cause = cause_of("deliveries",
                                     R"({"board": {"users": {"jobs": 1}, "broker": {"lease": "2 s"},
      "payments": {"handler": "id_check"}}, )" +
                                         links("10 ms", "1 ms") + R"(, "faults": [{"kind": "crash",
      "part": "broker", "at": "9 ms"}]})",
                                     kLeaseBoard);
  CHECK(cause ==
        "Job 1 was delivered 3 times: the broker crashed at 0.009 s before its confirm had come, the "
        "producer published it again at 1.069 s, and its lease expired at 2.005 s after that crash.");
}

}  // namespace ackboard::story_goals_test
