// Compares the steps `claim` and `complete` on a simulated cache with a handler that ran against a real
// Redis.
#include "tests/sim/fidelity/real_redis.hpp"

#include <cmath>
#include <cstddef>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

#include "tests/sim/fidelity/fidelity.hpp"
#include "tests/sim/fidelity/measured_rows.hpp"
#include "tests/support/boards.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::real_redis_test {
namespace {

using nlohmann::json;

std::string duration_of(const json& seconds) {
  return seconds.is_null() ? "never" : std::to_string(std::lround(seconds.get<double>() * 1000)) + " ms";
}

json handler_of_setup(const json& setup) {
  const json releases{{"never", "never"}, {"del", "on_failure"}, {"del_if_owned", "on_failure_if_owner"}};
  json steps = json::array();
  steps.push_back({{"step", "claim"},
                   {"ttl", duration_of(setup.at("claim_ttl_s"))},
                   {"on_busy", setup.at("on_busy")},
                   {"release", releases.at(setup.at("release").get<std::string>())}});
  steps.push_back({{"step", "effect"}, {"takes", duration_of(setup.at("work_s"))}});
  if (setup.at("completes") == true)
    steps.push_back({{"step", "complete"}, {"ttl", duration_of(setup.at("complete_ttl_s"))}});
  steps.push_back("ack");
  return steps;
}

json faults_of(const json& setup) {
  json faults = json::array();
  const auto hit_first = [&faults](json fault) {
    fault.update({{"part", "endpoint"}, {"job", 1}});
    faults.push_back(fault);
  };
  for (const json& after : setup.at("copies_s"))
    faults.push_back({{"kind", "repeat"}, {"job", 1}, {"after", duration_of(after)}});
  if (setup.at("first") == "dies")
    hit_first({{"kind", "crash"}, {"before", "effect"}, {"restart_after", "0 s"}});
  if (setup.at("first") == "fails") hit_first({{"kind", "fail"}, {"step", "effect"}});
  if (setup.at("first_slower_s") != 0)
    hit_first({{"kind", "slow"}, {"before", "effect"}, {"by", duration_of(setup.at("first_slower_s"))}});
  if (!setup.at("killed_at_s").is_null())
    faults.push_back({{"kind", "crash"},
                      {"part", "redis"},
                      {"at", duration_of(setup.at("killed_at_s"))},
                      {"restart_after", duration_of(setup.at("down_s"))}});
  return faults;
}

Run run_setup(const json& setup) {
  json scenario = json::parse(R"({"version": 1, "name": "guard",
    "board": {"shop": {"kind": "users", "jobs": 1},
              "sender": {"kind": "broker", "redelivery": "webhook", "response_timeout": "1 min", "retry_schedule": []},
              "endpoint": {"kind": "worker", "workers": 3},
              "redis": {"kind": "cache", "product": "redis"}},
    "links": [{"from": "shop", "to": "sender", "protocol": "in_process"},
              {"from": "sender", "to": "endpoint", "protocol": "http1"},
              {"from": "endpoint", "to": "redis", "protocol": "resp"}]})");
  json& board = scenario["board"];
  for (const json& pause : setup.at("retries_s"))
    board["sender"]["retry_schedule"].push_back(duration_of(pause));
  board["endpoint"]["handler"] = handler_of_setup(setup);
  const std::string persistence = setup.at("persistence");
  if (persistence != "default")
    board["redis"]["outlives_crash"] = persistence == "none" ? "nothing" : "everything";
  scenario["faults"] = faults_of(setup);
  return run_board(scenario.dump());
}

// Compares every recording whose ID starts with "RC.<group>.".
void compare_group(std::string_view group) {
  std::size_t compared = 0;
  for (const std::string& id : measured::ids_of(real_redis::kFile)) {
    if (!id.starts_with("RC." + std::string(group) + ".")) continue;
    const auto [setup, observed] = measured::row(real_redis::kFile, id);
    const Run run = run_setup(setup);
    fidelity::agree("deliveries", run.count("deliveries"), observed.at("deliveries"));
    fidelity::agree("effects", run.count("effects"), observed.at("effects"));
    ++compared;
  }
  CHECK(compared > 0);
}

}  // namespace

COMPARISON("only one of two concurrent copies gets the claim") { compare_group("contend"); }

COMPARISON("a claim expires even during the work, and a copy does not extend it") { compare_group("expiry"); }

COMPARISON("a client that is killed releases no claim") { compare_group("death"); }

COMPARISON("a retry after an error runs only if the claim was released") { compare_group("error"); }

COMPARISON("a late release deletes the next owner's claim, unless it checks the owner") {
  compare_group("late_release");
}

COMPARISON("a finished record replaces the claim and its TTL, even an expired one") {
  compare_group("complete");
}

COMPARISON("a killed Redis keeps its keys with an append-only file, but not with the default settings") {
  compare_group("restart");
}

COMPARISON("a TTL keeps running while Redis is down") { compare_group("downtime"); }

}  // namespace ackboard::real_redis_test
