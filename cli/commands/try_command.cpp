// ackboard try: the user's own consumer under every single fault.
#include <algorithm>
#include <atomic>
#include <cstdlib>
#include <filesystem>
#include <memory>
#include <optional>
#include <ostream>
#include <set>

#include "cli/commands/command.hpp"
#include "cli/file_conflicts.hpp"
#include "cli/input.hpp"
#include "cli/progress.hpp"
#include "cli/settings_check.hpp"
#include "cli/try_all.hpp"
#include "cli/try_console.hpp"
#include "cli/try_option_files.hpp"
#include "io/document/try_settings.hpp"
#include "io/files/whole_file.hpp"
#include "io/text/nearest.hpp"
#include "io/text/unit_text.hpp"
#include "report/ci/ci_reports.hpp"
#include "report/trial/try_page.hpp"
#include "report/trial/try_report.hpp"
#include "report/trial/try_text.hpp"
#include "try/core/judge/effects.hpp"
#include "try/core/timeouts.hpp"
#include "try/kinds.hpp"
#include "try/model/section.hpp"
#include "try/model/settings_file.hpp"
#include "try/model/simulated.hpp"
#include "try/model/trial_board.hpp"
#include "try/services/mock/mocked_host.hpp"
#include "try/shorthands.hpp"
#include "try/sources/message/captured.hpp"
#include "try/sources/unsupported.hpp"
#include "try/trial.hpp"
#include "try/verdict.hpp"

namespace ackboard {
namespace {

std::string try_footer() {
  constexpr std::size_t kColumns = 80;
  return paragraph("",
                   "Ackboard starts your consumer, sends it payments and injects one fault per run. Your "
                   "consumer must send its charges to $PAYMENTS_URL, a mock payment provider. An endpoint "
                   "listens on $PORT; a worker connects to $AMQP_URL.",
                   kColumns) +
         "\nEach JSON option can also name a file: --payload @event.json\n"
         "\nWords in fault names such as \"kill after the charge of job 1\":\n" +
         fault_legend(kColumns) +
         "\nExample:\n"
         "  ackboard try --webhook /webhook -- python3 examples/webhook_naive.py";
}

struct TryArguments {
  trial::TrialOptions options;
  std::string scenario;  // or the first word of the command
  std::optional<std::uint32_t> jobs, replicas, most_faults;
  std::optional<std::chrono::milliseconds> watch;
  bool writes_diagram = false;  // of the one fault that is tried
  std::vector<ReportTarget> reports;
  std::string board_file;        // --write-board
  std::string settings_file;     // --save
  std::vector<std::string> all;  // --all
};

// A scenario is no program: neither one that can be run nor a name without an ending that is nowhere here.
bool is_program(const std::string& word) {
  if (word == "-") return false;
  std::error_code none;
  const std::filesystem::file_status file = std::filesystem::status(word, none);
  if (!std::filesystem::exists(file)) return std::filesystem::path(word).extension().empty();
  const auto may_run = std::filesystem::perms::owner_exec;
  return (file.permissions() & may_run) != std::filesystem::perms::none && !word.ends_with(".json");
}

// The sources that the options select. A trial needs exactly one.
std::vector<std::string> selected_sources(const trial::TrialOptions& options) {
  std::vector<std::string> names;
  for (const trial::SourceKind* const source : trial::Sources::all()) {
    if (!options.setting(source->selector.name).empty()) names.emplace_back(source->selector.name);
  }
  return names;
}

// "--webhook URL, --queue NAME", or the same as members of a scenario.
std::string source_choices(bool as_members = false) {
  std::string text;
  for (const trial::SourceKind* const source : trial::Sources::all()) {
    const std::string name(source->selector.name), value(source->selector.value_name);
    if (!text.empty()) text += as_members && source == trial::Sources::all().back() ? " and " : ", ";
    text += as_members ? '"' + name + '"' : "--" + name + " " + value;
  }
  return text;
}

// Whether that part can have a consumer in its place.
std::vector<Problem> problems_of_part(const ScenarioFile& file, const std::string& part) {
  const Board& board = file.scenario->variants.front().board;
  const auto is_it = [&](const Part& each) { return each.drafted == part && each.role != Role::consumer; };
  if (std::none_of(board.parts.begin(), board.parts.end(), is_it)) return {};
  const Node root = *parse_document(file.text).root;
  return {{root.find("try")->find("part")->place, "try.part",
           "this component runs no handler, so your consumer cannot replace it",
           trial::only_consumer(board)}};
}

// `ackboard try payments.json -- python3 worker.py`: the first word is a scenario, unless it is a program.
// Nothing: there is none, or it was read.
std::optional<ExitStatus> read_try_file(trial::TrialOptions& options, TrialBoard& board, Console& console) {
  if (options.command.empty()) return std::nullopt;
  const std::string path = options.command.front();
  // A source on the command line overrides the one in the file.
  const trial::TrialOptions given = options;
  const bool is_said = !selected_sources(given).empty();
  const bool may_be_scenario = !is_said || path.ends_with(".json") || path.ends_with(".jsonc");
  if (!may_be_scenario || is_program(path)) return std::nullopt;
  options.command.erase(options.command.begin());
  ScenarioFile file = read_scenario_file(path, {}, console);
  if (!file.scenario && !is_settings_file(file.text)) {
    const ExitStatus status = report_problems(file, file.problems, Format::text, console);
    if (file.text.empty())
      console.error << "Specify how your consumer receives payments: " << source_choices()
                    << " or a scenario.\n";
    return status;
  }
  const ParsedDocument document = parse_document(file.text);
  const Node& root = *document.root;
  std::vector<Problem> problems = document.problems;
  if (problems.empty() && (!is_said || root.find("try") != nullptr))
    problems = trial::read_section(root, options);
  for (const std::string& name : selected_sources(options)) {
    if (is_said) options.settings[name] = given.setting(name);
  }
  if (problems.empty() && file.scenario) problems = problems_of_part(file, options.part);
  if (problems.empty() && !is_said && selected_sources(options).size() != 1)
    problems.push_back(
        {root.find("try")->place, "try",
         "specify how your consumer receives payments: set exactly one of " + source_choices(true), ""});
  if (!problems.empty()) return report_problems(file, problems, Format::text, console);
  if (!file.scenario) return std::nullopt;
  options.provider = trial::provider_rules_of(file.scenario->variants.front().board);
  board.file = std::move(file);
  return std::nullopt;
}

// "{providr}" in a variable would reach the guest as it is.
std::string fault_of_address(const std::string& name, const std::string& value,
                             const trial::TrialOptions& options) {
  std::vector<std::string> words{"provider",      "port",      "queue_port", "database",
                                 "database_port", "smtp_port", "smtps_port", "host"};
  for (const auto& proxy : options.pairs("proxy"))
    words.insert(words.end(), {proxy.first, proxy.first + "_port"});
  const std::vector<std::string_view> known(words.begin(), words.end());
  for (std::size_t start = 0; (start = value.find('{', start)) != std::string::npos; ++start) {
    const std::string word = value.substr(start + 1, value.find('}', start) - start - 1);
    if (std::find(known.begin(), known.end(), word) != known.end()) continue;
    const std::string nearest = nearest_name(word, known);
    if (!nearest.empty()) return name + " contains {" + word + "}; did you mean {" + nearest + "}?";
  }
  return "";
}

std::string output_conflict(const TryArguments& arguments) {
  const std::string &settings = arguments.settings_file, &board = arguments.board_file;
  if (!settings.empty() && !board.empty() && name_one_regular_file(settings, board))
    return "--save and --write-board write to the same file; give each its own";
  for (const ReportTarget& report : arguments.reports) {
    for (const std::string& file : {settings, board}) {
      if (!file.empty() && name_one_regular_file(file, report.file))
        return "a report would overwrite " + file + "; give it its own file";
    }
  }
  return report_file_conflict(arguments.reports, {});
}

// Everything that is wrong with the command line, before anything starts.
std::vector<std::string> faults_of(const TryArguments& arguments, const trial::TrialOptions& options,
                                   const TrialBoard& board) {
  std::vector<std::string> faults = why_reports_are_unwritable(arguments.reports);
  if (std::string conflict = output_conflict(arguments); !conflict.empty())
    faults.push_back(std::move(conflict));
  if (options.command.empty() && options.setting("start").empty())
    faults.emplace_back("give the command that starts your consumer after --, such as -- python3 worker.py");
  if (std::string error = trial::unsupported_address_error(options); !error.empty())
    return {std::move(error)};
  if (selected_sources(options).size() != 1)
    faults.emplace_back("specify how your consumer receives payments: give exactly one of " +
                        source_choices() + " or a scenario before --");
  if (std::string error = trial::missing_id_error(options); !error.empty())
    faults.push_back(std::move(error));
  std::set<std::string> effects;
  for (const trial::EffectCommand& command : trial::effect_commands(options)) {
    if (command.script.find("{id}") != std::string::npos)
      faults.push_back(
          "the " + command.title() +
          " command runs once for all payments, so it cannot use {id}: make it print each payment "
          "ID and its " +
          (command.is_state() ? "value" : "count"));
    if (!effects.insert(command.name).second) faults.push_back("two effects have the name " + command.name);
  }
  for (const auto& [name, value] : options.environment) {
    const std::string fault = fault_of_address(name, value, options);
    if (!fault.empty()) faults.push_back(fault);
  }
  if (!arguments.board_file.empty()) {
    const std::string why = why_no_board_at(arguments.board_file, board);
    if (!why.empty()) faults.push_back(why);
  }
  return faults;
}

// Where a fault of the guest is shown: at the scenario, or at its own program.
std::string place_of_guest(const trial::TrialOptions& options, const TrialBoard& board) {
  if (board.file) return board.file->file;
  for (const std::string& word : options.command) {
    if (word.find('.') != std::string::npos && is_there(word)) return word;
  }
  return "-";
}

// `written`: the board's new file, if there is one.
void write_answer(const TryArguments& arguments, const trial::TrialAnswer& answer, const TrialBoard& board,
                  const std::string& written, Console& console) {
  if (answer.rows.empty() && answer.end == trial::TrialEnd::budget_ended)
    console.error << trial::verdict_line(answer) << " Increase --budget.\n";
  if (answer.rows.empty()) return;
  if (arguments.writes_diagram) {
    console.out << trial_diagram(told_row(answer), *answer.source);
    return;
  }
  std::string text = trial_text(answer, console.out_style);
  const std::string sentence = board_sentence(answer, board, written);
  if (!sentence.empty()) text += "\n" + paragraph("", printable(sentence), console.out_style.columns);
  console.out << text;
}

std::string trial_report_text(const TrialReport& report, ReportKind kind) {
  const char* const workspace = std::getenv("GITHUB_WORKSPACE");
  switch (kind) {
    case ReportKind::json:
      return json_of_trial(report);
    case ReportKind::junit:
      return junit_report(findings_of(report));
    case ReportKind::markdown:
      return markdown_of_trial(report);
    case ReportKind::github:
      return github_of_trial(report, workspace == nullptr ? "" : workspace);
    case ReportKind::csv:
      return csv_of_trial(report);
    case ReportKind::html:
      break;
  }
  return html_of_trial(report.answer);
}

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
  return try_boards(arguments.all, options, record, masked.console());
}

// A trial that waits for leases and relays takes minutes.
trial::TrialAnswer run_with_progress(trial::TrialOptions options, const Console& console) {
  std::atomic<std::size_t> done{0}, all{0};
  options.progress = [&](std::size_t tried, std::size_t faults) {
    all = faults;
    done = tried;
  };
  ProgressLine line(console,
                    [&](std::chrono::milliseconds passed) { return trial_progress_text(done, all, passed); });
  options.on_failure = [&](const std::string& failure) { line.announce("Found: " + printable(failure)); };
  return trial::run_trial(options);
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

// A scenario is meant to be shared, so its "try" member gets no credentials. Returns an error.
std::string write_shared_board(const std::string& file, const trial::TrialAnswer& answer,
                               const TrialBoard& board, const trial::TrialOptions& options,
                               Console& console) {
  if (file.empty()) return "";
  const trial::Secrets secrets(options);
  trial::TrialOptions shared = options;
  for (auto& [name, value] : shared.settings) value = secrets.mask(value, trial::Secrets::Text::option);
  std::string error = write_board(file, answer, board, shared);
  if (error.empty() && !board.file && trial::section_of(shared, "") != trial::section_of(options, ""))
    console.error << "note: passwords and tokens are masked in " << printable(file)
                  << ". To repeat the trial, give those options again or use --save.\n";
  return error;
}

// Prints the result and writes the files. Reports are masked as a whole and go to `plain_out`.
ExitStatus report_trial(const TryArguments& arguments, const TrialReport& report, MaskedConsole& masked,
                        std::ostream& plain_out) {
  Console& console = masked.console();
  const trial::TrialAnswer& answer = report.answer;
  if (!answer.trouble.empty()) {
    report_bad_input(answer.trouble, answer.nearest, Format::text, console);
    if (!answer.output.empty()) console.error << "Last output:\n" << quoted_output(answer.output);
  }
  Console beside = console.with_text_beside();
  const std::string why_no_board =
      write_shared_board(arguments.board_file, answer, report.board, report.options, console);
  write_answer(arguments, answer, report.board, why_no_board.empty() ? arguments.board_file : "",
               fill_standard_output(arguments.reports) ? beside : console);
  const std::vector<std::string> unwritten = write_reports(
      arguments.reports, [&](ReportKind kind) { return masked.mask(trial_report_text(report, kind)); },
      plain_out);
  for (const std::string& why : unwritten) report_bad_input(why, "", Format::text, console);
  if (!why_no_board.empty())
    report_bad_input("--write-board wrote nothing: " + why_no_board, "", Format::text, console);
  if (!unwritten.empty()) return worse(report.status, ExitStatus::internal_fault);
  // A missing board must not hide the verdict, but it must not pass unnoticed either.
  return report.status == ExitStatus::all_met && !why_no_board.empty() ? ExitStatus::bad_input
                                                                       : report.status;
}

ExitStatus try_guest(const TryArguments& arguments, Console& plain) {
  if (!arguments.all.empty()) return try_all(arguments, plain);
  trial::TrialOptions options = arguments.options;
  if (!arguments.scenario.empty()) options.command.insert(options.command.begin(), arguments.scenario);
  TrialBoard board;
  if (const auto status = read_try_file(options, board, plain)) return *status;
  options.jobs = arguments.jobs.value_or(options.jobs);
  options.watch = arguments.watch.value_or(options.watch);
  options.most_faults = arguments.most_faults.value_or(options.most_faults);
  options.replicas = arguments.replicas.value_or(options.replicas);
  trial::TrialOptions as_given = options;
  const std::string unread = read_option_files(options, as_given, plain);
  MaskedConsole masked(plain, options);
  Console& console = masked.console();
  if (!unread.empty()) return report_bad_input(unread, "", Format::text, console);
  if (const std::string error = trial::expand_shorthands(options); !error.empty())
    return report_bad_input(error, "", Format::text, console);
  const std::vector<std::string> faults = faults_of(arguments, options, board);
  for (const std::string& fault : faults) report_bad_input(fault, "", Format::text, console);
  if (!faults.empty()) return worse(ExitStatus::bad_input, status_of_unwritable(arguments.reports));
  if (!save_options(arguments, as_given, console)) return ExitStatus::bad_input;
  if (options.settings["secret"].empty()) {
    const char* const secret = std::getenv("WEBHOOK_SECRET");
    options.settings["secret"] = secret == nullptr ? "whsec_ackboard" : secret;
  }
  const InterruptWatch watch(kTrialStopTime);
  options.interrupted = [] { return interrupted(); };
  options.locates = true;
  trial::TrialAnswer answer = run_with_progress(options, console);
  compare_with_board(answer, board, options);
  return report_trial(arguments, {answer, board, options, status_of(answer), place_of_guest(options, board)},
                      masked, plain.out);
}

// "junit=faults.xml".
ReportTarget read_trial_report(const std::string& text) {
  const std::size_t equals = std::min(text.find('='), text.size());
  for (const ReportFormat& format : report_formats()) {
    const bool is_asked = format.name == text.substr(0, equals) && equals + 1 < text.size();
    if (is_asked) return {&format, text.substr(equals + 1)};
  }
  throw CLI::ValidationError(
      "--report",
      in_quotes(text) + " is not FORMAT=FILE; the formats are json, junit, markdown, github, csv and html");
}

// For an error that quotes an argument before all options are known.
std::string masked_argument(const std::string& text) {
  trial::TrialOptions options;
  options.command = {text};
  return trial::without_secrets(options, text);
}

void add_time(CLI::App& app, const std::string& name, auto& time, const std::string& meaning) {
  const auto read = [name, &time](const std::string& text) {
    const Parsed<Duration> parsed = parse_duration(text);
    if (!parsed) throw CLI::ValidationError(name, parsed.sentence);
    time = std::chrono::duration_cast<std::chrono::milliseconds>(*parsed.value);
  };
  app.add_option_function<std::string>(name, read, meaning)->type_name("TIME");
}

CommandAction declare_try(CLI::App& app) {
  const auto arguments = std::make_shared<TryArguments>();
  trial::TrialOptions* const options = &arguments->options;
  const auto add = [&app](const std::string& name, auto& value, std::string_view type,
                          std::string_view help) {
    return app.add_option(name, value, std::string(help))->type_name(std::string(type));
  };
  const auto add_repeatable = [&app](const char* name, const char* type, const std::string& help, auto read) {
    const auto read_all = [read](const std::vector<std::string>& all) {
      std::for_each(all.begin(), all.end(), read);
    };
    app.add_option_function<std::vector<std::string>>(name, read_all, help)
        ->allow_extra_args(false)
        ->type_name(type);
  };
  const auto add_text = [&](const trial::OptionSpec& spec) {
    const std::string name(spec.name), flag = "--" + name, type(spec.value_name), help(spec.help);
    const auto add_pair = [options, name, flag, type](const std::string& text) {
      const std::size_t equals = text.find('=');
      if (equals == std::string::npos || !trial::is_pair_name(text.substr(0, equals)))
        throw CLI::ValidationError(flag, in_quotes(masked_argument(text)) + " is not " + type);
      options->add_pair(name, text);
    };
    const auto add_host = [options, name, flag](const std::string& text) {
      const std::string host = text.substr(0, text.find('=')), error = trial::mock_host_error(host);
      if (!error.empty()) throw CLI::ValidationError(flag, error);
      options->add_pair(name, host == text ? text + "=" : text);
    };
    if (spec.form == trial::OptionSpec::Form::hosts)
      add_repeatable(flag.c_str(), type.c_str(), help, add_host);
    if (spec.form == trial::OptionSpec::Form::text) add(flag, options->settings[name], type, help);
    if (spec.form == trial::OptionSpec::Form::pairs)
      add_repeatable(flag.c_str(), type.c_str(), help, add_pair);
    if (spec.form == trial::OptionSpec::Form::flag)
      app.add_flag_callback(
          flag, [options, name] { options->settings[name] = "true"; }, help);
  };
  // Two of them, for CLI11 goes on after `--` only where another word may come.
  add("SCENARIO", arguments->scenario, "",
      "Optional settings file, or scenario to compare with; its \"try\" member supplies the options");
  add("COMMAND", options->command, "", "The command that starts your consumer, after --");
  for (const trial::OptionSpec& spec : trial::text_options({})) add_text(spec);
  add("--allow-host", options->allowed_hosts, "NAME",
      "Allow a broker, database or proxied service on this remote host (repeatable)")
      ->allow_extra_args(false);
  for (const trial::OptionSpec& spec : trial::kCommonOptions) add_text(spec);
  app.get_option("--payload")->check(not_empty(trial::kEmptyPayload));
  add("--jobs", arguments->jobs, "N", "Payments per run (default: 3)")->check(CLI::Range(1, 100));
  add("--replicas", arguments->replicas, "N",
      "Endpoint processes to run at once (default: 2 with --database or --proxy, otherwise 1)")
      ->check(CLI::Range(1, 2));
  CLI::Option* const fault =
      add("--fault", options->fault, "NAME", "Inject only this fault and print a trace");
  app.add_flag("--mermaid", arguments->writes_diagram, "Print the trace as a Mermaid sequence diagram")
      ->needs(fault);
  add_repeatable("--env", "NAME=VALUE",
                 "Set a variable for your consumer; placeholders such as {port} are substituted (repeatable)",
                 [options](const std::string& text) {
                   const std::size_t equals = text.find('=');
                   if (equals == std::string::npos || equals == 0)
                     throw CLI::ValidationError("--env",
                                                in_quotes(masked_argument(text)) + " is not NAME=VALUE");
                   options->environment.emplace_back(text.substr(0, equals), text.substr(equals + 1));
                 });
  add("--all", arguments->all, "FOLDER",
      "Check the simulator instead: run each scenario's handler in a built-in worker on RabbitMQ "
      "(repeatable)")
      ->allow_extra_args(false);
  add("--faults", arguments->most_faults, "N", "Faults per run: 1 (default), or 2 to test pairs too")
      ->check(CLI::Range(1, 2));
  app.add_flag("--fail-fast", options->fails_fast, "Stop at the first confirmed failure");
  add("--save", arguments->settings_file, "FILE", "Also save these options, for `ackboard try FILE`");
  add("--write-board", arguments->board_file, "FILE",
      "Save a scenario with the handler inferred from your consumer");
  add_repeatable(
      "--report", "json|junit|markdown|github|csv|html=FILE",
      "Also write the results to a file (repeatable); - is standard output",
      [arguments](const std::string& text) { arguments->reports.push_back(read_trial_report(text)); });
  options->watch = trial::Timeouts::kWatch;
  add_time(app, "--watch", arguments->watch,
           "Look for late work this long after the run without faults (default: 3 s)");
  add_time(app, "--wait", options->wait,
           "Test timeouts: delay a provider response, and wait for retries, for this long");
  add_time(app, "--budget", options->budget, "Stop after this time, such as \"60 s\"");
  app.footer(try_footer());
  return [arguments](Console& console) { return try_guest(*arguments, console); };
}

}  // namespace

std::vector<Problem> problems_of_settings(std::string_view text) {
  const ParsedDocument document = parse_document(text);
  if (!document.root || !document.problems.empty()) return document.problems;
  trial::TrialOptions options;
  std::vector<Problem> problems = trial::read_section(*document.root, options);
  // The command line may still add a source.
  if (selected_sources(options).size() > 1)
    problems.push_back(
        {document.root->find("try")->place, "try", "set only one of " + source_choices(true), ""});
  return problems;
}

extern const Command try_command;
const Command try_command{"try", "Inject faults into your real consumer", declare_try};

}  // namespace ackboard
