// What a crash does to a consumer that reads two quorum queues over one channel.
#include <string>

#include "tests/sim/fidelity/fidelity.hpp"
#include "tests/sim/fidelity/real_broker.hpp"
#include "tests/support/boards.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::real_broker_two_queues_test {
namespace {

constexpr std::string_view kTwoQueues = R"({"version": 1, "name": "two-queues",
  "board": {"sms": {"kind": "producer", "topic": "sms"}, "mail": {"kind": "producer", "topic": "mail"},
    "rabbit": {"kind": "broker", "product": "rabbitmq-3.13-quorum"},
    "sender": {"kind": "worker", "handling_time": "10 s", "handlers": {"sms": ["effect", "ack"], "mail": ["effect", "ack"]}}},
  "links": [{"from": ["sms", "mail"], "to": "rabbit", "protocol": "amqp"},
            {"from": "rabbit", "to": "sender", "protocol": "amqp"}]})";

// The number of the delivery that applied each job, by its producer and its place there.
nlohmann::json simulated_deliveries(const nlohmann::json& setup) {
  nlohmann::json patch = {{"board",
                           {{"sms", {{"jobs", setup.at("messages")}}},
                            {"mail", {{"jobs", setup.at("messages")}}},
                            {"rabbit", {{"max_attempts", setup.at("delivery_limit").get<int>() + 1}}},
                            {"sender", {{"prefetch", setup.at("prefetch")}}}}}};
  for (int crash = 0; crash < setup.at("crashes").get<int>(); ++crash)
    patch["faults"].push_back(
        {{"kind", "crash"}, {"part", "sender"}, {"at", std::to_string(1 + 2 * crash) + " s"}});
  const Run run = run_board(kTwoQueues, patch.dump());
  nlohmann::json deliveries;
  for (const Entry& entry : run.trace()) {
    if (entry.what != What::applied) continue;
    const Part& producer = run.board().users_of(entry.job);
    deliveries[producer.name][std::to_string(index(entry.job) - index(producer.first_job) + 1)] =
        entry.delivery;
  }
  return deliveries;
}

}  // namespace

COMPARISON("a crash costs a delivery of each message within the prefetch of each queue") {
  for (const char* id : {"RQ.prefetch_1", "RQ.prefetch_2", "RQ.two_crashes", "RQ.limit"}) {
    const auto [setup, observed] = measured::row(real_broker::kTwoQueuesFile, id);
    fidelity::agree("deliveries", simulated_deliveries(setup), observed.at("deliveries"));
  }
}

}  // namespace ackboard::real_broker_two_queues_test
