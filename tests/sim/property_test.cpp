// What must hold of every board, on thousands of random ones. The long tier goes through more.
#include <set>

#include "tests/support/catch.hpp"
#include "tests/support/properties.hpp"

namespace ackboard::property_test {
namespace {

constexpr std::uint64_t kBoards = 6000, kBoardsWithTopics = 3000, kOthers = 2000, kDesignBoards = 1000,
                        kServiceBoards = 150;

enum class Of { safe_queues, queues, chains };

// Queues may lose messages by their limits; along a chain handlers tell others.
void must_hold(Property property, Of what = Of::queues) {
  const auto try_all = [property](std::uint64_t from, std::uint64_t boards) {
    for (std::uint64_t number = from; number < from + boards; number += kOneIn) {
      const std::string wrong = broken(property, number);
      if (!wrong.empty()) FAIL(wrong);
    }
  };
  try_all(0, kBoards);
  try_all(kTopics, kBoardsWithTopics);
  try_all(kDesigns, kDesignBoards);
  if (what != Of::safe_queues) try_all(kLimits, kOthers);
  if (what != Of::chains) return;
  try_all(kChains, kOthers);
  try_all(kServices, kServiceBoards);
  for (const std::uint64_t family : {std::uint64_t{0}, kTopics, kLimits, kChains})
    try_all(kPauses + family, kOthers / 8);
}

}  // namespace

TEST_CASE("every run of a random board ends and its books balance", "[slow]") {
  must_hold(run_ends_and_books_balance, Of::chains);
}

TEST_CASE("the same seed gives the same run", "[slow]") { must_hold(same_seed_gives_same_run, Of::chains); }

TEST_CASE("a simulation that was reset runs as a fresh one", "[slow]") {
  must_hold(reset_gives_what_fresh_gives, Of::chains);
}

TEST_CASE("a copy of a run goes on as the run does", "[slow]") {
  must_hold(copy_goes_on_as_the_run, Of::chains);
}

TEST_CASE("going event by event gives what running gives", "[slow]") {
  must_hold(stepping_gives_what_running_gives, Of::chains);
}

TEST_CASE("dropping finished rows changes nothing in a run", "[slow]") {
  must_hold(dropping_rows_changes_nothing, Of::chains);
}

TEST_CASE("a finished run can drop all its requests, and its deliveries unless it can reopen them") {
  std::uint64_t finished = 0, without_deliveries = 0;
  for (std::uint64_t number = kDesigns; number < kDesigns + 200; ++number) {
    const Sample sample(number);
    Simulation simulation(sample.board);
    const State& state = simulation.state();
    if (!simulation.run(sample.options(Keep::tally)).drained_at || !state.queue.empty() ||
        state.calls.size() == 0 || sample.board.positions > 0)
      continue;
    // A request can wait forever for a claim that nothing releases. No other wait may outlast the run.
    for (const WaitingRow& row : state.waiting) {
      REQUIRE(row.call != kNone);
      const CallRow& call = state.calls[row.call];
      const Part& worker = sample.board.parts[index(sample.board.links[index(call.link)].client)];
      CHECK(sample.board.handlers_of(worker)[call.handler].steps.at(call.step).kind->name == "claim");
    }
    if (!state.waiting.empty()) continue;
    simulation.drop_finished_rows();
    CHECK(state.calls.first() == state.calls.size());
    ++finished;
    without_deliveries += state.deliveries.first() == state.deliveries.size() ? 1U : 0U;
  }
  CHECK(2 * without_deliveries > finished);
}

TEST_CASE("an idle consumer that polls has its whole prefetch free", "[slow]") {
  must_hold(
      [](const Sample& sample) -> std::string {
        Simulation simulation(sample.board);
        const Tally& tally = simulation.run(sample.options(Keep::tally));
        if (tally.ending != Ending::drained || tally.deliveries_running > 0) return {};
        for (std::size_t at = 0; at < sample.board.links.size(); ++at) {
          const LinkRow& row = simulation.state().links[at];
          if (sample.board.links[at].is_read && row.client_up && row.server_up && row.outstanding != 0)
            return sample.board.links[at].name + " counts " + std::to_string(row.outstanding) + " deliveries";
        }
        return {};
      },
      Of::chains);
}

TEST_CASE("what is kept of a run changes nothing in it", "[slow]") {
  must_hold(keeping_a_trace_changes_nothing, Of::chains);
}

TEST_CASE("a record that is committed with its effect stops every repeat and loses nothing", "[slow]") {
  must_hold(record_with_its_effect_stops_every_repeat, Of::safe_queues);
}

TEST_CASE("a claim that never expires and is never released stops every repeat", "[slow]") {
  for (std::uint64_t number = kDesigns; number < kDesigns + kDesignBoards; number += kOneIn)
    REQUIRE(broken(lasting_claim_stops_every_repeat, number).empty());
}

TEST_CASE("the random designs use every event of webhooks, claims, time limits, order, load and topics",
          "[large]") {
  std::set<std::string_view> seen;
  for (const auto& [first, count] : {std::pair(kDesigns, kDesignBoards), {kServices, kServiceBoards}}) {
    for (std::uint64_t number = first; number < first + count; ++number) {
      const Sample sample(number);
      Simulation simulation(sample.board);
      simulation.run(sample.options());
      for (const Entry& entry : simulation.trace()) seen.insert(name_of(entry.what));
    }
  }
  for (const EventKind& kind : event_kinds()) {
    INFO(kind.name);
    // The events of recovery, entities and statuses have random boards of their own, in tests/explain.
    const bool is_of_recovery = kind.what >= What::condition_met && kind.what <= What::error_ignored;
    if (kind.what >= What::send_failed && !is_of_recovery) CHECK(seen.contains(kind.name));
  }
}

TEST_CASE("all properties hold on three thousand more random designs", "[long]") {
  constexpr std::uint64_t kFirst = kDesigns + kDesignBoards;
  for (std::uint64_t number = kFirst; number < kFirst + 3000; number += kOneIn) {
    for (const Property property : all_properties()) {
      const std::string wrong = broken(property, number);
      if (!wrong.empty()) FAIL_CHECK(wrong);
    }
  }
}

TEST_CASE("another handler meets the same arrivals and the same latencies", "[slow]") {
  must_hold(handler_changes_no_arrival_and_no_latency);
}

TEST_CASE("an added fault changes no arrival and no latency", "[slow]") {
  must_hold(added_fault_changes_no_arrival_and_no_latency);
}

TEST_CASE("a fault that hits nothing changes nothing, before or behind one like it", "[slow]") {
  must_hold(idle_fault_changes_nothing);
}

TEST_CASE("the cause of an entry lies behind it and can have caused it", "[slow]") {
  must_hold(causes_lie_behind, Of::chains);
}

TEST_CASE("every measure of a random board follows from its trace", "[slow]") {
  must_hold(measures_follow_from_the_trace);
  for (std::uint64_t number = kServices; number < kServices + kServiceBoards; number += kOneIn)
    REQUIRE(broken(measures_follow_from_the_trace, number) == "");
}

}  // namespace ackboard::property_test
