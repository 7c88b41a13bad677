#include "cli/sweep/sweep_row.hpp"

#include <algorithm>
#include <atomic>
#include <cmath>

#include "io/values/goal_text.hpp"
#include "sim/search/run_on_threads.hpp"
#include "sim/search/search.hpp"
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
    return batch_[seed - first_];
  }

 private:
  void run_batch(std::uint64_t first) {
    constexpr std::uint64_t kSeedsPerThread = 64;
    first_ = first;
    batch_.assign(std::min(run_.first_seed + run_.seeds - first, kSeedsPerThread * run_.threads), {});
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

Json sweep_measure_json(const MeasureSum& sum, const JudgedRun& judged, std::uint64_t jobs) {
  const MeasureKind& measure = *sum.measure;
  const std::vector<GoalResult>& goals = judged.report.goals;
  std::optional<std::int64_t> worst = sum.always_exists ? sum.largest : std::nullopt;
  Json json = {
      {"label", label_text(measure)}, {"unit", unit_name(measure)}, {"goal", nullptr}, {"met", true}};
  for (const GoalResult& result : goals) {
    if (result.goal.measure != &measure || result.goal.is_any() || !json["met"]) continue;
    json["goal"] = goal_phrase(result.goal);
    json["met"] = result.met;
    worst = result.value;
  }
  json["largest"] = amount_json(measure.unit, sum.always_exists ? sum.largest : std::nullopt);
  json["worst"] = amount_json(measure.unit, worst);
  json["text"] = measure_text(measure, worst);
  if (!is_count_of_harm(measure) || !sum.always_exists) return json;
  json["total"] = sum.total;
  if (judged.report.draws > 0 && sum.total <= jobs) json["per_job"] = rate_interval(sum.total, jobs);
  return json;
}

std::string_view conclusion_name(Conclusion conclusion) {
  if (conclusion == Conclusion::pass) return "pass";
  if (conclusion == Conclusion::fail) return "fail";
  return conclusion == Conclusion::error ? "error" : "inconclusive";
}

}  // namespace

bool is_count_of_harm(const MeasureKind& measure) {
  return counts_harm(measure) && measure.unit == Unit::count;
}

// A square root is exact in IEEE 754, so the interval is the same on every machine.
Json rate_interval(std::uint64_t hits, std::uint64_t trials) {
  constexpr double kZ = 1.959963984540054, kZSquared = kZ * kZ;
  const auto k = static_cast<double>(hits), n = static_cast<double>(trials);
  const double center = (k + kZSquared / 2) / (n + kZSquared);
  const double half = kZ * std::sqrt(k * (n - k) / n + kZSquared / 4) / (n + kZSquared);
  return {{"low", hits == 0 ? 0.0 : three_digits(center - half, false)},
          {"high", three_digits(center + half, true)}};
}

std::optional<Json> run_sweep_row(const Variant& variant, const RowRun& run) {
  std::vector<MeasureSum> sums;
  const auto add_measure = [&sums](const MeasureKind* measure) {
    if (std::none_of(sums.begin(), sums.end(),
                     [measure](const MeasureSum& sum) { return sum.measure == measure; }))
      sums.push_back({measure});
  };
  for (const Goal& goal : variant.goals) add_measure(goal.measure);
  for (const MeasureKind* measure : run.also) add_measure(measure);

  SeedRunner runner(variant, run);
  std::uint64_t failed = 0;
  Json first_failed;
  const JudgedRun judged = judge_runs(variant, run.first_seed, run.seeds, [&](std::uint64_t seed) {
    RunReport report = runner.report_of_seed(seed);
    if (run.is_stopped()) {
      report = {};
      report.interrupted = true;
      return report;
    }
    if (!report.met && failed++ == 0) first_failed = seed;
    for (MeasureSum& sum : sums) {
      const auto goal =
          std::find_if(report.goals.begin(), report.goals.end(),
                       [&sum](const GoalResult& each) { return each.goal.measure == sum.measure; });
      sum.add(goal != report.goals.end() ? goal->value : value_of(report, sum.measure->name));
    }
    return report;
  });
  if (judged.report.interrupted) return std::nullopt;

  const std::uint64_t jobs = std::uint64_t{variant.board.jobs} * run.seeds;
  const bool is_random = judged.report.draws > 0;
  Json row = {{"verdict", conclusion_name(conclusion_of(judged))},
              {"jobs", jobs},
              {"random", is_random},
              {"failed_seeds", failed},
              {"first_failed_seed", std::move(first_failed)},
              {"per_seed", is_random ? rate_interval(failed, run.seeds) : Json()},
              {"measures", Json::object()},
              {"reasons", judged.report.met ? judged.doubts : std::vector<std::string>()}};
  if (!judged.report.outcome.fault.empty()) row["reasons"] = Json::array({judged.report.outcome.fault});
  for (const MeasureSum& sum : sums) {
    Json json = sweep_measure_json(sum, judged, jobs);
    const bool is_stated = std::any_of(variant.goals.begin(), variant.goals.end(), [&sum](const Goal& goal) {
      return goal.measure == sum.measure && !goal.is_implied;
    });
    json["implied"] =
        !is_stated && std::find(run.also.begin(), run.also.end(), sum.measure) == run.also.end();
    row["measures"][std::string(sum.measure->name)] = std::move(json);
  }
  return row;
}

}  // namespace ackboard
