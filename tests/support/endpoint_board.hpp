// A webhook endpoint with a database, a cache and a provider, for tests to patch.
#pragma once

#include <string>
#include <vector>

#include "tests/support/boards.hpp"
#include "tests/support/searches.hpp"

namespace ackboard::testing {

// The links take no time, so the times in a test follow from its own numbers.
inline const std::string kEndpointBoard = R"({"version": 1, "name": "endpoint",
  "board": {"events": {"kind": "users", "jobs": 1},
            "sender": {"kind": "broker", "redelivery": "webhook", "response_timeout": "10 s",
                       "retry_schedule": ["1 min", "5 min"]},
            "endpoint": {"kind": "worker", "workers": 4, "handling_time": "1 s"},
            "db": {"kind": "database"}, "redis": {"kind": "cache"},
            "bank": {"kind": "payment_provider", "handling_time": "1 s"}},
  "links": [{"from": "events", "to": "sender", "protocol": "in_process"},
            {"from": "sender", "to": "endpoint", "protocol": "http1", "rtt": "0 s"},
            {"from": "endpoint", "to": "db", "protocol": "sql", "rtt": "0 s"},
            {"from": "endpoint", "to": "redis", "protocol": "resp", "rtt": "0 s"},
            {"from": "endpoint", "to": "bank", "protocol": "http1", "rtt": "0 s"}],
  "goals": {"duplicates": "none", "lost_writes": "none"}})";

// Replaces the webhook sender by a queue of that product.
inline std::string queue_board(const std::string& product) {
  return patched(kEndpointBoard, R"({"board": {"sender": {"redelivery": null, "response_timeout": null,
                                     "retry_schedule": null, "product": ")" +
                                     product + R"("}}})");
}

// A checkout, and an endpoint for the events of its provider.
inline std::string checkout_board() {
  return patched(text_of_file("scenarios/incidents/webhook-before-the-order.json"), R"({"variants": null})");
}

// A patch with the members of `board`, and the faults.
inline std::string with(const std::string& parts, const std::string& faults = "") {
  return R"({"board": {)" + parts + R"(}, "faults": [)" + faults + "]}";
}

inline std::string handler(const std::string& steps, const std::string& more = "") {
  return R"("endpoint": {"handler": [)" + steps + "]" + (more.empty() ? "" : ", " + more) + "}";
}

// The errors of the patched scenario, as "path: message" lines.
inline std::string errors_of(const std::string& scenario, const std::string& patch) {
  std::string text;
  for (const Problem& problem : read_scenario(patched(scenario, patch), {}).error_or({}))
    text += problem.path + ": " + problem.message + "\n";
  return text;
}

using Times = std::vector<Duration>;

}  // namespace ackboard::testing
