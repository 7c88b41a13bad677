// The arguments of `ackboard try`: reading its settings file or scenario, and finding errors in them.
#pragma once

#include <expected>

#include "cli/console.hpp"
#include "cli/input.hpp"
#include "cli/report_files.hpp"
#include "try/model/trial_board.hpp"
#include "verdict/exit_status.hpp"

namespace ackboard {

struct TryArguments {
  trial::TrialOptions options;
  std::string scenario;  // or the first word of the command
  std::optional<std::uint32_t> jobs, replicas, most_faults, copies;
  std::uint32_t shard = 0, shards = 0;  // from 1; 0 for a whole trial
  std::optional<std::chrono::milliseconds> watch;
  bool writes_diagram = false;  // of the one fault that is tried
  bool is_verbose = false;
  Format format = Format::text;
  std::vector<ReportTarget> reports;
  std::string board_file;     // --write-board
  std::string settings_file;  // --save
  std::string review_file;    // --review or --accept
  bool accepts = false;
  std::optional<std::string> baseline;  // --baseline
  bool fails_on_regression = false;     // --fail-on regression
  std::vector<std::string> all;         // --all
  std::set<std::string> empty_options;  // the names of the flags whose text is empty

  [[nodiscard]] bool writes(ReportKind kind) const {
    return std::ranges::any_of(reports, [kind](const ReportTarget& each) { return each.format->id == kind; });
  }

  // --format json is the JSON report on standard output.
  void add_report_of_format() {
    if (format == Format::json)
      reports.push_back({&*std::ranges::find(report_formats(), ReportKind::json, &ReportFormat::id), "-"});
  }
};

// `ackboard try payments.json -- python3 worker.py`: the first word is a scenario, unless it is a program and
// not `is_file`. Returns a status after it has reported an error. Adds the file's empty options to `empty`.
std::optional<ExitStatus> read_try_file(trial::TrialOptions& options, std::set<std::string>& empty,
                                        TrialBoard& board, bool is_file, Format format, Console& console);

// An empty option mostly comes from a variable that is not set. Prints a warning for each, or fails
// if the trial would then use a database that nobody chose.
std::expected<void, std::string> check_empty_options(const std::set<std::string>& empty,
                                                     const trial::TrialOptions& options, Console& console);

// Reads --baseline into the options, which must select a source.
std::expected<void, std::string> read_trial_baseline(const TryArguments& arguments,
                                                     trial::TrialOptions& options);

// Everything that is wrong with the command line, before anything starts.
std::vector<std::string> errors_of(const TryArguments& arguments, const trial::TrialOptions& options,
                                   const TrialBoard& board);

}  // namespace ackboard
