// A search that may judge only so many schedules judges the same ones on every machine.
#include <cstdint>
#include <string>
#include <vector>

#include "sim/search/search.hpp"
#include "tests/support/boards.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/told.hpp"

namespace ackboard::search_limit_test {
namespace {

SearchOptions options_with(std::uint32_t faults, std::uint64_t most_schedules = UINT64_MAX) {
  SearchOptions options;
  options.most_faults = faults;
  options.most_schedules = most_schedules;
  options.kinds = {find_fault_kind("lose"), find_fault_kind("crash")};
  return options;
}

std::vector<Goal> no_duplicates() {
  return {{.measure = find_measure_kind("duplicates"), .least = 0, .most = 0, .text = "none"}};
}

// Those that were judged, by what became of them.
std::string text_of(const SearchResult& result) {
  std::string text;
  for (const SearchDepth& depth : result.depths) {
    text += std::to_string(depth.schedules) + " " + std::to_string(depth.states) + "\n";
    for (const auto& [faults, count] : depth.places) {
      for (const FaultPlace& fault : faults) text += fault.kind + " at " + fault.place + ", ";
      text += std::to_string(count.safe) + " " + std::to_string(count.broken) + "\n";
    }
  }
  return text;
}

}  // namespace

TEST_CASE("a search with a limit judges the same schedules on any number of threads") {
  const Board board = patched(kBoard, R"({"board": {"users": {"jobs": 3}}})");
  for (const std::uint64_t limit : {1U, 2U, 30U, 100U, 1000U}) {
    INFO("limit " << limit);
    SearchOptions options = options_with(3, limit);
    const SearchResult alone = search(board, no_duplicates(), options);
    CHECK(alone.schedules() <= limit);
    CHECK(alone.schedules() + 10 > limit);  // a set stands for a few that led to the same state
    CHECK(alone.reached_limit);
    CHECK(!alone.exhausted);
    for (const std::uint32_t threads : {2U, 5U}) {
      options.threads = threads;
      CHECK(text_of(search(board, no_duplicates(), options)) == text_of(alone));
    }
  }
}

TEST_CASE("a limit that is just enough changes nothing") {
  const Board board = patched(kBoard, R"({"board": {"users": {"jobs": 2}}})");
  const SearchResult whole = search(board, no_duplicates(), options_with(2));
  const std::uint64_t all = whole.schedules();
  const SearchResult enough = search(board, no_duplicates(), options_with(2, all));
  CHECK(enough.exhausted);
  CHECK(!enough.reached_limit);
  CHECK(text_of(enough) == text_of(whole));
  CHECK(search(board, no_duplicates(), options_with(2, all - 1)).reached_limit);
}

TEST_CASE("a search that is stopped was not ended by its limit") {
  SearchOptions options = options_with(2, 1000);
  options.stop = [] { return true; };
  const SearchResult result = search(patched(kBoard, "{}"), no_duplicates(), options);
  CHECK(!result.exhausted);
  CHECK(!result.reached_limit);
}

TEST_CASE("the single faults are counted before they are tried") {
  const Board board = patched(kBoard, "{}");
  const SearchOptions options = options_with(1);
  CHECK(count_single_faults(board, options) == search(board, no_duplicates(), options).depths.at(1).total);
  const Board endless = patched(kLeaseBoard, R"({"board": {"broker": {"lease": "1 s", "tries": "unlimited"},
                                                           "payments": {"handling_time": "10 s"}}})");
  CHECK(!count_single_faults(endless, options));
}

TEST_CASE("a search that ends at a violation tries no further faults, and is not exhausted") {
  const Board board = patched(kBoard, R"({"board": {"users": {"jobs": 2}}})");
  SearchOptions options = options_with(2);
  const SearchResult whole = search(board, no_duplicates(), options);
  options.ends_at_violation = true;
  const SearchResult ended = search(board, no_duplicates(), options);
  REQUIRE(whole.depths.size() == 3);
  REQUIRE(ended.depths.size() == 2);
  REQUIRE(!ended.breaks.empty());
  CHECK(ended.breaks.front().faults.size() == 1);
  CHECK(ended.depths[1].schedules == whole.depths[1].schedules);
  CHECK(!ended.exhausted);

  const SearchResult without_violation = search(board, {}, options);
  CHECK(without_violation.depths.size() == 3);
  CHECK(without_violation.exhausted);
}

}  // namespace ackboard::search_limit_test
