#include "cli/run.hpp"

#include <algorithm>
#include <utility>

#include "cli/commands.hpp"
#include "cli/progress.hpp"
#include "cli/result_text.hpp"
#include "cli/search.hpp"
#include "cli/verdict.hpp"
#include "io/text/unit_text.hpp"
#include "io/values/value_text.hpp"

namespace ackboard {
namespace {

constexpr std::size_t kLongestValue = 40;  // a list of moments may be long

// Empty where there is no such value: none is empty.
std::string condition_at(const std::map<std::string, std::string>& traffic, const std::string& path) {
  const auto found = traffic.find(path);
  return found != traffic.end() ? found->second : std::string();
}

std::string shown_condition(const std::string& value) {
  return value.size() <= kLongestValue ? value : "a list";
}

// "users.jobs 5, not 100"; of users that only one of both has: "other.jobs 3 besides", "users.jobs missing".
std::string change_text(const std::string& path, const std::string& mine, const std::string& theirs) {
  if (mine.empty()) return path + " missing";
  if (theirs.empty()) return path + " " + shown_condition(mine) + " added";
  const bool alike = shown_condition(mine) == shown_condition(theirs);
  return path + " " + (alike ? "another list" : shown_condition(mine) + ", not " + shown_condition(theirs));
}

std::string faults_count(std::size_t count) { return count == 0 ? "none" : number_text(count); }

Conditions conditions_of(const Board& board) {
  Conditions conditions;
  for (const Part& part : board.parts) {
    for (const ParamSpec& spec : part.kind->params()) {
      if (!spec.is_traffic) continue;
      const std::string value = value_text(spec, spec.get(part.params));
      if (!value.empty()) conditions.traffic[part.name + "." + std::string(spec.name)] = value;
    }
  }
  for (const Fault& fault : board.faults) conditions.faults.push_back(fault_text(fault));
  return conditions;
}

}  // namespace

std::string difference_text(const Conditions& conditions, const Conditions& others) {
  std::map<std::string, std::string> paths = conditions.traffic;
  paths.insert(others.traffic.begin(), others.traffic.end());
  std::vector<std::string> changes;
  for (const auto& [path, unused] : paths) {
    const std::string mine = condition_at(conditions.traffic, path),
                      theirs = condition_at(others.traffic, path);
    if (mine == theirs) continue;
    changes.push_back(change_text(printable(path), mine, theirs));
  }
  std::vector<std::string> differences;
  if (!changes.empty()) {
    std::string all;
    for (const std::string& change : changes) all += (all.empty() ? "" : "; ") + change;
    differences.push_back("different traffic (" + all + ")");
  }
  if (conditions.faults != others.faults) {
    const std::string mine = faults_count(conditions.faults.size()),
                      theirs = faults_count(others.faults.size());
    differences.push_back("different faults" + (mine == theirs ? "" : " (" + mine + ", not " + theirs + ")"));
  }
  return listed(differences);
}

namespace {

// How often each fault hit, and where it stands in the file.
std::vector<FaultResult> fault_results(const Variant& variant, const RunReport& report) {
  std::vector<FaultResult> results;
  const Node* faults = variant.document.find("faults");
  for (std::size_t at = 0; at < report.faults.size(); ++at) {
    const bool known = faults != nullptr && at < faults->items.size();
    results.push_back(
        {known ? faults->items[at].place : Place{}, "faults." + std::to_string(at), report.faults[at]});
  }
  return results;
}

// A trace of more jobs takes too much memory for a run. `ackboard explain` still records it.
constexpr std::uint32_t kMostExplainedJobs = 5'000;

// Each violated goal is explained on the seed that gave its worst value, and the fix is for the first of
// them.
void explain_failure(const Variant& variant, std::uint64_t seed, VariantResult& entry) {
  if (variant.board.jobs > kMostExplainedJobs) return;
  std::optional<std::uint64_t> first_seed;
  for (std::size_t at = 0; at < entry.report.goals.size() && !interrupted(); ++at) {
    if (entry.report.goals[at].met) continue;
    const std::uint64_t worst = entry.spreads.empty() ? seed : entry.spreads[at].worst_seed;
    if (!first_seed) first_seed = worst;
    add_once(entry.causes, cause_of_violation(variant, entry.report.goals[at].goal, worst));
  }
  if (first_seed) entry.fix = fix_for_run(variant, *first_seed);
}

class ScenarioRun {
 public:
  ScenarioRun(const Scenario& scenario, const RunnerOptions& options, Console& console)
      : scenario_(scenario),
        options_(options),
        progress_(console,
                  scenario.variants.size() * (options.seeds + std::size_t{options.check_determinism})) {}

  // Nothing if an interrupt came before its end.
  std::optional<VariantResult> run(const Variant& variant) {
    VariantResult entry;
    static_cast<JudgedRun&>(entry) = judge_runs(variant, scenario_.seed, options_.seeds,
                                                [&](std::uint64_t seed) { return run_once(variant, seed); });
    if (options_.check_determinism && !interrupted()) entry.repeat = run_once(variant, scenario_.seed);
    if (entry.report.interrupted || (entry.repeat && entry.repeat->interrupted)) return std::nullopt;
    entry.until = variant.board.until;
    entry.conditions = conditions_of(variant.board);
    entry.replaces_faults = variant.replaces_faults;
    entry.stated = variant.assume;
    entry.assumed = with_defaults(variant.assume, variant.board);
    entry.faults = fault_results(variant, entry.report);
    entry.simplification = hosted_provider_line(variant.board);
    if (!kIsJsonOnly && options_.explains && verdict_of(entry) == Verdict::misses)
      explain_failure(variant, scenario_.seed, entry);
    return entry;
  }

 private:
  RunReport run_once(const Variant& variant, std::uint64_t seed) {
    RunReport report = options_.run(variant.board, seed, variant.goals, [this](const RunProgress& now) {
      progress_.run_advanced(now.jobs_done, now.jobs);
      return !interrupted();
    });
    progress_.run_finished();
    // A short run may end without asking, and there may be a million seeds.
    if (seed != scenario_.seed && interrupted()) report.interrupted = true;
    return report;
  }

  const Scenario& scenario_;
  const RunnerOptions& options_;
  ProgressBar progress_;
};

}  // namespace

ScenarioResult run_scenario(const Scenario& scenario, const RunnerOptions& options, Console& console) {
  ScenarioResult result{scenario.name, scenario.summary, scenario.seed, scenario.variants.size(), {},
                        scenario.show};
  ScenarioRun run(scenario, options, console);
  for (const Variant& variant : scenario.variants) {
    std::optional<VariantResult> entry = interrupted() ? std::nullopt : run.run(variant);
    if (!entry) break;
    result.variants.push_back(std::move(*entry));
  }
  return result;
}

}  // namespace ackboard
