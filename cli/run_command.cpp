// ackboard run: every variant side by side, judged against its goals.
#include <memory>
#include <new>
#include <optional>
#include <ostream>
#include <string>
#include <string_view>
#include <vector>

#include "cli/command.hpp"
#include "cli/commands.hpp"
#include "cli/exit_status.hpp"
#include "cli/file_conflicts.hpp"
#include "cli/input.hpp"
#include "cli/problems.hpp"
#include "cli/progress.hpp"
#include "cli/report/baseline.hpp"
#include "cli/report/formats.hpp"
#include "cli/report/run_output.hpp"
#include "cli/result_text.hpp"
#include "cli/run.hpp"
#include "cli/run_text.hpp"
#include "cli/terminal.hpp"
#include "cli/verdict.hpp"
#include "io/document/spot.hpp"
#include "io/scenario/scenario.hpp"
#include "io/text/nearest.hpp"
#include "io/text/quoted_text.hpp"

namespace ackboard {
namespace {

constexpr const char* kRunFooter =
    "Simulates each variant with the faults in the file, and checks its goals. A variant\n"
    "with \"expect\": \"miss\" is expected to fail, and counts as a failure only if it does not.\n\n"
    "A variant is inconclusive if it violates no goal but was not really tested: for\n"
    "example, one of its faults was never triggered, or it has no goals.\n\n"
    "A fix is suggested only if a simulation with that change confirms it.\n\n"
    "For a folder, each file gets one line, followed by its failures. Notes on standard\n"
    "error point out likely mistakes, and do not change the exit status. --quiet hides\n"
    "notes and passes, but does not affect --format json.\n\n"
    "Exit status: 0 PASS, 1 FAIL, 3 INCONCLUSIVE. See ackboard --help for the others.\n\n"
    "Examples:\n"
    "  ackboard run scenarios/mini-board.json\n"
    "  ackboard run scenarios/mini-board.json --variant id-check --format json\n"
    "  ackboard run scenarios/mini-board.json --set board.payments.prefetch=1\n"
    "  ackboard run scenarios --report junit=ackboard.xml --report github=-\n"
    "  ackboard run scenarios --baseline main.json --fail-on regression";

// `watch` stands from the first run on, until all is written: what has run must be told. Before that, as
// while waiting for standard input, there is nothing to lose, and an interrupt ends the process.
using LastingWatch = std::optional<InterruptWatch>;

ExitStatus run_file(const std::string& path, const RunArguments& arguments, LastingWatch& watch,
                    RunOutput& output, std::vector<std::string>& simplified, Console& console) {
  const ScenarioFile file = read_scenario_file(path, arguments.read, console);
  if (watch && interrupted()) return ExitStatus::interrupted;
  if (!file.scenario) {
    output.add(file, ExitStatus::bad_input);
    return ExitStatus::bad_input;
  }
  const RunnerOptions options{.check_determinism = arguments.check_determinism,
                              .seeds = arguments.seeds,
                              .explains = arguments.is_text() || !arguments.reports.empty()};
  if (!watch) watch.emplace();
  const ScenarioResult result = run_scenario(*file.scenario, options, console);
  ExitStatus status = status_of(result);
  if (interrupted()) status = worse(status, ExitStatus::interrupted);
  output.add(file, result, status);
  if (!hosted_provider_line(*file.scenario).empty()) simplified.push_back(file.name);
  // The player reads the file as it is.
  const bool as_it_is = arguments.read.set.empty() && !arguments.read.seed;
  if (arguments.is_text() && as_it_is && !output.is_in_lines())
    console.out << player_hint(path, result, arguments.player_url);
  console.out.flush();  // the next file may take long
  return status;
}

// A file that is too large for this machine does not stop the others.
ExitStatus run_file_if_it_fits(const std::string& path, const RunArguments& arguments, LastingWatch& watch,
                               RunOutput& output, std::vector<std::string>& simplified, Console& console) {
  try {
    return run_file(path, arguments, watch, output, simplified, console);
  } catch (const std::bad_alloc&) {
    output.add(ScenarioFile{path, path == "-" ? "standard input" : path, {}, {}, {too_little_memory()}},
               ExitStatus::internal_fault);
    return ExitStatus::internal_fault;
  }
}

}  // namespace

namespace {

// A JSON report may replace the baseline, which has been read by then: that is how a baseline is updated.
std::string conflict_of_reports(const RunArguments& arguments) {
  std::string conflict = report_file_conflict(arguments.reports, {});
  if (!conflict.empty() || !arguments.baseline) return conflict;
  std::vector<ReportTarget> others = arguments.reports;
  std::erase_if(others, [](const ReportTarget& target) { return target.format->name == "json"; });
  return report_file_conflict(others, {*arguments.baseline});
}

// What makes no sense before anything runs.
ExitStatus refused(const RunArguments& arguments, const GivenFiles& given, const Baseline* baseline,
                   Console& console) {
  const auto refuse = [&](const std::string& why) {
    return report_bad_input(why, "", arguments.format, console);
  };
  if (!given.empty.empty())
    return refuse("there are no scenario files in the folder " + in_quotes(given.empty.front()));
  if (baseline != nullptr && !baseline->fault.empty()) return refuse(baseline->fault);
  if (arguments.fails_on_regression && baseline == nullptr)
    return refuse("--fail-on regression needs a --baseline to compare with");
  if (kIsJsonOnly) return ExitStatus::all_met;
  if (const std::string conflict = conflict_of_reports(arguments); !conflict.empty()) return refuse(conflict);
  const std::vector<std::string> unwritable = why_reports_are_unwritable(arguments.reports);
  if (unwritable.empty()) return ExitStatus::all_met;
  refuse(unwritable.front());
  return ExitStatus::internal_fault;
}

}  // namespace

ExitStatus run_files(const RunArguments& arguments, Console& console) {
  const GivenFiles given = files_of(arguments.files);
  std::optional<Baseline> baseline;
  if (!kIsJsonOnly && arguments.baseline) baseline = read_baseline(*arguments.baseline);
  const Baseline* compared = baseline ? &*baseline : nullptr;
  const ExitStatus refusal = refused(arguments, given, compared, console);
  if (refusal != ExitStatus::all_met) return refusal;
  Console beside = console.with_text_beside();
  Console& shown = fill_standard_output(arguments.reports) ? beside : console;
  RunOutput output(shown, console.out, arguments, given);
  ExitStatus status = ExitStatus::all_met;
  LastingWatch watch;
  std::vector<std::string> simplified;  // files in which a provider hosts the handler
  for (const std::string& path : given.files) {
    status = worse(status, run_file_if_it_fits(path, arguments, watch, output, simplified, shown));
    if (status == ExitStatus::interrupted) break;
  }
  const bool is_text = arguments.is_text();
  if (is_text && output.is_in_lines() && !simplified.empty())
    shown.out << titled_list("Limits:", {hosted_provider_line(simplified)}, shown.out_style);
  const ExitStatus final_status = output.finish(status, compared);
  if (is_text && final_status != status && arguments.fails_on_regression) {
    if (final_status == ExitStatus::all_met)
      shown.out << verdict_paragraph(final_status, "nothing is worse than in the baseline.", shown.out_style);
    if (final_status == ExitStatus::goal_missed)
      shown.out << verdict_paragraph(final_status, "a result is worse than in the baseline.",
                                     shown.out_style);
  }
  return final_status;
}

namespace {

// "junit=report.xml".
ReportTarget read_report_target(const std::string& text) {
  const std::size_t equals = text.find('=');
  const std::string name = text.substr(0, equals);
  std::vector<std::string_view> names;
  for (const ReportFormat& format : report_formats()) names.push_back(format.name);
  for (const ReportFormat& format : report_formats()) {
    if (format.name != name) continue;
    if (equals == std::string::npos || equals + 1 == text.size())
      throw CLI::ValidationError("--report", "\"" + text + "\" names no file; expected " + name + "=FILE");
    return {&format, text.substr(equals + 1)};
  }
  const std::string nearest = nearest_name(name, names);
  throw CLI::ValidationError("--report", "unknown format " + in_quotes(name) + "; expected " +
                                             choice_text(names) +
                                             (nearest.empty() ? "" : " (did you mean \"" + nearest + "\"?)"));
}

void add_report_options(CLI::App& app, RunArguments& arguments) {
  std::string names;
  for (const ReportFormat& format : report_formats())
    names += (names.empty() ? "" : "|") + std::string(format.name);
  app.add_option_function<std::vector<std::string>>(
         "--report",
         [&arguments](const std::vector<std::string>& texts) {
           for (const std::string& text : texts) arguments.reports.push_back(read_report_target(text));
         },
         "Also write a report, pass or fail; - is standard output (repeatable)")
      ->allow_extra_args(false)
      ->type_name(names + "=FILE");
  add_optional_text(app, "--baseline", arguments.baseline,
                    "Compare with an earlier report from --report json=FILE")
      ->type_name("FILE");
  app.add_option_function<std::string>(
         "--fail-on",
         [&arguments](const std::string& text) {
           if (text != "regression") throw CLI::ValidationError("--fail-on", "expected regression");
           arguments.fails_on_regression = true;
         },
         "Fail only if a result is worse than in the baseline")
      ->type_name("regression");
}

CommandAction declare_run(CLI::App& app) {
  const auto arguments = std::make_shared<RunArguments>();
  add_files(app, arguments->files);
  add_read_options(app, arguments->read, "Run only this variant (repeatable)");
  add_format(app, arguments->format, {Format::text, Format::json});
  add_report_options(app, *arguments);
  app.add_flag("--quiet", arguments->quiet, "Print nothing for a file that passes");
  app.add_flag("--check-determinism", arguments->check_determinism,
               "Run each variant twice and check that the events are identical");
  app.add_option("--seeds", arguments->seeds, "Run each variant with N random seeds; every seed must pass")
      ->check(CLI::Range(1, 1'000'000).description(""))
      ->type_name("N");
  app.add_flag("--film", arguments->film, "With --format json: add the animation data of each variant");
  app.add_option("--player-url", arguments->player_url, "Link each failure to the web player at this URL")
      ->type_name("URL")
      ->envname("ACKBOARD_PLAYER_URL");
  // What it asked for is the rule now; scripts that say it go on.
  app.add_flag(
         "--require-goals", [](std::int64_t) {},
         "Does nothing: a variant without goals is always inconclusive (status 3)")
      ->group("");  // not in the help
  app.footer(kRunFooter);
  return [arguments](Console& console) { return run_files(*arguments, console); };
}

}  // namespace

extern const Command run_command;
const Command run_command{"run", "Simulate scenarios with their own faults and compare variants",
                          declare_run};

}  // namespace ackboard
