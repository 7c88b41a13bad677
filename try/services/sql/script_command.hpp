// The process that runs the script of an option such as --setup.
#pragma once

#include "try/core/database_address.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

// Returns a program and its arguments: the database's client if `script` is SQL or names .sql files, and
// otherwise a shell. `folder` receives the copies of files that the client cannot run as they are.
std::vector<std::string> script_command(const std::string& script, const TrialOptions& options,
                                        const std::string& folder);

// The script of --setup for one payment. Files with placeholders are replaced by filled copies in `folder`.
std::string setup_script(const TrialOptions& options, JobId id, const std::string& folder);

enum class ScriptVariables : std::uint8_t { database_only, with_env_and_proxies };

// The consumer's variables, for such a process. They lead to the real servers, because no proxy or mock
// listens for it.
std::vector<std::pair<std::string, std::string>> script_environment(const TrialOptions& options,
                                                                    const DatabaseAddress& database,
                                                                    ScriptVariables scope);

// The files that a list in `option` will run, for a check before the database is prepared.
std::vector<std::string> planned_sql_files(const std::string& option, const std::string& list,
                                           const TrialOptions& options);

// A warning for each pattern in --migrate or --setup that matches only down migrations.
std::vector<std::string> down_pattern_warnings(const TrialOptions& options);

}  // namespace ackboard::trial
