#include "cli/report/run_output.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <ostream>
#include <utility>

#include "cli/problems.hpp"
#include "cli/report/baseline.hpp"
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

// What a report says once for all of its files.
Json without_head(Json document, ExitStatus status) {
  document.erase("schema_version");
  document.erase("engine");
  Json json = {{"file", document["file"]}, {"status", static_cast<int>(status)}};
  json.update(document);
  return json;
}

// Beside each variant why its checks did not pass.
void add_failures(Json& document, const std::vector<ReportedVariant>& variants) {
  for (std::size_t at = 0; at < variants.size(); ++at) {
    Json& failures = document["variants"][at]["failures"] = Json::array();
    for (const Check& check : variants[at].checks) {
      if (check.outcome == Check::Outcome::passed) continue;
      failures.push_back({{"check", check.name},
                          {"message", check.message},
                          {"cause", check.cause.empty() ? Json() : Json(check.cause)},
                          {"line", check.place.line > 0 ? Json(check.place.line) : Json()},
                          {"replay", check.replay.empty() ? Json() : Json(check.replay)}});
    }
  }
}

}  // namespace

RunOutput::RunOutput(Console& console, std::ostream& reports, const RunArguments& arguments,
                     const GivenFiles& given)
    : console_(console),
      reports_(reports),
      arguments_(arguments),
      files_(given.files),
      in_lines_(given.has_folder && !arguments.quiet),
      wants_report_(arguments.format == Format::json || !arguments.reports.empty() ||
                    arguments.baseline.has_value()),
      wants_page_(
          std::any_of(arguments.reports.begin(), arguments.reports.end(),
                      [](const ReportTarget& target) { return target.format->kind == FileKind::page; })) {}

void RunOutput::add(const ScenarioFile& file, const ScenarioResult& result, ExitStatus status) {
  const std::vector<Problem> notes = run_notes(*file.scenario, result);
  report(file, result, notes, status);
  if (arguments_.is_text()) {
    if (arguments_.quiet) {
      console_.out << scenario_text_if_wrong(result, console_.out_style);
    } else if (in_lines_) {
      console_.out << scenario_line(file.name, result, console_.out_style);
    } else {
      console_.out << (added_ > 0 ? "\n" : "") << scenario_text(result, console_.out_style);
    }
  }
  ++added_;
  if (status != ExitStatus::all_met) wrong_.push_back(printable(file.name));
  if (arguments_.quiet || in_lines_ || notes.empty()) return;
  console_.out.flush();  // so that on a terminal both streams come in order
  console_.error << notes_text(file.name, notes, console_.error_style);
}

void RunOutput::report(const ScenarioFile& file, const ScenarioResult& result,
                       const std::vector<Problem>& notes, ExitStatus status) {
  if (!wants_report_) return;
  Json json = scenario_json(file.file, result);
  json["notes"] = notes_json(notes);
  if (arguments_.film) add_films(json, *file.scenario);

  ReportedFile reported{
      .file = file.file, .name = file.name, .status = status, .scenario = result.name, .show = result.show};
  for (std::size_t at = 0; at < result.variants.size(); ++at) {
    reported.variants.push_back(
        {result.variants[at], checks_of(file.scenario->variants[at], result.variants[at], result.seed,
                                        {file.file, arguments_.read.set})});
  }
  if (wants_page_ && result.is_complete()) reported.run = {file, result};
  if (!result.is_complete())
    reported.problems.push_back({{}, "", "It was interrupted, and some of its variants were not run.", ""});
  add_failures(json, reported.variants);
  reported.json = without_head(std::move(json), status);
  report_.files.push_back(std::move(reported));
}

void RunOutput::add(const ScenarioFile& file, ExitStatus status) {
  if (wants_report_) {
    report_.files.push_back({.file = file.file,
                             .name = file.name,
                             .status = status,
                             .problems = file.problems,
                             .json = without_head(problems_json(file.file, file.problems), status)});
  }
  if (arguments_.is_text()) {
    console_.out.flush();  // so that on a terminal both streams come in order
    console_.error << problems_text(file.name, file.problems, file.text, console_.error_style);
  }
  ++added_;
  wrong_.push_back(printable(file.name));
}

std::string RunOutput::summary() const {
  const std::string start = std::string(verdict_word(report_.status)) + ": ";
  const std::string files = counted(files_.size(), "file");
  if (added_ < files_.size()) return start + "stopped after " + std::to_string(added_) + " of " + files + ".";
  const std::size_t right = files_.size() - wrong_.size();
  const std::string text =
      start + std::to_string(right) + " of " + files + (right == 1 ? " passes." : " pass.");
  return wrong_.empty() ? text : text + " Not passing: " + listed(wrong_) + ".";
}

ExitStatus RunOutput::finish(ExitStatus status, const Baseline* baseline) {
  report_.status = status;
  // What an interrupt left out must not look as if nobody had asked for it.
  for (std::size_t at = added_; wants_report_ && at < files_.size(); ++at) {
    const std::vector<Problem> why{{{}, "", "It was not run, because of an interrupt.", ""}};
    report_.files.push_back({.file = files_[at],
                             .name = files_[at],
                             .status = ExitStatus::interrupted,
                             .problems = why,
                             .json = without_head(problems_json(files_[at], why), ExitStatus::interrupted)});
  }
  const ReadOptions& read = arguments_.read;
  if (!kIsJsonOnly && baseline != nullptr) {
    report_.baseline = compared_with(*baseline, report_, read.variants.empty());
    if (arguments_.fails_on_regression) report_.status = status_since(report_.baseline, report_);
  }
  if (kIsJsonOnly || arguments_.format == Format::json) {
    write_json(console_.out, report_json(report_));
  } else if (!arguments_.quiet) {
    if (files_.size() > 1 || in_lines_)
      console_.out << "\n" << paragraph("", summary(), console_.out_style.columns);
    if (baseline != nullptr) console_.out << baseline_text(report_.baseline, console_.out_style);
  } else if (baseline != nullptr && !report_.baseline["regressions"].empty()) {
    console_.out << baseline_text(report_.baseline, console_.out_style);
  }
  console_.out.flush();
  if (kIsJsonOnly) return report_.status;
  for (const std::string& fault : write_reports(report_, arguments_.reports, reports_)) {
    console_.error << "ackboard: " << printable(fault) << "\n";
    report_.status = worse(report_.status, ExitStatus::internal_fault);
  }
  return report_.status;
}

}  // namespace ackboard
