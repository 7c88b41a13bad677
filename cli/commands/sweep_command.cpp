// ackboard sweep: runs a scenario for each combination of parameter values.
#include "cli/commands/sweep_command.hpp"

#include <algorithm>
#include <memory>

#include "cli/commands/command.hpp"
#include "cli/file_conflicts.hpp"
#include "cli/input.hpp"
#include "cli/progress.hpp"
#include "io/text/older_names.hpp"
#include "report/ci/ci_reports.hpp"
#include "report/html/sweep_html.hpp"
#include "report/json/sweep_json.hpp"
#include "report/text/problems_text.hpp"
#include "report/text/sweep_text.hpp"
#include "verdict/sweep/sweep_shard.hpp"

namespace ackboard {
namespace {

constexpr const char* kSweepFooter =
    "Runs the scenario, with its own faults, once for each combination of values, variant\n"
    "and seed. VALUES is a comma-separated list of values as --set takes them, and of\n"
    "ranges: 1..8, 5s..30s:5s with a step, or 1..64:x2 with a factor. A sweep has at most\n"
    "10,000 rows, and ignores \"expect\". The output is the same on any number of threads.\n\n"
    "Exit status: 0 if a row passes, 1 if every row fails, 3 if none passes and one is\n"
    "inconclusive. See ackboard --help for the others.\n\n"
    "Example:\n"
    "  ackboard sweep scenarios/capacity.json --vary board.sqs.lease=10s..30s:10s --seeds 10";

void add_axis(std::vector<SweepAxis>& axes, const std::string& text) {
  auto axis = parse_axis(text);
  if (!axis) throw CLI::ValidationError("--vary", axis.error());
  const std::string& path = axis->path;
  const auto current = [](std::string key) {
    for (const NameScope scope : {NameScope::worker, NameScope::measure, NameScope::expect})
      key = current_name(key, scope);
    return key;
  };
  if (std::any_of(axes.begin(), axes.end(),
                  [&](const SweepAxis& each) { return current(each.path) == current(path); }))
    throw CLI::ValidationError("--vary", in_quotes(path) + " is varied twice; list its values in one option");
  axes.push_back(std::move(*axis));
}

ExitStatus sweep_file(SweepArguments& arguments, Console& console) {
  const auto refuse = [&](const std::string& why) {
    return report_bad_input(why, "", arguments.format, console);
  };
  if (arguments.shards > 0 && !arguments.reports.empty())
    return refuse("a shard has no result; give --report to ackboard merge");
  const auto is_seed = [](const SweepAxis& axis) { return axis.path == "seed"; };
  if (std::any_of(arguments.plan.axes.begin(), arguments.plan.axes.end(), is_seed) &&
      arguments.plan.read.seed)
    return refuse("--seed would override every value of --vary seed");
  Input input = read_input(arguments.plan.file, console);
  if (!input.text) return refuse(in_quotes(input.name) + " cannot be read: " + input.fault);
  arguments.plan.minimize = current_name(arguments.plan.minimize, NameScope::measure);
  arguments.plan.text = std::move(*input.text);
  return sweep_and_report(arguments, console);
}

CommandAction declare_sweep(CLI::App& app) {
  const auto arguments = std::make_shared<SweepArguments>();
  SweepPlan& plan = arguments->plan;
  app.add_option("FILE", plan.file, "A scenario file; - is standard input")->required()->type_name("");
  app.add_option_function<std::vector<std::string>>(
         "--vary",
         [&plan](const std::vector<std::string>& texts) {
           for (const std::string& text : texts) add_axis(plan.axes, text);
         },
         "A value of the file, and what to try for it (repeatable)")
      ->required()
      ->allow_extra_args(false)
      ->type_name("PATH=VALUES");
  app.add_option("--seeds", plan.seeds, "Run each row with N random seeds; every seed must pass")
      ->check(CLI::Range(1, 1'000'000).description(""))
      ->type_name("N");
  app.add_option("--minimize", plan.minimize, "Mark the passing row with the least of this measure")
      ->check(not_empty("expected a measure, such as monthly_cost"))
      ->type_name("MEASURE");
  add_read_options(app, plan.read, "Run only this variant (repeatable)");
  add_format(app, arguments->format, {Format::text, Format::json});
  add_report_option(app, arguments->reports, sweep_report_formats());
  add_threads_option(app, arguments->threads);
  add_shard_option(app, arguments->shard, arguments->shards, "sweep");
  app.footer(kSweepFooter);
  return [arguments](Console& console) { return sweep_file(*arguments, console); };
}

ExitStatus write_sweep(const SweepResult& result, const SweepArguments& arguments, Console& console) {
  if (arguments.format == Format::text) {
    console.error << notes_text(result.file, result.notes, console.error_style);
    const Console beside = fill_standard_output(arguments.reports) ? console.with_text_beside() : console;
    beside.out << sweep_text(result, beside.out_style);
  } else if (!fill_standard_output(arguments.reports)) {
    write_json(console.out, sweep_json(result));
  }
  const auto text_in = [&result](ReportKind kind) {
    if (kind == ReportKind::json) return json_text(sweep_json(result));
    return kind == ReportKind::csv ? sweep_csv(result) : sweep_html(result);
  };
  const std::vector<std::string> errors = write_reports(arguments.reports, text_in, console.out);
  for (const std::string& error : errors) console.error << "ackboard: " << printable(error) << '\n';
  return errors.empty() ? result.status : worse(result.status, ExitStatus::internal_fault);
}

// Returns false if a signal stopped the sweep.
bool run_rows(const Sweep& sweep, SweepRows& rows, const SweepArguments& arguments, const Console& console) {
  const InterruptWatch watch;
  const WatchedWork work(
      console, command_context(arguments.threads), [](const WorkDone& now, std::chrono::milliseconds passed) {
        return bar_text(now.done, now.all) + " " + number_text(now.done) + " of " + number_text(now.all) +
               " runs, " + std::to_string(passed.count() / 1000) + " s";
      });
  sweep.run(rows, std::max(arguments.shard, 1U), std::max(arguments.shards, 1U), work.context());
  return !interrupted();
}

}  // namespace

ExitStatus sweep_and_report(const SweepArguments& arguments, Console& console) {
  const auto refuse = [&](const std::string& why) {
    return report_bad_input(why, "", arguments.format, console);
  };
  if (const auto checked = check_report_files(arguments.reports, {arguments.plan.file}); !checked)
    return refuse(checked.error());
  if (const auto errors = why_reports_are_unwritable(arguments.reports); !errors.empty())
    return worse(refuse(errors.front()), status_of_unwritable(arguments.reports));
  const Sweep sweep(arguments.plan, scenario_of_text);
  if (!sweep.validity()) return report_error(sweep.validity().error(), arguments.format, console);
  SweepRows rows = arguments.known;
  if (!run_rows(sweep, rows, arguments, console)) {
    console.error << "ackboard: the sweep was interrupted, so it has no result\n";
    return ExitStatus::interrupted;
  }
  if (arguments.shards == 0) return write_sweep(sweep.result(std::move(rows)), arguments, console);
  console.out << sweep_shard_text(arguments.plan, rows);
  return ExitStatus::all_met;
}

extern const Command sweep_command;
const Command sweep_command{"sweep", "Run a scenario over ranges of its parameters, and find the best",
                            declare_sweep};

}  // namespace ackboard
