// What a real Kafka client did, which was killed at one moment of its handler and started again: how often
// did each message take effect, and where did it read on?
#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "sim/queues/partitions.hpp"
#include "tests/sim/fidelity/fidelity.hpp"
#include "tests/sim/fidelity/real_lease_offset.hpp"
#include "tests/support/boards.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::real_topic_test {

using fidelity::agree;
using nlohmann::json;

namespace {

const std::string kTopic = R"({
  "version": 1,
  "name": "topic",
  "board": {
    "users":  {"kind": "users"},
    "kafka":  {"kind": "broker", "redelivery": "offset", "begins_at": "earliest", "session_timeout": "3 s"},
    "worker": {"kind": "worker"}
  },
  "links": [
    {"from": "users", "to": "kafka",  "protocol": "kafka"},
    {"from": "kafka", "to": "worker", "protocol": "kafka"}
  ]
})";

// The steps of a handler in which the client commits where the record says.
std::vector<json> steps_of(const json& handler) {
  std::vector<json> steps{"effect"};
  const std::string effect = handler.value("effect", "");
  if (effect == "pg") steps = {"begin", "effect", "commit"};
  if (handler.value("record", false)) steps.insert(steps.begin() + 1, "record");
  if (effect == "provider_key") steps = {json::parse(R"({"step": "call", "key": "business_id"})")};
  const std::string commit = handler.at("commit");
  if (commit == "before_each") steps.insert(steps.begin(), "ack");
  if (commit == "after_each" || commit == "after_batch" || commit == "store") steps.emplace_back("ack");
  return steps;
}

// Where the process was killed.
json crash_of(const json& handler, const std::vector<json>& steps) {
  const bool is_named = handler.contains("crash");  // else it was killed after so many
  const std::string point = is_named ? handler.at("crash").at(1).get<std::string>() : "effect";
  const int job = is_named ? std::stoi(handler.at("crash").at(0).get<std::string>().substr(1))
                           : handler.at("n").get<int>();
  json crash{{"kind", "crash"}, {"part", "worker"}, {"restart_after", "0 s"}};
  if (point == "polled_late") {  // when almost all of the time of its handler had gone by
    crash["at"] = std::to_string(job * handler.at("handler_s").get<int>() * 1000 - 100) + " ms";
    return crash;
  }
  const std::map<std::string, std::pair<std::string, std::string>> places{
      {"committed_first", {"after", "ack"}},
      {"committed", {"after", "ack"}},
      {"before_db_commit", {"before", "commit"}}};
  crash["job"] = job;
  if (point == "polled") {
    crash["before"] = steps.front();
  } else if (point == "effect") {
    const bool is_call = steps.front().is_object();
    const bool is_in_database = std::find(steps.begin(), steps.end(), "commit") != steps.end();
    crash["after"] = is_call ? "call" : is_in_database ? "commit" : "effect";
  } else {
    crash[places.at(point).first] = places.at(point).second;
  }
  return crash;
}

Run run_record(const json& setup) {
  const json &handler = setup.at("handler"), &consumer = setup.at("consumer");
  const std::vector<json> steps = steps_of(handler);
  json worker{{"handler", steps}, {"batch", handler.value("poll", 1)}};
  if (handler.contains("handler_s")) worker["handling_time"] = handler.at("handler_s").dump() + " s";
  if (consumer.at("enable.auto.commit") == "true") {
    worker["commit_every"] = std::to_string(consumer.value("auto.commit.interval.ms", 5000)) + " ms";
    worker["auto_ack"] = consumer.value("enable.auto.offset.store", "true") == "true";
  }
  json patch{{"board", {{"users", {{"jobs", setup.at("messages")}}}, {"worker", worker}}},
             {"faults", json::array({crash_of(handler, steps)})}};
  if (steps.front().is_object()) {
    patch["board"]["bank"] = {{"kind", "payment_provider"}};
    patch["links"] = json::parse(kTopic).at("links");
    patch["links"].push_back({{"from", "worker"}, {"to", "bank"}, {"protocol", "http1"}});
  }
  return run_board(kTopic, patch.dump());
}

void compare(const Run& run, const json& setup, const json& observed) {
  json twice = json::array(), lost = json::array();
  std::size_t effects = 0;
  for (std::uint32_t job = 1; job <= setup.at("messages").get<std::uint32_t>(); ++job) {
    const std::size_t own = run.effects_of(job);
    effects += own;
    if (own > 1) twice.push_back("m" + std::to_string(job));
    if (own == 0) lost.push_back("m" + std::to_string(job));
  }
  agree("runs of the handler", run.times(What::attempt_started), observed.at("attempts"));
  agree("effects", effects, observed.at("effects"));
  agree("done twice", twice, observed.at("done_twice"));
  agree("lost", lost, observed.at("lost"));
}

}  // namespace

COMPARISON("after a crash, a consumer resumes from the last committed offset") {
  for (const std::string_view id : real_lease_offset::kWorkerRows) {
    INFO(id);
    const auto [setup, observed] = real_lease_offset::row(id);
    compare(run_record(setup), setup, observed);
  }
}

COMPARISON("a key goes to the partition that the murmur2 hash selects") {
  for (const std::string_view id : real_lease_offset::kKeyRows) {
    INFO(id);
    const auto [setup, observed] = real_lease_offset::row(id);
    const json& real = observed.at("results").back();
    std::map<std::string, json> simulated;
    for (const json& sent : setup.at("steps").at(1).at(3)) {
      const std::string name = sent, key = name.substr(0, 2);  // k1a has the key k1
      const std::uint32_t partition = partition_of_key(key, setup.at("partitions"));
      simulated.try_emplace(std::to_string(partition), json::array()).first->second.push_back(name);
    }
    agree("partitions", json(simulated), real);
  }
}

COMPARISON("a producer's own retry is stored twice unless the producer is idempotent") {
  for (const std::string_view id : real_lease_offset::kProducerRows) {
    INFO(id);
    const auto [setup, observed] = real_lease_offset::row(id);
    const json& producer = setup.at("producer");
    json users{{"jobs", 1}};
    if (producer.contains("socket.timeout.ms"))
      users["confirm_timeout"] = producer.at("socket.timeout.ms").dump() + " ms";
    if (producer.contains("message.timeout.ms")) {
      users["confirm_timeout"] = producer.at("message.timeout.ms").dump() + " ms";
      users["publishes"] = 1;
    }
    json fault;
    for (const json& step : setup.at("steps")) {
      if (step.at(2) == "slow")
        fault = {{"kind", "slow"},
                 {"link", "users->kafka"},
                 {"what", "confirm"},
                 {"job", 1},
                 {"by", step.at(4).dump() + " ms"}};
      if (step.at(2) == "fail") fault = {{"kind", "lose"}, {"what", "publish"}, {"job", 1}};
    }
    const json kafka{{"drops_retries", producer.value("enable.idempotence", "false") == "true"}};
    const json patch{{"board", {{"users", users}, {"kafka", kafka}}}, {"faults", {fault}}};
    const Run run = run_board(kTopic, patch.dump());
    json read = json::array();
    for (std::size_t at = 0; at < run.times(What::stored); ++at) read.push_back("m1");
    agree("in the topic", read, observed.at("results").back());
    if (producer.contains("message.timeout.ms"))
      agree("its user was told that it failed", run.times(What::told_failed) == 1, true);
  }
}

}  // namespace ackboard::real_topic_test
