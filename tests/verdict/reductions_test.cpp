// Each reduction of the search finds what the search finds without it.
#include <string>
#include <vector>

#include "sim/search/footprints.hpp"
#include "sim/search/timed_pairs.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/searches.hpp"
#include "tests/support/source_files.hpp"
#include "tests/verdict/mutants.hpp"
#include "verdict/search/chosen_jobs.hpp"
#include "verdict/search/recovery.hpp"
#include "verdict/search/rejoining.hpp"

namespace ackboard::testing::reductions_test {
namespace {

// The design, and every n-th of its mutants that the reader accepts.
std::vector<Variant> with_mutants(const std::string& text, const std::string& name, std::size_t every) {
  std::vector<Variant> all{searched(text, name)};
  const std::vector<Mutant> mutants = mutants_of(all.front());
  for (std::size_t at = 0; at < mutants.size(); at += every) {
    if (read_scenario(mutants[at].scenario, {})) all.push_back(searched(mutants[at].scenario));
  }
  return all;
}

std::string checkout_with(int jobs) {
  return patched(finding("outcomes/checkout"),
                 R"({"board": {"shop": {"jobs": )" + std::to_string(jobs) + "}}}");
}

MissedGoals violated_in(const SearchResult& result) {
  MissedGoals goals = 0;
  for (const Break& found : result.breaks) goals |= found.bit;
  return goals;
}

// Two services in a row. With two attempts at a queue, only a pair of faults loses the job there.
std::string pipeline(int first_attempts, int second_attempts) {
  return R"({"version": 1, "name": "pipeline", "search": {"assume": {"pause": "5 s"}}, "board": {"app": {"kind": "producer", "jobs": 1},
    "a": {"kind": "broker", "product": "sqs-standard", "max_attempts": )" +
         std::to_string(first_attempts) + R"(},
    "b": {"kind": "broker", "product": "sqs-standard", "max_attempts": )" +
         std::to_string(second_attempts) + R"(},
    "one": {"kind": "worker", "handler": "outbox"}, "db": {"kind": "database"}, "relay": {"kind": "relay"},
    "two": {"kind": "worker", "handler": "id_check"}},
    "links": [{"from": "app", "to": "a", "protocol": "sqs"}, {"from": "a", "to": "one", "protocol": "sqs"},
              {"from": "one", "to": "db", "protocol": "sql"}, {"from": "relay", "to": "db", "protocol": "sql"},
              {"from": "relay", "to": "b", "protocol": "sqs"}, {"from": "b", "to": "two", "protocol": "sqs"}],
    "goals": {"duplicates": "none", "lost_writes": "none"}})";
}

// Calls search(options) with and without a reduction, and returns how many schedules the reduction saved.
template <class Search>
std::int64_t saved_by(bool SearchOptions::*flag, const Variant& variant, const Search& search) {
  INFO(document_text(variant.document));
  SearchOptions options = options_for(variant, usual_search(1));
  options.event_limit = 30'000;
  const SearchResult reduced = search(options);
  options.*flag = !(options.*flag);
  const SearchResult whole = search(options);
  CHECK(violated_in(reduced) == violated_in(whole));
  return static_cast<std::int64_t>(whole.timings.all() + whole.timed_pairs.all()) -
         static_cast<std::int64_t>(reduced.timings.all() + reduced.timed_pairs.all());
}

}  // namespace

TEST_CASE("timed pairs whose footprints do not meet hide no violation", "[reductions][large]") {
  std::vector<Variant> variants = with_mutants(pipeline(5, 5), "", 3);
  variants.insert(variants.end(), {searched(pipeline(2, 5)), searched(pipeline(5, 2))});
  std::int64_t saved = 0;
  std::uint64_t broken_pairs = 0;
  for (const Variant& variant : variants)
    saved += saved_by(&SearchOptions::uses_conflicts, variant, [&](const SearchOptions& options) {
      SearchResult result = search_timed_pairs(variant.board, variant.goals, options, 1'000'000'000);
      broken_pairs += result.timed_pairs.broken;
      return result;
    });
  CHECK(saved > 0);
  CHECK(broken_pairs >= 4);
}

TEST_CASE("a delay upstream of a handler meets a fault at that handler's rival", "[reductions]") {
  const auto meet = [](const std::string& step) {
    std::string text = pipeline(5, 5);
    text.insert(text.find(R"({"from")"), R"({"from": "a", "to": "three", "protocol": "sqs", "queue": "other"},
      {"from": "three", "to": "orders", "protocol": "sql"}, {"from": "two", "to": "orders", "protocol": "sql"},)");
    const Board board = searched(patched(text, R"({"board": {"orders": {"kind": "database"},
      "two": {"handler": [{"step": "status", "from": "new", "becomes": "paid"}, "ack"]},
      "three": {"kind": "worker", "handler": [)" + step +
                                                   R"(, "ack"]}}})"))
                            .board;
    const Footprints footprints(board, {});
    const auto of_freeze = [&](const char* part) {
      const Injection fault =
          fault_at_moment(Signal::freeze, index(board.find_part(part).value_or(PartId{})), kStart + 1ms, 1ms);
      Simulation run(board);
      run.reset({});
      run.inject({&fault, 1});
      run.step(UINT64_MAX);
      return footprints.of(fault, run);
    };
    return (of_freeze("one") & of_freeze("three")) != 0;
  };
  CHECK(meet(R"({"step": "status", "from": "new", "becomes": "closed"})"));
  CHECK_FALSE(meet(R"({"step": "effect", "name": "audit"})"));
}

TEST_CASE("races of handlers that do not conflict hide no violation", "[reductions][large]") {
  std::int64_t saved = 0;
  for (const Variant& variant : with_mutants(checkout_with(1), "correct", 12))
    saved += saved_by(&SearchOptions::uses_conflicts, variant, [&](const SearchOptions& options) {
      return search(variant.board, variant.goals, options);
    });
  CHECK(saved > 0);
}

TEST_CASE("racing each meeting of two handlers once hides no violation", "[reductions][large]") {
  const std::string renewal = patched(file_text(source_path("scenarios/designs/renewal.json")),
                                      R"({"search": {"assume": {"pause": "5 min"}}})");
  std::int64_t saved = 0;
  std::vector<Variant> variants = with_mutants(renewal, "guarded", 2);
  for (const char* name : {"checked", "unchecked"})
    variants.push_back(searched(patched(finding("model/last-retry-races-the-deadline"),
                                        R"({"board": {"dunning": {"every": "6 h"}}})"),
                                name));
  for (const Variant& variant : variants)
    saved += saved_by(&SearchOptions::tries_all_timings, variant, [&](const SearchOptions& options) {
      return search_recovery(variant.board, variant.goals, options, failing_steps_of(variant));
    });
  CHECK(saved > 0);
}

TEST_CASE("a run that ends when it has joined a safe one has the result of the whole run",
          "[reductions][large]") {
  std::size_t rejoined = 0, violations = 0;
  for (const Variant& variant :
       with_mutants(patched(checkout_with(130), R"({"board": {"shop": {"arrivals": "poisson 1/s"}}})"),
                    "correct", 5)) {
    SearchOptions options = options_for(variant, usual_search(1));
    options.event_limit = 50'000;
    RunJudge judge(variant.board, variant.goals, options);
    if (judge.judge({}) != MissedGoals{0}) continue;
    Rejoining rejoining(variant.board, variant.goals, options);
    for (const Probe& probe : probes_during(variant.board, options, JobId{0})) {
      if (!probe.is_searched) continue;
      const std::optional<MissedGoals> whole = judge.judge({&probe.fault, 1}, {.last_hits_at = probe.at});
      const Time end = judge.simulation().now();
      CHECK(rejoining.judge(judge, probe) == whole);
      rejoined += std::size_t{judge.simulation().now() < end};
      violations += std::size_t{whole != MissedGoals{0}};
    }
  }
  CHECK(rejoined > 100);
  CHECK(violations > 0);
}

}  // namespace ackboard::testing::reductions_test
