// ackboard catalog: what a scenario can name, straight from the declarations.
#include <algorithm>
#include <memory>
#include <optional>
#include <ostream>
#include <string>

#include "cli/commands/command.hpp"
#include "cli/input.hpp"
#include "io/json/json.hpp"
#include "io/text/layout.hpp"
#include "io/text/nearest.hpp"
#include "io/text/older_names.hpp"
#include "io/text/quoted_text.hpp"
#include "report/reference/catalog.hpp"
#include "report/reference/scenario_schema.hpp"

namespace ackboard {
namespace {

struct CatalogArguments {
  std::optional<std::string> kind;  // none: all
  Format format = Format::text;
  bool schema = false;
};

// The entries that have a parameter of that name, or that word as one of a parameter's values.
std::vector<std::string> entries_using(const std::string& word) {
  std::vector<std::string> names;
  const auto uses = [&word](const CatalogParam& param) {
    return param.name == word || param.name == current_name(word, NameScope::worker) ||
           (param.type == "choice" &&
            param.form.find(in_quotes(current_name(word, NameScope::word))) != std::string::npos);
  };
  for (const CatalogGroup& group : catalog()) {
    for (const CatalogEntry& entry : group.entries) {
      if (std::any_of(entry.params.begin(), entry.params.end(), uses)) names.push_back(in_quotes(entry.name));
    }
  }
  return names;
}

ExitStatus report_unknown_kind(const CatalogArguments& arguments, Console& console) {
  if (const std::vector<std::string> users = entries_using(*arguments.kind); !users.empty()) {
    return report_bad_input(
        in_quotes(*arguments.kind) + " has no entry of its own; it is described under " + listed(users), "",
        arguments.format, console);
  }
  return report_bad_input("the catalog has no entry named " + in_quotes(*arguments.kind),
                          nearest_name(*arguments.kind, catalog_names()), arguments.format, console);
}

ExitStatus show_catalog(const CatalogArguments& arguments, Console& console) {
  if (arguments.schema && arguments.kind)
    return report_bad_input(
        "--schema prints the whole schema and takes no name; remove " + in_quotes(*arguments.kind), "",
        arguments.format, console);
  if (arguments.schema) {
    write_json(console.out, scenario_schema());
    return ExitStatus::all_met;
  }
  const std::vector<CatalogGroup> groups = arguments.kind ? catalog_named(*arguments.kind) : catalog();
  if (groups.empty()) return report_unknown_kind(arguments, console);
  switch (arguments.format) {
    case Format::text:
      console.out << catalog_text(groups, console.out_style);
      break;
    case Format::json:
      write_json(console.out, catalog_json(groups));
      break;
    case Format::markdown:
      console.out << catalog_markdown(groups);
      break;
  }
  return ExitStatus::all_met;
}

CommandAction declare_catalog(CLI::App& app) {
  const auto arguments = std::make_shared<CatalogArguments>();
  add_optional_text(app, "KIND", arguments->kind,
                    "Show only the entry with this name, such as broker, crash or sqs-fifo")
      ->type_name("");
  add_format(app, arguments->format, {Format::text, Format::json, Format::markdown});
  app.add_flag("--schema", arguments->schema,
               "Print the JSON Schema of scenario files, for completion and validation in an editor");
  app.footer(
      "Examples:\n"
      "  ackboard catalog broker\n"
      "  ackboard catalog --schema > scenario.schema.json\n"
      "  ackboard catalog --format json");
  return [arguments](Console& console) { return show_catalog(*arguments, console); };
}

}  // namespace

extern const Command catalog_command;
const Command catalog_command{"catalog", "List the parts, faults, steps and measures that a scenario can use",
                              declare_catalog};

}  // namespace ackboard
