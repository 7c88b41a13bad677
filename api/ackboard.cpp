#include "ackboard/ackboard.hpp"

#include "io/scenario/scenario.hpp"
#include "io/text/older_names.hpp"
#include "sim/report.hpp"
#include "verdict/run_verdict.hpp"

namespace ackboard::api {
namespace {

std::string error_lines(const std::vector<Problem>& problems) {
  std::string text;
  for (const Problem& problem : problems) {
    if (!text.empty()) text += '\n';
    text += std::to_string(problem.place.line) + ":" + std::to_string(problem.place.column) + ": ";
    if (!problem.path.empty()) text += problem.path + ": ";
    text += problem.message;
    if (!problem.nearest.empty()) text += " Did you mean \"" + problem.nearest + "\"?";
  }
  return text;
}

VariantResult simulate(const Variant& variant, std::uint64_t seed) {
  const JudgedRun judged = judge_run(variant, run_and_judge(variant.board, seed, variant.goals));
  const RunReport& report = judged.report;
  const Conclusion conclusion = conclusion_of(judged);
  if (conclusion == Conclusion::error) throw std::logic_error("a bug in Ackboard: " + report.outcome.fault);

  VariantResult result;
  result.name = variant.name;
  result.label = variant.label;
  result.expected_to_fail = variant.expect_miss;
  result.fingerprint = report.fingerprint;
  for (const MeasureResult& each : report.measures) {
    if (each.value) result.measures.emplace(report_name(*each.measure), *each.value);
  }
  if (conclusion != Conclusion::fail) {
    result.reasons = judged.doubts;
    result.verdict = conclusion == Conclusion::pass ? Verdict::pass : Verdict::inconclusive;
    return result;
  }
  result.verdict = Verdict::fail;
  for (const GoalResult& each : report.goals) {
    if (!each.met) result.reasons.push_back(report_name(*each.goal.measure) + ": " + each.goal.text);
  }
  return result;
}

}  // namespace

std::vector<VariantResult> run(std::string_view scenario, const Options& options) {
  const auto read = read_scenario(scenario, {.seed = options.seed});
  if (!read) throw ScenarioError(error_lines(read.error()));
  std::vector<VariantResult> results;
  results.reserve(read->variants.size());
  for (const Variant& variant : read->variants) results.push_back(simulate(variant, read->seed));
  return results;
}

std::string_view version() { return ACKBOARD_VERSION; }

}  // namespace ackboard::api
