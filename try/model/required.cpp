#include "try/model/required.hpp"

#include <cstdlib>

#include "io/text/quoted_text.hpp"
#include "try/kinds.hpp"

namespace ackboard::trial {
namespace {

struct RequiredEntry {
  explicit RequiredEntry(const std::string& text) : is_command(text == kRequiredCommand) {
    if (!text.starts_with("--")) return;
    const std::size_t space = text.find(' ');
    option = text.substr(0, space).substr(2);
    if (space != text.npos) name = text.substr(space + 1);
  }

  // An empty value mostly comes from a variable that is not set.
  [[nodiscard]] bool is_in(const TrialOptions& options) const {
    if (is_command) return !options.command.empty();
    if (name.empty()) return !options.setting(option).empty();
    return std::ranges::any_of(
        option == "env" ? options.environment : options.pairs(option),
        [this](const auto& each) { return each.first == name && !each.second.empty(); });
  }

  bool is_command;
  std::string option, name;
};

}  // namespace

std::vector<std::string> required_of(const TrialOptions& options) {
  std::set<std::string> entries;
  for (const auto& each : options.pairs(kRequired)) entries.insert(each.first);
  return {entries.begin(), entries.end()};
}

void add_required(TrialOptions& options, const std::string& entry) {
  options.add_pair(kRequired, entry + "=");
}

void require_unshared(TrialOptions& shared, const TrialOptions& whole) {
  for (const auto& [name, value] : whole.environment) {
    if (!value.empty()) add_required(shared, "--env " + name);
  }
  for (const OptionSpec& spec : text_options()) {
    const std::string name(spec.name), flag = "--" + name;
    const bool is_stored = spec.scope == OptionSpec::Scope::portable;
    if (!is_stored && name != "database" && name != "proxy" && name != "emulator") continue;
    for (const auto& pair : whole.pairs(name)) {
      if (!is_stored || std::ranges::count(shared.pairs(name), pair) == 0)
        add_required(shared, flag + " " + pair.first);
    }
    if (whole.pairs(name).empty() && whole.setting(name) != (is_stored ? shared.setting(name) : ""))
      add_required(shared, flag);
  }
}

bool is_required_entry(const std::string& entry) {
  if (entry.find('=') != entry.npos || entry.find('\0') != entry.npos) return false;
  const RequiredEntry read(entry);
  return read.is_command || (read.option == "env" && !read.name.empty()) ||
         std::ranges::any_of(text_options(), [&](const OptionSpec& spec) {
           const bool has_names =
               spec.form == OptionSpec::Form::pairs || spec.form == OptionSpec::Form::hosts;
           return spec.name == read.option && (has_names || read.name.empty());
         });
}

std::vector<std::string> settle_required(TrialOptions& options, const TrialOptions& flags) {
  const std::vector<std::string> entries = required_of(options);
  options.settings.erase(kRequired);
  std::vector<std::string> missing;
  for (const std::string& text : entries) {
    const RequiredEntry entry(text);
    if (entry.is_in(flags)) continue;
    add_required(options, text);
    // No variable stands for --env, whose purpose may be to replace it. An older value in the file would
    // override this one.
    const char* const value = entry.option == "secret" ? std::getenv("WEBHOOK_SECRET") : nullptr;
    if (value == nullptr || *value == 0 || entry.is_in(options)) missing.push_back(text);
  }
  return missing;
}

std::string missing_required_error(const std::vector<std::string>& missing) {
  std::vector<std::string> flags;
  for (const std::string& text : missing) {
    const RequiredEntry entry(text);
    flags.push_back(entry.is_command ? "the command after --" : text + (entry.name.empty() ? "" : "=VALUE"));
  }
  return "this file leaves out secret or local values of its trial, so add " + listed(flags) +
         " to the command line. To store a value instead, write it into the file and delete its entry here";
}

}  // namespace ackboard::trial
