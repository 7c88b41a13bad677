#include "cli/try_input.hpp"

#include <algorithm>
#include <expected>
#include <filesystem>
#include <format>
#include <ostream>
#include <set>

#include "cli/exercise.hpp"
#include "cli/file_conflicts.hpp"
#include "cli/input.hpp"
#include "cli/settings_check.hpp"
#include "cli/try_option_files.hpp"
#include "io/document/try_settings.hpp"
#include "io/text/nearest.hpp"
#include "report/trial/try_baseline.hpp"
#include "try/core/compare/effects.hpp"
#include "try/kinds.hpp"
#include "try/model/option_errors.hpp"
#include "try/model/required.hpp"
#include "try/model/section.hpp"
#include "try/model/simulated.hpp"
#include "try/secrets/secrets.hpp"
#include "try/services/sql/database_variables.hpp"
#include "try/sources/message/captured.hpp"
#include "try/sources/unsupported.hpp"

namespace ackboard {
namespace {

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
    text += as_members ? '"' + name + '"' : ("--" + name + (value.empty() ? "" : " ")).append(value);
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

void add_empty_options(const Node& section, std::set<std::string>& empty) {
  for (const trial::OptionSpec& spec : trial::text_options()) {
    const Node* const value = section.find(spec.name);
    if (value != nullptr && value->kind == Node::Kind::string && value->text.empty())
      empty.emplace(spec.name);
  }
}

// Fails on a misspelled placeholder such as "{providr}", which would reach the consumer as it is.
std::expected<void, std::string> check_placeholders(const std::string& name, const std::string& value,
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
    if (!nearest.empty())
      return std::unexpected(std::format("{} contains {{{}}}; did you mean {{{}}}?", name, word, nearest));
  }
  return {};
}

std::vector<trial::OptionError> errors_in_texts(const trial::TrialOptions& options) {
  std::vector<trial::OptionError> errors;
  trial::Contract contract;
  for (const Problem& problem : trial::read_contract(options.setting("contract"), contract))
    errors.push_back(
        {"contract",
         "--contract, " + place_text(problem.place) + ": " +
             (problem.path.empty() ? "" : problem.path + ": ") + problem.message +
             (problem.nearest.empty() ? "" : "; did you mean " + in_quotes(problem.nearest) + "?")});
  std::set<std::string> effects;
  for (const trial::EffectCommand& command : trial::effect_commands(options)) {
    if (command.script.find("{id}") != std::string::npos)
      errors.push_back(
          {command.is_state() ? "state" : "effect",
           "the " + command.title() +
               " command runs once for all payments, so it cannot use {id}: make it print each payment "
               "ID and its " +
               (command.is_state() ? "value" : "count")});
    if (!effects.insert(command.name).second)
      errors.push_back({"effect", "two effects have the name " + command.name});
  }
  for (const auto& [name, value] : options.environment) {
    if (const auto checked = check_placeholders(name, value, options); !checked)
      errors.push_back({"environment", checked.error()});
  }
  return errors;
}

std::vector<trial::OptionError> errors_in_values(trial::TrialOptions& options, Console& console) {
  trial::TrialOptions as_given = options;
  if (const auto read = read_option_files(options, as_given, console); !read) return {{"", read.error()}};
  std::vector<trial::OptionError> errors = trial::option_errors(options);
  std::ranges::move(errors_in_texts(options), std::back_inserter(errors));
  if (const std::string level = options.setting("exercise"); !level.empty()) {
    if (const auto checked = check_exercise(level); !checked) errors.push_back({"exercise", checked.error()});
  }
  return errors;
}

std::expected<void, std::string> check_output_files(const TryArguments& arguments) {
  const bool reviews = !arguments.review_file.empty();
  const std::string &settings = reviews ? arguments.review_file : arguments.settings_file,
                    &board = arguments.board_file;
  if (!settings.empty() && !board.empty() && name_one_regular_file(settings, board))
    return std::unexpected(std::string(reviews ? "--review" : "--save") +
                           " and --write-board write to the same file; give each its own");
  for (const ReportTarget& report : arguments.reports) {
    for (const std::string& file : {settings, board}) {
      if (!file.empty() && name_one_regular_file(file, report.file))
        return std::unexpected("a report would overwrite " + file + "; give it its own file");
    }
  }
  return check_report_files(arguments.reports, {});
}

}  // namespace

std::optional<ExitStatus> read_try_file(trial::TrialOptions& options, std::set<std::string>& empty,
                                        TrialBoard& board, bool is_file, Format format, Console& console) {
  if (options.command.empty()) return std::nullopt;
  const std::string path = options.command.front();
  // A source on the command line overrides the one in the file.
  const bool is_said = !selected_sources(options).empty();
  const bool may_be_scenario = !is_said || is_file || path.ends_with(".json") || path.ends_with(".jsonc");
  if (!may_be_scenario || (!is_file && is_program(path))) return std::nullopt;
  options.command.erase(options.command.begin());
  const trial::TrialOptions flags = options;
  ScenarioFile file = read_scenario_file(path, {}, console);
  if (!file.scenario && !is_settings_file(file.text)) {
    const ExitStatus status = report_problems(file, file.problems, format, console);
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
    if (is_said) options.settings[name] = flags.setting(name);
  }
  if (const std::vector<std::string> missing = trial::settle_required(options, flags); !missing.empty())
    problems.push_back({root.find("try")->find(trial::kRequired)->place, "try.required",
                        trial::missing_required_error(missing), ""});
  if (problems.empty() && file.scenario) problems = problems_of_part(file, options.part);
  if (problems.empty() && !is_said && selected_sources(options).size() != 1)
    problems.push_back(
        {root.find("try")->place, "try",
         "specify how your consumer receives payments: set exactly one of " + source_choices(true), ""});
  if (!problems.empty()) return report_problems(file, problems, format, console);
  if (const Node* const section = root.find("try")) add_empty_options(*section, empty);
  if (!file.scenario) return std::nullopt;
  options.provider = trial::provider_rules_of(file.scenario->variants.front().board);
  board.file = std::move(file);
  return std::nullopt;
}

std::expected<void, std::string> check_empty_options(const std::set<std::string>& empty,
                                                     const trial::TrialOptions& options, Console& console) {
  for (const std::string& name : empty) {
    if (!options.setting(name).empty()) continue;
    if (const std::string variable = name == "database" ? trial::inherited_database(options) : "";
        !variable.empty())
      return std::unexpected(
          "--database is empty, so your consumer would write to the database of the variable " + variable +
          ". Give the URL of a test database, or --database temporary");
    console.error << "warning: --" << name << " is empty, so the trial runs without it.\n";
  }
  return {};
}

std::expected<void, std::string> read_trial_baseline(const TryArguments& arguments,
                                                     trial::TrialOptions& options) {
  auto checked = check_baseline_options(arguments.baseline, arguments.fails_on_regression, arguments.reports);
  if (!checked || !arguments.baseline) return checked;
  return read_known_failures(*arguments.baseline, trial::source_of(options).selector.name)
      .transform([&](trial::KnownFailures known) {
        known.are_accepted = arguments.fails_on_regression;
        options.known = std::move(known);
      });
}

std::vector<std::string> errors_of(const TryArguments& arguments, const trial::TrialOptions& options,
                                   const TrialBoard& board) {
  std::vector<std::string> errors = why_reports_are_unwritable(arguments.reports);
  if (const auto checked = check_output_files(arguments); !checked) errors.push_back(checked.error());
  if (arguments.shards > 0 && !arguments.reports.empty())
    errors.emplace_back("a shard has no verdict; give --report to ackboard merge");
  if (options.command.empty() && options.setting("start").empty())
    errors.emplace_back("give the command that starts your consumer after --, such as -- python3 worker.py");
  if (const auto checked = trial::check_supported_addresses(options); !checked) return {checked.error()};
  if (selected_sources(options).size() != 1)
    errors.emplace_back("specify how your consumer receives payments: give exactly one of " +
                        source_choices() + " or a scenario before --");
  if (const auto checked = trial::check_payment_ids(options); !checked) errors.push_back(checked.error());
  if (const std::string level = options.setting("exercise"); !level.empty()) {
    if (const auto checked = check_exercise(level); !checked) add_once(errors, checked.error());
    if (arguments.baseline || options.keeps_going)
      errors.emplace_back("an exercise stops at its first failure, so leave out --baseline and --keep-going");
    if (!arguments.review_file.empty())
      errors.emplace_back(
          "the contract of an exercise is its task, so leave out --review and change the consumer");
  }
  for (trial::OptionError& error : errors_in_texts(options)) errors.push_back(std::move(error.text));
  if (!arguments.board_file.empty()) {
    if (const auto checked = check_board_path(arguments.board_file, board); !checked)
      errors.push_back(checked.error());
  }
  return errors;
}

std::vector<Problem> problems_of_settings(std::string_view text, Console& console) {
  const ParsedDocument document = parse_document(text);
  if (!document.root || !document.problems.empty()) return document.problems;
  const Node* const section = document.root->find("try");
  if (section == nullptr) return {};
  trial::TrialOptions options;
  std::vector<Problem> problems = trial::read_section(*document.root, options);
  // The command line may still add a source.
  if (selected_sources(options).size() > 1)
    problems.push_back({section->place, "try", "set only one of " + source_choices(true), ""});
  if (!problems.empty()) return problems;
  for (const auto& [option, error] : errors_in_values(options, console)) {
    const Node* const value = section->find(option);
    problems.push_back({(value == nullptr ? section : value)->place,
                        value == nullptr ? "try" : "try." + option, trial::without_secrets(options, error),
                        ""});
  }
  return problems;
}

}  // namespace ackboard
