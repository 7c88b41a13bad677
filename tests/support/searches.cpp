#include "tests/support/searches.hpp"

#include <nlohmann/json.hpp>
#include <utility>

#include "io/counterexample/counterexample.hpp"
#include "sim/catalog.hpp"
#include "sim/report.hpp"
#include "tests/support/boards.hpp"
#include "tests/support/called_parts.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::testing {

SearchOptions usual_search(std::uint32_t faults) {
  SearchOptions options;
  options.most_faults = faults;
  options.kinds.assign(searched_fault_kinds().begin(), searched_fault_kinds().end());
  options.kinds_together = {find_fault_kind("lose"), find_fault_kind("crash")};
  return options;
}

Variant searched(const std::string& scenario, const std::string& variant) {
  ReadOptions options;
  if (!variant.empty()) options.variants = {variant};
  auto result = read_scenario(without_uncalled_parts(scenario), options);
  std::string problems;
  for (const Problem& problem : result.error_or({})) problems += problem.path + ": " + problem.message + "\n";
  INFO(scenario << '\n' << problems);
  REQUIRE(result.has_value());
  return variant_to_search(std::move(result.value().variants.front()), false);
}

std::string patched(const std::string& scenario, const std::string& patch) {
  auto document = nlohmann::ordered_json::parse(scenario, nullptr, true, true);
  document.merge_patch(nlohmann::ordered_json::parse(patch, nullptr, true, true));
  return document.dump();
}

std::string finding(const std::string& name) { return text_of_file("tests/data/findings/" + name + ".json"); }

bool passes_with(Variant variant, const std::vector<Injection>& schedule) {
  Node document = variant.document;
  add_schedule(document, variant, options_for(variant, usual_search(1)), schedule);
  variant.document = std::move(document);
  const std::optional<Variant> replay = reread(std::move(variant));
  REQUIRE(replay.has_value());
  return run_and_judge(replay.value().board, 1, replay.value().goals).met;
}

}  // namespace ackboard::testing
