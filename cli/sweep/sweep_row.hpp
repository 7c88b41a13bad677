// Runs one row of a sweep on all its seeds, and sums the runs up.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "cli/json.hpp"
#include "io/scenario/scenario.hpp"

namespace ackboard {

struct RowRun {
  std::uint64_t first_seed = 1, seeds = 1;
  std::vector<const MeasureKind*> also;  // measures to report besides those with a goal
  std::size_t threads = 1;
  std::function<bool()> is_stopped;  // any thread may call these two
  std::function<void()> on_run;
};

// The members of a row that docs/sweep.md describes, except its values. Nothing if the sweep was stopped.
std::optional<Json> run_sweep_row(const Variant& variant, const RowRun& run);

// Whether the measure counts harm that is done to single jobs, so that it has a rate per job.
bool is_count_of_harm(const MeasureKind& measure);

// The 95% Wilson score interval of `hits` in `trials`, to three digits. Precondition: hits <= trials.
Json rate_interval(std::uint64_t hits, std::uint64_t trials);

}  // namespace ackboard
