// The variables that a consumer has without Ackboard's doing: those of the shell and of its .env files.
#pragma once

#include "try/trial.hpp"

namespace ackboard::trial {

using Variables = std::map<std::string, std::string>;

// Ackboard's own environment, overridden by --env.
Variables given_variables(const TrialOptions& options);

struct InheritedVariable {
  std::string name, value;
  std::string file{};     // empty for a variable of the shell
  bool is_loaded = true;  // false if its file belongs to a mode that nothing selects, such as production

  // "NAME", or "NAME in .env".
  [[nodiscard]] std::string title() const { return file.empty() ? name : name + " in " + file; }
};

// Leaves out what --env replaces. Libraries that load .env files keep a variable that is set, so the shell
// also replaces a file's variable. A name appears once for each line that sets it.
std::vector<InheritedVariable> inherited_variables(const TrialOptions& options);

// Whether a shell can export a variable of this name.
bool is_exportable(std::string_view name);
// Lines that export TrialOptions::command_environment, for a script that may run after Ackboard has died.
std::string export_commands(const TrialOptions& options);

}  // namespace ackboard::trial
