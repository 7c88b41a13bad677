#include "cli/report/run_output.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <ostream>
#include <utility>

#include "cli/problems.hpp"
#include "cli/run_json.hpp"
#include "cli/run_text.hpp"
#include "cli/verdict.hpp"
#include "explain/film/film_json.hpp"
#include "explain/playback/playback.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard {
namespace {

// One fault of the file: variants that do not change it share it.
struct SharedFault {
  std::uint64_t hits = 0;
  std::vector<std::string> variants;
};

std::string where_text(const SharedFault& fault, const ScenarioResult& result) {
  if (result.variants.size() == 1) return "in this run";
  if (fault.variants.size() == result.variants.size()) return "in any variant";
  return (fault.variants.size() == 1 ? "in variant " : "in variants ") + listed(fault.variants);
}

bool is_explained(const std::vector<Problem>& notes, const std::string& path) {
  return std::any_of(notes.begin(), notes.end(),
                     [&path](const Problem& note) { return note.path.starts_with(path + '.'); });
}

// The notes of the file, and one for each fault that hit nothing in any of the runs, sorted by place. A fault
// of which the file alone shows why it hits nothing has one note.
std::vector<Problem> run_notes(const Scenario& scenario, const ScenarioResult& result) {
  std::map<std::pair<Place, std::string>, SharedFault> faults;
  for (const VariantResult& variant : result.variants) {
    for (const FaultResult& fault : variant.faults) {
      SharedFault& shared = faults[{fault.place, fault.path}];
      shared.hits += fault.hits;
      shared.variants.push_back(in_quotes(variant.name));
    }
  }
  std::vector<Problem> notes = scenario.notes;
  for (const auto& [key, fault] : faults) {
    if (fault.hits > 0 || is_explained(scenario.notes, key.second)) continue;
    notes.push_back({key.first, key.second, "was never triggered " + where_text(fault, result), {}});
  }
  std::stable_sort(notes.begin(), notes.end(),
                   [](const Problem& left, const Problem& right) { return left.place < right.place; });
  return notes;
}

// Of the variants that were run. One with too many jobs has none.
void add_films(Json& document, const Scenario& scenario) {
  for (std::size_t at = 0; at < document["variants"].size(); ++at) {
    const Variant& variant = scenario.variants[at];
    if (variant.board.jobs <= kMostShownJobs)
      document["variants"][at]["film"] = film_json(variant, scenario.seed);
  }
}

ReportedFile reported_run(const ScenarioFile& file, const ScenarioResult& result,
                          const std::vector<Problem>& notes, const RunArguments& arguments,
                          ExitStatus status) {
  Json json = scenario_json(file.file, result);
  json["notes"] = notes_json(notes);
  if (arguments.film) add_films(json, *file.scenario);

  ReportedFile reported{
      .file = file.file, .name = file.name, .status = status, .scenario = result.name, .show = result.show};
  reported.limits = {arguments.search_follows ? kLimitOfRunBeforeSearch : kLimitOfRun};
  for (std::size_t at = 0; at < result.variants.size(); ++at) {
    const Variant& variant = file.scenario->variants[at];
    std::vector<Check> checks =
        checks_of(variant, result.variants[at], result.seed, {file.file, arguments.read.set});
    for (Check& check : checks) check.limits = reported.limits.front();
    json["variants"][at]["failures"] = failures_json(checks);
    reported.variants.push_back({result.variants[at], std::move(checks), implied_goals_of(variant.board)});
  }
  if (!result.is_complete())
    reported.problems.push_back({{}, "", "It was interrupted, and some of its variants were not run.", ""});
  reported.json = file_element(std::move(json), status);
  return reported;
}

void print_run(Gate& gate, const RunArguments& arguments, const ScenarioFile& file,
               const ScenarioResult& result) {
  Console& console = gate.console();
  if (arguments.quiet) {
    console.out << scenario_text_if_wrong(result, console.out_style);
  } else if (gate.is_in_lines()) {
    console.out << scenario_line(file.name, result, console.out_style);
  } else {
    console.out << (gate.report().files.empty() ? "" : "\n") << scenario_text(result, console.out_style);
  }
}

}  // namespace

void add_run(Gate& gate, const RunArguments& arguments, const ScenarioFile& file,
             const ScenarioResult& result) {
  const ExitStatus status = interrupted() ? ExitStatus::interrupted : status_of(result);
  const std::vector<Problem> notes = run_notes(*file.scenario, result);
  ReportedFile reported = gate.wants_report()
                              ? reported_run(file, result, notes, arguments, status)
                              : ReportedFile{.file = file.file, .name = file.name, .status = status};
  if (gate.wants_page() && result.is_complete()) reported.run = {file, result};
  if (arguments.is_text()) print_run(gate, arguments, file, result);
  gate.add(std::move(reported));
  if (arguments.quiet || gate.is_in_lines() || notes.empty()) return;
  Console& console = gate.console();
  console.out.flush();  // so that on a terminal both streams come in order
  console.error << notes_text(file.name, notes, console.error_style);
}

}  // namespace ackboard
