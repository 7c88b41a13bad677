// `ackboard search` as a CI check: searches each file, prints its result, and adds it to the reports.
#include <algorithm>
#include <chrono>
#include <optional>
#include <ostream>
#include <string>
#include <utility>
#include <vector>

#include "cli/commands.hpp"
#include "cli/file_conflicts.hpp"
#include "cli/problems.hpp"
#include "cli/report/gate.hpp"
#include "cli/report/search_report.hpp"
#include "cli/report/summary.hpp"
#include "cli/result_text.hpp"
#include "cli/search_file.hpp"
#include "cli/search_json.hpp"
#include "cli/search_out.hpp"
#include "cli/search_text.hpp"
#include "cli/shell_words.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard {
namespace {

// The short form of a pass, for a file in a folder.
std::string passed_search_lines(const ReportedFile& file, const ScenarioSearch& search, const Style& style) {
  const std::size_t passed = file.variants.size();
  const std::size_t skipped = search.left_out.size() + search.without_goals.size();
  std::string line = file.name + ": " + counted(passed, "variant") + (passed == 1 ? " passes" : " pass");
  if (skipped > 0)
    line += ", " + std::to_string(skipped) + (skipped == 1 ? " was" : " were") + " not searched";
  std::string text =
      verdict_paragraph(file.status, line + ".", {.colour = style.colour, .columns = SIZE_MAX});
  for (const ReportedVariant& variant : file.variants) {
    text += paragraph("  ", printable(tried_text(file, variant)), style.columns);
    for (const std::string& margin : margin_sentences(variant))
      text += paragraph("    - ", printable(margin), style.columns);
  }
  return text;
}

// The full result of one of several files. It names the file, because scenarios can share a name.
std::string text_among_files(ScenarioSearch search, const ReportedFile& file, const Style& style) {
  search.name = file.name;
  std::string command;
  for (const ReportedVariant& variant : file.variants) {
    for (const Check& check : variant.checks) {
      if (command.empty() && !variant.result.report.met) command = check.replay;
    }
  }
  if (command.empty()) return search_text(search, style);
  search.not_written = "To save the first counterexample as a scenario, add --out FILE to this command:";
  return search_text(search, style) + "  " + command + "\n";
}

// Runs the first counterexample as a scenario, which the HTML report illustrates.
std::optional<PagedRun> counterexample_run(const ScenarioFile& file, const ScenarioSearch& search,
                                           Console& console) {
  ScenarioFile counterexample = scenario_of_text(file.file, counterexample_text(search), {});
  if (!counterexample.scenario) return std::nullopt;
  ScenarioResult result = run_scenario(*counterexample.scenario, {.explains = true}, console);
  if (!result.is_complete()) return std::nullopt;
  return PagedRun{std::move(counterexample), std::move(result)};
}

class SearchCheck {
 public:
  SearchCheck(const SearchArguments& arguments, Console& console)
      : arguments_(arguments), console_(console), gate_(kSearchCommand, arguments, console) {}

  ExitStatus run() {
    if (const ExitStatus status = refusal(); status != ExitStatus::all_met) return status;
    gate_.check_each([this](const ScenarioFile& file) { check(file); });
    Report& report = gate_.report();
    if (report.is_all_skipped() && !arguments_.allows_empty)
      report.status = worse(report.status, ExitStatus::bad_input);
    if (has_short_form_)
      gate_.console().out << titled_list("Limits:", limits_of_files(report), gate_.console().out_style);
    return gate_.finish(gate_.is_single_file() ? std::move(last_json_) : Json());
  }

 private:
  using Clock = std::chrono::steady_clock;

  ExitStatus refusal() {
    if (const ExitStatus status = gate_.refusal(); status != ExitStatus::all_met || !arguments_.out)
      return status;
    if (!gate_.is_single_file())
      return report_bad_input("--out needs a single scenario file", "", arguments_.format, console_);
    if (report_file_conflict(arguments_.reports, {*arguments_.out}).empty()) return ExitStatus::all_met;
    return report_bad_input("--out and --report write to the same file; give each its own", "",
                            arguments_.format, console_);
  }

  // The files share the budget equally. What one does not need is left to those after it.
  std::optional<Duration> budget_of_next_file() {
    if (!arguments_.budget || gate_.is_single_file()) return arguments_.budget;
    const auto used = std::chrono::duration_cast<Duration>(Clock::now() - start_);
    return std::max(*arguments_.budget - used, Duration::zero()) /
           static_cast<std::int64_t>(gate_.files_left());
  }

  void reject(const ScenarioFile& file) {
    last_json_ = problems_json(file.file, file.problems);
    gate_.add_error(file, ExitStatus::bad_input);
    const bool only_faults =
        std::all_of(file.problems.begin(), file.problems.end(),
                    [](const Problem& problem) { return problem.path.starts_with("faults"); });
    if (only_faults && !arguments_.keeps_faults && arguments_.is_text()) {
      gate_.console().error
          << "A search does not use the file's faults. Add --set 'faults=[]' to ignore these errors.\n";
    }
  }

  void check(const ScenarioFile& file) {
    if (!file.scenario) return reject(file);
    FileSearch search(file, arguments_);
    const bool is_skipped = search.is_empty() && (!gate_.is_single_file() || arguments_.allows_empty);
    if (!is_skipped && !search.problems().empty())
      return reject({file.file, file.name, file.text, {}, search.problems()});
    std::ostream nowhere(nullptr);
    Console muted{console_.in, nowhere, nowhere};
    Console& progress = arguments_.quiet ? muted : gate_.console();
    const ExitStatus status = is_skipped ? ExitStatus::all_met : search.run(budget_of_next_file(), progress);
    last_json_ = search_json(file.file, search.result());
    ReportedFile reported = reported_search(file, search, last_json_, arguments_);
    reported.json["status"] = static_cast<int>(status);
    reported.status = status;
    // The page shows only the first file that does not pass.
    if (gate_.wants_page() && status == ExitStatus::goal_missed &&
        gate_.report().status == ExitStatus::all_met)
      reported.run = counterexample_run(file, search.result(), progress);
    if (arguments_.is_text()) print(reported, search.result());
    gate_.add(std::move(reported));
  }

  void print(const ReportedFile& file, const ScenarioSearch& search) {
    std::ostream& out = gate_.console().out;
    const Style& style = gate_.console().out_style;
    const bool passes = file.status == ExitStatus::all_met;
    if (passes && arguments_.quiet) return;
    const bool is_short = file.is_skipped || (passes && gate_.is_in_lines());
    if (has_printed_ && !(is_short && was_short_)) out << "\n";
    has_printed_ = true;
    was_short_ = is_short;
    if (file.is_skipped) {
      out << "SKIPPED: " << printable(file.name) << ": every variant is expected to fail.\n";
    } else if (is_short) {
      has_short_form_ = true;
      out << passed_search_lines(file, search, style);
    } else {
      out << (gate_.is_single_file() ? search_text(search, style) : text_among_files(search, file, style));
    }
  }

  const SearchArguments& arguments_;
  Console& console_;
  Gate gate_;
  Clock::time_point start_ = Clock::now();
  Json last_json_;  // what --format json prints for a single file
  bool has_printed_ = false, was_short_ = false;
  bool has_short_form_ = false;  // some pass was printed without its limits
};

}  // namespace

ExitStatus search_files(const SearchArguments& arguments, Console& console) {
  return SearchCheck(arguments, console).run();
}

}  // namespace ackboard
