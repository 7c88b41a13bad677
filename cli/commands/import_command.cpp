// ackboard import: writes scenarios from infrastructure files, and checks that they still agree.
#include <algorithm>
#include <filesystem>
#include <map>
#include <memory>
#include <ostream>
#include <set>
#include <system_error>
#include <utility>

#include "cli/commands/command.hpp"
#include "cli/input.hpp"
#include "io/document/spot.hpp"
#include "io/files/whole_file.hpp"
#include "io/scenario/standard_words.hpp"
#include "io/text/nearest.hpp"
#include "io/text/older_names.hpp"
#include "io/text/shell_words.hpp"
#include "io/text/spelling.hpp"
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
    "A folder is searched for such files, also in cdk.out and .serverless. For Terraform,\n"
    "CDK and Serverless Framework source, it prints the commands that produce one.\n\n"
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

namespace fs = std::filesystem;

// Ends the command with an error.
struct ImportRefusal {
  ackboard::InputError error;
  ExitStatus status = ExitStatus::bad_input;
};

[[noreturn]] void refuse_import(const std::string& why, const std::string& nearest = {}) {
  throw ImportRefusal{argument_error(why, nearest)};
}

std::string valid_scenario_text(const Import& imported, const ImportedQueue& queue) {
  std::string text = scenario_text(imported.file, queue);
  const auto read = read_scenario(text, {});
  if (read) return text;
  const Problem problem{queue.resource.place, queue.resource.id,
                        "Ackboard cannot simulate this queue: " + read.error().front().path + ": " +
                            read.error().front().message,
                        ""};
  throw ImportRefusal{{{problem}, imported.file, imported.file}};
}

// A mapping or pipe whose own file does not define its queue may read any queue of another file.
void add_outside_readers(Import& imported, const Import& other) {
  if (&imported == &other) return;
  for (const PossibleReader& reader : other.possible_readers) {
    if (reader.queue == kOutsideQueue)
      imported.possible_readers.push_back({{reader.id, reader.place, reader.reason}, "", other.file});
  }
  for (const ImportedQueue& outside : other.queues) {
    for (const ImportedQueue& queue : imported.queues) {
      if (!outside.queue.is_foreign || queue.queue.is_foreign) continue;
      for (const ImportedConsumer& each : outside.consumers)
        imported.possible_readers.push_back(
            {{each.mapping.id, each.mapping.place, "it reads a queue of another stack"},
             queue.resource.id,
             other.file});
    }
  }
}

// Whether the file has a queue with the same ID, but without an active consumer.
bool has_idle_copy(const ImportedFile& file, const ImportedQueue& queue) {
  return !queue.queue.is_foreign &&
         std::any_of(file.imported.skipped.begin(), file.imported.skipped.end(),
                     [&](const Skipped& each) { return each.id == queue.resource.id; });
}

// Whether an import named this subfolder after a file. The scenario's first comment, if it was kept, tells.
bool is_named_after_file(const std::string& subfolder, const ScenarioFile& scenario) {
  static const std::set<std::string> extensions{"json", "yaml", "yml", "template", "cfn"};
  const std::vector<std::string> words = split_text(lower_case(subfolder), "-");
  std::string line = scenario.text.substr(0, scenario.text.find('\n'));
  std::replace_if(line.begin(), line.end(), is_word_separator, '-');
  return words.size() > 1 && extensions.contains(words.back()) &&
         (!scenario.text.starts_with("// Imported from ") || line.find(subfolder + ":") != std::string::npos);
}

// A template at a URL is recognized by its file name.
bool was_read(const std::string& nested, const Import& parent, const std::vector<ImportedFile>& files) {
  const bool is_url = nested.find("://") != std::string::npos || nested.starts_with("${");
  return std::any_of(files.begin(), files.end(), [&](const ImportedFile& each) {
    const fs::path file = each.imported.file;
    std::error_code missing;
    return &each.imported != &parent &&
           (is_url ? file.filename() == fs::path(nested).filename()
                   : fs::equivalent(fs::path(parent.file).parent_path() / nested, file, missing));
  });
}

void mark_read_stacks(Import& parent, const std::vector<ImportedFile>& files) {
  const auto mark = [&](Skipped& resource) {
    const auto nested = parent.nested_templates.find(resource.id);
    if (nested != parent.nested_templates.end() && was_read(nested->second, parent, files))
      resource.reason = kIsReadNestedStack;
  };
  std::for_each(parent.skipped.begin(), parent.skipped.end(), mark);
  std::for_each(parent.possible_readers.begin(), parent.possible_readers.end(), mark);
}

class ImportRun {
 public:
  ImportRun(const ImportArguments& arguments, Console& console) : arguments_(arguments), console_(console) {}

  ExitStatus run() {
    std::error_code failed;
    result_.is_check = !arguments_.checked.empty();
    if (arguments_.file != "-" && fs::is_directory(arguments_.file, failed)) {
      read_folder();
    } else {
      read_file();
    }
    if (!result_.files.empty() && result_.is_check) check_scenarios();
    if (!result_.files.empty() && !result_.is_check) write_scenarios();
    if (arguments_.format == Format::json) {
      write_json(console_.out, import_json(result_));
    } else {
      console_.out << import_text(result_, console_.out_style) << std::flush;
      for (const ackboard::InputError& error : result_.errors) report_error(error, Format::text, console_);
    }
    return result_.status();
  }

 private:
  void read_file() {
    const Input input = read_input(arguments_.file, console_);
    if (!input.text) refuse_import(in_quotes(input.name) + " cannot be read: " + input.fault);
    try {
      result_.files.push_back(
          {import_queues(input.name, read_infrastructure(*input.text, arguments_.parameters))});
    } catch (const InputError& error) {
      Problem problem = error.problem;
      if (const auto source = source_project_of(arguments_.file, *input.text))
        problem = {{},
                   "",
                   "This is " + source->tool + " source code. Run: " + source->command +
                       " && ackboard import " + file_word(source->folder),
                   ""};
      // The line of the error is not shown, because it may hold a secret.
      throw ImportRefusal{{{problem}, arguments_.file, input.name}};
    }
  }

  void read_folder() {
    auto found = scan_project_folder(result_.folder = arguments_.file);
    if (!found) refuse_import(in_quotes(result_.folder) + " cannot be read: " + found.error());
    result_.sources = std::move(found->sources);
    result_.unread = std::move(found->unread);
    std::set<std::string> declared;
    for (const std::string& file : found->files) {
      const Input input = read_input(file, console_);
      try {
        if (!input.text) throw InputError{unreadable(input)};
        result_.files.push_back(
            {import_queues(file, read_infrastructure(*input.text, arguments_.parameters, &declared))});
      } catch (const InputError& error) {
        if (!error.is_other_format) result_.errors.push_back({{error.problem}, file, file});
      }
    }
    for (ImportedFile& file : result_.files) mark_read_stacks(file.imported, result_.files);
    const std::vector<std::string_view> names(declared.begin(), declared.end());
    for (const auto& [name, value] : arguments_.parameters) {
      if (!name.starts_with("AWS::") && !declared.contains(name) && result_.errors.empty())
        refuse_import("no template has the parameter " + in_quotes(name), nearest_name(name, names));
    }
  }

  // The subfolder for a queue whose name occurs in several files: the path of its file, without hidden names.
  [[nodiscard]] fs::path subfolder_of(const ImportedFile& file) const {
    std::string name = fs::path(file.imported.file)
                           .lexically_proximate(fs::path(result_.folder).lexically_normal())
                           .string();
    std::replace_if(name.begin(), name.end(), is_word_separator, '-');
    return name.substr(std::min(name.find_first_not_of('-'), name.size()));
  }

  // Makes the check inconclusive, unless --ignore names this file or folder.
  void add_unverified(Drift& drift, const std::string& path, std::string why) const {
    drift.differences.push_back({Difference::Kind::unverified, path, {1, 1}, "", "", std::move(why)});
    drift.paths.insert(path);
    for (const std::string& each : arguments_.ignored) {
      if (std::error_code unknown; !fs::equivalent(each, path, unknown)) continue;
      drift.differences.back().kind = Difference::Kind::ignored;
      drift.paths.insert(each);
    }
  }

  // A scenario must agree with every file that has its queue, unless its subfolder names one file.
  void check_scenario(const ScenarioFile& scenario, const std::vector<std::string>& ignored) {
    std::vector<std::pair<ImportedFile*, Drift>> all;
    all.reserve(result_.files.size());
    for (ImportedFile& file : result_.files)
      all.emplace_back(&file, find_drift(file.imported, scenario, ignored));
    const auto prefer = [&all](const auto& fits) {
      const bool any = std::any_of(all.begin(), all.end(), fits);
      std::erase_if(all, [&](const auto& each) { return any && !fits(each); });
      return any;
    };
    const fs::path folder = fs::path(scenario.file).parent_path();
    const bool has_own_file =
        prefer([&](const auto& each) { return subfolder_of(*each.first) == folder.filename(); });
    prefer([](const auto& each) { return !each.first->imported.queues.empty(); });
    if (!prefer([](const auto& each) { return !each.second.queues.empty(); })) all.resize(1);
    for (auto& [file, drift] : all) {
      for (const SourceProject& source : result_.sources)
        add_unverified(drift, source.folder, "its " + source.tool + " source code was not read");
      for (const std::string& path : result_.unread)
        add_unverified(drift, path, "it was not read; check it separately");
      if (!has_own_file && !result_.folder.empty() &&
          is_named_after_file(folder.filename().string(), scenario))
        add_unverified(drift, folder.string(), "the file that this folder was imported from is gone");
      for (const ImportedQueue& queue : file->imported.queues) {
        if (has_own_file || std::count(drift.queues.begin(), drift.queues.end(), queue.full_name) == 0)
          continue;
        for (const ImportedFile& other : result_.files) {
          if (has_idle_copy(other, queue))
            add_unverified(drift, other.imported.file,
                           "it has " + queue.name + " without an active consumer");
        }
      }
      compared_.insert(drift.paths.begin(), drift.paths.end());
      file->drifts.push_back(std::move(drift));
    }
  }

  void check_scenarios() {
    const GivenFiles given = files_of(arguments_.checked);
    if (!given.empty.empty())
      refuse_import("there are no scenario files in the folder " + in_quotes(given.empty.front()));
    for (ImportedFile& file : result_.files) {
      for (const ImportedFile& other : result_.files) add_outside_readers(file.imported, other.imported);
    }
    std::vector<std::string> ignored = arguments_.ignored;
    for (std::string& path : ignored) path = current_name(path, NameScope::worker);
    for (const std::string& path : given.files) {
      const ScenarioFile file = read_scenario_file(path, {}, console_);
      // The arguments may be swapped, so no line of this file is shown either.
      if (!file.scenario) throw ImportRefusal{{file.problems, file.file, file.name}};
      check_scenario(file, ignored);
    }
    // After a drift, the ignored part may be the one that is gone.
    if (result_.status() == ExitStatus::goal_missed || !result_.errors.empty()) return;
    const std::vector<std::string_view> paths(compared_.begin(), compared_.end());
    for (const std::string& path : ignored) {
      if (!compared_.contains(path))
        refuse_import("--ignore " + in_quotes(path) + " names nothing that --check compares",
                      nearest_name(path, paths));
    }
  }

  // Keeps the queues that --queue names, and returns their names.
  std::vector<std::string> choose_queues() {
    const std::set<std::string> chosen(arguments_.queues.begin(), arguments_.queues.end());
    std::set<std::string> unknown = chosen;
    std::vector<std::string> all, kept;
    for (ImportedFile& file : result_.files) {
      std::erase_if(file.imported.queues, [&](const ImportedQueue& queue) {
        add_once(all, queue.name);
        for (const std::string& name : {queue.name, queue.full_name}) unknown.erase(name);
        return !chosen.empty() && !chosen.contains(queue.name) && !chosen.contains(queue.full_name);
      });
      for (const ImportedQueue& queue : file.imported.queues) kept.push_back(queue.name);
    }
    if (unknown.empty()) return kept;
    const std::vector<std::string_view> names(all.begin(), all.end());
    refuse_import("there is no queue " + in_quotes(*unknown.begin()) + " with an active Lambda consumer" +
                      (names.empty() ? "" : "; expected " + choice_text(names)),
                  nearest_name(*unknown.begin(), names));
  }

  void write_scenarios() {
    const std::vector<std::string> names = choose_queues();
    const bool is_one_file = arguments_.out.ends_with(".json") || arguments_.out.ends_with(".jsonc");
    if (is_one_file && names.size() > 1)
      refuse_import("there are several queues; give --out a folder, or choose one with --queue " +
                    names.front());
    std::map<std::string, int> uses;
    for (const std::string& name : names) ++uses[lower_case(name)];
    std::map<fs::path, std::string> texts;
    std::error_code failed;
    for (ImportedFile& file : result_.files) {
      for (const ImportedQueue& queue : file.imported.queues) {
        fs::path path = arguments_.out;
        const bool has_copy =
            std::any_of(result_.files.begin(), result_.files.end(),
                        [&](const ImportedFile& other) { return has_idle_copy(other, queue); });
        if (uses[lower_case(queue.name)] > 1 || (has_copy && !is_one_file)) path /= subfolder_of(file);
        if (!is_one_file) path /= queue.name + ".json";
        if (!texts.try_emplace(path, valid_scenario_text(file.imported, queue)).second ||
            fs::exists(fs::symlink_status(path, failed)))
          refuse_import(
              in_quotes(path.string()) +
              " already exists, so nothing was written; compare it with --check, or use --out or --queue");
        file.written.push_back(path.string());
      }
    }
    for (const auto& [path, text] : texts) {
      const auto written = create_folder_of(path).and_then(
          [&] { return write_whole_file(path, text, FileKind::scenario, Authorship::created); });
      if (!written) throw ImportRefusal{argument_error(written.error()), ExitStatus::internal_fault};
    }
  }

  const ImportArguments& arguments_;
  Console& console_;
  ImportResult result_;
  std::set<std::string> compared_;  // the paths that --ignore can name
};

ExitStatus import_files(const ImportArguments& arguments, Console& console) {
  try {
    return ImportRun(arguments, console).run();
  } catch (const ImportRefusal& refusal) {
    report_error(refusal.error, arguments.format, console);
    return refusal.status;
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
  app.add_option("FILE", arguments->file, "An infrastructure file or a folder; - is standard input")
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
           "Accept board.PART.KEY, a resource or an unread path (repeatable)")
      ->needs(check);
  add_format(app, arguments->format, {Format::text, Format::json});
  app.footer(kImportFooter);
  return [arguments](Console& console) { return import_files(*arguments, console); };
}

}  // namespace
}  // namespace infra

extern const Command import_command;
const Command import_command{"import", "Create scenarios from CloudFormation, SAM or Terraform",
                             infra::declare_import};

}  // namespace ackboard
