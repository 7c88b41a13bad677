#include "cli/search_file.hpp"

#include <algorithm>
#include <string>
#include <thread>

#include "cli/parts/part_file.hpp"
#include "cli/problems.hpp"
#include "cli/progress.hpp"
#include "cli/search_json.hpp"
#include "cli/search_out.hpp"
#include "io/scenario/open_values.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard {
namespace {

// More than the processors can use would only take memory; what is found does not depend on how many there
// are.
std::uint32_t useful_threads(std::uint32_t wanted) {
  return std::min(wanted, 4 * std::max(std::thread::hardware_concurrency(), 1U));
}

// A search of that scenario with these settings, before anything is searched.
ScenarioSearch started_search(const Scenario& scenario, const SearchArguments& settings) {
  ScenarioSearch search;
  search.name = scenario.name;
  search.summary = scenario.summary;
  if (settings.budget) search.budget = exact_text(*settings.budget);
  search.most_schedules = settings.most_schedules;
  search.keeps_faults = settings.keeps_faults;
  search.may_skip_pairs = settings.most_faults == 2 && !settings.kinds_together.empty() &&
                          !settings.baseline && !settings.most_schedules && settings.parts == 0 &&
                          settings.merged == nullptr;
  search.options = search_options_of(scenario, settings);
  return search;
}

// Hundredths of the budget. The rest is for telling the causes and giving back the memory of millions of
// schedules, and with --out for looking for fewer jobs.
constexpr std::int64_t kShareOfSearchAlone = 92;
constexpr std::int64_t kShareOfSearch = 80;

bool has_written_goal(const Variant& variant) {
  if (has_open_values(variant)) return true;  // its goals are only suspended, and it must not be skipped
  return std::any_of(variant.goals.begin(), variant.goals.end(),
                     [](const Goal& goal) { return !goal.is_implied; });
}

// Those that were asked for by name, else all that are not there to fail and have goals.
std::vector<Variant> chosen_variants(const Scenario& scenario, const SearchArguments& command,
                                     ScenarioSearch& search) {
  const bool asks_for_all = command.read.variants.empty();
  const bool any_goals =
      std::any_of(scenario.variants.begin(), scenario.variants.end(),
                  [](const Variant& each) { return !each.search_expects_miss && has_written_goal(each); });
  std::vector<Variant> chosen;
  for (const Variant& variant : scenario.variants) {
    if (asks_for_all && variant.search_expects_miss) {
      search.left_out.push_back(variant.name);
    } else if (asks_for_all && any_goals && !has_written_goal(variant)) {
      search.without_goals.push_back(variant.name);
    } else {
      if (!command.keeps_faults && !variant.board.faults.empty())
        search.without_faults.push_back(variant.name);
      chosen.push_back(variant_to_search(variant, command.keeps_faults));
      if (command.restart_after) chosen.back().assume.outage = command.restart_after;
    }
  }
  return chosen;
}

std::vector<Problem> problems_of(const std::vector<Variant>& variants, const std::string& refusal) {
  std::vector<Problem> problems;
  if (!refusal.empty()) problems.push_back({{}, "", "--out " + refusal, ""});
  if (variants.empty()) {
    problems.push_back({{},
                        "variants",
                        "Every variant is expected to fail (\"expect\": \"miss\"), so there is nothing to "
                        "search; choose one with --variant.",
                        ""});
  }
  for (const Variant& variant : variants) {
    if (has_written_goal(variant)) continue;
    problems.push_back({{},
                        "goals",
                        "There are no goals to check in the variant \"" + variant.name +
                            "\"; state at least one, such as \"goals\": {\"duplicates\": \"none\"}.",
                        ""});
  }
  return problems;
}

}  // namespace

SearchOptions search_options_of(const Scenario& scenario, const SearchArguments& arguments) {
  SearchOptions options;
  options.seed = scenario.seed;
  options.most_faults = arguments.most_faults;
  options.kinds = arguments.kinds;
  options.kinds_together = arguments.kinds_together;
  options.threads = useful_threads(arguments.threads);
  options.restart_after = arguments.restart_after.value_or(kUsualRestart);
  return options;
}

FileSearch::FileSearch(const ScenarioFile& file, const SearchArguments& arguments)
    : arguments_(arguments),
      search_(started_search(*file.scenario, arguments)),
      variants_(chosen_variants(*file.scenario, arguments, search_)),
      problems_(problems_of(variants_, arguments.out ? refusal_to_write(*arguments.out, file.text) : "")),
      own_shard_{.part = std::max(arguments.part, 1U) - 1, .parts = std::max(arguments.parts, 1U)} {
  search_.parts = arguments.parts > 0 ? &own_shard_ : arguments.merged;
}

ExitStatus FileSearch::run(std::optional<Duration> budget, Console& console) {
  const SearchLimit limit(budget);
  const std::optional<std::string>& out = arguments_.out;
  search_variants(variants_, limit, out ? kShareOfSearch : kShareOfSearchAlone, search_, console);
  const bool written = kIsJsonOnly || !out || write_counterexample(*out, limit, search_, console);
  const bool shows_fixes = arguments_.is_text() || (!kIsJsonOnly && !arguments_.reports.empty());
  if (shows_fixes && arguments_.parts == 0) find_fixes(search_, limit);
  if (interrupted()) search_.end = SearchEnd::interrupted;
  return written ? status_of(search_) : worse(status_of(search_), ExitStatus::internal_fault);
}

ExitStatus search_file(const SearchArguments& arguments, Console& console) {
  const ScenarioFile file = read_scenario_file(arguments.files.front(), arguments.read, console);
  const auto reject = [&](const std::vector<Problem>& problems) {
    return report_problems(file.file, file.name, file.text, problems, arguments.format, console);
  };
  if (!file.scenario) return reject(file.problems);
  FileSearch search(file, arguments);
  if (!search.problems().empty()) return reject(search.problems());
  const InterruptWatch watch;
  const ExitStatus status = search.run(arguments.budget, console);
  if (!kIsJsonOnly && arguments.parts > 0) return write_part(arguments, file.text, search.result(), console);
  write_json(console.out, search_json(file.file, search.result()));
  return status;
}

}  // namespace ackboard
