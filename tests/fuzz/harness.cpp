#include "tests/fuzz/harness.hpp"

#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <utility>

#include "sim/simulation.hpp"
#include "tests/support/trace_measures.hpp"

namespace ackboard {
namespace {

constexpr std::uint64_t kMostEvents = 5000;

bool shows_input = false;
std::string noted;

// Its end is that of the process.
struct Shares {
  std::uint64_t valid = 0, all = 0;
  ~Shares() {
    std::cerr << valid << " of " << all << " inputs were valid boards\n";
    const bool few = all >= 1000 && valid < all / 2;
    if (few) std::cerr << "Fewer than half: the dealer no longer knows what a right board is.\n";
    if (few) std::_Exit(1);
  }
} shares;

}  // namespace

void count_input(bool is_valid) {
  ++shares.all;
  if (is_valid) ++shares.valid;
}

void note_input(std::string text) {
  noted = std::move(text);
  if (shows_input) std::cerr << noted << std::endl;
}

void note_problems(const std::vector<Problem>& problems) {
  if (!shows_input) return;
  for (const Problem& problem : problems) std::cerr << problem.path << ": " << problem.message << std::endl;
}

void fail(const std::string& sentence) {
  std::cerr << (shows_input ? "" : noted) << '\n' << sentence << std::endl;
  std::abort();
}

bool is_small(const Board& board) { return board.jobs <= 100 && board.workers <= 5000; }

void check_runs(const Scenario& scenario) {
  for (const Variant& variant : scenario.variants) {
    if (!is_small(variant.board)) continue;
    const RunOptions options{.seed = scenario.seed, .keep = Keep::trace, .event_limit = kMostEvents};
    Simulation first(variant.board), second(variant.board);
    const Tally& tally = first.run(options);
    if (!tally.fault.empty()) fail(variant.name + ": the books do not balance: " + tally.fault);
    const std::string wrong = wrong_measures(first.trace(), variant.board, tally);
    if (!wrong.empty()) fail(variant.name + ": measures do not follow from the trace: " + wrong);
    second.run(options);
    const bool same = first.fingerprint() == second.fingerprint() && first.unseed() == second.unseed();
    if (!same) fail(variant.name + ": the second run is another one");
  }
}

}  // namespace ackboard

// A file among the arguments is one input to be run again; a folder is a corpus.
extern "C" int LLVMFuzzerInitialize(int* count, char*** arguments) {
  for (int at = 1; at < *count; ++at) {
    if (std::filesystem::is_regular_file((*arguments)[at])) ackboard::shows_input = true;
  }
  return 0;
}
