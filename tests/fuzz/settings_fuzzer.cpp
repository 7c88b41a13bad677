// `--set` changes a scenario as if its text had been changed.
#include "io/document/document.hpp"
#include "io/scenario/scenario.hpp"
#include "sim/simulation.hpp"
#include "tests/fuzz/dealer.hpp"
#include "tests/fuzz/harness.hpp"

using namespace ackboard;

namespace {

std::uint64_t fingerprint_of(const Scenario& scenario) {
  const Board& board = scenario.variants.front().board;
  if (!is_small(board)) return 0;
  Simulation simulation(board);
  simulation.run({.seed = scenario.seed, .keep = Keep::fingerprint, .event_limit = 1000});
  return simulation.fingerprint();
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  Dealer dealer(data, size);
  BoardDraft draft = dealer.board();
  const std::string text = document_text(document_of(draft));
  ReadOptions options;
  for (std::size_t settings = 1 + dealer.below(4); settings > 0; --settings) {
    auto setting = dealer.change(draft);
    if (!setting.first.empty()) options.set.push_back(std::move(setting));
  }
  const bool has_junk = dealer.rarely(8);
  if (has_junk && !options.set.empty()) {
    std::string& spoiled = dealer.one_in(2) ? options.set.back().first : options.set.back().second;
    spoiled.insert(dealer.below(spoiled.size() + 1), dealer.junk());
  }
  std::string told = text;
  for (const auto& [path, value] : options.set) told += "--set '" + path + '=' + value + "'\n";
  note_input(told);

  const auto read = read_scenario(text, options);
  note_problems(read.error_or({}));
  count_input(read.has_value());
  if (read) check_runs(*read);
  if (has_junk) return 0;
  const auto changed = read_scenario(document_text(document_of(draft)), {});
  if (changed.has_value() != read.has_value()) fail("only one of --set and the changed text is right");
  if (read && fingerprint_of(*read) != fingerprint_of(*changed)) {
    fail("--set makes another board than the changed text:\n" + document_text(document_of(draft)));
  }
  return 0;
}
