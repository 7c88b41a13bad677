// Scenarios with enough jobs or parts that the engine and the search save work on them.
#pragma once

#include <string>

namespace ackboard::testing {

// A worker that charges through an outbox, with further subscribers of its queue. With `key` "none", the lost
// responses cause duplicates.
inline std::string shop_scenario(int jobs, int subscribers, const std::string& key = "business_id") {
  std::string parts, links;
  for (int at = 0; at < subscribers; ++at) {
    const std::string number = std::to_string(at);
    for (const char each : std::string(R"(, "sub#": {"kind": "worker", "handler": ["begin", "record",
           {"step": "effect", "name": "view#"}, "commit", "ack"]}, "db#": {"kind": "database"})"))
      each == '#' ? parts += number : parts += each;
    for (const char each :
         std::string(R"(, {"from": "orders", "to": "sub#", "protocol": "sqs", "queue": "sub#"},
           {"from": "sub#", "to": "db#", "protocol": "sql"})"))
      each == '#' ? links += number : links += each;
  }
  return R"({"version": 1, "name": "shop", "board": {
    "web": {"kind": "producer", "arrivals": "poisson 5/s", "jobs": )" +
         std::to_string(jobs) + R"(},
    "requests": {"kind": "broker", "product": "sqs-standard", "lease": "60 s"},
    "intake": {"kind": "worker", "handler": ["begin", "record", "publish", "commit", "ack"]},
    "db": {"kind": "database"},
    "relay": {"kind": "relay"},
    "orders": {"kind": "broker", "product": "sqs-standard", "lease": "60 s"},
    "payer": {"kind": "worker", "concurrency": 20, "handler": [{"step": "call", "key": ")" +
         key + R"("}, "ack"]},
    "bank": {"kind": "payment_provider"})" +
         parts + R"(},
    "links": [{"from": "web", "to": "requests", "protocol": "sqs"}, {"from": "requests", "to": "intake", "protocol": "sqs"},
      {"from": "intake", "to": "db", "protocol": "sql"}, {"from": "relay", "to": "db", "protocol": "sql"},
      {"from": "relay", "to": "orders", "protocol": "sqs"}, {"from": "orders", "to": "payer", "protocol": "sqs"},
      {"from": "payer", "to": "bank", "protocol": "http1"})" +
         links + R"(],
    "faults": [{"kind": "lose", "what": "response", "link": "payer->bank", "every": 10}],
    "goals": {"duplicates": "none", "lost_writes": "none"}})";
}

// Two producers of 10,000 jobs each. Every hundredth job fails until it is a dead letter.
inline const char* const kTwoProducers = R"({"version": 1, "name": "two", "board": {
  "web": {"kind": "producer", "jobs": 10000, "arrivals": "every 10 ms"},
  "app": {"kind": "producer", "jobs": 10000, "arrivals": "poisson 100/s"},
  "queue": {"kind": "broker", "max_attempts": 2, "dead_letter_queue": true},
  "worker": {"kind": "worker", "concurrency": 20, "handler": ["effect", "ack"]}},
  "links": [{"from": "web", "to": "queue", "protocol": "amqp"}, {"from": "app", "to": "queue", "protocol": "amqp"},
            {"from": "queue", "to": "worker", "protocol": "amqp"}],
  "faults": [{"kind": "fail", "part": "worker", "step": "effect", "every": 100, "delivery": "any"}],
  "goals": {"duplicates": "none"}})";

}  // namespace ackboard::testing
