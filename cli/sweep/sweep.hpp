// Runs a scenario for every combination of some parameter values. The result is JSON, which all output
// formats and the shards share.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "cli/exit_status.hpp"
#include "cli/json.hpp"
#include "cli/report/formats.hpp"
#include "cli/sweep/axis.hpp"
#include "cli/terminal.hpp"
#include "io/scenario/scenario.hpp"

namespace ackboard {

// Everything that decides the result of a sweep.
struct SweepPlan {
  std::string file, text;
  ReadOptions read;
  std::vector<SweepAxis> axes;
  std::uint64_t seeds = 1;
  std::string minimize;  // a measure; empty: none
};

struct SweepArguments {
  SweepPlan plan;
  Format format = Format::text;
  std::vector<ReportTarget> reports;
  std::uint32_t threads = 1;
  std::uint32_t shard = 0, shards = 0;  // from 1; 0: the whole sweep
  std::vector<Json> known{};            // rows from shards, by their number; null where one is missing
};

inline std::vector<std::string_view> sweep_report_formats() { return {"json", "csv", "html"}; }

ExitStatus run_sweep(const SweepArguments& arguments, Console& console);

}  // namespace ackboard
