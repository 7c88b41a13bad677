// ackboard import: writes scenarios from infrastructure files, and checks that they still agree.
#include <algorithm>
#include <filesystem>
#include <memory>
#include <ostream>
#include <system_error>

#include "cli/commands/command.hpp"
#include "cli/input.hpp"
#include "io/document/spot.hpp"
#include "io/files/whole_file.hpp"
#include "io/text/nearest.hpp"
#include "report/import/import_report.hpp"

namespace ackboard {
namespace infra {
namespace {

constexpr const char* kImportFooter =
    "FILE is a CloudFormation or SAM template in JSON or YAML, or the output of\n"
    "`terraform show -json` for a plan or a state. Each SQS queue with a Lambda consumer\n"
    "gets a scenario, QUEUE.json. Its handler, its handling time and every value that FILE\n"
    "does not determine are \"open\", and it is inconclusive until you state them. No secret\n"
    "is copied, and an existing file is never overwritten.\n\n"
    "Exit status: 0 if scenarios were written, 3 if there is no such queue. With --check:\n"
    "0 if the values agree, 1 if they have drifted apart, 3 if one cannot be compared.\n"
    "See ackboard --help for the others.\n\n"
    "Examples:\n"
    "  ackboard import examples/orders-template.yaml --out imported\n"
    "  ackboard import examples/orders-template.yaml --check imported/OrdersQueue.json";

struct ImportArguments {
  std::string file;
  std::string out;
  Parameters parameters;
  std::vector<std::string> queues, checked, ignored;
  Format format = Format::text;
};

// Returns false after reporting an --ignore that names nothing that is compared.
bool knows_ignored(const std::vector<Drift>& drifts, const ImportArguments& arguments, Console& console) {
  std::vector<std::string_view> paths;
  for (const Drift& drift : drifts) paths.insert(paths.end(), drift.paths.begin(), drift.paths.end());
  for (const std::string& path : arguments.ignored) {
    if (std::find(paths.begin(), paths.end(), path) != paths.end()) continue;
    report_bad_input("--ignore " + in_quotes(path) + " names nothing that --check compares",
                     nearest_name(path, paths), arguments.format, console);
    return false;
  }
  return true;
}

ExitStatus check_scenarios(const Import& imported, const ImportArguments& arguments, Console& console) {
  const GivenFiles given = files_of(arguments.checked);
  if (!given.empty.empty()) {
    return report_bad_input("there are no scenario files in the folder " + in_quotes(given.empty.front()), "",
                            arguments.format, console);
  }
  ExitStatus status = ExitStatus::all_met;
  std::vector<Drift> drifts;
  for (const std::string& path : given.files) {
    const ScenarioFile file = read_scenario_file(path, {}, console);
    // The arguments may be swapped, so no line of this file is shown either.
    if (!file.scenario) return report_error({file.problems, file.file, file.name}, arguments.format, console);
    drifts.push_back(find_drift(imported, file, arguments.ignored));
    status = worse(status, status_of(drifts.back()));
  }
  // After a drift, the ignored part may be the one that is gone.
  if (status != ExitStatus::goal_missed && !knows_ignored(drifts, arguments, console))
    return ExitStatus::bad_input;
  if (arguments.format == Format::json) {
    write_json(console.out, drift_json(imported, drifts, status));
  } else {
    console.out << drift_text(imported, drifts, console.out_style);
  }
  return status;
}

// Keeps the queues that --queue names. Returns false after reporting an unknown name.
bool choose_queues(Import& imported, const ImportArguments& arguments, Console& console) {
  std::vector<std::string_view> names;
  names.reserve(imported.queues.size());
  for (const ImportedQueue& queue : imported.queues) names.emplace_back(queue.name);
  const std::vector<std::string>& chosen = arguments.queues;
  for (const std::string& name : chosen) {
    if (std::find(names.begin(), names.end(), name) != names.end()) continue;
    report_bad_input("there is no queue " + in_quotes(name) + " with an active Lambda consumer" +
                         (names.empty() ? "" : "; expected " + choice_text(names)),
                     nearest_name(name, names), arguments.format, console);
    return false;
  }
  std::erase_if(imported.queues, [&chosen](const ImportedQueue& queue) {
    return !chosen.empty() && std::find(chosen.begin(), chosen.end(), queue.name) == chosen.end();
  });
  return true;
}

std::string valid_scenario_text(const Import& imported, const ImportedQueue& queue) {
  std::string text = scenario_text(imported.file, queue);
  const ReadResult read = read_scenario(text, {});
  if (!read.scenario) {
    reject(queue.resource.place, queue.resource.id,
           "Ackboard cannot simulate this queue: " + read.problems.front().path + ": " +
               read.problems.front().message);
  }
  return text;
}

ExitStatus write_scenarios(Import& imported, const ImportArguments& arguments, Console& console) {
  namespace fs = std::filesystem;
  const auto refuse = [&](const std::string& why) {
    return report_bad_input(why, "", arguments.format, console);
  };
  if (!choose_queues(imported, arguments, console)) return ExitStatus::bad_input;
  const bool is_one_file = arguments.out.ends_with(".json") || arguments.out.ends_with(".jsonc");
  if (is_one_file && imported.queues.size() > 1)
    return refuse("there are several queues; give --out a folder, or choose one with --queue " +
                  imported.queues[0].name);
  std::vector<std::string> files, texts;
  std::error_code failed;
  for (const ImportedQueue& queue : imported.queues) {
    texts.push_back(valid_scenario_text(imported, queue));
    files.push_back(is_one_file ? arguments.out
                                : (fs::path(arguments.out) / (queue.name + ".json")).string());
    if (!fs::exists(fs::symlink_status(files.back(), failed))) continue;
    return refuse(
        in_quotes(files.back()) +
        " already exists, so nothing was written; compare it with --check, or use --out or --queue");
  }
  for (std::size_t at = 0; at < files.size(); ++at) {
    if (const fs::path folder = fs::path(files[at]).parent_path(); !folder.empty() && !is_there(folder))
      fs::create_directories(folder, failed);
    const std::string problem = write_whole_file(files[at], texts[at], FileKind::scenario);
    if (problem.empty()) continue;
    refuse(problem);
    return ExitStatus::internal_fault;
  }
  const ExitStatus status = files.empty() ? ExitStatus::inconclusive : ExitStatus::all_met;
  if (arguments.format == Format::json) {
    write_json(console.out, import_json(imported, files, status));
  } else {
    console.out << import_text(imported, files, console.out_style);
  }
  return status;
}

ExitStatus import_file(const ImportArguments& arguments, Console& console) {
  const Input input = read_input(arguments.file, console);
  if (!input.text)
    return report_bad_input(in_quotes(input.name) + " cannot be read: " + input.fault, "", arguments.format,
                            console);
  try {
    Import imported = import_queues(input.name, read_infrastructure(*input.text, arguments.parameters));
    return arguments.checked.empty() ? write_scenarios(imported, arguments, console)
                                     : check_scenarios(imported, arguments, console);
  } catch (const InputError& error) {
    // The line of the error is not shown, because it may hold a secret.
    return report_error({{error.problem}, arguments.file, input.name}, arguments.format, console);
  }
}

void add_parameter(Parameters& parameters, const std::string& text) {
  const std::size_t equals = text.find('=');
  if (equals == 0 || equals == std::string::npos)
    throw CLI::ValidationError("--parameter", "expected NAME=VALUE");
  if (!parameters.try_emplace(text.substr(0, equals), text.substr(equals + 1)).second)
    throw CLI::ValidationError("--parameter", in_quotes(text.substr(0, equals)) + " is given twice");
}

CommandAction declare_import(CLI::App& app) {
  const auto arguments = std::make_shared<ImportArguments>();
  const auto add_list = [&app](const char* name, std::vector<std::string>& values, const char* form,
                               const char* help) {
    return app.add_option(name, values, help)
        ->allow_extra_args(false)
        ->check(not_empty("the value is empty"))
        ->type_name(form);
  };
  app.add_option("FILE", arguments->file, "An infrastructure file; - is standard input")
      ->required()
      ->type_name("");
  CLI::Option* out = app.add_option("--out", arguments->out, "Write into this folder, or to this .json file")
                         ->check(not_empty("the path is empty"))
                         ->type_name("PATH");
  CLI::Option* queue =
      add_list("--queue", arguments->queues, "NAME", "Write only this queue's scenario (repeatable)");
  app.add_option_function<std::vector<std::string>>(
         "--parameter",
         [arguments](const std::vector<std::string>& texts) {
           for (const std::string& text : texts) add_parameter(arguments->parameters, text);
         },
         "The value of a template parameter, or of AWS::Region (repeatable)")
      ->allow_extra_args(false)
      ->type_name("NAME=VALUE");
  CLI::Option* check = add_list("--check", arguments->checked, "SCENARIO",
                                "Write nothing; compare this scenario or folder with FILE (repeatable)");
  check->excludes(out)->excludes(queue);
  add_list("--ignore", arguments->ignored, "PATH",
           "With --check, accept board.PART.KEY or a resource (repeatable)")
      ->needs(check);
  add_format(app, arguments->format, {Format::text, Format::json});
  app.footer(kImportFooter);
  return [arguments](Console& console) { return import_file(*arguments, console); };
}

}  // namespace
}  // namespace infra

extern const Command import_command;
const Command import_command{"import", "Create scenarios from CloudFormation, SAM or Terraform",
                             infra::declare_import};

}  // namespace ackboard
