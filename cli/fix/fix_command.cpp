// ackboard fix: finds the smallest changes after which the search passes.
#include <algorithm>
#include <atomic>
#include <memory>
#include <utility>

#include "cli/command.hpp"
#include "cli/fix/fix.hpp"
#include "cli/fix/line_diff.hpp"
#include "cli/fix/repaired_file.hpp"
#include "cli/input.hpp"
#include "cli/problems.hpp"
#include "cli/progress.hpp"
#include "cli/search.hpp"
#include "cli/search_file.hpp"
#include "cli/search_flags.hpp"
#include "io/files/whole_file.hpp"
#include "io/text/encoding.hpp"
#include "sim/report.hpp"
#include "verdict/run_doubts.hpp"

namespace ackboard {
namespace {

constexpr const char* kFixFooter =
    "Prints up to three repairs, smallest first. Each has passed the same search as\n"
    "ackboard search with these options. A repair changes your own handlers, queues and\n"
    "stores. It never changes goals, faults, traffic, assumptions or somebody else's system.\n\n"
    "Without --variant, it repairs the variants that should pass. If they all do, it repairs\n"
    "those that are expected to fail.\n\n"
    "Exit status: 0 if every variant passes or has a repair, 1 if one has none, 3 if one is\n"
    "inconclusive, 5 if --budget ended first. See ackboard --help for the others.\n\n"
    "Example:\n"
    "  ackboard fix scenarios/mini-board.json --variant every-delivery --out fixed.json";

struct FixArguments : SearchArguments {
  bool is_thorough = false;
};

ExitStatus status_of_outcome(RepairOutcome outcome) {
  switch (outcome) {
    case RepairOutcome::passes:
    case RepairOutcome::repaired:
      return ExitStatus::all_met;
    case RepairOutcome::impossible:
    case RepairOutcome::not_found:
      return ExitStatus::goal_missed;
    case RepairOutcome::inconclusive:
      return ExitStatus::inconclusive;
    case RepairOutcome::stopped:
      return interrupted() ? ExitStatus::interrupted : ExitStatus::budget_ended;
    case RepairOutcome::error:
      break;
  }
  return ExitStatus::internal_fault;
}

std::vector<CostChange> cost_changes(const Variant& before, const Variant& after, std::uint64_t seed) {
  const auto run = [seed](const Variant& variant) {
    return run_and_judge(variant_to_search(variant, false).board, seed, {},
                         [](const RunProgress&) { return !interrupted(); });
  };
  const RunReport one = run(before), other = run(after);
  const auto change_of = [&](const char* name) {
    return CostChange{find_measure_kind(name), value_of(one, name), value_of(other, name)};
  };
  CostChange latency = change_of("latency_p99");
  // The latency of a run that applied fewer jobs covers only those, so it is no basis for a comparison.
  if (value_of(one, "applied") < value_of(other, "applied")) latency.before.reset();
  return {change_of("monthly_cost"), latency, change_of("record_peak")};
}

class FileFixer {
 public:
  FileFixer(const FixArguments& arguments, const ScenarioFile& file)
      : arguments_(arguments),
        scenario_(file.scenario.value()),
        text_(as_utf8(file.text)),
        limit_(arguments.budget),
        fix_{file.file, scenario_.name, search_options_of(scenario_, arguments)} {}

  [[nodiscard]] const ScenarioFix& result() const { return fix_; }

  void repair_variants(Console& console) {
    std::atomic<std::uint64_t> schedules{0};
    const ProgressLine line(console, [&schedules](std::chrono::milliseconds passed) {
      return "Looking for repairs: " + number_text(schedules) + " fault schedules, " +
             std::to_string(passed.count() / 1000) + " s";
    });
    ScreenOptions options{fix_.options, arguments_.keeps_faults};
    options.search.stop = [this] { return limit_.reached(); };
    options.search.progress = [&schedules](std::uint64_t more) { schedules += more; };
    const auto passes = [](const VariantFix& each) { return each.report.outcome == RepairOutcome::passes; };
    const bool are_named = !arguments_.read.variants.empty();
    for (const bool is_expected_to_fail : {false, true}) {
      for (const Variant& variant : scenario_.variants) {
        if ((!are_named && variant.search_expects_miss) != is_expected_to_fail) continue;
        fix_.variants.push_back({&variant, find_repairs(variant, options, arguments_.is_thorough)});
      }
      if (!std::all_of(fix_.variants.begin(), fix_.variants.end(), passes)) break;
    }
    for (VariantFix& each : fix_.variants) {
      for (const Repair& repair : each.report.repairs) each.repairs.push_back(shown(each, repair));
      for (const DeliveryChoice& choice : each.report.choices)
        each.choices.push_back(shown(each, choice.repair));
      fix_.status = worse(fix_.status, status_of_outcome(each.report.outcome));
    }
    if (interrupted()) fix_.status = worse(fix_.status, ExitStatus::interrupted);
  }

  // Writes the first repair of each variant. Returns what went wrong, if anything did.
  std::string write_repairs(const std::string& out) {
    fix_.was_asked_to_write = true;
    std::string text = text_;
    for (const VariantFix& each : fix_.variants) {
      if (!each.repairs.empty()) text = text_with(text, each, each.report.repairs.front());
    }
    if (text == text_) return {};
    std::string failure = refusal_of_out(out);
    if (failure.empty()) failure = write_whole_file(out, text, FileKind::scenario);
    if (failure.empty()) fix_.written = out;
    if (!failure.empty()) fix_.status = worse(fix_.status, ExitStatus::internal_fault);
    return failure;
  }

  static std::string refusal_of_out(const std::string& out) {
    if (out == "-") return "--out needs the name of a new file";
    if (is_there(out)) return in_quotes(out) + " exists already; --out only writes a new file";
    return why_unwritable(out, FileKind::scenario);
  }

 private:
  [[nodiscard]] std::string text_with(const std::string& text, const VariantFix& fix,
                                      const Repair& repair) const {
    return repaired_file(text, repair.design.variant, scenario_.seed,
                         fix.report.violated_by_own_faults.empty());
  }

  [[nodiscard]] ShownRepair shown(const VariantFix& fix, const Repair& repair) const {
    const std::string name = printable(fix_.file);
    return {&repair,
            "--- " + name + "\n+++ " + name + "\n" + diff_hunks(text_, text_with(text_, fix, repair)),
            cost_changes(*fix.variant, repair.design.variant, scenario_.seed)};
  }

  const FixArguments& arguments_;
  const Scenario& scenario_;
  std::string text_;
  SearchLimit limit_;
  ScenarioFix fix_;
};

ExitStatus fix_file(const FixArguments& arguments, const std::string& path, Console& console) {
  const ScenarioFile file = read_scenario_file(path, arguments.read, console);
  if (!file.scenario)
    return report_problems(file.file, file.name, file.text, file.problems, arguments.format, console);
  std::string refusal = arguments.out ? FileFixer::refusal_of_out(*arguments.out) : "";
  // The diff shows what --set changes, so the file has to be valid by itself.
  const bool sets_other_member =
      std::any_of(arguments.read.set.begin(), arguments.read.set.end(), [](const auto& each) {
        return each.first.starts_with("variants") || each.first.starts_with("faults");
      });
  if (sets_other_member) refusal = "fix cannot write a --set of faults or variants; put it into the file";
  if (!refusal.empty()) return report_bad_input(refusal, "", arguments.format, console);
  if (const ReadResult alone = read_scenario(file.text, {}); !alone.scenario)
    return report_problems(file.file, file.name, file.text, alone.problems, arguments.format, console);
  const InterruptWatch watch;
  FileFixer fixer(arguments, file);
  fixer.repair_variants(console);
  if (const std::string failure = arguments.out ? fixer.write_repairs(*arguments.out) : ""; !failure.empty())
    console.error << "ackboard: " << failure << "\n";
  if (arguments.format == Format::json) {
    write_json(console.out, fix_json(fixer.result()));
  } else {
    console.out << fix_text(fixer.result(), console.out_style);
  }
  return fixer.result().status;
}

CommandAction declare_fix(CLI::App& app) {
  const auto arguments = std::make_shared<FixArguments>();
  const auto path = std::make_shared<std::string>();
  app.add_option("FILE", *path, "A scenario file; - is standard input")->required()->type_name("");
  add_fault_options(app, *arguments);
  app.add_flag("--with-faults", arguments->keeps_faults, "Also inject the file's own faults in the search");
  add_budget_option(app, arguments->budget);
  app.add_flag("--thorough", arguments->is_thorough,
               "Try ten times as many changes, and confirm three repairs");
  add_threads_option(app, arguments->threads);
  add_read_options(app, arguments->read, "Repair only this variant (repeatable)");
  add_format(app, arguments->format, {Format::text, Format::json});
  add_optional_text(app, "--out", arguments->out, "Write the file with the first repair to this new file")
      ->check(not_empty("expected the name of a new file"))
      ->type_name("FILE");
  app.footer(kFixFooter);
  return [arguments, path](Console& console) { return fix_file(*arguments, *path, console); };
}

}  // namespace

extern const Command fix_command;
const Command fix_command{"fix", "Find the smallest changes after which the search passes", declare_fix};

}  // namespace ackboard
