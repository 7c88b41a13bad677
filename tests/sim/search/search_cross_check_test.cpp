// The search against one that runs every schedule from the start.
#include <algorithm>
#include <string>

#include "sim/simulation.hpp"
#include "tests/sim/search/search_text.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/drafts.hpp"
#include "tests/support/goals_without_faults.hpp"
#include "tests/support/plain_search.hpp"
#include "tests/support/random_designs.hpp"

namespace ackboard::testing::search_cross_check_test {
namespace {

// A random board with at most so many jobs of each of its users, and without faults of its own, or with those
// that still fit.
BoardDraft tiny_draft(std::uint64_t number, std::int64_t jobs, bool keeps_faults) {
  BoardDraft draft = random_design(number);
  for (PartDraft& part : draft.parts) {
    if (part.kind->role != Role::publisher) continue;
    for (const ParamSpec& spec : part.kind->params()) {
      Value value = spec.get(part.params);
      if (spec.name == "jobs") set(part, "jobs", std::min(jobs, std::get<std::int64_t>(value)));
      if (spec.name != "arrivals") continue;
      auto& times = std::get<Arrivals>(value).times.own();
      times.resize(std::min(times.size(), static_cast<std::size_t>(jobs)));
      spec.set(part.params, value);
    }
  }
  if (!keeps_faults || !make_board(draft)) draft.faults.clear();
  return draft;
}

SearchOptions options_for(std::uint32_t faults, std::uint32_t threads, Duration restart_after) {
  SearchOptions options;
  options.most_faults = faults;
  options.threads = threads;
  options.restart_after = restart_after;
  options.event_limit = kRandomBoardEvents;
  options.kinds.assign(searched_fault_kinds().begin(), searched_fault_kinds().end());
  options.kinds_together = {find_fault_kind("lose"), find_fault_kind("crash")};
  return options;
}

void compare(const BoardDraft& draft, std::uint32_t faults, Duration restart_after) {
  const Board board = must_make(draft);
  const std::vector<Goal> goals = as_without_faults(board, kRandomBoardEvents);
  const SearchOptions options = options_for(faults, 1, restart_after);
  const SearchResult found = search(board, goals, options);
  const PlainResult plain = search_plainly(board, goals, options);
  INFO(describe(draft));
  CHECK(found.exhausted);
  CHECK(found.fault.empty());
  CHECK(plain.each_point_once);
  if (!plain.repeats_a_commit) {
    CHECK(plain.each_set_once);
    CHECK(text_of_depths(found.depths) == text_of_depths(plain.depths));
    CHECK(text_of_breaks(found.breaks) == text_of_breaks(plain.breaks));
  }
  for (const std::uint32_t threads : {2U, 4U}) {
    const SearchResult again = search(board, goals, options_for(faults, threads, restart_after));
    CHECK(text_of_depths(again.depths) == text_of_depths(found.depths));
    CHECK(text_of_breaks(again.breaks) == text_of_breaks(found.breaks));
    CHECK(text_of_states(again) == text_of_states(found));
  }
}

// A run that never settles comes to thousands of points, and there are millions of pairs of those. The
// search polls `stop` every few thousand events of a long run, so the number of polls counts its work.
bool is_small(const BoardDraft& draft, std::uint32_t faults, Duration restart_after) {
  SearchOptions options = options_for(faults, 1, restart_after);
  std::uint64_t schedules = 0;
  options.progress = [&](std::uint64_t more) { schedules += more; };
  std::uint64_t polls = 0;
  options.stop = [&] { return ++polls > 150 || schedules > 5000; };
  return search(must_make(draft), {}, options).exhausted;
}

bool compare_if_small(const BoardDraft& draft, std::uint32_t faults, Duration restart_after) {
  if (!is_small(draft, faults, restart_after)) return false;
  compare(draft, faults, restart_after);
  return true;
}

// Returns whether at least one of the board's two searches was small enough.
bool compare_on_board(std::uint64_t number) {
  constexpr Duration kRestarts[] = {0ms, 3ms, 1s, kEndless};
  INFO("board " << number);
  Dice dice(number);
  const Duration restart_after = dice.one_of(kRestarts);
  const bool keeps_faults = dice.one_in(3);
  const bool has_singles = compare_if_small(tiny_draft(number, 3, keeps_faults), 1, restart_after);
  const bool has_pairs = compare_if_small(tiny_draft(number, 1, keeps_faults), 2, restart_after);
  return has_singles || has_pairs;
}

void compare_on_boards(std::uint64_t first, std::uint64_t last) {
  std::uint64_t tried = 0;
  std::uint64_t compared = 0;
  for (std::uint64_t number = first; number <= last; number += kOneIn) {
    ++tried;
    if (compare_on_board(number)) ++compared;
  }
  CHECK(compared * 2 > tried);
}

}  // namespace

TEST_CASE("on random boards the search finds what running every schedule from the start finds", "[slow]") {
  compare_on_boards(1, 60);
}

TEST_CASE("on many more random boards the search finds what running every schedule finds", "[long]") {
  compare_on_boards(61, 600);
}

TEST_CASE("on random designs the search finds what running every schedule from the start finds", "[slow]") {
  for (std::uint64_t number = 1; number <= 6; number += kOneIn) compare_on_board(kDesigns + number);
}

TEST_CASE("on many more random designs the search finds what running every schedule finds", "[long]") {
  compare_on_boards(kDesigns + 7, kDesigns + 125);
}

TEST_CASE("on random services the search finds what running every schedule from the start finds", "[long]") {
  std::uint64_t singles = 0, pairs = 0;
  for (std::uint64_t number = 1; number <= 60; number += kOneIn) {
    BoardDraft draft = random_design(kServices + number);
    if (number % 3 != 0) draft.faults.clear();
    singles += std::uint64_t{compare_if_small(draft, 1, 1s)};
    pairs += std::uint64_t{compare_if_small(draft, 2, 1s)};
  }
  CHECK(singles * kOneIn > 30);
  CHECK((pairs > 0 || kOneIn > 1));
}

TEST_CASE("a slow step is paired with a crash, and with nothing else") {
  BoardDraft draft = three_parts();
  set(draft.parts[0], "jobs", std::int64_t{2});
  compare(draft, 2, 1s);
  const SearchResult found = search(must_make(draft), {}, options_for(2, 1, 1s));
  std::uint64_t pairs = 0;
  for (const auto& [faults, count] : found.depths.at(2).places) {
    const auto [other, slow] = std::minmax(faults.front(), faults.back());
    if (slow.kind != "slow") continue;
    CHECK(other.kind.starts_with("crash"));
    pairs += count.safe + count.broken;
  }
  CHECK(pairs > 0);
}

TEST_CASE("three faults at a time are found too", "[slow]") {
  for (std::uint64_t number = 1; number <= 20; ++number) {
    INFO("board " << number);
    BoardDraft draft = tiny_draft(number, 1, false);
    if (draft.parts.size() <= 3) compare(draft, 3, 3ms);
  }
}

}  // namespace ackboard::testing::search_cross_check_test
