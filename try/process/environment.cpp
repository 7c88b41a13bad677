#include "try/process/environment.hpp"

#include <algorithm>
#include <cctype>

#include "io/text/shell_words.hpp"
#include "try/process/env_files.hpp"

extern char** environ;  // NOLINT(readability-redundant-declaration): macOS does not declare it

namespace ackboard::trial {
namespace {

Variables shell_variables() {
  Variables variables;
  for (char** entry = environ; *entry != nullptr; ++entry) {
    const std::string_view text = *entry;
    variables.emplace(text.substr(0, text.find('=')), text.substr(text.find('=') + 1));
  }
  return variables;
}

}  // namespace

Variables given_variables(const TrialOptions& options) {
  Variables variables = shell_variables();
  for (const auto& [name, value] : options.environment) variables[name] = value;
  return variables;
}

std::vector<InheritedVariable> inherited_variables(const TrialOptions& options) {
  const Variables given = given_variables(options),
                  replaced(options.environment.begin(), options.environment.end());
  std::vector<InheritedVariable> inherited;
  for (const auto& [name, value] : given) {
    if (!replaced.contains(name)) inherited.push_back({name, value});
  }
  for (const InheritedVariable& each : env_file_variables(options, given)) {
    if (!given.contains(each.name)) inherited.push_back(each);
  }
  return inherited;
}

bool is_exportable(std::string_view name) {
  return !name.empty() && std::isdigit(static_cast<unsigned char>(name.front())) == 0 &&
         std::ranges::all_of(name, [](unsigned char each) { return std::isalnum(each) != 0 || each == '_'; });
}

std::string export_commands(const TrialOptions& options) {
  std::string lines;
  for (const auto& [name, value] : options.command_environment) {
    if (is_exportable(name)) lines += "export " + name + "=" + ackboard::shell_word(value) + "\n";
  }
  return lines;
}

}  // namespace ackboard::trial
