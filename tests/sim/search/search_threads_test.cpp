// A search by many threads. Also a program of its own, so that CI runs it with ThreadSanitizer.
#include <atomic>
#include <string>
#include <vector>

#include "sim/search/search.hpp"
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
  draft.parts = {draft_part("users", "users"), draft_part("broker", "broker"),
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
