// ackboard fix: what was asked for, and what was found.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "cli/commands.hpp"
#include "cli/json.hpp"
#include "verdict/repair/repair.hpp"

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
};

struct VariantFix {
  const Variant* variant;
  RepairReport report;
  std::vector<ShownRepair> repairs{}, choices{};  // in the order of the report
};

struct ScenarioFix {
  std::string file, name;
  SearchOptions options;
  std::vector<VariantFix> variants{};
  bool was_asked_to_write = false;
  std::string written{};  // the file that --out wrote
  ExitStatus status = ExitStatus::all_met;
};

std::string fix_text(const ScenarioFix& fix, const Style& style);
Json fix_json(const ScenarioFix& fix);

}  // namespace ackboard
