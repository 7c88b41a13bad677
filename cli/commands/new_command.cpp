// ackboard new: a scenario of one's own, to begin with.
#include <algorithm>
#include <filesystem>
#include <functional>
#include <memory>
#include <ostream>
#include <sstream>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

#include "cli/commands/command.hpp"
#include "cli/input.hpp"
#include "io/document/document.hpp"
#include "io/document/node_edit.hpp"
#include "io/document/spot.hpp"
#include "io/files/embedded.hpp"
#include "io/files/whole_file.hpp"
#include "io/text/layout.hpp"
#include "io/text/nearest.hpp"
#include "io/text/shell_words.hpp"
#include "report/reference/scenario_schema.hpp"

namespace ackboard {
namespace {

struct NewArguments {
  std::string file = "board.json";
  std::string design;  // empty: the starter
};

constexpr std::string_view kSchemaFile = "scenario.schema.json";

// By its name, or by the beginning of one name alone: "rabbitmq".
const EmbeddedFile* find_design(const std::string& name) {
  const EmbeddedFile* found = nullptr;
  for (const EmbeddedFile& design : design_files()) {
    if (design.name == name) return &design;
    if (!design.name.starts_with(name)) continue;
    if (found != nullptr) return nullptr;
    found = &design;
  }
  return found;
}

std::vector<std::string_view> design_names() {
  std::vector<std::string_view> names;
  for (const EmbeddedFile& design : design_files()) names.push_back(design.name);
  return names;
}

// The schema lies beside the new file, wherever that of the design is.
std::string with_schema_beside(std::string text) {
  constexpr std::string_view kMember = "\"$schema\": \"";
  const std::size_t start = text.find(kMember) + kMember.size();
  return text.replace(start, text.find('"', start) - start, kSchemaFile);
}

ExitStatus write_new(const NewArguments& arguments, Console& console) {
  const EmbeddedFile* design =
      arguments.design.empty() ? &starter_files().front() : find_design(arguments.design);
  if (design == nullptr) {
    const auto fits =
        std::count_if(design_files().begin(), design_files().end(),
                      [&](const EmbeddedFile& each) { return each.name.starts_with(arguments.design); });
    return report_bad_input((fits > 1 ? "more than one template starts with " : "there is no template ") +
                                in_quotes(arguments.design) + "; expected " + choice_text(design_names()),
                            nearest_name(arguments.design, design_names()), Format::text, console);
  }
  std::error_code failed;
  if (std::filesystem::exists(std::filesystem::symlink_status(arguments.file, failed))) {
    return report_bad_input(in_quotes(arguments.file) + " already exists; choose another name", "",
                            Format::text, console);
  }
  const std::string text = with_schema_beside(std::string(design->text));
  if (const auto written = write_whole_file(arguments.file, text, FileKind::scenario); !written) {
    console.error << "ackboard: " << printable(written.error()) << "\n";
    return ExitStatus::internal_fault;
  }
  const std::filesystem::path schema = std::filesystem::path(arguments.file).parent_path() / kSchemaFile;
  if (!std::filesystem::exists(std::filesystem::symlink_status(schema, failed))) {
    std::ostringstream schema_text;
    write_json(schema_text, scenario_schema());
    // An editor does without it, so a fault here is none of the command.
    if (write_whole_file(schema, schema_text.str(), FileKind::own))
      console.error << "Wrote " << printable(schema.string())
                    << ", which gives your editor completion and validation.\n";
  }
  console.out << "Wrote " << printable(arguments.file) << ". Run it: ackboard run "
              << file_word(arguments.file) << "\n";
  return ExitStatus::all_met;
}

// Lists each template with the summary from its file.
std::string template_help() {
  constexpr std::size_t kNameWidth = 28;
  std::string text =
      "Without --template, the scenario has a queue and a worker that charges a payment\n"
      "provider and writes to a database. An existing file is never overwritten.\n\nTemplates:\n";
  for (const EmbeddedFile& design : design_files()) {
    const ParsedDocument parsed = parse_document(design.text);
    text += paragraph("  " + padded(design.name, kNameWidth),
                      parsed.root ? text_at(*parsed.root, "summary") : "", Style{}.columns);
  }
  return text;
}

CommandAction declare_new(CLI::App& app) {
  const auto arguments = std::make_shared<NewArguments>();
  app.add_option("FILE", arguments->file, "The file to create (default: board.json)")
      ->check(not_empty("the file name is empty"))
      ->type_name("");
  app.add_option("--template", arguments->design, "Start from this template; a unique prefix is enough")
      ->check(not_empty("the template name is empty"))
      ->type_name("NAME");
  // CLI11 calls the function only for the help, and puts its text before the fixed footer.
  app.footer(std::function<std::string()>(template_help));
  app.footer(
      "Examples:\n"
      "  ackboard new\n"
      "  ackboard new payments.json --template rabbitmq");
  return [arguments](Console& console) { return write_new(*arguments, console); };
}

}  // namespace

extern const Command new_command;
const Command new_command{"new", "Create a scenario file from a template", declare_new};

}  // namespace ackboard
