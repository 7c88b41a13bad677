// Runs one row of a sweep on all its seeds, and sums the runs up.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "io/scenario/scenario.hpp"
#include "verdict/conclusion.hpp"

namespace ackboard {

struct RateInterval {
  double low = 0, high = 0;
};

// One measure over all seeds of a row.
struct SweepMeasure {
  const MeasureKind* measure = nullptr;
  std::string goal{};  // in words; empty if it has none
  bool is_met = true;
  bool is_implied = false;                         // neither the file nor the command names it
  std::optional<std::int64_t> largest{}, worst{};  // empty if a seed gave no value
  std::optional<std::uint64_t> total{};            // of a count of harm
  std::optional<RateInterval> per_job{};
};

struct SweepRow {
  std::string variant;
  std::vector<std::string> values{};  // one for each axis
  std::uint64_t seed = 1;
  Conclusion conclusion = Conclusion::pass;
  std::uint64_t jobs = 0;  // of all seeds together
  bool is_random = false;
  std::uint64_t failed_seeds = 0;
  std::optional<std::uint64_t> first_failed_seed{};
  std::optional<RateInterval> per_seed{};
  std::vector<SweepMeasure> measures{};
  std::vector<std::string> reasons{};  // why it is inconclusive, or the internal error

  [[nodiscard]] const SweepMeasure* find(const MeasureKind* measure) const;
};

// "pass", "fail", "inconclusive" or "error".
std::string_view conclusion_name(Conclusion conclusion);

struct RowRun {
  std::uint64_t first_seed = 1, seeds = 1;
  std::vector<const MeasureKind*> also;  // measures to report besides those with a goal
  std::size_t threads = 1;
  std::function<bool()> is_stopped;  // any thread may call these two
  std::function<void()> on_run;
};

// The row without its values. Nothing if the sweep was stopped.
std::optional<SweepRow> run_sweep_row(const Variant& variant, const RowRun& run);

// Whether the measure counts harm that is done to single jobs, so that it has a rate per job.
bool is_count_of_harm(const MeasureKind& measure);

// The 95% Wilson score interval of `hits` in `trials`, to three digits. Precondition: hits <= trials.
RateInterval rate_interval(std::uint64_t hits, std::uint64_t trials);

}  // namespace ackboard
