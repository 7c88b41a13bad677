// What `ackboard search` finds in scenarios/charge-at-a-provider.json, where the key is the payment's ID.
#include <string>
#include <vector>

#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::provider_searches_test {
namespace {

Answer search_with(const std::vector<std::string>& options) {
  std::vector<std::string> line{"search", source_path("scenarios/charge-at-a-provider.json"), "--variant",
                                "dies-payment-id"};
  line.insert(line.end(), options.begin(), options.end());
  return ackboard_says(line);
}

}  // namespace

TEST_CASE("with the payment's id the board holds under every single fault and every pair", "[large]") {
  const auto holds = search_with({});
  INFO(holds.out);
  CHECK(holds.status == 0);
  CHECK(contains(holds.out, "470 single faults"));
}

TEST_CASE("given back at once, a message has used up its five tries before a database is up again") {
  const auto broken = search_with({"--faults", "1", "--set", R"(board.worker.requeue_after="0 s")"});
  INFO(broken.out);
  CHECK(broken.status == 1);
  CHECK(contains(broken.out, "49 of 470 single faults violate a goal"));
}

TEST_CASE("a provider that remembers an error gives it to every repeat, and the sentence says so", "[slow]") {
  const auto broken = search_with(
      {"--faults", "1", "--kinds", "fail", "--verbose", "--set", R"(board.bank.product="stripe")"});
  INFO(broken.out);
  CHECK(broken.status == 1);
  CHECK(contains(broken.out, "replayed its stored"));
}

TEST_CASE("a provider that is 15 s slow, longer than one call waits, violates no goal") {
  CHECK(search_with({"--faults", "1", "--kinds", "slow"}).status == 0);
}

}  // namespace ackboard::testing::provider_searches_test
