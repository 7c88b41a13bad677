// The process that runs the script of an option such as --setup.
#pragma once

#include "try/core/compare/effects.hpp"
#include "try/services/sql/script_variables.hpp"

namespace ackboard::trial {

// Returns a program and its arguments: the database's client if `script` is SQL or names .sql files, and
// otherwise a shell. `folder` receives the copies of files that the client cannot run as they are.
std::vector<std::string> script_command(const std::string& script, const TrialOptions& options,
                                        const std::string& folder);

// The script of --setup for one payment. Files with placeholders are replaced by filled copies in `folder`.
std::string setup_script(const TrialOptions& options, const Job& job, const std::string& folder);
// The SQL of a script that names one file, without the comments at its start. It is empty for any other
// script.
std::string sql_of_only_file(const std::string& script, const TrialOptions& options);
// Whether --setup or one of its files has a placeholder for the customer.
bool setup_names_customer(const TrialOptions& options);

// The options whose scripts are SQL or lists of SQL files.
std::vector<EffectCommand> sql_options(const TrialOptions& options);

// The files that a list in `option` will run, for a check before the database is prepared.
std::vector<std::string> planned_sql_files(const std::string& option, const std::string& list,
                                           const TrialOptions& options);

// Warnings that name the sections and files that the options leave out.
std::vector<std::string> down_migration_warnings(const TrialOptions& options);

}  // namespace ackboard::trial
