// ackboard trace: all that happened in one variant, for other programs.
#include <memory>
#include <ostream>
#include <string>
#include <vector>

#include "cli/command.hpp"
#include "cli/input.hpp"
#include "cli/trace_limit.hpp"
#include "explain/story/story.hpp"
#include "io/document/spot.hpp"
#include "io/text/nearest.hpp"
#include "io/text/spelling.hpp"
#include "report/trace/trace_formats.hpp"

namespace ackboard {
namespace {

struct TraceArguments {
  std::string file;
  ReadOptions read;
  const TraceFormat* format = &trace_formats().front();
  std::uint32_t job = 0;  // from 1; 0: not given
};

// The first that something went wrong with, else the first of all.
JobId most_telling_job(const Recording& recording) {
  const std::vector<Story> stories = tell_stories(recording.board(), recording.trace());
  return stories.empty() ? JobId{0} : stories.front().job;
}

ExitStatus write_trace(const TraceArguments& arguments, Console& console) {
  const auto refuse = [&](const std::string& why) {
    return report_bad_input(why, "", Format::text, console);
  };
  const ScenarioFile file = read_scenario_file(arguments.file, arguments.read, console);
  if (!file.scenario) return report_problems(file, file.problems, Format::text, console);
  const Variant& variant = file.scenario->variants.front();
  if (const std::string error = trace_limit_error(variant.board); !error.empty()) return refuse(error);
  if (arguments.job > variant.board.jobs)
    return refuse("there is no job " + std::to_string(arguments.job) + "; this board has jobs 1 to " +
                  std::to_string(variant.board.jobs));
  if (file.scenario->variants.size() > 1)
    console.error << "Tracing variant " << in_quotes(variant.name) << "; select another with --variant.\n";
  const Recording recording(variant, file.scenario->seed);
  JobId job = arguments.job == 0 ? kNoJob : JobId{arguments.job - 1};
  if (job == kNoJob && arguments.format->is_of_one_job) {
    job = most_telling_job(recording);
    console.error << "Showing job " << job_number(job) << "; select another with --job.\n";
  }
  arguments.format->write(recording, job, console.out);
  return ExitStatus::all_met;
}

const TraceFormat* read_trace_format(const std::string& name) {
  std::vector<std::string_view> names;
  for (const TraceFormat& format : trace_formats()) {
    if (is_spelling_of(name, format.name)) return &format;
    names.push_back(format.name);
  }
  throw CLI::ValidationError("--format", in_quotes(name) + " is not one of " + choice_text(names));
}

CommandAction declare_trace(CLI::App& app) {
  const auto arguments = std::make_shared<TraceArguments>();
  app.add_option("FILE", arguments->file, "Scenario file; - is standard input")->required()->type_name("");
  add_read_options(app, arguments->read, "Trace this variant (default: the first)");
  app.add_option("--job", arguments->job, "Trace only this job")
      ->check(CLI::Range(1U, UINT32_MAX).description(""))
      ->type_name("N");
  std::string names, meanings = "Formats:\n";
  for (const TraceFormat& format : trace_formats()) {
    names += (names.empty() ? "" : "|") + std::string(format.name);
    meanings += "  " + padded(format.name, 10) + std::string(format.meaning) + "\n";
  }
  app.add_option_function<std::string>(
         "--format", [arguments](const std::string& name) { arguments->format = read_trace_format(name); },
         "Output format (default: jsonl)")
      ->type_name(names);
  app.footer(meanings +
             "\nExamples:\n"
             "  ackboard trace scenarios/mini-board.json --job 4\n"
             "  ackboard trace scenarios/mini-board.json --format mermaid\n"
             "  ackboard trace scenarios/mini-board.json --format perfetto > trace.json");
  return [arguments](Console& console) { return write_trace(*arguments, console); };
}

}  // namespace

extern const Command trace_command;
const Command trace_command{"trace", "Export the events of a run as JSON lines, Perfetto or Mermaid",
                            declare_trace};

}  // namespace ackboard
