// What `ackboard sweep` and `ackboard merge` share.
#pragma once

#include <string_view>
#include <vector>

#include "cli/console.hpp"
#include "cli/report_files.hpp"
#include "verdict/sweep/sweep.hpp"

namespace ackboard {

struct SweepArguments {
  SweepPlan plan{};
  Format format = Format::text;
  std::vector<ReportTarget> reports{};
  std::uint32_t threads = 1;
  std::uint32_t shard = 0, shards = 0;  // from 1; 0: the whole sweep
  SweepRows known{};                    // from shards
};

inline std::vector<std::string_view> sweep_report_formats() { return {"json", "csv", "html"}; }

ExitStatus sweep_and_report(const SweepArguments& arguments, Console& console);

}  // namespace ackboard
