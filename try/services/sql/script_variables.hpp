// The variables of the commands of options, such as --setup. Every command reaches the stores that the
// consumer gets.
//
// An entry of --env locates a store if it is a URL, a host with a port, a file or a placeholder; has a name
// such as DB_NAME or RAILS_ENV; begins with "test"; or is a login that the shell does not export. PYTHONPATH,
// values with {port} or {provider}, and a container's addresses do not. With --isolate or --listen
// database=PORT, commands get the server's own address in the standard variables, even if --env sets them.
#pragma once

#include "try/core/database_address.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

// Whether a command also gets the entries of --env that locate no store.
enum class ScriptVariables : std::uint8_t { stores_only, all_of_env };
ScriptVariables script_scope(const TrialOptions& options);  // of all commands but --migrate

// The addresses lead to the real servers, because no proxy or mock listens for a command.
std::vector<std::pair<std::string, std::string>> script_environment(const TrialOptions& options,
                                                                    const DatabaseAddress& database,
                                                                    ScriptVariables scope);

class Loop;
// Like TrialOptions::command_environment, with the addresses that exist only while `loop` runs. `own_broker`
// counts without --broker.
std::vector<std::pair<std::string, std::string>> live_script_environment(TrialOptions options,
                                                                         const std::string& own_broker,
                                                                         Loop& loop);

// A warning for each exported variable that a command keeps, although --env gives the consumer another value.
std::vector<std::string> kept_variable_warnings(const TrialOptions& options);

// Sentences for an error, each after a space: the inherited variables that were given the address of another
// store, and how to keep them. Empty if there is none.
std::string replaced_variables_advice(const TrialOptions& options);

}  // namespace ackboard::trial
