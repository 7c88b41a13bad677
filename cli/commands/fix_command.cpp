// ackboard fix: finds the smallest changes after which the search passes.
#include <algorithm>
#include <expected>
#include <memory>

#include "cli/commands/command.hpp"
#include "cli/commands/search_command.hpp"
#include "cli/file_conflicts.hpp"
#include "cli/input.hpp"
#include "cli/progress.hpp"
#include "io/files/whole_file.hpp"
#include "report/json/fix_json.hpp"
#include "report/text/fix_text.hpp"
#include "verdict/repair/scenario_fix.hpp"

namespace ackboard {
namespace {

constexpr const char* kFixFooter =
    "Prints up to three repairs, best first. Each has passed the same search as\n"
    "ackboard search with these options. A repair changes your own handlers, queues and\n"
    "stores. It never changes goals, faults, traffic, assumptions or somebody else's system.\n"
    "If an effect or a goal is beyond repair, it repairs the rest and shows your choices.\n\n"
    "Without --variant, it repairs the variants that should pass. If they all do, it repairs\n"
    "those that are expected to fail.\n\n"
    "Exit status: 0 if every variant passes or has a complete repair, 1 if not, 3 if one is\n"
    "inconclusive, 5 if --budget ended first. See ackboard --help for the others.\n\n"
    "Example:\n"
    "  ackboard fix scenarios/mini-board.json --variant every-delivery --out fixed.json";

struct FixArguments : SearchArguments {
  bool is_thorough = false;
  std::string accepted;
};

std::expected<void, std::string> check_out_file(const std::string& out) {
  if (out == "-") return std::unexpected("--out needs the name of a new file");
  if (is_there(out)) return std::unexpected(in_quotes(out) + " exists already; --out only writes a new file");
  return check_writable(out, FileKind::scenario);
}

void write_repairs(const ScenarioFile& file, ScenarioFix& fix, const FixArguments& arguments,
                   Console& console) {
  const std::string& out = *arguments.out;
  fix.was_asked_to_write = true;
  const std::string text = repaired_text(file, fix, arguments.accepted);
  if (text == file.text) return;
  const auto written = check_out_file(out).and_then(
      [&] { return write_whole_file(out, text, FileKind::scenario, Authorship::created); });
  if (written) {
    fix.written = out;
    return;
  }
  fix.status = worse(fix.status, is_there(out) ? ExitStatus::bad_input : ExitStatus::internal_fault);
  console.error << "ackboard: " << written.error() << "\n";
}

ScenarioFix fix_with_progress(const ScenarioFile& file, const FixArguments& arguments,
                              const Console& console) {
  const WatchedWork work(console, command_context(arguments.threads, arguments.settings.budget),
                         [](const WorkDone& now, std::chrono::milliseconds passed) {
                           return "Looking for repairs: " + number_text(now.done) + " fault schedules, " +
                                  std::to_string(passed.count() / 1000) + " s";
                         });
  return fix_scenario(file, arguments.search_settings(), arguments.is_thorough, work.context());
}

ExitStatus fix_file(const FixArguments& arguments, const std::string& path, Console& console) {
  const ScenarioFile file = read_scenario_file(path, arguments.read, console);
  if (!file.scenario) return report_problems(file, file.problems, arguments.format, console);
  std::expected<void, std::string> checked;
  if (arguments.out) checked = check_out_file(*arguments.out);
  if (!checked && !is_there(*arguments.out))
    return worse(report_bad_input(checked.error(), "", arguments.format, console),
                 status_of_unwritable(*arguments.out));
  // The diff shows what --set changes, so the file has to be valid by itself.
  const bool sets_other_member =
      std::any_of(arguments.read.set.begin(), arguments.read.set.end(), [](const auto& each) {
        return each.first.starts_with("variants") || each.first.starts_with("faults");
      });
  if (sets_other_member)
    checked = std::unexpected("fix cannot write a --set of faults or variants; put it into the file");
  if (!checked) return report_bad_input(checked.error(), "", arguments.format, console);
  if (const auto alone = read_scenario(file.text, {}); !alone)
    return report_problems(file, alone.error(), arguments.format, console);
  const InterruptWatch watch;
  ScenarioFix fix = fix_with_progress(file, arguments, console);
  if (arguments.out) write_repairs(file, fix, arguments, console);
  if (arguments.format == Format::json) {
    write_json(console.out, fix_json(fix));
  } else {
    console.out << fix_text(fix, console.out_style);
  }
  return fix.status;
}

CommandAction declare_fix(CLI::App& app) {
  const auto arguments = std::make_shared<FixArguments>();
  const auto path = std::make_shared<std::string>();
  app.add_option("FILE", *path, "A scenario file; - is standard input")->required()->type_name("");
  add_fault_options(app, arguments->settings);
  app.add_flag("--with-faults", arguments->settings.keeps_faults,
               "Also inject the file's own faults in the search");
  add_budget_option(app, arguments->settings.budget);
  app.add_flag("--thorough", arguments->is_thorough,
               "Try ten times as many changes, and confirm three repairs");
  add_threads_option(app, arguments->threads);
  add_read_options(app, arguments->read, "Repair only this variant (repeatable)");
  add_format(app, arguments->format, {Format::text, Format::json});
  add_optional_text(app, "--out", arguments->out, "Write the file with the first repair to this new file")
      ->check(not_empty("expected the name of a new file"))
      ->type_name("FILE");
  app.add_option("--accept", arguments->accepted,
                 "If there is no complete repair, let --out write this design")
      ->check(CLI::IsMember({"at-least-once", "at-most-once", "closest"}))
      ->needs("--out")
      ->type_name("DESIGN");
  app.footer(kFixFooter);
  return [arguments, path](Console& console) { return fix_file(*arguments, *path, console); };
}

}  // namespace

extern const Command fix_command;
const Command fix_command{"fix", "Find the smallest changes after which the search passes", declare_fix};

}  // namespace ackboard
