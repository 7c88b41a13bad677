// What real Kafka consumers did to each other, and to themselves: commits that fail, are too late or pass
// over a record, groups that begin without a position, and partitions that move.
#include <algorithm>
#include <string>
#include <vector>

#include "tests/sim/fidelity/fidelity.hpp"
#include "tests/sim/fidelity/real_lease_offset.hpp"
#include "tests/support/boards.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::real_group_test {

using fidelity::agree;
using nlohmann::json;

namespace {

// One topic and one consumer, `a`, which handles a record in no time.
const std::string kTopic = R"({
  "version": 1,
  "name": "group",
  "board": {
    "users": {"kind": "users"},
    "kafka": {"kind": "broker", "redelivery": "offset", "begins_at": "earliest", "session_timeout": "3 s"},
    "a":     {"kind": "worker", "handling_time": "0 s"}
  },
  "links": [
    {"from": "users", "to": "kafka", "protocol": "kafka"},
    {"from": "kafka", "to": "a",     "protocol": "kafka"}
  ]
})";

// The same with another consumer, which is away at first. The records come 1 s after its session has timed
// out, and it joins 4 s later.
json with_late_consumer(const json& setup) {
  const int session_ms = setup.at("consumer").at("session.timeout.ms");
  const auto after_session = [session_ms](int ms) { return std::to_string(session_ms + ms) + " ms"; };
  json patch = {
      {"board",
       {{"users", {{"jobs", 8}, {"arrivals", std::vector<std::string>(8, after_session(1000))}}},
        {"kafka",
         {{"session_timeout", after_session(0)},
          {"partitions", setup.at("partitions")},
          {"partition_by", "turn"}}},
        {"b", {{"kind", "worker"}, {"handling_time", "0 s"}}}}},
      {"faults",
       json::array(
           {{{"kind", "crash"}, {"part", "b"}, {"at", "0 s"}, {"restart_after", after_session(5000)}}})}};
  patch["links"] = json::parse(kTopic).at("links");
  patch["links"].push_back({{"from", "kafka"}, {"to", "b"}, {"protocol", "kafka"}});
  return patch;
}

// "m3 m4": which messages that part handled, in this order.
json handled(const Run& run, std::string_view part = {}) {
  json all = json::array();
  for (const Entry& entry : run.trace()) {
    const bool is_of_part = part.empty() || run.board().parts[index(entry.part)].name == part;
    if (entry.what == What::attempt_started && is_of_part)
      all.push_back("m" + std::to_string(job_number(entry.job)));
  }
  return all;
}

json results(std::string_view id, std::size_t of_step) {
  return real_lease_offset::row(id).observed.at("results").at(of_step);
}

}  // namespace

COMPARISON("a rebalance repeats uncommitted work, on all partitions if it is eager") {
  for (const std::string_view id : real_lease_offset::kRebalanceRows) {
    INFO(id);
    const auto [setup, observed] = real_lease_offset::row(id);
    const bool commits = id.find("uncommitted") == std::string_view::npos;
    json patch = with_late_consumer(setup);
    patch["board"]["kafka"]["rebalance"] =
        setup.at("consumer").at("partition.assignment.strategy") == "range" ? "eager" : "cooperative";
    for (const char* part : {"a", "b"})
      patch["board"][part]["handler"] = json::parse(commits ? R"(["effect", "ack"])" : R"(["effect"])");
    const Run run = run_board(kTopic, patch.dump());
    const std::size_t by_a = handled(run, "a").size(), by_b = handled(run, "b").size();
    agree("handled again by the first", by_a - 8, observed.at("came_again_to_A"));
    agree("handled again by the second", by_b, observed.at("came_again_to_B"));
  }
}

COMPARISON("committing a later offset skips a failed message") {
  const json real = results("KG.commit_beyond_failed", 6);  // after the commit and a crash
  const Run run =
      run_board(kTopic, R"({"board": {"users": {"jobs": 6}, "a": {"prefetch": 5, "on_failure": "leave"}},
      "faults": [{"kind": "fail", "part": "a", "step": "effect", "job": 3, "delivery": "any"},
                 {"kind": "crash", "part": "a", "after": "ack", "job": 5, "restart_after": "0 s"}]})");
  const json all = handled(run);
  agree("handled after the crash", json(std::vector<json>(all.begin() + 5, all.end())), real);
  CHECK(run.count("lost_writes") == 1);
}

COMPARISON("an offset commit that is lost with its connection is retried") {
  const json real = results("KG.commit_fails_transport", 8);
  const Run run = run_board(kTopic, R"({"board": {"users": {"jobs": 4}, "a": {"batch": 2}},
      "faults": [{"kind": "lose", "what": "acknowledgment", "job": 2},
                 {"kind": "crash", "part": "a", "at": "1 s", "restart_after": "0 s"}]})");
  const json all = handled(run);
  agree("handled after the commit", json(std::vector<json>(all.begin() + 2, all.end())), real);
}

COMPARISON("a handler that exceeds the poll timeout loses its partition, and its commit is rejected") {
  const json real = results("KG.max_poll_interval", 5);
  json patch = with_late_consumer(real_lease_offset::row("KG.max_poll_interval").setup);
  patch["board"]["users"] = {{"jobs", 4}, {"arrivals", std::vector<std::string>(4, "9 s")}};
  patch["board"]["a"] = {{"batch", 2}, {"handling_time", "3500 ms"}, {"poll_timeout", "4 s"}};
  const Run run = run_board(kTopic, patch.dump());
  json by_b = handled(run, "b");
  agree("handled by the other", json(std::vector<json>(by_b.begin(), by_b.begin() + 4)), real);
  CHECK(run.times(What::settled_nothing) >= 1);
}

COMPARISON("a slow handler keeps its partition, because another thread sends heartbeats") {
  const json real = results("KG.slow_handler_below_interval", 4);
  const Run run = run_board(kTopic, R"({"board": {"users": {"jobs": 3}, "a": {"handling_time": "5 s"}}})");
  const json all = handled(run);
  agree("handled after the first", json(std::vector<json>(all.begin() + 1, all.end())), real);
}

COMPARISON("a group without a committed offset starts at the end and skips existing messages") {
  // The first message of the record was there before the group, and is none of the board's.
  const std::string times = R"("arrivals": ["0 s", "2 s", "2 s", "10 s"])";
  const std::string board =
      R"({"board": {"users": {"jobs": 4, )" + times + R"(}, "kafka": {"begins_at": "latest"}},
      "faults": [{"kind": "crash", "part": "a", )";
  const Run before = run_board(kTopic, board + R"("after": "effect", "job": 1, "restart_after": "0 s"}]})");
  json real = results("KG.reset_latest_crash_before_commit", 4);
  real.push_back(results("KG.reset_latest_crash_before_commit", 10).at(0));
  const auto named_as_there = [](const json& handled) {  // m1 of the board is the m2 of the record
    json named = json::array();
    for (const std::string name : handled)
      named.push_back("m" + std::to_string(std::stoi(name.substr(1)) + 1));
    return named;
  };
  agree("handled", named_as_there(handled(before)), real);
  CHECK(before.count("lost_writes") == 2);

  const Run after = run_board(kTopic, board + R"("after": "ack", "job": 1, "restart_after": "0 s"}]})");
  CHECK(after.count("lost_writes") == 0);
}

}  // namespace ackboard::real_group_test
