// A search by many threads. Also a program of its own, so that CI runs it with ThreadSanitizer.
#include <atomic>
#include <string>
#include <vector>

#include "sim/search/margins.hpp"
#include "sim/search/search.hpp"
#include "sim/search/timed_pairs.hpp"
#include "sim/simulation.hpp"
#include "tests/sim/search/search_text.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/drafts.hpp"
#include "tests/support/goals_without_faults.hpp"
#include "tests/support/random_boards.hpp"

namespace ackboard::testing::search_threads_test {
namespace {

// Three payments, handled twice if an acknowledgment is lost.
Board small_board() {
  BoardDraft draft;
  draft.parts = {draft_part("users", "producer"), draft_part("broker", "broker"),
                 draft_part("payments", "payment_provider")};
  set(draft.parts[0], "jobs", std::int64_t{3});
  set(draft.parts[2], "prefetch", std::int64_t{3});
  draft.links = {draft_link("users", "broker", "amqp", 1ms), draft_link("broker", "payments", "http2", 1ms)};
  return must_make(draft);
}

SearchOptions options_with(std::uint32_t threads, std::uint32_t faults) {
  SearchOptions options;
  options.threads = threads;
  options.most_faults = faults;
  options.event_limit = kRandomBoardEvents;
  options.kinds = {find_fault_kind("lose"), find_fault_kind("crash")};
  return options;
}

std::string text_of(const SearchResult& result) { return text_of_search(result) + text_of_states(result); }

// One payment with an ID check. Enough faults use up its delivery attempts.
Board board_with_tries(std::int64_t tries) {
  BoardDraft draft = three_parts();
  set(draft.parts[0], "jobs", std::int64_t{1});
  set(draft.parts[1], "max_attempts", tries);
  set(draft.parts[2], "workers", std::int64_t{2});
  set(draft.parts[2], "record_kept_for", Duration{2h});
  set(draft.parts[2], "handler", handler_of({"begin", "record", "effect", "commit", "ack"}));
  return must_make(draft);
}

std::vector<Goal> exactly_once() {
  return {{.measure = find_measure_kind("duplicates"), .least = 0, .most = 0, .text = "none"},
          {.measure = find_measure_kind("applied"), .least = 1, .most = 1, .text = "all"}};
}

SearchOptions with_all_kinds(std::uint32_t threads) {
  SearchOptions options = options_with(threads, 2);
  options.kinds.assign(searched_fault_kinds().begin(), searched_fault_kinds().end());
  return options;
}

}  // namespace

TEST_CASE("many threads find what one finds") {
  const Board board = small_board();
  const std::vector<Goal> goals = as_without_faults(board, kRandomBoardEvents);
  const std::string alone = text_of(search(board, goals, options_with(1, 2)));
  for (const std::uint32_t threads : {2U, 3U, 8U}) {
    CHECK(text_of(search(board, goals, options_with(threads, 2))) == alone);
  }
}

TEST_CASE("many threads find on random boards what one finds") {
  for (std::uint64_t number = 1; number <= 30; ++number) {
    INFO("board " << number);
    const BoardDraft draft = random_draft(number);
    const Board board = must_make(draft);
    const std::vector<Goal> goals = as_without_faults(board, kRandomBoardEvents);
    CHECK(text_of(search(board, goals, options_with(3, 1))) ==
          text_of(search(board, goals, options_with(1, 1))));
  }
}

TEST_CASE("many threads find the timings and share the episodes that one finds") {
  BoardDraft draft = three_parts();
  set(draft.parts[0], "jobs", std::int64_t{5});
  set(draft.parts[0], "arrivals", Arrivals{.shape = Arrivals::Shape::every, .gap = 1s, .times = {}});
  set(draft.parts[2], "workers", std::int64_t{2});
  set(draft.parts[2], "handler", handler_of({"check", "effect", "record", "ack"}));
  const Board board = must_make(draft);
  const std::vector<Goal> goals{
      {.measure = find_measure_kind("duplicates"), .least = 0, .most = 0, .text = "none"}};
  const auto search_on = [&](std::uint32_t threads) {
    SearchOptions options = options_with(threads, 2);
    options.kinds_together = options.kinds;
    options.kinds.assign(searched_fault_kinds().begin(), searched_fault_kinds().end());
    options.timings = Timings::all;
    return search(board, goals, options);
  };
  const SearchResult alone = search_on(1);
  CHECK(alone.timings.broken > 0);
  CHECK(text_of(search_on(4)) == text_of(alone));
}

TEST_CASE("many threads try the timed pairs that one tries, up to the same limit or counterexample") {
  const auto compare = [](std::int64_t tries, std::uint64_t most_events) {
    const Board board = board_with_tries(tries);
    SearchResult alone = search_timed_pairs(board, exactly_once(), with_all_kinds(1), most_events);
    for (const std::uint32_t threads : {2U, 8U}) {
      const SearchResult many =
          search_timed_pairs(board, exactly_once(), with_all_kinds(threads), most_events);
      CHECK(text_of(many) == text_of(alone));
      CHECK(many.timed_pairs.safe == alone.timed_pairs.safe);
      CHECK(many.has_more_timed_pairs == alone.has_more_timed_pairs);
    }
    return alone;
  };
  const SearchResult all = compare(20, UINT64_MAX), some = compare(20, 40'000);
  CHECK_FALSE(all.has_more_timed_pairs);
  CHECK(some.has_more_timed_pairs);
  CHECK(some.timed_pairs.safe > 0);
  CHECK(compare(2, UINT64_MAX).timed_pairs.broken > 0);
}

TEST_CASE("many threads find the margins that one finds, up to the same limit") {
  const Board board = board_with_tries(20);
  const auto margins = [&board](std::uint32_t threads, std::uint64_t most_events) {
    const SearchOptions options = with_all_kinds(threads);
    const MarginPlan plan{probes_at(board, options, first_jobs(board, 1)), 1, most_events};
    std::string text;
    for (const Margin& margin :
         find_margins(board, exactly_once(), options, plan).value_or(std::vector<Margin>{}))
      text += margin.where + std::to_string(margin.safe_up_to.count()) + text_of_breaks({margin.limit});
    return text;
  };
  CHECK(margins(1, 500) != margins(1, UINT64_MAX));
  CHECK(margins(8, 500) == margins(1, 500));
  CHECK(margins(8, UINT64_MAX) == margins(1, UINT64_MAX));
}

TEST_CASE("a search that is told to stop stops, on all threads") {
  const Board board = small_board();
  const std::vector<Goal> goals = as_without_faults(board, kRandomBoardEvents);
  SearchOptions options = options_with(4, 3);
  std::atomic<std::uint64_t> judged{0};
  options.progress = [&judged](std::uint64_t more) { judged += more; };
  options.stop = [&judged] { return judged > 1000; };
  const SearchResult result = search(board, goals, options);
  CHECK(!result.exhausted);
  CHECK(!result.endless);
  CHECK(judged > 1000);
  CHECK(judged < 10'000);
}

}  // namespace ackboard::testing::search_threads_test
