// ackboard explain: why there was a duplicate, a lost write or a dead letter, in sentences.
#include <algorithm>
#include <charconv>
#include <memory>
#include <ostream>
#include <string>

#include "cli/command.hpp"
#include "cli/commands.hpp"
#include "cli/explain_text.hpp"
#include "cli/input.hpp"
#include "cli/json.hpp"
#include "cli/problems.hpp"
#include "cli/progress.hpp"
#include "cli/result_text.hpp"
#include "cli/run_json.hpp"
#include "cli/terminal.hpp"
#include "cli/trace/entry_json.hpp"
#include "cli/verified_fix.hpp"
#include "io/scenario/open_values.hpp"
#include "sim/report.hpp"
#include "sim/simulation.hpp"

namespace ackboard {
namespace {

Json entry_json(const Explanation& explanation, EntryId id) {
  return entry_json(explanation.variant.board, explanation.trace[index(id) - 1], id);
}

Json story_json(const Explanation& explanation, const Story& story) {
  Json entries = Json::array();
  for (const EntryId id : story.entries) entries.push_back(entry_json(explanation, id));
  return {
      {"kind", name_of(story.kind)},  {"job", job_json(story.job)}, {"message", message_json(story.message)},
      {"at", seconds_json(story.at)}, {"sentence", story.sentence}, {"pattern", story.pattern},
      {"entries", std::move(entries)}};
}

// For programs: all stories, with the entries that they tell of.
Json explanation_json(const Explanation& explanation) {
  Json json = {{"name", explanation.variant.name},
               {"label", explanation.variant.label},
               {"ending", ending_name(explanation.tally.ending, explanation.variant.board.until)}};
  Json& stories = json["stories"] = Json::array();
  for (const Story& story : explanation.stories) stories.push_back(story_json(explanation, story));
  Json& missed = json["missed"] = Json::array();
  for (const ExplainedMiss& each : explanation.missed) {
    for (const GoalResult& result : each.goals) {
      const MeasureKind& measure = *result.goal.measure;
      missed.push_back({{"measure", measure.name},
                        {"goal", result.goal.text},
                        {"value", amount_json(measure.unit, result.value)},
                        {"cause", each.cause.empty() ? Json() : Json(each.cause)}});
    }
  }
  if (!explanation.tally.fault.empty()) json["fault"] = explanation.tally.fault;
  if (!explanation.job) return json;
  Json& moments = json["moments"] = Json::array();
  for (const Moment& moment : explanation.moments) {
    Json entry = entry_json(explanation, moment.entry);
    entry["words"] = moment.words;
    moments.push_back(std::move(entry));
  }
  return json;
}

bool goes_on() { return !interrupted(); }

constexpr std::uint64_t kEventsUnasked = 65'536;  // between two looks for an interrupt

constexpr const char* kExplainFooter =
    "Runs each variant and explains every duplicate, lost write, dead letter and violated\n"
    "goal. Of those with the same cause, three are shown and the rest are counted.\n"
    "--format json always lists all of them, with their trace events.\n\n"
    "Exit status: 0 even if a goal is violated; use ackboard run as a CI check.\n"
    "See ackboard --help for the error statuses.\n\n"
    "Examples:\n"
    "  ackboard explain scenarios/mini-board.json\n"
    "  ackboard explain scenarios/mini-board.json --variant every-delivery --job 4";

// Of variants with as many jobs the first is enough.
std::vector<Problem> problems_of(const ExplainArguments& command, const Scenario& scenario) {
  std::vector<Problem> problems;
  std::uint32_t told = 0;
  for (const Variant& variant : scenario.variants) {
    const std::uint32_t jobs = variant.board.jobs;
    if (!command.job || *command.job <= jobs || jobs == told) continue;
    told = jobs;
    problems.push_back({{},
                        "",
                        "--job " + std::to_string(*command.job) + ": there is no such job in the variant \"" +
                            variant.name + "\"; it has jobs 1 to " + std::to_string(jobs) + ".",
                        ""});
  }
  return problems;
}

// Runs the variant and hands its explanation on, while its trace is there; not if it is interrupted first.
template <class Tell>
void explain(const Variant& variant, std::uint64_t seed, const ExplainArguments& command, const Tell& tell) {
  Simulation simulation(variant.board);
  simulation.reset({.seed = seed, .keep = Keep::trace, .event_limit = traced_event_limit(variant.board)});
  while (simulation.step()) {
    if (simulation.state().counters.events % kEventsUnasked == 0 && interrupted()) return;
  }
  const Tally& tally = simulation.finish();
  Explanation explanation{variant, tally, simulation.trace(), {}, {}, {}, {}};
  if (command.job) {
    explanation.job = JobId{*command.job - 1};
    explanation.stories = tell_stories(variant.board, explanation.trace, *explanation.job, goes_on);
    explanation.moments = tell_job(variant.board, explanation.trace, *explanation.job, goes_on);
  } else {
    explanation.stories = tell_stories(variant.board, explanation.trace, goes_on);
  }
  if (interrupted()) return;
  if (!command.job) {
    const std::vector<GoalResult> goals = report_of(simulation, variant.goals).goals;
    explanation.missed = tell_missed_goals(variant.board, explanation.trace, goals, explanation.stories,
                                           tally.ending == Ending::event_limit);
    for (const GoalResult& result : goals) {
      if (!result.met) explanation.violated.push_back(result);
    }
    if (command.format == Format::text && !explanation.violated.empty())
      explanation.fix = fix_for_run(variant, seed);
  }
  tell(explanation);
}

template <class Tell>
ExitStatus explain_all(const Scenario& scenario, const ExplainArguments& command, const Tell& tell) {
  ExitStatus status = ExitStatus::all_met;
  for (const Variant& variant : scenario.variants) {
    explain(variant, scenario.seed, command, [&](const Explanation& explanation) {
      if (!explanation.tally.fault.empty()) status = worse(status, ExitStatus::internal_fault);
      tell(explanation);
    });
    if (interrupted()) return worse(status, ExitStatus::interrupted);
  }
  return status;
}

ExitStatus write_text(const Scenario& scenario, const ExplainArguments& command, Console& console) {
  const Style& style = console.out_style;
  const char* gap = "";
  const ExitStatus status = explain_all(scenario, command, [&](const Explanation& explanation) {
    console.out << gap << explanation_text(explanation, command.all, style, goes_on) << std::flush;
    gap = "\n";
  });
  if (interrupted()) {
    console.out << gap << verdict_paragraph(ExitStatus::interrupted, "the explanation is incomplete.", style);
    return status;
  }
  std::vector<std::string> limits{"This is one run of " + in_quotes(scenario.name) +
                                  ", with the file's faults and seed " + std::to_string(scenario.seed) + "."};
  add_once(limits, hosted_provider_line(scenario));
  if (std::any_of(scenario.variants.begin(), scenario.variants.end(), has_open_values))
    limits.emplace_back(
        "Defaults stand in for the values that are \"open\", so this run says nothing about your system.");
  console.out << titled_list("Limits:", limits, style);
  return status;
}

ExitStatus write_as_json(const Scenario& scenario, const ExplainArguments& command, Console& console) {
  Json json = {{"schema_version", kSchemaVersion},
               {"file", command.file},
               {"scenario", scenario.name},
               {"seed", scenario.seed},
               {"engine", kEngine}};
  if (command.job) json["job"] = *command.job;
  Json variants = Json::array();
  const ExitStatus status = explain_all(scenario, command, [&](const Explanation& explanation) {
    variants.push_back(explanation_json(explanation));
  });
  if (interrupted()) json["interrupted"] = true;
  json["variants"] = std::move(variants);
  write_json(console.out, json);
  return status;
}

}  // namespace

ExitStatus explain_file(const ExplainArguments& command, Console& console) {
  const ScenarioFile file = read_scenario_file(command.file, command.read, console);
  const std::vector<Problem> problems = file.scenario ? problems_of(command, *file.scenario) : file.problems;
  if (!problems.empty())
    return report_problems(file.file, file.name, file.text, problems, command.format, console);
  const InterruptWatch watch;  // until all is written
  return command.format == Format::json ? write_as_json(*file.scenario, command, console)
                                        : write_text(*file.scenario, command, console);
}

namespace {

std::uint32_t read_job(const std::string& text) {
  std::uint32_t job = 0;
  const auto [end, fault] = std::from_chars(text.data(), text.data() + text.size(), job);
  if (fault != std::errc{} || end != text.data() + text.size() || job == 0) {
    throw CLI::ValidationError("--job", "\"" + text + "\" is not a job number; jobs are numbered from 1");
  }
  return job;
}

CommandAction declare_explain(CLI::App& app) {
  const auto command = std::make_shared<ExplainArguments>();
  app.add_option("FILE", command->file, "Scenario file; - is standard input")->required()->type_name("");
  add_read_options(app, command->read, "Explain only this variant (repeatable)");
  app.add_option_function<std::string>(
         "--job", [command](const std::string& text) { command->job = read_job(text); },
         "Show the timeline of this job")
      ->type_name("N");
  app.add_flag("--all", command->all, "List every case, including those with the same cause");
  add_format(app, command->format, {Format::text, Format::json});
  app.footer(kExplainFooter);
  return [command](Console& console) { return explain_file(*command, console); };
}

}  // namespace

extern const Command explain_command;
const Command explain_command{"explain", "Explain the duplicates, lost writes and dead letters of a run",
                              declare_explain};

}  // namespace ackboard
