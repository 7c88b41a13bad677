// A search that shares work between runs, against one that simulates each schedule from its start.
// episodes_test.cpp compares the races of boards whose jobs are all alike.
#include <algorithm>

#include "sim/search/races.hpp"
#include "tests/sim/search/search_text.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/drafts.hpp"
#include "tests/support/goals_without_faults.hpp"
#include "tests/support/random_boards.hpp"
#include "tests/support/searches.hpp"
#include "tests/support/this_build.hpp"
#include "verdict/search/chosen_jobs.hpp"

namespace ackboard::testing::shared_runs_test {
namespace {

// Lists each race with its result and its last state. `forks` counts those that did not run from the start.
std::string text_of_races(const Board& board, const std::vector<Goal>& goals, const SearchOptions& options,
                          std::uint64_t& forks) {
  RunJudge judge(board, goals, options);
  Races races(board, options, nullptr);
  std::string text;
  const auto add = [&](const Schedule& race, Fork fork) {
    forks += fork.at > kStart ? 1U : 0U;
    text += text_of_breaks({{judge.judge(race, {.fork = fork}).value(), race, {}}});
    text += std::to_string(judge.simulation().state_hash().low) + '\n';
    return true;
  };
  for (const Probe& probe : probes_at(board, options, first_jobs(board, 1))) races.for_each_race(probe, add);
  races.for_each_race_of_jobs(add);
  return text + judge.fault();
}

void compare_second_faults(const Board& board, const SearchOptions& options) {
  const JobId last{board.jobs - 1};
  std::vector<Probe> firsts = probes_at(board, options, {last});
  std::erase_if(firsts, [](const Probe& probe) { return !probe.is_searched; });
  const auto is_same = [](const Probe& one, const Probe& other) {
    return one.fault == other.fault && one.at == other.at;
  };
  Checkpoints shared;
  for (const Probe& first : firsts) {
    const Schedule before{first.fault};
    const std::vector<Probe> plain = probes_at(board, options, {last}, before);
    const std::vector<Probe> forked = probes_from(board, options, last, before, shared, firsts.front().at);
    CHECK(std::equal(plain.begin(), plain.end(), forked.begin(), forked.end(), is_same));
  }
}

// Returns the number of forked races.
std::uint64_t compare(const Board& board, const std::vector<Goal>& goals, SearchOptions options) {
  std::uint64_t forks = 0;
  const auto text = [&](bool shares) {
    options.reuses_episodes = shares;
    return text_of_races(board, goals, options, forks) +
           text_of_search(search_pairs_at_last_job(board, goals, options));
  };
  const std::string plain = text(false);
  CHECK(forks == 0);
  const std::string difference = first_difference(text(true), plain);
  INFO(difference);
  CHECK(difference.empty());
  compare_second_faults(board, options);
  return forks;
}

void compare_on_random_boards(std::uint64_t first, std::uint64_t last) {
  constexpr std::uint64_t kEventsOfSmallBoard = 300;
  SearchOptions options = usual_search(2);
  options.event_limit = 10 * kEventsOfSmallBoard;
  std::uint64_t with_forks = 0;
  for (std::uint64_t number = first; number <= last; ++number) {
    INFO("board " << number);
    BoardDraft draft = random_draft(number + number % 4 * kTopics);
    if (number % 3 != 0) draft.faults.clear();
    const Board board = must_make(draft);
    if (Simulation(board).run({.event_limit = kEventsOfSmallBoard}).ending == Ending::event_limit) continue;
    with_forks += compare(board, as_without_faults(board, options.event_limit), options) > 0 ? 1U : 0U;
  }
  CHECK(5 * with_forks > last - first);
}

}  // namespace

TEST_CASE("sharing runs changes no race and no pair on a few boards") { compare_on_random_boards(1, 5); }

TEST_CASE("sharing runs changes no race and no pair on random boards", "[large]") {
  compare_on_random_boards(6, 40);
}

TEST_CASE("sharing runs changes no race and no pair on many more boards", "[long]") {
  compare_on_random_boards(41, 40 + 300 / kOneIn);
}

TEST_CASE("sharing runs changes no race and no pair of a pipeline", "[large]") {
  const Variant variant =
      searched(patched(finding("outcomes/checkout"), R"({"board": {"shop": {"jobs": 1}}})"));
  CHECK(compare(variant.board, variant.goals, options_for(variant, usual_search(2))) > 0);
}

}  // namespace ackboard::testing::shared_runs_test
