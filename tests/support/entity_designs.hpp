// The designs with shared entities and with `fetch`, without their variants, for tests to change.
#pragma once

#include <string>

#include "tests/support/searches.hpp"

namespace ackboard::testing {

inline const std::string kMutex =
    R"({"step": "claim", "key": "entity", "ttl": "30 s", "on_busy": "wait", "release": "always"})";

// `credit` adds 50 from `topups` to the balance that it read, and `debit` takes 30 for `buyers` under a row
// lock.
inline std::string shared_wallet(const std::string& patch = "{}") {
  return patched(patched(finding("designs/shared-entities"), R"({"variants": null})"), patch);
}

// `app` gets two events about one entity, 1 s apart. It can use `source`, `market` and `db`.
inline std::string event_endpoint(const std::string& steps, const std::string& patch = "{}") {
  const std::string changes =
      R"({"variants": null, "links": [{"from": "events", "to": "hooks", "protocol": "in_process"},
    {"from": "hooks", "to": "app", "protocol": "http1"}, {"from": "app", "to": "source", "protocol": "http1"},
    {"from": "app", "to": "market", "protocol": "http1"}, {"from": "app", "to": "db", "protocol": "sql"}],
    "board": {"db": {"kind": "database"}, "app": {"handler": [)" +
      steps + R"(, "ack"]}}})";
  return patched(patched(finding("designs/fetch-the-current-state"), changes), patch);
}

}  // namespace ackboard::testing
