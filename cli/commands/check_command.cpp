// ackboard check: reads and validates, runs nothing.
#include <algorithm>
#include <memory>
#include <ostream>

#include "cli/commands/command.hpp"
#include "cli/input.hpp"
#include "cli/settings_check.hpp"
#include "io/document/try_settings.hpp"
#include "io/json/json.hpp"
#include "io/scenario/blind_spots.hpp"
#include "io/scenario/open_values.hpp"
#include "io/text/layout.hpp"
#include "io/text/unit_text.hpp"
#include "report/json/problems_json.hpp"
#include "report/text/problems_text.hpp"
#include "report/text/result_text.hpp"
#include "sim/job_end.hpp"

namespace ackboard {
namespace {

struct CheckArguments {
  std::vector<std::string> files;
  Format format = Format::text;
};

// Notes what keeps every result of a variant from being a pass.
void note_blind_spots(Scenario& scenario) {
  std::vector<std::string> doubts;
  for (const Variant& variant : scenario.variants) {
    for (const std::string& doubt : blind_spots_of(variant)) add_once(doubts, doubt);
  }
  for (const std::string& doubt : doubts)
    scenario.notes.push_back({{}, "", "A result will be inconclusive: " + doubt + ".", ""});
}

struct CaseEnding {
  std::string producer, job_case;  // the case is empty if the producer has none
  std::vector<std::string> effects;
  friend bool operator==(const CaseEnding&, const CaseEnding&) = default;
};

// How a job of each producer and case ends without faults. Only a board of services has these.
std::vector<CaseEnding> endings_of(const Board& board) {
  std::vector<CaseEnding> endings;
  for (const Part& part : board.parts) {
    if (!board.has_services || part.jobs == 0) continue;
    for (std::size_t at = 0; at < part.case_count(); ++at) {
      const EndRules& rules = board.groups[index(part.group)].end_rules[part.first_rules + at];
      endings.push_back({part.drafted, rules.job_case, end_of_case_names(board, rules)});
    }
  }
  return endings;
}

// A case has its producer before it only if another producer has that case too.
std::string endings_text(const std::vector<CaseEnding>& endings) {
  std::string text;
  for (const CaseEnding& ending : endings) {
    std::string name = ending.job_case.empty() ? ending.producer : ending.job_case, effects;
    if (!ending.job_case.empty() && std::ranges::count(endings, name, &CaseEnding::job_case) > 1)
      name += " of " + ending.producer;
    for (const std::string& effect : ending.effects) effects += (effects.empty() ? "" : ", ") + effect;
    text += "  " + printable(name) + ": " + (effects.empty() ? "no effect" : effects) + '\n';
  }
  return text;
}

// Variants that end alike share one list.
std::string endings_text(const Scenario& scenario) {
  std::vector<std::pair<std::string, std::vector<std::string>>> lists;
  for (const Variant& variant : scenario.variants) {
    const std::string text = endings_text(endings_of(variant.board));
    const auto same = std::ranges::find(lists, text, [](const auto& each) { return each.first; });
    (same != lists.end() ? *same : lists.emplace_back(text, std::vector<std::string>()))
        .second.push_back(printable(variant.name));
  }
  std::string text;
  for (const auto& [endings, variants] : lists) {
    if (endings.empty()) continue;
    text += "Without faults, the jobs" + (lists.size() > 1 ? " of " + listed(variants) : "") +
            " end with:\n" + endings;
  }
  return text;
}

void write_text(const ScenarioFile& file, bool is_settings, Console& console) {
  if (is_settings && file.problems.empty()) {
    console.out << "PASS: " << printable(file.name) << " is a valid settings file for `ackboard try`.\n";
    return;
  }
  if (!file.scenario) {
    console.out << "ERROR: " << printable(file.name) << " is not a valid "
                << (is_settings ? "settings file" : "scenario") << ".\n";
    console.out.flush();  // so that on a terminal both streams come in order
    console.error << problems_text(file.name, file.problems, quotable_text(file.text), console.error_style);
    return;
  }
  constexpr std::size_t kMostNames = 20;
  const std::size_t variants = file.scenario->variants.size();
  std::vector<std::string> names;
  for (const Variant& variant : file.scenario->variants) {
    if (names.size() == kMostNames && variants > kMostNames + 1) {
      names.push_back(std::to_string(variants - kMostNames) + " more");
      break;
    }
    names.push_back(printable(variant.name));
  }
  console.out << "PASS: " << printable(file.name) << " is valid";
  if (file.scenario->states_variants) {
    console.out << ", with " << counted(variants, "variant") << ": " << listed(names);
  }
  console.out << ".\n";
  if (std::any_of(file.scenario->variants.begin(), file.scenario->variants.end(), has_open_values))
    console.out << "It has values that are \"open\", so its results are inconclusive.\n";
  console.out << endings_text(*file.scenario);
  if (file.scenario->notes.empty()) return;
  console.out.flush();
  console.error << notes_text(file.name, file.scenario->notes, console.error_style);
}

// That of a bad file, with the name and the variants where they could be read.
Json file_json(const ScenarioFile& file) {
  Json json = problems_json(file.file, file.problems);
  if (!file.scenario) return json;
  json["scenario"] = file.scenario->name;
  Json& names = json["variants"] = Json::array();
  for (const Variant& variant : file.scenario->variants) names.push_back(variant.name);
  for (const Variant& variant : file.scenario->variants) {
    for (const CaseEnding& ending : endings_of(variant.board)) {
      json["ends"].push_back({{"variant", variant.name},
                              {"producer", ending.producer},
                              {"case", ending.job_case.empty() ? Json() : Json(ending.job_case)},
                              {"effects", ending.effects}});
    }
  }
  if (const std::string line = hosted_provider_line(*file.scenario); !line.empty())
    json["simplification"] = line;
  json["notes"] = notes_json(file.scenario->notes);
  return json;
}

ExitStatus check_files(const CheckArguments& arguments, Console& console) {
  ExitStatus status = ExitStatus::all_met;
  std::vector<Json> documents;
  const GivenFiles given = files_of(arguments.files);
  if (!given.empty.empty()) {
    return report_bad_input("there are no scenario files in the folder " + in_quotes(given.empty.front()), "",
                            arguments.format, console);
  }
  std::vector<std::string> simplified;
  std::string simplification;
  bool has_scenario = false;
  for (const std::string& path : given.files) {
    ScenarioFile file = read_scenario_file(path, {}, console);
    const bool is_settings = !file.scenario && is_settings_file(file.text);
    if (is_settings || file.problems.empty()) file.problems = problems_of_settings(file.text, console);
    if (file.scenario) file.problems.append_range(file.scenario->rejected);
    if (!file.problems.empty()) file.scenario.reset();
    if (!file.problems.empty()) status = ExitStatus::bad_input;
    if (file.scenario) note_blind_spots(*file.scenario);
    has_scenario = has_scenario || file.scenario.has_value();
    simplification = file.scenario ? hosted_provider_line(*file.scenario) : "";
    if (!simplification.empty()) simplified.push_back(file.name);
    if (arguments.format == Format::json) {
      documents.push_back(file_json(file));
    } else {
      write_text(file, is_settings, console);
      console.out.flush();  // the next file may keep its reader waiting
    }
  }
  if (arguments.format == Format::json) {
    write_json_of_files(console.out, documents, given.has_folder ? 0 : given.files.size());
    return status;
  }
  std::vector<std::string> limits;
  if (status == ExitStatus::all_met && has_scenario)
    limits.emplace_back("Nothing was simulated. `ackboard run` and `ackboard search` test the goals.");
  add_once(limits, given.files.size() == 1 ? simplification : hosted_provider_line(simplified));
  console.out << titled_list("Limits:", limits, console.out_style);
  return status;
}

CommandAction declare_check(CLI::App& app) {
  const auto arguments = std::make_shared<CheckArguments>();
  add_files(app, arguments->files);
  add_format(app, arguments->format, {Format::text, Format::json});
  app.footer(
      "Notes on standard error point out likely mistakes, such as a setting that has no\n"
      "effect. They do not change the exit status.\n\n"
      "Exit status: 0 if every file is valid, 2 if any is not.\n\n"
      "Example:\n"
      "  ackboard check scenarios");
  return [arguments](Console& console) { return check_files(*arguments, console); };
}

}  // namespace

extern const Command check_command;
const Command check_command{"check", "Validate scenario files without simulating them", declare_check};

}  // namespace ackboard
