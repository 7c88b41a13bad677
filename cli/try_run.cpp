#include "cli/try_run.hpp"

#include <atomic>
#include <cstdlib>

#include "cli/file_conflicts.hpp"
#include "cli/input.hpp"
#include "cli/progress.hpp"
#include "cli/try_all.hpp"
#include "cli/try_option_files.hpp"
#include "cli/try_output.hpp"
#include "io/json/json.hpp"
#include "io/text/unit_text.hpp"
#include "try/core/secrets.hpp"
#include "try/division/parallel.hpp"
#include "try/division/shard_file.hpp"
#include "try/model/settings_file.hpp"
#include "try/services/provider/live_keys.hpp"
#include "try/services/sql/database_variables.hpp"
#include "try/services/sql/script_command.hpp"
#include "try/shorthands.hpp"

namespace ackboard {
namespace {

ExitStatus try_all(const TryArguments& arguments, Console& console) {
  const bool is_json =
      arguments.reports.size() == 1 && arguments.reports.front().format->id == ReportKind::json;
  if (!arguments.reports.empty() && !is_json)
    return report_bad_input("--all supports only one report, in the format json", "", Format::text, console);
  const std::string record = is_json ? arguments.reports.front().file : "";
  trial::TrialOptions options = arguments.options;
  options.jobs = arguments.jobs.value_or(options.jobs);
  options.watch = arguments.watch.value_or(options.watch);
  options.most_faults = arguments.most_faults.value_or(options.most_faults);
  MaskedConsole masked(console, options);
  if (const std::string error = check_empty_options(arguments.empty_options, options, console);
      !error.empty())
    return report_bad_input(error, "", Format::text, console);
  return try_boards(arguments.all, options, record, masked.console());
}

// A trial that waits for leases and relays takes minutes.
auto with_trial_progress(trial::TrialOptions options, const Console& console, const auto& run) {
  std::atomic<std::size_t> done{0}, all{0};
  options.progress = [&](std::size_t tried, std::size_t faults) {
    all = faults;
    done = tried;
  };
  ProgressLine line(console,
                    [&](std::chrono::milliseconds passed) { return trial_progress_text(done, all, passed); });
  options.on_failure = [&](const std::string& failure) { line.announce("Found: " + printable(failure)); };
  return run(options, line);
}

// Returns false after it has reported an error.
bool save_options(const TryArguments& arguments, const trial::TrialOptions& options, Console& console) {
  const std::string& file = arguments.settings_file;
  if (file.empty()) return true;
  const bool is_input = !arguments.scenario.empty() && name_one_regular_file(arguments.scenario, file);
  if (const std::string error = trial::save_settings(file, options, is_input); !error.empty()) {
    report_bad_input(error, "", Format::text, console);
    return false;
  }
  console.error << "Saved the options in " << printable(file)
                << ", including any passwords and tokens. Only you can read it.\n";
  return true;
}

// The member "try" may hold secrets, and the comparison with the board does not need it.
std::string scenario_without_options(const ScenarioFile& file) {
  Json scenario = json_of(parse_document(file.text).root.value());
  scenario.erase("try");
  return scenario.dump();
}

ExitStatus run_trial_shard(const TryArguments& arguments, const trial::TrialOptions& options,
                           const TrialBoard& board, Console& console, std::ostream& plain_out) {
  trial::ShardFile file{arguments.shard,
                        arguments.shards,
                        trial::identity_of(options),
                        options,
                        board.file ? scenario_without_options(*board.file) : "",
                        consumer_file(options, board),
                        replay_command(options),
                        {}};
  file.identity["the scenario"] = file.scenario_text;
  file.result =
      with_trial_progress(options, console, [&](const trial::TrialOptions& shown, ProgressLine& /*line*/) {
        return trial::NumberedShard(file.number, file.count).run(shown);
      });
  if (file.result.ending.end != trial::TrialEnd::tried) {
    trial::TrialAnswer answer;
    static_cast<trial::Ending&>(answer) = file.result.ending;
    report_ending(answer, console);
    console.error << "ackboard: this shard did not finish, so nothing was written\n";
    return status_of(answer);
  }
  const std::size_t runs = file.result.history.finished.size();
  const trial::Secrets secrets(options);
  plain_out << trial::shard_file_text(std::move(file), ACKBOARD_VERSION, &secrets);
  console.error << "Shard " << arguments.shard << " of " << arguments.shards << " is done, with "
                << counted(runs, "run") << ". Run ackboard merge on all shards to get the result.\n";
  return ExitStatus::all_met;
}

void print_input_warnings(const trial::TrialOptions& options, Console& console) {
  for (const auto check :
       {trial::live_key_warnings, trial::other_database_warnings, trial::down_pattern_warnings}) {
    for (const std::string& warning : check(options))
      console.error << "warning: " << printable(warning) << '\n';
  }
}

}  // namespace

ExitStatus run_try(const TryArguments& arguments, Console& plain) {
  if (!arguments.all.empty()) return try_all(arguments, plain);
  trial::TrialOptions options = arguments.options;
  if (!arguments.scenario.empty()) options.command.insert(options.command.begin(), arguments.scenario);
  TrialBoard board;
  std::set<std::string> empty_options = arguments.empty_options;
  if (const auto status = read_try_file(options, empty_options, board, plain)) return *status;
  options.jobs = arguments.jobs.value_or(options.jobs);
  options.watch = arguments.watch.value_or(options.watch);
  options.most_faults = arguments.most_faults.value_or(options.most_faults);
  options.replicas = arguments.replicas.value_or(options.replicas);
  options.copies = arguments.copies.value_or(options.copies);
  trial::TrialOptions as_given = options;
  const std::string unread = read_option_files(options, as_given, plain);
  MaskedConsole masked(plain, options);
  Console& console = masked.console();
  if (!unread.empty()) return report_bad_input(unread, "", Format::text, console);
  if (const std::string error = check_empty_options(empty_options, options, console); !error.empty())
    return report_bad_input(error, "", Format::text, console);
  print_input_warnings(options, console);
  if (const std::string error = trial::expand_shorthands(options); !error.empty())
    return report_bad_input(error, "", Format::text, console);
  const std::vector<std::string> errors = errors_of(arguments, options, board);
  for (const std::string& error : errors) report_bad_input(error, "", Format::text, console);
  if (!errors.empty()) return worse(ExitStatus::bad_input, status_of_unwritable(arguments.reports));
  if (!save_options(arguments, as_given, console)) return ExitStatus::bad_input;
  if (options.settings["secret"].empty()) {
    const char* const secret = std::getenv("WEBHOOK_SECRET");
    options.settings["secret"] = secret == nullptr ? trial::kDefaultSigningSecret : secret;
  }
  const InterruptWatch watch(kTrialStopTime);
  options.interrupted = [] { return interrupted(); };
  options.locates = true;
  if (arguments.shards > 0) return run_trial_shard(arguments, options, board, console, plain.out);
  trial::TrialAnswer answer =
      with_trial_progress(options, console, [&](const trial::TrialOptions& shown, ProgressLine& line) {
        return trial::run_parallel_trial(shown, [&](const std::string& sentence) {
          const std::string note = "note: " + printable(sentence);
          line.announce(note);
          if (console.progress == ProgressShown::never) console.error << note << std::endl;
        });
      });
  compare_with_board(answer, board, options);
  return report_trial(arguments, {answer, board, options, status_of(answer), consumer_file(options, board)},
                      masked, plain.out);
}

}  // namespace ackboard
