#include "cli/try_run.hpp"

#include <unistd.h>

#include <atomic>
#include <cstdlib>
#include <iostream>

#include "cli/file_conflicts.hpp"
#include "cli/input.hpp"
#include "cli/progress.hpp"
#include "cli/try_accept.hpp"
#include "cli/try_all.hpp"
#include "cli/try_option_files.hpp"
#include "cli/try_output.hpp"
#include "cli/try_review.hpp"
#include "io/document/node_edit.hpp"
#include "io/files/whole_file.hpp"
#include "io/json/json.hpp"
#include "io/text/shell_words.hpp"
#include "io/text/unit_text.hpp"
#include "try/division/parallel.hpp"
#include "try/division/review_shares.hpp"
#include "try/division/shard_file.hpp"
#include "try/model/fingerprints.hpp"
#include "try/model/settings_file.hpp"
#include "try/process/spring/spring_variables.hpp"
#include "try/secrets/secrets.hpp"
#include "try/services/inherited/redirection.hpp"
#include "try/services/provider/live_keys.hpp"
#include "try/services/sql/database.hpp"
#include "try/services/sql/database_variables.hpp"
#include "try/services/sql/script_command.hpp"
#include "try/services/temporary_server.hpp"
#include "try/shorthands.hpp"
#include "try/sources/message/payload_format.hpp"

namespace ackboard {
namespace {

ExitStatus try_all(const TryArguments& arguments, Console& console) {
  const bool is_json =
      arguments.reports.size() == 1 && arguments.reports.front().format->id == ReportKind::json;
  if (!arguments.reports.empty() && !is_json)
    return report_bad_input("--all supports only one report, in the format json", "", arguments.format,
                            console);
  const std::string record = is_json ? arguments.reports.front().file : "";
  trial::TrialOptions options = arguments.options;
  options.jobs = arguments.jobs.value_or(options.jobs);
  options.watch = arguments.watch.value_or(options.watch);
  options.most_faults = arguments.most_faults.value_or(options.most_faults);
  MaskedConsole masked(console, options);
  if (const auto checked = check_empty_options(arguments.empty_options, options, console); !checked)
    return report_bad_input(checked.error(), "", arguments.format, console);
  return try_boards(arguments.all, options, record, masked.console());
}

// A trial that waits for leases and relays takes minutes.
auto with_trial_progress(trial::TrialOptions options, const Console& console, const auto& run) {
  std::atomic<std::size_t> done{0}, all{0};
  std::atomic<bool> is_finishing{false};
  options.progress = [&](std::size_t tried, std::size_t faults) {
    all = faults;
    done = tried;
    is_finishing = false;
  };
  TrialProgress progress;
  ProgressLine line(console, [&](std::chrono::milliseconds passed) {
    return is_finishing ? TrialProgress::last_text(passed) : progress.text(done, all, passed);
  });
  options.on_failure = [&](const std::string& failure) {
    is_finishing = options.fails_fast;
    line.preview("Found: " + printable(failure));
  };
  options.say = [&](const std::string& text) {
    line.announce(printable(text));
    if (console.progress == ProgressShown::never) console.error << printable(text) << '\n' << std::flush;
  };
  return run(options);
}

// Returns false after it has reported an error.
bool save_options(const TryArguments& arguments, const trial::TrialOptions& options, Console& console) {
  const std::string& file = arguments.settings_file;
  if (file.empty()) return true;
  const bool is_input = !arguments.scenario.empty() && name_one_regular_file(arguments.scenario, file);
  using Use = trial::SettingsFile::Use;
  const auto saved = trial::SettingsFile(file, is_input ? Use::update : Use::replace).save(options);
  if (!saved.error.empty()) {
    report_bad_input(saved.error, "", arguments.format, console);
    return false;
  }
  console.error << "Saved the options in " << printable(file) << ".\n";
  note_left_out(saved, console);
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
  file.result = with_trial_progress(options, console, [&](const trial::TrialOptions& shown) {
    return trial::NumberedShard(file.number, file.count).run(shown);
  });
  if (file.result.ending.end != trial::TrialEnd::tried) {
    trial::TrialAnswer answer;
    static_cast<trial::Ending&>(answer) = file.result.ending;
    report_ending(answer, console);
    console.error << "ackboard: this shard did not finish, so nothing was written\n";
    const auto& runs = file.result.history.runs;
    const bool is_slow_restart = answer.end == trial::TrialEnd::guest_failed && runs.size() > 1 &&
                                 runs.back().end == trial::RunEnd::start_deadline;
    return is_slow_restart ? ExitStatus::inconclusive : status_of(answer);
  }
  const std::size_t runs = file.result.history.finished.size();
  const trial::Secrets secrets(options);
  plain_out << trial::shard_file_text(std::move(file), ACKBOARD_VERSION, &secrets);
  console.error << "Shard " << arguments.shard << " of " << arguments.shards << " is done, with "
                << counted(runs, "run") << ". Run ackboard merge on all shards to get the result.\n";
  return ExitStatus::all_met;
}

// Standard output gets one JSON document.
void report_errors(std::vector<std::string> errors, Format format, Console& console) {
  if (format == Format::json && errors.size() > 1) errors = {joined(errors, "; ")};
  for (const std::string& error : errors) report_bad_input(error, "", format, console);
}

std::vector<std::string> spring_property_warnings(const trial::TrialOptions& options) {
  trial::DatabaseAddress proxy = trial::database_of(options);
  proxy.host = "127.0.0.1";
  proxy.port = trial::kStandInPort;
  return trial::spring_warnings(options, trial::database_kind_of(proxy) == nullptr
                                             ? trial::Variables()
                                             : trial::database_variables(proxy, options));
}

void print_input_warnings(const trial::TrialOptions& options, Console& console) {
  for (const auto check :
       {trial::live_key_warnings, trial::kept_variable_warnings, trial::down_migration_warnings,
        trial::payload_warnings, spring_property_warnings}) {
    for (const std::string& warning : check(options))
      console.error << "warning: " << printable(warning) << '\n';
  }
}

// A trial from a file is reviewed in that file, with the options of its command line.
std::string review_command(const char* option, const TryArguments& arguments,
                           const trial::TrialOptions& as_given) {
  const bool has_file = !arguments.scenario.empty() &&
                        (as_given.command.empty() || as_given.command.front() != arguments.scenario);
  const auto [start, command] =
      replay_command(has_file ? arguments.options : as_given, ShownVariables::harmless);
  std::string file = has_file ? arguments.scenario : "trial.json";
  for (int number = 2; !has_file && is_there(file); ++number)
    file = "trial-" + std::to_string(number) + ".json";
  const std::string_view program = "ackboard try ";
  const std::string words =
      std::string(program) + option + " " + file_word(file) + " " + start.substr(program.size());
  return words.substr(0, words.size() - 1) + (command == " --" ? "" : command);
}

// The trials of one review. At a terminal, a short one for the effects comes first.
class ReviewTrials {
 public:
  ReviewTrials(const TryArguments& arguments, trial::TrialOptions& options, ReviewSaver& saver,
               Console& console, const Console& plain)
      : options_(options),
        saver_(saver),
        console_(console),
        // The questions must reach the person who answers them.
        has_terminal_(&plain.in == &std::cin && isatty(STDIN_FILENO) == 1 &&
                      (isatty(STDOUT_FILENO) == 1 || isatty(STDERR_FILENO) == 1)),
        has_reports_on_output_(fill_standard_output(arguments.reports)) {}

  // Returns an answer if the review ends here.
  std::optional<trial::TrialAnswer> confirm_effects() {
    if (!has_terminal_) return std::nullopt;
    ask_for_period(options_, saver_, questions());
    trial::EffectsShare share;
    trial::History history;
    trial::TrialAnswer answer = run(&share, history);
    // The whole trial turns wrong effects and a slow restart into a verdict.
    if (!can_be_reviewed(history, answer))
      return answer.end != trial::TrialEnd::interrupted &&
                     answer.wrong_effects.size() + answer.doubts.size() > 0
                 ? std::nullopt
                 : std::optional(answer);
    has_asked_ = true;
    return ask_about_effects({options_, history, answer, saver_, true}, questions()) ? std::nullopt
                                                                                     : std::optional(answer);
  }

  trial::TrialAnswer review_faults() {
    trial::History history;
    trial::TrialAnswer answer = run(failures_ ? &*failures_ : nullptr, history);
    if (can_be_reviewed(history, answer)) {
      has_asked_ = true;
      options_.share = failures_ ? &*failures_ : nullptr;
      ask_about_trial({options_, history, answer, saver_, has_terminal_}, questions());
      options_.share = nullptr;
    }
    if (failures_)
      answer.doubts["only the faults that had failed were run again"] =
          "Run all faults, because a change can break others.";
    return answer;
  }

  // Asks whether another trial follows, and chooses its faults.
  bool goes_on(const trial::TrialAnswer& answer) {
    if (!has_terminal_ || has_reports_on_output_ || answer.end != trial::TrialEnd::tried) return false;
    const bool was_partial = failures_.has_value();
    const std::size_t failed = failures_.emplace(answer).failures();
    if (failed == 0 || !options_.fault.empty()) failures_.reset();
    if (failed == 0 && !was_partial) return false;
    const std::string question = failed == 0 ? "Run all faults now?"
                                             : "Change your consumer or its contract. Then rerun only the " +
                                                   counted(failed, "fault") + " that failed?";
    while (agrees_to(question, questions())) {
      if (!has_asked_ || saver_.reload(options_)) return true;
    }
    return false;
  }

  [[nodiscard]] bool has_asked() const { return has_asked_; }

 private:
  static bool can_be_reviewed(const trial::History& history, const trial::TrialAnswer& answer) {
    return history.is_counted &&
           (answer.end == trial::TrialEnd::tried || answer.end == trial::TrialEnd::budget_ended);
  }

  trial::TrialAnswer run(trial::Share* share, trial::History& history) {
    trial::TrialOptions options = options_;
    options.share = share;
    // A migration may fail if it runs twice. Files and temporary servers are new in each trial.
    const std::string database = options.setting("database");
    const bool has_same_store =
        database.empty() ? !options.setting("emulator").empty() || (!options.setting("unprotected").empty() &&
                                                                    !trial::has_temporary_server(options))
                         : !trial::is_temporary_database(database);
    if (std::exchange(has_migrated_, true) && has_same_store) options.settings.erase("migrate");
    return with_trial_progress(options, console_, [&](const trial::TrialOptions& shown) {
      const InterruptWatch watch(kTrialStopTime);
      return trial::run_trial(shown, &history);
    });
  }

  Console& questions() {
    return has_reports_on_output_ || (has_terminal_ && isatty(STDOUT_FILENO) != 1) ? beside_ : console_;
  }

  trial::TrialOptions& options_;
  ReviewSaver& saver_;
  Console& console_;
  Console beside_ = console_.with_text_beside();
  bool has_terminal_, has_reports_on_output_, has_asked_ = false, has_migrated_ = false;
  std::optional<trial::FailuresShare> failures_;
};

ExitStatus run_review(const TryArguments& arguments, trial::TrialOptions options, trial::TrialOptions to_save,
                      TrialBoard& board, MaskedConsole& masked, Console& plain) {
  Console& console = masked.console();
  const std::string& file = arguments.review_file;
  const bool is_scenario = board.file && name_one_regular_file(board.file->file, file);
  if (const auto checked = check_writable(file, is_scenario ? FileKind::scenario : FileKind::trial_settings);
      !checked)
    return report_bad_input(checked.error(), "", arguments.format, console);
  const Node stored = parse_document(read_whole_file(file).value_or("")).root.value_or(Node{});
  const trial::TrialOptions of_trial = options;
  if (!arguments.options.setting("contract").empty() && node_at(stored, "try").find("contract") != nullptr)
    return report_bad_input("--contract would replace the answers in " + file + ", so leave it out", "",
                            arguments.format, console);
  if (options.setting("contract").empty()) options.settings["contract"] = to_save.settings["contract"] = "{}";
  ReviewSaver saver(file, to_save, options.setting("contract"), console);
  if (arguments.accepts) return accept_questions(of_trial, saver, console);
  options.reviews = true;
  options.fails_fast = false;
  ReviewTrials trials(arguments, options, saver, console, plain);
  for (std::optional<trial::TrialAnswer> early = trials.confirm_effects();;) {
    trial::TrialAnswer answer = early ? *early : trials.review_faults();
    const bool is_saved = !trials.has_asked() || saver.report();
    compare_with_board(answer, board, options);
    const ExitStatus status =
        report_trial(arguments, {answer, board, options, status_of(answer), consumer_file(options, board)},
                     masked, plain.out);
    if (early || !trials.goes_on(answer))
      return is_saved ? status : worse(status, ExitStatus::internal_fault);
  }
}

}  // namespace

ExitStatus run_try(const TryArguments& arguments, Console& plain) {
  if (const auto checked = trial::check_trial_folders(); !checked)
    return report_bad_input(checked.error(), "", arguments.format, plain);
  if (!arguments.all.empty()) return try_all(arguments, plain);
  trial::TrialOptions options = arguments.options;
  options.keeps_going = options.keeps_going || arguments.writes(ReportKind::baseline);
  if (!arguments.scenario.empty()) options.command.insert(options.command.begin(), arguments.scenario);
  TrialBoard board;
  std::set<std::string> empty_options = arguments.empty_options;
  const bool reads_review = is_there(arguments.review_file) && read_whole_file(arguments.review_file) != "";
  if (reads_review &&
      (arguments.scenario.empty() || !name_one_regular_file(arguments.scenario, arguments.review_file))) {
    if (arguments.scenario.ends_with(".json"))
      return report_bad_input("--review reads its own file, so leave out " + arguments.scenario, "",
                              arguments.format, plain);
    options.command.insert(options.command.begin(), arguments.review_file);
  }
  if (const auto status = read_try_file(options, empty_options, board, reads_review, arguments.format, plain))
    return *status;
  options.jobs = arguments.jobs.value_or(options.jobs);
  options.watch = arguments.watch.value_or(options.watch);
  options.most_faults = arguments.most_faults.value_or(options.most_faults);
  options.replicas = arguments.replicas.value_or(options.replicas);
  options.copies = arguments.copies.value_or(options.copies);
  trial::TrialOptions as_given = options;
  const auto files_read = read_option_files(options, as_given, plain);
  MaskedConsole masked(plain, options);
  Console& console = masked.console();
  if (!files_read) return report_bad_input(files_read.error(), "", arguments.format, console);
  if (const auto checked = check_empty_options(empty_options, options, console); !checked)
    return report_bad_input(checked.error(), "", arguments.format, console);
  print_input_warnings(options, console);
  const trial::TrialOptions unexpanded = options;
  if (const auto expanded = trial::expand_shorthands(options); !expanded)
    return report_bad_input(expanded.error(), "", arguments.format, console);
  const std::vector<std::string> errors = errors_of(arguments, options, board);
  report_errors(errors, arguments.format, console);
  if (!errors.empty()) return worse(ExitStatus::bad_input, status_of_unwritable(arguments.reports));
  options.fingerprints = trial::fingerprints_of(unexpanded);
  if (const auto read = read_trial_baseline(arguments, options); !read)
    return report_bad_input(read.error(), "", arguments.format, console);
  if (!save_options(arguments, as_given, console)) return ExitStatus::bad_input;
  if (options.settings["secret"].empty()) {
    const char* const secret = std::getenv("WEBHOOK_SECRET");
    options.settings["secret"] = secret == nullptr ? trial::kDefaultSigningSecret : secret;
  }
  options.interrupted = [] { return interrupted(); };
  options.fails_fast = options.fails_fast || (!options.setting("exercise").empty() && options.fault.empty());
  options.locates = !options.probes;
  if (options.probes) {
    options.jobs = options.copies = 1;
    options.adds_second_job = false;
  }
  if (!arguments.review_file.empty()) return run_review(arguments, options, as_given, board, masked, plain);
  const InterruptWatch watch(kTrialStopTime);
  if (arguments.shards > 0) return run_trial_shard(arguments, options, board, console, plain.out);
  trial::TrialAnswer answer = with_trial_progress(options, console, trial::run_parallel_trial);
  answer.review_command = review_command("--review", arguments, as_given);
  if (keep_questions(options, answer))
    answer.accept_command = review_command("--accept", arguments, as_given);
  compare_with_board(answer, board, options);
  return report_trial(arguments, {answer, board, options, status_of(answer), consumer_file(options, board)},
                      masked, plain.out);
}

}  // namespace ackboard
