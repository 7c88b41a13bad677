// The whole search on boards of services, with its reductions and without.
#include "tests/support/random_services.hpp"

#include "tests/support/catch.hpp"
#include "tests/support/searches.hpp"

namespace ackboard::testing::random_services_test {
namespace {

void compare_verdicts(std::uint64_t first, std::uint64_t last) {
  std::uint64_t passed = 0, failed = 0;
  for (std::uint64_t number = first; number <= last; ++number) {
    const std::string text = random_services(number).dump();
    INFO("board " << number << ": " << text);
    const Variant variant = searched(text);
    SearchOptions options = usual_search(1);
    const bool passes = judge_search(variant, options).result.breaks.empty();
    options.uses_conflicts = options.reuses_episodes = false;
    options.tries_all_timings = true;
    CHECK(judge_search(variant, options).result.breaks.empty() == passes);
    ++(passes ? passed : failed);
  }
  CHECK(passed > 0);
  CHECK(failed > 0);
}

}  // namespace

TEST_CASE("on random services the search has the same verdict with pruning and without", "[long]") {
  compare_verdicts(1, 30);
}

}  // namespace ackboard::testing::random_services_test
