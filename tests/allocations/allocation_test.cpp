// Nothing is allocated once a run or a search is warmed up, and variants share what they do not change. A
// program of its own, because it counts every call of operator new.
#include <atomic>
#include <cstdlib>
#include <fstream>
#include <iterator>
#include <new>
#include <string>

#include "io/counterexample/counterexample.hpp"
#include "io/scenario/scenario.hpp"
#include "sim/search/explorer.hpp"
#include "tests/support/catch.hpp"

namespace {

std::atomic<std::uint64_t> allocations{0}, allocated_bytes{0};

void* counted(std::size_t bytes, std::size_t alignment) {
  ++allocations;
  allocated_bytes += bytes;
  void* const memory = alignment <= alignof(std::max_align_t)
                           ? std::malloc(bytes)
                           : std::aligned_alloc(alignment, (bytes + alignment - 1) / alignment * alignment);
  if (memory == nullptr) throw std::bad_alloc();
  return memory;
}

}  // namespace

void* operator new(std::size_t bytes) { return counted(bytes, 0); }
void* operator new[](std::size_t bytes) { return counted(bytes, 0); }
void* operator new(std::size_t bytes, std::align_val_t alignment) {
  return counted(bytes, static_cast<std::size_t>(alignment));
}
void* operator new[](std::size_t bytes, std::align_val_t alignment) {
  return counted(bytes, static_cast<std::size_t>(alignment));
}
void operator delete(void* memory) noexcept { std::free(memory); }
void operator delete[](void* memory) noexcept { std::free(memory); }
void operator delete(void* memory, std::size_t) noexcept { std::free(memory); }
void operator delete[](void* memory, std::size_t) noexcept { std::free(memory); }
void operator delete(void* memory, std::align_val_t) noexcept { std::free(memory); }
void operator delete[](void* memory, std::align_val_t) noexcept { std::free(memory); }
void operator delete(void* memory, std::size_t, std::align_val_t) noexcept { std::free(memory); }
void operator delete[](void* memory, std::size_t, std::align_val_t) noexcept { std::free(memory); }

using namespace ackboard;

namespace {

Variant variant_of(const std::string& file, const std::string& name) {
  std::ifstream input(std::string(ACKBOARD_SOURCE_DIR) + "/scenarios/" + file);
  const std::string text{std::istreambuf_iterator<char>(input), {}};
  ReadOptions options;
  options.variants = {name};
  auto result = read_scenario(text, options);
  REQUIRE(result);
  return result->variants.front();
}

template <class Act>
std::uint64_t allocations_of(Act act) {
  const std::uint64_t before = allocations;
  act();
  return allocations - before;
}

SearchOptions all_kinds() {
  SearchOptions options;
  options.kinds = {find_fault_kind("lose"), find_fault_kind("crash")};
  return options;
}

}  // namespace

TEST_CASE("the count counts") {
  CHECK(allocations_of([] { delete new int(1); }) == 1);
}

TEST_CASE("a run of the big board allocates nothing once it has run before") {
  for (const std::string name : {"every-delivery", "id-check"}) {
    const Variant variant = variant_of("idempotent-consumer.json", name);
    Simulation simulation(variant.board);
    CHECK(allocations_of([&] { simulation.run({}); }) > 0);
    CHECK(allocations_of([&] { simulation.run({}); }) == 0);
    CHECK(allocations_of([&] { simulation.run({.keep = Keep::fingerprint}); }) == 0);
    CHECK(allocations_of([&] { simulation.run({.seed = 7}); }) == 0);
  }
}

TEST_CASE("a search allocates nothing for a schedule once its thread has run one") {
  for (const std::string name : {"every-delivery", "id-check"}) {
    Variant variant = variant_of("mini-board.json", name);
    remove_faults(variant);
    const SearchOptions options = all_kinds();
    Explorer explorer(variant.board, variant.goals, options);
    StateTable known;
    std::uint64_t schedules = 0;
    const auto judge_singles = [&](bool goes_on) {
      known.clear();
      explorer.for_each_child({{}}, goes_on, known, [&](const Explorer::Child&) { ++schedules; });
    };
    judge_singles(true);
    CHECK(schedules > 100);
    CHECK(allocations_of([&] { judge_singles(true); }) == 0);
    CHECK(allocations_of([&] { judge_singles(false); }) == 0);
  }
}

TEST_CASE("what a search allocates grows with the schedules that it forks, not with those that it runs") {
  Variant variant = variant_of("mini-board.json", "id-check");
  remove_faults(variant);
  SearchOptions options = all_kinds();
  std::uint64_t singles = 0, all = 0;
  const std::uint64_t allocated = allocations_of([&] {
    const SearchResult result = search(variant.board, variant.goals, options);
    singles = result.depths.at(1).schedules;
    all = result.depths.at(2).schedules;
  });
  INFO(allocated << " allocations, " << singles << " single faults, " << all << " pairs");
  CHECK(allocated < 40 * singles + 2000);
  CHECK(allocated < all);
}

// All that is ever allocated, so that it bounds the peak too.
TEST_CASE("a variant takes no memory for the long lists that it does not change") {
  const auto bytes_for = [](std::size_t moments, const std::string& change) {
    std::string text = R"({"version": 1, "name": "many", "board": {
        "shop": {"kind": "users", "arrivals": ["0 s")";
    for (std::size_t at = 1; at < moments; ++at) text += R"(, "1 s")";
    text += R"(]}, "queue": {"kind": "broker"}, "bank": {"kind": "payment_provider"}},
        "links": [{"from": "shop", "to": "queue", "protocol": "amqp"},
                  {"from": "queue", "to": "bank", "protocol": "http2"}], "variants": {"0": {})";
    for (int at = 1; at < 1000; ++at) text += ", \"" + std::to_string(at) + "\": {" + change + "}";
    text += "}}";
    const std::uint64_t before = allocated_bytes;
    const auto result = read_scenario(text, {});
    REQUIRE(result);
    CHECK(result->variants.size() == 1000);
    return allocated_bytes - before;
  };
  for (const std::string change :
       {"", R"("board": {"bank": {"workers": 2}})", R"("board": {"shop": {"publishes": 1}})"}) {
    const std::uint64_t few = bytes_for(10, change), many = bytes_for(6000, change);
    INFO(change << ": " << few << " and " << many << " bytes");
    CHECK(few < 30'000'000);
    CHECK(many < few + 10'000'000);  // the list itself, read once, is 6,000 nodes; 1,000 copies were 700 MB
  }
}
