#include "cli/search_limits.hpp"

#include <algorithm>
#include <string_view>

#include "cli/product_terms.hpp"
#include "cli/result_text.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard {
namespace {

std::string names_of_kinds(const std::vector<const FaultKind*>& kinds) {
  std::vector<std::string> names;
  names.reserve(kinds.size());
  for (const FaultKind* kind : kinds) names.emplace_back(kind->name);
  return listed(names);
}

std::string scope_of_search(const SearchOptions& options) {
  const std::string most = std::to_string(options.most_faults);
  std::string text = "Fault kinds: " + names_of_kinds(options.kinds);
  if (options.most_faults == 1) return text + ", one at a time. --faults 2 tries pairs.";
  if (options.kinds_together.empty()) return text + ", up to " + most + " in one run.";
  return text + ". Only " + names_of_kinds(options.kinds_together) + " were combined, up to " + most +
         " in one run.";
}

// The delay that a search gives to faults of this kind; empty if it does not try them.
std::string searched_delay(const SearchOptions& options, std::string_view name) {
  const auto kind = std::find_if(options.kinds.begin(), options.kinds.end(),
                                 [name](const FaultKind* each) { return each->name == name; });
  return kind == options.kinds.end() ? "" : exact_text((*kind)->searched_amounts(Board()).front());
}

std::string timing_of_search(const ScenarioSearch& search) {
  const SearchOptions& options = search.options;
  const Board* holding = nullptr;
  bool deduplicates = false;
  for (const VariantSearch& each : search.variants) {
    const Board& board = each.variant->board;
    if (board.longest_hold > Duration::zero()) holding = &board;
    deduplicates = deduplicates || board.longest_memory > Duration::zero();
  }
  std::vector<std::string> clauses;
  if (std::any_of(options.kinds.begin(), options.kinds.end(),
                  [](const FaultKind* kind) { return kind->is_crash; })) {
    clauses.push_back(options.restart_after == kEndless
                          ? "a crashed component stays down"
                          : "a crashed component restarts after " + exact_text(options.restart_after));
  }
  if (const std::string pause = searched_delay(options, "repeat"); !pause.empty()) {
    clauses.push_back("a client retries after " + pause +
                      (deduplicates ? ", or after the broker's deduplication window" : ""));
  }
  if (const std::string more = searched_delay(options, "slow"); !more.empty()) {
    clauses.push_back("slow adds " + more);
    if (holding != nullptr) {
      clauses.back() +=
          in_terms(holding->positions > 0 ? " plus the longest <poll timeout>" : " plus the longest <lease>",
                   terms_of(*holding));
    }
  }
  std::string text;
  for (const std::string& clause : clauses) text += (text.empty() ? "Timing: " : "; ") + clause;
  return text.empty() ? text : text + ".";
}

std::string seed_of_search(const ScenarioSearch& search) {
  const bool is_random = std::any_of(search.variants.begin(), search.variants.end(),
                                     [](const VariantSearch& each) { return each.draws > 0; });
  std::string text = "The search used the file's jobs and seed " + std::to_string(search.options.seed) + ".";
  if (is_random) text += " The board uses random numbers; --seed N tries others.";
  if (search.keeps_faults) return text + " The file's own faults were injected too.";
  return search.without_faults.empty() ? text : text + " The file's own faults were disabled.";
}

std::string skipped_variants(const std::vector<std::string>& names, const std::string& one,
                             const std::string& many) {
  if (names.empty()) return {};
  std::vector<std::string> quoted;
  quoted.reserve(names.size());
  for (const std::string& name : names) quoted.push_back(in_quotes(name));
  return "Not searched, because " + (names.size() == 1 ? one : many) + ": " + listed(quoted) + ".";
}

}  // namespace

std::vector<std::string> limits_of_search(const ScenarioSearch& search) {
  std::vector<std::string> limits{scope_of_search(search.options)};
  add_once(limits, timing_of_search(search));
  add_once(limits, seed_of_search(search));
  add_once(limits, skipped_variants(search.without_goals, "it has no goals", "they have no goals"));
  if (!search.left_out.empty()) {
    limits.push_back(
        skipped_variants(search.left_out, "it is expected to fail", "they are expected to fail") +
        " Select a variant with --variant NAME.");
  }
  for (const VariantSearch& each : search.variants)
    add_once(limits, hosted_provider_line(each.variant->board));
  return limits;
}

}  // namespace ackboard
