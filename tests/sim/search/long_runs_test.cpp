// How a search handles runs that loop for a long time, and a request to stop.
#include <algorithm>
#include <bit>
#include <cstdint>
#include <string>

#include "sim/report.hpp"
#include "sim/search/probes.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/searches.hpp"

namespace ackboard::testing::search_long_runs_test {
namespace {

// The provider replays an error, and the worker requeues without limit, until the provider forgets the key.
Variant looping_until(const std::string& keys_kept_for) {
  return searched(R"({"version": 1, "name": "loop",
    "board": {"shop": {"kind": "users", "jobs": 2, "arrivals": "every 1 s"}, "queue": {"kind": "broker", "tries": "unlimited"},
              "worker": {"kind": "worker", "requeue_after": "10 s", "handler": [{"step": "call", "key": "business_id"}, "ack"]},
              "bank": {"kind": "payment_provider", "remembers_errors": true, "keys_kept_for": ")" +
                  keys_kept_for + R"("}},
    "links": [{"from": "shop", "to": "queue", "protocol": "amqp"}, {"from": "queue", "to": "worker", "protocol": "amqp"},
              {"from": "worker", "to": "bank", "protocol": "http1"}],
    "goals": {"duplicates": "none", "lost_writes": "none"}})");
}

SearchOptions failures_only() {
  SearchOptions options;
  options.most_faults = 1;
  options.kinds = {find_fault_kind("fail")};
  return options;
}

struct Stopped {
  JudgedSearch judged;
  std::uint64_t polls = 0;
};

Stopped stop_at_poll(const Variant& variant, std::uint32_t faults, std::uint64_t poll) {
  Stopped stopped;
  SearchOptions options = usual_search(faults);
  options.stop = [&] { return ++stopped.polls >= poll; };
  stopped.judged = judge_search(variant, options);
  return stopped;
}

// Each loop that is under way may poll once more on its way out.
constexpr std::uint64_t kMostPollsAfterStop = 20;

// Stops the search at polls that are spread over all its phases.
void check_stops_everywhere(const Variant& variant, std::uint32_t faults) {
  const Stopped whole = stop_at_poll(variant, faults, UINT64_MAX);
  REQUIRE(conclusion_of(whole.judged) == Conclusion::pass);
  REQUIRE(!whole.judged.margins.empty());
  // The steps are small at both ends, where the short phases are.
  for (std::uint64_t poll = 1; poll <= whole.polls;
       poll += 1 + std::min({poll / 2, (whole.polls - poll) / 2, whole.polls / 16})) {
    INFO("stopped at poll " << poll << " of " << whole.polls);
    const Stopped stopped = stop_at_poll(variant, faults, poll);
    CHECK(conclusion_of(stopped.judged) == Conclusion::incomplete);
    CHECK(stopped.judged.margins.empty());
    CHECK(stopped.polls <= poll + kMostPollsAfterStop);
  }
}

}  // namespace

TEST_CASE("a loop that ends when the provider forgets its key gets the verdict of a plain run") {
  for (const char* lifetime : {"1 min", "1 h", "1 d"}) {
    INFO("keys kept for " << lifetime);
    const Variant variant = looping_until(lifetime);
    std::uint64_t failed_runs = 0;
    for (const Probe& probe : probes_at(variant.board, failures_only(), first_jobs(variant.board, 2))) {
      const bool passes = passes_with(variant, {probe.fault});
      CHECK(judge_schedule(variant.board, variant.goals, failures_only(), {probe.fault}) == (passes ? 0 : 1));
      failed_runs += passes ? 0 : 1;
    }
    // Each job is charged again if the provider fails after its first charge.
    CHECK(failed_runs == 2);
    const SearchResult found = search(variant.board, variant.goals, failures_only());
    CHECK(found.exhausted);
    CHECK(found.depths.at(1).broken == failed_runs);
    REQUIRE(found.breaks.size() == 1);
    CHECK(variant.goals.front().measure->name == "duplicates");
    CHECK(found.breaks.front().bit == 1);
  }
}

TEST_CASE("a loop on a key that is never forgotten has no duplicate and no end") {
  const Variant variant = looping_until("for ever");
  std::string violated;
  for (const Break& each : search(variant.board, variant.goals, failures_only()).breaks)
    violated.append(variant.goals.at(static_cast<std::size_t>(std::countr_zero(each.bit))).measure->name)
        .append(";");
  CHECK(violated == "applied;settled;");
}

// A poll stands for at most a few thousand events, so polls measure work without a clock.
TEST_CASE("a provider that replays errors for a day does not make a search simulate that day") {
  const Variant variant = searched(finding("search/slow-search-remembered-error"));
  const auto polls_of = [](const Variant& each) {
    std::uint64_t polls = 0;
    SearchOptions options = failures_only();
    options.stop = [&polls] { return ++polls == 0; };
    CHECK(search(each.board, each.goals, options).exhausted);
    return polls;
  };
  const Variant forgetful = searched(patched(finding("search/slow-search-remembered-error"),
                                             R"({"board": {"bank": {"remembers_errors": false}}})"));
  CHECK(polls_of(variant) <= polls_of(forgetful) + 100);
}

TEST_CASE("a request to stop ends every phase of a search, and the search does not pass", "[large]") {
  const std::string inbox =
      patched(finding("search/gate-record-kept-a-minute"), R"({"board": {"shop": {"jobs": 4},
    "queue": {"product": null, "tries": 20, "dead_letter_queue": true}, "db": {"record_kept_for": "1 h"}}})");
  SECTION("with episodes and pairs") { check_stops_everywhere(searched(inbox), 2); }
  SECTION("with races and added jobs") {
    check_stops_everywhere(
        searched(patched(inbox, R"({"board": {"shop": {"jobs": 1}, "worker": {"workers": 2, "batch": 2}}})")),
        1);
  }
}

TEST_CASE("a request to stop ends a search in a loop whose state keeps growing", "[large]") {
  const Variant variant = searched(finding("search/budget-outbox-and-stripe"));
  for (const std::uint64_t poll : {1U, 10U, 30U, 100U}) {
    INFO("stopped at poll " << poll);
    const Stopped stopped = stop_at_poll(variant, 1, poll);
    CHECK(!stopped.judged.result.exhausted);
    CHECK(stopped.polls >= poll);
    CHECK(stopped.polls <= poll + kMostPollsAfterStop);
  }
}

}  // namespace ackboard::testing::search_long_runs_test
