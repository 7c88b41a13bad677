// Turns a run into pass, fail or inconclusive. Every front end gets the verdict of a run from here.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "io/scenario/scenario.hpp"
#include "sim/report.hpp"
#include "verdict/conclusion.hpp"

namespace ackboard {

// The values of one goal over several seeds.
struct GoalSpread {
  std::optional<std::int64_t> least{}, most{};  // empty if no seed gave a value
  bool always_exists = true;
  std::uint64_t missed = 0;  // the number of seeds on which the goal is violated
  std::uint64_t worst_seed = 0;
};

struct JudgedRun : VariantHead {
  RunReport report;                 // with several seeds, each goal has its worst value
  std::vector<std::string> doubts;  // why passing the goals proves nothing, each as the end of a sentence
  std::uint64_t seeds = 1;
  std::vector<GoalSpread> spreads;  // one for each goal; empty with one seed
  std::optional<RunReport> repeat;  // the first run once more, if the caller checks determinism
  std::vector<MeasureResult>
      harmed_effects{};  // see harmed_effects_in(); each has its worst value of all seeds
};

// The duplicates and the lost writes of each effect that has some, such as "duplicates of charge".
std::vector<MeasureResult> harmed_effects_in(const Board& board, const RunReport& report);

// Judges the reports that `run` returns for consecutive seeds. Stops at a report that was interrupted.
JudgedRun judge_runs(const Variant& variant, std::uint64_t first_seed, std::uint64_t seeds,
                     const std::function<RunReport(std::uint64_t seed)>& run);
JudgedRun judge_run(const Variant& variant, const RunReport& report);

// Ignores whether the variant is expected to fail.
Conclusion conclusion_of(const JudgedRun& run);

// The conclusion, compared with what the variant expects.
enum class Verdict : std::uint8_t {
  meets,
  misses_as_expected,
  misses,
  meets_unexpectedly,  // an expected failure did not occur
  inconclusive,
  differs,  // two runs with one seed were not the same
  faulty,   // the engine violated one of its invariants
};
Verdict verdict_of(const JudgedRun& run);

// The measures on which the variant is expected to fail, but does not.
std::vector<const MeasureKind*> missing_failures(const JudgedRun& run);

}  // namespace ackboard
