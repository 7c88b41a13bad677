// `fix` repairs designs with entity locks, fetches, calls that set and relays.
#include "tests/support/called_parts.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/entity_designs.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::entity_repairs_test {
namespace {

void check_repair(const std::string& scenario, const std::string& advice) {
  const auto fix = ackboard_says({"fix", "-", "--faults", "1"}, without_uncalled_parts(scenario));
  INFO(fix.out << fix.error);
  CHECK(fix.out.starts_with("REPAIR FOUND"));
  CHECK(says(fix.out, advice));
}

constexpr const char* kShortPauses = R"({"search": {"assume": {"pause": "5 s"}}})";

}  // namespace

TEST_CASE("fix locks the entity around a fetch and a call that sets", "[large]") {
  check_repair(
      event_endpoint(R"({"step": "fetch", "to": "source"}, {"step": "call", "to": "market", "does": "set"})",
                     kShortPauses),
      "wait for a lock on the entity first");
}

TEST_CASE("fix says that a version in a call needs the service's support", "[large]") {
  check_repair(patched(finding("designs/fetch-the-current-state"), R"({"variants": null})"),
               "only if the service supports conditional writes");
}

TEST_CASE("fix moves a fetch and adds `newer` under a lock", "[large]") {
  check_repair(
      event_endpoint(kMutex + R"(, {"step": "effect", "does": "set"}, {"step": "fetch", "to": "source"})",
                     kShortPauses),
      "fetch the current state before the write");
  check_repair(
      event_endpoint(
          kMutex +
              R"(, {"step": "effect", "does": "set", "only_if": "newer"}, {"step": "call", "to": "market", "does": "set"})",
          kShortPauses),
      "skip the call if the conditional write found a newer version");
}

TEST_CASE("fix adds a deduplication table behind an entity lock, and keeps the lock", "[large]") {
  check_repair(event_endpoint(kMutex + R"(, "effect")", kShortPauses),
               "when the handler ends: delete the key if it still has this owner BEGIN;");
}

TEST_CASE("fix turns on the confirms of a relay", "[large]") {
  check_repair(
      R"({"version": 1, "name": "relay", "goals": {"lost_writes": "none", "duplicates": "none"}, "board": {
    "app": {"kind": "producer", "jobs": 1}, "orders": {"kind": "broker"}, "shop": {"kind": "worker", "handler": "outbox", "requeue_after": "5 s"},
    "db": {"kind": "database"}, "relay": {"kind": "relay", "confirms": false}, "mails": {"kind": "broker"}, "mailer": {"kind": "worker", "handler": "id_check"}},
    "links": [{"from": "app", "to": "orders", "protocol": "amqp"}, {"from": "orders", "to": "shop", "protocol": "amqp"},
      {"from": "shop", "to": "db", "protocol": "sql"}, {"from": "relay", "to": "db", "protocol": "sql"},
      {"from": "relay", "to": "mails", "protocol": "amqp"}, {"from": "mails", "to": "mailer", "protocol": "amqp"}]})",
      R"(In "relay", wait for)");
}

}  // namespace ackboard::testing::entity_repairs_test
