// The player shows and replays what a search finds in races and other timings.
#include <algorithm>
#include <string>

#include "gui/logic/part_counts.hpp"
#include "gui/logic/search_words.hpp"
#include "gui/logic/voice.hpp"
#include "tests/explain/event_sample.hpp"
#include "tests/gui/driver.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/inbox_scenario.hpp"

namespace ackboard::testing::search_view_test {
namespace {

FinishedSearch& search_in(Driver& driver, const InboxScenario& scenario) {
  driver.player.open_text(scenario.text(), "inbox.json");
  driver.frames(2);
  REQUIRE(driver.player.session.is_open());
  driver.letter('F');
  driver.wait_for_search();
  driver.frames(2);
  REQUIRE(driver.player.found);
  return *driver.player.found;
}

bool passes_its_run(Driver& driver) { return driver.player.session.board(0).playback.report().met; }

BoardRun run_of(const InboxScenario& scenario) {
  const auto read = read_scenario(scenario.text(), {});
  REQUIRE(read);
  return {read->variants.front(), 1};
}

EntryId first_entry(const BoardRun& run, What what) {
  const std::span<const Entry> trace = run.playback.trace();
  const auto found =
      std::find_if(trace.begin(), trace.end(), [what](const Entry& entry) { return entry.what == what; });
  REQUIRE(found != trace.end());
  return EntryId{static_cast<std::uint32_t>(found - trace.begin() + 1)};
}

std::string headline_at(const BoardRun& run, What what) {
  const Film film(run);
  const Saying nothing;
  return Voice(run, film).at(film.beat_of(first_entry(run, what)).from, nothing).headline;
}

}  // namespace

TEST_CASE("a pass shows its margins, and the fault just beyond each of them replays", "[player]") {
  Driver driver;
  FinishedSearch& found = search_in(driver, {});
  CHECK(driver.sees("holds"));
  CHECK(driver.sees("margin"));
  CHECK(star_summary(found.result) == "36 faults tried, no harm");
  int replayed = 0;
  for (const ExplainedMargin& margin : found.margins) {
    if (margin.limit.faults.empty()) continue;
    INFO(margin_sentence(margin));
    found.result.breaks = {margin.limit};
    driver.player.load_counterexample(0);
    CHECK_FALSE(passes_its_run(driver));
    driver.player.undo();
    CHECK(passes_its_run(driver));
    ++replayed;
  }
  CHECK(replayed >= 4);
}

TEST_CASE("a failure that only a timing shows is counted as such, and loads", "[player]") {
  Driver driver;
  const InboxScenario forgetful{.keys_kept_for = "1 min"};
  const FinishedSearch& found = search_in(driver, forgetful);
  CHECK(failure_summary(found.result).starts_with("A single fault violates a goal in "));
  CHECK(star_summary(found.result).starts_with("A fault violates a goal if its timing is unlucky."));
  CHECK_FALSE(driver.sees("holds"));
  driver.click("load break 1");
  CHECK_FALSE(passes_its_run(driver));
}

TEST_CASE("a counterexample with a freeze and a redrive loads as one step", "[player]") {
  Driver driver;
  FinishedSearch& found = search_in(driver, {.queue = R"("dead_letter_queue": true,)"});
  found.result.breaks = {{1,
                          {fault_at_moment(Signal::freeze, 2, kStart + 5ms, 1s),
                           fault_at_moment(Signal::dead_letters_back, 1, kStart + 2s, 0s)},
                          {},
                          true}};
  driver.player.load_counterexample(0);
  Session& session = driver.player.session;
  REQUIRE(session.problems().empty());
  CHECK(session.board(0).playback.board().faults.size() == 2);
  const std::size_t frozen =
      session.board(0).playback.position_of(first_entry(session.board(0), What::frozen));
  const std::size_t thawed =
      session.board(0).playback.position_of(first_entry(session.board(0), What::thawed));
  CHECK(part_counts(session.board(0), frozen)[2].is_frozen);
  CHECK_FALSE(part_counts(session.board(0), thawed)[2].is_frozen);
  driver.player.undo();
  CHECK(session.board(0).playback.board().faults.empty());
}

TEST_CASE("a counterexample that needs more jobs is not loaded into the smaller board", "[player]") {
  Driver driver;
  const InboxScenario two_workers{.worker = R"("workers": 2,)", .goals = R"("order_kept": true,)"};
  const FinishedSearch& found = search_in(driver, two_workers);
  CHECK(conclusion_of(found) == Conclusion::fail);
  CHECK(driver.sees("needs more jobs"));
  CHECK_FALSE(driver.sees("load break 1"));
  driver.player.load_counterexample(0);
  CHECK_FALSE(driver.player.session.edits().can_undo());
}

TEST_CASE("the star's verdict does not call an endless search harmless", "[player][stage]") {
  SearchResult result;
  result.depths.resize(2);
  result.depths[1].schedules = 7;
  result.endless = true;
  CHECK(star_summary(result) == "One run never ends, so not every fault could be tried.");
}

TEST_CASE("the stage tells a freeze, a pause and a delayed return", "[player][stage]") {
  CHECK(headline_at(
            run_of(
                {.file = R"("faults": [{"kind": "freeze", "part": "worker", "at": "5 ms", "for": "1 s"}],)"}),
            What::frozen) == "The worker freezes.");
  CHECK(
      headline_at(
          run_of(
              {.file =
                   R"("faults": [{"kind": "slow", "part": "worker", "before": "commit", "by": "1 s", "job": 1}],)"}),
          What::slowed) == "The worker pauses at payment 1.");
  // In a real run, the line about the failure may still be on the screen when the delay ends.
  const BoardRun returned(one_job_variant(), 1);
  const EntryId ended = plant_event(returned.playback.trace(), What::lease_ended);
  const_cast<Entry&>(returned.playback.entry(ended)).detail = 1;
  CHECK(headline_at(returned, What::lease_ended) == "Payment 1 has waited long enough.");
}

}  // namespace ackboard::testing::search_view_test
