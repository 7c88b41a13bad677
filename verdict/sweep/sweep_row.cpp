#include "verdict/sweep/sweep_row.hpp"

#include <algorithm>
#include <atomic>
#include <cmath>

#include "io/values/goal_text.hpp"
#include "sim/run_on_threads.hpp"
#include "verdict/run_doubts.hpp"
#include "verdict/run_verdict.hpp"

namespace ackboard {
namespace {

// Runs the seeds in batches on several threads, and hands their reports out in order.
class SeedRunner {
 public:
  SeedRunner(const Variant& variant, const RowRun& run) : variant_(variant), run_(run) {}

  const RunReport& report_of_seed(std::uint64_t seed) {
    if (seed - first_ >= batch_.size()) run_batch(seed);
    return batch_[static_cast<std::size_t>(seed - first_)];
  }

 private:
  void run_batch(std::uint64_t first) {
    constexpr std::uint64_t kSeedsPerThread = 64;
    first_ = first;
    const std::uint64_t seeds =
        std::min(run_.first_seed + run_.seeds - first, kSeedsPerThread * run_.threads);
    batch_.assign(static_cast<std::size_t>(seeds), {});
    std::atomic<std::size_t> next{0};
    run_on_threads(std::min(run_.threads, batch_.size()), [&](std::size_t /*thread*/) {
      for (std::size_t at = next++; at < batch_.size(); at = next++) {
        if (!run_.is_stopped()) {
          batch_[at] = run_and_judge(variant_.board, first + at, variant_.goals,
                                     [this](const RunProgress&) { return !run_.is_stopped(); });
        }
        run_.on_run();
      }
    });
  }

  const Variant& variant_;
  const RowRun& run_;
  std::uint64_t first_ = 0;
  std::vector<RunReport> batch_;
};

// One measure over all seeds.
struct MeasureSum {
  const MeasureKind* measure = nullptr;
  std::optional<std::int64_t> largest{};
  bool always_exists = true;
  std::uint64_t total = 0;  // of a count

  void add(std::optional<std::int64_t> value) {
    always_exists = always_exists && value.has_value();
    if (!value) return;
    largest = std::max(largest.value_or(*value), *value);
    if (measure->unit == Unit::count) total += static_cast<std::uint64_t>(*value);
  }
};

// Rounds outward to three digits, so that the interval never shrinks.
double three_digits(double value, bool is_upper) {
  if (value <= 0) return 0;
  double scale = 100;
  while (value * scale < 100) scale *= 10;
  const auto below = static_cast<std::int64_t>(value * scale);
  const bool rounds_up = is_upper && static_cast<double>(below) < value * scale;
  return std::min(static_cast<double>(below + (rounds_up ? 1 : 0)) / scale, 1.0);
}

SweepMeasure sweep_measure(const MeasureSum& sum, const JudgedRun& judged, std::uint64_t jobs) {
  SweepMeasure result{sum.measure};
  if (sum.always_exists) result.largest = result.worst = sum.largest;
  for (const GoalResult& each : judged.report.goals) {
    if (each.goal.measure != sum.measure || each.goal.is_any() || !result.is_met) continue;
    result.goal = goal_phrase(each.goal);
    result.is_met = each.met;
    result.worst = each.value;
  }
  if (!is_count_of_harm(*sum.measure) || !sum.always_exists) return result;
  result.total = sum.total;
  if (judged.report.draws > 0 && sum.total <= jobs) result.per_job = rate_interval(sum.total, jobs);
  return result;
}

}  // namespace

std::string_view conclusion_name(Conclusion conclusion) {
  if (conclusion == Conclusion::pass) return "pass";
  if (conclusion == Conclusion::fail) return "fail";
  return conclusion == Conclusion::error ? "error" : "inconclusive";
}

const SweepMeasure* SweepRow::find(const MeasureKind* measure) const {
  const auto found = std::find_if(measures.begin(), measures.end(),
                                  [measure](const SweepMeasure& each) { return each.measure == measure; });
  return found == measures.end() ? nullptr : &*found;
}

bool is_count_of_harm(const MeasureKind& measure) {
  return counts_harm(measure) && measure.unit == Unit::count;
}

// A square root is exact in IEEE 754, so the interval is the same on every machine.
RateInterval rate_interval(std::uint64_t hits, std::uint64_t trials) {
  constexpr double kZ = 1.959963984540054, kZSquared = kZ * kZ;
  const auto k = static_cast<double>(hits), n = static_cast<double>(trials);
  const double center = (k + kZSquared / 2) / (n + kZSquared);
  const double half = kZ * std::sqrt(k * (n - k) / n + kZSquared / 4) / (n + kZSquared);
  return {hits == 0 ? 0.0 : three_digits(center - half, false), three_digits(center + half, true)};
}

std::optional<SweepRow> run_sweep_row(const Variant& variant, const RowRun& run) {
  std::vector<MeasureSum> sums;
  const auto add_measure = [&sums](const MeasureKind* measure) {
    if (std::none_of(sums.begin(), sums.end(),
                     [measure](const MeasureSum& sum) { return sum.measure == measure; }))
      sums.push_back({measure});
  };
  for (const Goal& goal : variant.goals) add_measure(goal.measure);
  for (const MeasureKind* measure : run.also) add_measure(measure);

  SeedRunner runner(variant, run);
  SweepRow row{.variant = variant.name, .seed = run.first_seed};
  const JudgedRun judged = judge_runs(variant, run.first_seed, run.seeds, [&](std::uint64_t seed) {
    RunReport report = runner.report_of_seed(seed);
    if (run.is_stopped()) {
      report = {};
      report.interrupted = true;
      return report;
    }
    if (!report.met && row.failed_seeds++ == 0) row.first_failed_seed = seed;
    for (MeasureSum& sum : sums) {
      const auto goal =
          std::find_if(report.goals.begin(), report.goals.end(),
                       [&sum](const GoalResult& each) { return each.goal.measure == sum.measure; });
      sum.add(goal != report.goals.end() ? goal->value : value_of(report, sum.measure->name));
    }
    return report;
  });
  if (judged.report.interrupted) return std::nullopt;

  row.conclusion = conclusion_of(judged);
  row.jobs = std::uint64_t{variant.board.jobs} * run.seeds;
  row.is_random = judged.report.draws > 0;
  if (row.is_random) row.per_seed = rate_interval(row.failed_seeds, run.seeds);
  if (judged.report.met) row.reasons = judged.doubts;
  if (!judged.report.outcome.fault.empty()) row.reasons = {judged.report.outcome.fault};
  for (const MeasureSum& sum : sums) {
    row.measures.push_back(sweep_measure(sum, judged, row.jobs));
    const bool is_stated = std::any_of(variant.goals.begin(), variant.goals.end(), [&sum](const Goal& goal) {
      return goal.measure == sum.measure && !goal.is_implied;
    });
    row.measures.back().is_implied =
        !is_stated && std::find(run.also.begin(), run.also.end(), sum.measure) == run.also.end();
  }
  return row;
}

}  // namespace ackboard
