// What `run` and `search` share as CI checks: files and folders, the summary, the baseline and the reports.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/commands.hpp"
#include "cli/input.hpp"
#include "cli/progress.hpp"
#include "cli/report/baseline.hpp"
#include "cli/report/report.hpp"

namespace ackboard {

class Gate {
 public:
  // `command` is kRunCommand or kSearchCommand. All three arguments must outlive the gate.
  Gate(std::string_view command, const GateArguments& arguments, Console& console);

  // Reports what is wrong with the command line. Returns all_met if nothing is.
  ExitStatus refusal();

  // Reads each file and passes it to `check`, which must call add() or add_error() once. Stops at an
  // interrupt. A file that is too large for this machine does not stop the others.
  void check_each(const std::function<void(const ScenarioFile&)>& check);

  void add(ReportedFile file);
  void add_error(const ScenarioFile& file, ExitStatus status);

  // Prints the summary or the JSON, compares with the baseline, writes the reports, and returns the exit
  // status. With --format json, `own_json` is printed in place of the report unless it is null.
  ExitStatus finish(Json own_json = {});

  // Where text for people goes: standard error, if a report takes standard output.
  [[nodiscard]] Console& console() { return shown_; }
  [[nodiscard]] Report& report() { return report_; }
  [[nodiscard]] std::size_t files_left() const { return given_.files.size() - report_.files.size(); }
  [[nodiscard]] bool is_single_file() const { return given_.files.size() == 1 && !given_.has_folder; }
  // Whether a file that passes gets only a line, because a folder may have many.
  [[nodiscard]] bool is_in_lines() const { return given_.has_folder && !arguments_.quiet; }
  // If false, add() needs only the name and the status of a file.
  [[nodiscard]] bool wants_report() const;
  [[nodiscard]] bool wants_page() const;

 private:
  void check_one(const std::string& path, const std::function<void(const ScenarioFile&)>& check);
  [[nodiscard]] std::string summary() const;
  void add_interrupted_files();
  void print_ending(const std::string& files_summary, ExitStatus without_baseline);
  void write_all_reports();

  const GateArguments& arguments_;
  Console& console_;
  Console shown_;
  GivenFiles given_;
  std::optional<Baseline> baseline_;
  // Lasts from the first valid file until all is written. Before that there is no result to lose, so an
  // interrupt ends the process, also while it waits for standard input.
  std::optional<InterruptWatch> watch_;
  Report report_;
};

}  // namespace ackboard
