#include "io/scenario/overridden.hpp"

#include "tests/support/catch.hpp"

namespace ackboard::overridden_test {

TEST_CASE("a variant overrides the values that it replaces or removes, under any of their names") {
  constexpr std::string_view kText = R"({"version": 1, "name": "mine",
"board": {"shop": {"kind": "producer", "jobs": 1},
"queue": {"kind": "broker",
"max_attempts": 5},
"worker": {"kind": "worker",
"prefetch": 2,
"handler": ["effect", "ack"]}},
"links": [{"from": "shop", "to": "queue", "protocol": "amqp"}, {"from": "queue", "to": "worker", "protocol": "amqp"}],
"goals": {"duplicates": "none"},
"variants": {"same": {}, "other": {"board": {"queue": {"tries": 3}, "worker": {"prefetch": null, "handler": ["ack", "effect"]}}}}})";
  const auto read = read_scenario(kText, {});
  REQUIRE(read);
  CHECK(overridden_members(kText, read->variants[0]).empty());
  CHECK(overridden_members(kText, read->variants[1]) == std::vector<Place>{{4, 1}, {6, 1}, {7, 1}});
}

}  // namespace ackboard::overridden_test
