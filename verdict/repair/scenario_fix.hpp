// ackboard fix: what was asked for, and what was found.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "io/scenario/scenario_file.hpp"
#include "verdict/repair/code/code.hpp"
#include "verdict/repair/repair.hpp"
#include "verdict/search/scenario_search.hpp"

namespace ackboard {

// A measure of the run without faults, before and after a change.
struct CostChange {
  const MeasureKind* measure;
  std::optional<std::int64_t> before, after;
};

struct ShownRepair {
  const Repair* repair;
  std::string diff;  // unified, against the file
  std::vector<CostChange> costs;
  std::vector<PartCode> code;
  // If the search used traffic from --set, which the diff leaves out, this says how the file's traffic does.
  std::string file_traffic;
};

struct VariantFix {
  const Variant* variant;
  RepairReport report;
  std::vector<ShownRepair> repairs{}, choices{};  // in the order of the report
  std::optional<ShownRepair> closest{};
};

struct ScenarioFix {
  std::string file, name;
  SearchOptions options;
  std::vector<VariantFix> variants{};
  bool was_asked_to_write = false;
  std::string written{};  // the file that --out wrote
  ExitStatus status = ExitStatus::all_met;
  bool is_imported = false;  // `ackboard import` wrote the scenario
};

// The repairs of one variant, as its file has it. Each has passed the search with these settings.
RepairReport repair_variant(const Variant& variant, std::uint64_t seed, const SearchPolicy& settings,
                            bool is_thorough, const Context& context);

// Repairs the variants that should pass. If they all do, repairs those that are expected to fail. The result
// points into `file`, which must have a scenario.
ScenarioFix fix_scenario(const ScenarioFile& file, const SearchPolicy& settings, bool is_thorough,
                         const Context& context);

// The text of the file with the first repair of each variant. A variant without one gets the design that
// `accepted` names, if it has that: "at-least-once", "at-most-once" or "closest".
std::string repaired_text(const ScenarioFile& file, const ScenarioFix& fix, std::string_view accepted);

}  // namespace ackboard
