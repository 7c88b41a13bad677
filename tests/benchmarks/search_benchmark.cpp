// The search of the mini board: an item is a schedule.
//
// All single faults and pairs must take less than 100 ms on one core, 400,000 schedules a second; two threads
// must be 1.6 times as fast. Three faults at a time show how it scales when there is more to do.
#include <benchmark/benchmark.h>

#include <cstdlib>
#include <fstream>
#include <iterator>
#include <string>

#include "io/counterexample/counterexample.hpp"
#include "io/scenario/scenario.hpp"
#include "verdict/search_verdict.hpp"

namespace {

using namespace ackboard;

Variant read_variant(const std::string& file, const std::string& name, ReadOptions options = {}) {
  std::ifstream input(std::string(ACKBOARD_SOURCE_DIR) + "/scenarios/" + file);
  const std::string text{std::istreambuf_iterator<char>(input), {}};
  options.variants = {name};
  auto result = read_scenario(text, options);
  if (!result) std::abort();
  Variant variant = result->variants.front();
  remove_faults(variant);
  return variant;
}

// Arguments: the most faults, threads.
void search_again(benchmark::State& state, const std::string& name) {
  const Variant variant = read_variant("mini-board.json", name);
  SearchOptions options;
  options.kinds = {find_fault_kind("lose"), find_fault_kind("crash")};
  options.most_faults = static_cast<std::uint32_t>(state.range(0));
  options.threads = static_cast<std::uint32_t>(state.range(1));
  std::int64_t schedules = 0;
  for (auto _ : state) {
    const SearchResult result = search(variant.board, variant.goals, options);
    if (!result.exhausted) state.SkipWithError("the search did not come to its end");
    for (const SearchDepth& depth : result.depths) schedules += static_cast<std::int64_t>(depth.schedules);
  }
  state.SetItemsProcessed(schedules);
}

void search_every_delivery(benchmark::State& state) { search_again(state, "every-delivery"); }
void search_id_check(benchmark::State& state) { search_again(state, "id-check"); }

// The default search with races and margins, on one thread. Arguments: the most faults, jobs.
//
// From 200 to 2,000 jobs, single faults may cost at most 12 times as much. From 20 to 200 jobs, pairs may
// cost at most 30 times as much.
void search_rabbitmq(benchmark::State& state) {
  const Variant variant = read_variant("designs/rabbitmq-postgres-card.json", "payment-id",
                                       {.set = {{"board.shop.jobs", std::to_string(state.range(1))}}});
  SearchOptions options;
  options.kinds.assign(searched_fault_kinds().begin(), searched_fault_kinds().end());
  options.kinds_together = {find_fault_kind("lose"), find_fault_kind("crash")};
  options.most_faults = static_cast<std::uint32_t>(state.range(0));
  for (auto _ : state) {
    if (conclusion_of(judge_search(variant, options)) != Conclusion::pass)
      state.SkipWithError("the search did not pass");
  }
}
BENCHMARK(search_rabbitmq)
    ->ArgNames({"faults", "jobs"})
    ->Unit(benchmark::kMillisecond)
    ->Args({1, 200})
    ->Args({1, 2000})
    ->Args({2, 20})
    ->Args({2, 200});

constexpr auto add_sizes = [](auto* benchmark) {  // Google Benchmark has renamed the parameter's type
  benchmark->ArgNames({"faults", "threads"})->Unit(benchmark::kMillisecond)->UseRealTime();
  for (const std::int64_t threads : {1, 2}) benchmark->Args({1, threads})->Args({2, threads});
};

BENCHMARK(search_every_delivery)->Apply(add_sizes);
BENCHMARK(search_id_check)->Apply(add_sizes)->Args({3, 1})->Args({3, 2});

}  // namespace
