// The options that tie all copies of a consumer to one port, queue or store.
#include <algorithm>
#include <expected>

#include "io/files/whole_file.hpp"
#include "try/core/compare/effects.hpp"
#include "try/division/store_copies.hpp"
#include "try/live/skipper.hpp"
#include "try/services/postgres/postgres.hpp"
#include "try/services/sql/database.hpp"
#include "try/services/sql/script_command.hpp"
#include "try/services/temporary_server.hpp"
#include "try/sql_or_shell.hpp"

namespace ackboard::trial {
namespace {

constexpr std::array<std::pair<const char*, const char*>, 4> kSharedByOption{
    {{"start", "Ackboard cannot see what a consumer of --start shares with its copies"},
     {"broker",
      "the copies would share the queues of --broker. Without that option, each gets its own broker"},
     {"emulator", "the copies would share the tables of the emulator"},
     {"keep-files", "each copy would have its own files for --keep-files"}}};

// A command of psql, such as \connect, can leave the copy's database. So may a file that is not found.
bool may_have_client_command(const EffectCommand& command, const TrialOptions& options) {
  const std::vector<std::string> files = planned_sql_files(command.option, command.script, options);
  return std::ranges::any_of(files, [](const std::string& file) {
    const std::optional<std::string> text = read_whole_file(file);
    return !text || text->find('\\') != std::string::npos;
  });
}

std::expected<void, std::string> check_commands_for_copies(const TrialOptions& options) {
  std::vector<EffectCommand> commands = effect_commands(options);
  for (const char* const option : {"setup", "unfinished"})
    commands.push_back({option, "", options.setting(option)});
  for (const EffectCommand& command : commands) {
    if (is_list_of_sql_files(command.script) && may_have_client_command(command, options))
      return std::unexpected("the files of " + command.title() +
                             " may have commands for psql, which can leave a copy's database");
    if (!command.script.empty() && !is_plain_sql(command.script) && !is_list_of_sql_files(command.script))
      return std::unexpected(command.title() +
                             " is a shell command, and Ackboard can redirect only SQL to a copy's database");
  }
  return {};
}

}  // namespace

// --migrate must run only once if it needs a fixed port, or if its database can only be a file.
bool copies_start_servers(const TrialOptions& options) {
  return has_temporary_server(options) && check_time_skipping(options) &&
         (options.setting("migrate").empty() ||
          (!options.setting("database").empty() && options.setting("listen").empty()));
}

std::expected<void, std::string> check_options_for_copies(const TrialOptions& options) {
#ifndef __linux__
  return std::unexpected("only Linux shows which files and servers the copies would share");
#endif
  if (const std::string_view own = source_of(options).obstacle_to_copies; !own.empty())
    return std::unexpected(std::string(own));
  for (const auto& [option, reason] : kSharedByOption) {
    if (!options.setting(option).empty()) return std::unexpected(reason);
  }
  const bool has_listen = !options.setting("listen").empty();
  if (options.setting("isolate").empty() && (has_listen || Url(options.setting("webhook")).port))
    return std::unexpected(std::string(has_listen ? "--listen" : "--webhook") +
                           " fixes a port. With --isolate, each copy has its own ports");
  if (copies_start_servers(options)) return {};
  if (source_has(options, SourceProperty::adds_by_command))
    return std::unexpected(
        "the --enqueue command would add all payments to one queue. With temporary servers, each copy has "
        "its own");
  if (!options.setting("database").empty() && database_kind_of(database_of(options)) != &kPostgres)
    return std::unexpected("Ackboard can copy --database only if it is PostgreSQL");
  for (const auto& [name, address] : options.pairs("proxy")) {
    if (!is_redis_proxy(name, address))
      return std::unexpected("Ackboard cannot copy the server of --proxy " + name);
  }
  return check_commands_for_copies(options);
}

}  // namespace ackboard::trial
