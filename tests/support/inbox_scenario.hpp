// A scenario with one job and a deduplication table. It passes a search unless its settings break it.
#pragma once

#include <string>

namespace ackboard::testing {

struct InboxScenario {
  // Each of these is a list of further JSON members, with a comma after each.
  std::string queue{}, worker{}, goals{}, file{};
  std::string keys_kept_for = "1 h";
  std::string protocol = "amqp";

  [[nodiscard]] std::string text() const {
    return "{" + file + R"("version": 1, "name": "inbox", "board": {
      "shop": {"kind": "users", "jobs": 1, "arrivals": "every 2 s"},
      "queue": {)" +
           queue + R"("kind": "broker", "tries": "unlimited"},
      "worker": {)" +
           worker + R"("kind": "worker", "requeue_after": "1 s",
                 "handler": ["begin", "record", "effect", "commit", "ack"]},
      "db": {"kind": "database", "record_kept_for": ")" +
           keys_kept_for + R"("}},
    "links": [{"from": "shop", "to": "queue", "protocol": "amqp"},
              {"from": "queue", "to": "worker", "protocol": ")" +
           protocol + R"("},
              {"from": "worker", "to": "db", "protocol": "sql"}],
    "goals": {)" +
           goals + R"("duplicates": "none", "lost_writes": "none"}})";
  }
};

}  // namespace ackboard::testing
