#include "try/services/sql/prepared_database.hpp"

#include <algorithm>
#include <charconv>
#include <cstdlib>

#include "try/core/net/loop.hpp"
#include "try/live/command_watch.hpp"
#include "try/process/blocking_command.hpp"
#include "try/process/free_port.hpp"
#include "try/process/processes.hpp"
#include "try/process/protection.hpp"
#include "try/secrets/secrets.hpp"
#include "try/services/aws/emulator.hpp"
#include "try/services/mysql/temporary_mysql.hpp"
#include "try/services/postgres/postgres.hpp"
#include "try/services/postgres/temporary_postgres.hpp"
#include "try/services/provider/live_keys.hpp"
#include "try/services/sql/database.hpp"
#include "try/services/sql/database_kind.hpp"
#include "try/services/sql/migration_tools.hpp"
#include "try/services/sql/other_database.hpp"
#include "try/services/sql/script_command.hpp"
#include "try/sql_or_shell.hpp"

namespace ackboard::trial {
namespace {

// Returns 0 unless --listen gives the database a port.
std::uint16_t fixed_database_port(const TrialOptions& options) {
  std::uint16_t port = 0;
  for (const auto& [name, text] : options.pairs("listen")) {
    if (name == "database") std::from_chars(text.data(), text.data() + text.size(), port);
  }
  return port;
}

// In `pg_dump "$DEV_URL" | psql "$DATABASE_URL"`, DEV_URL is redirected if it equals the inherited
// DATABASE_URL. pg_dump gets the old URL under another name, so that no other part of the script can write
// there.
std::string with_dump_sources(std::string script, TrialOptions& options) {
  const std::string prefix = "ACKBOARD_INHERITED_";
  const DatabaseKind* const kind = database_kind_of(database_of(options));
  if (kind == nullptr) return script;
  for (const InheritedVariable& each : inherited_variables(options)) {
    if (!each.file.empty() || database_kind_of(DatabaseAddress(each.value)) != kind ||
        std::ranges::count(kind->variables, each.name) > 0)
      continue;
    for (std::size_t at = script.find('$'); at != std::string::npos; at = script.find('$', at + 1)) {
      const std::size_t command = script.find_last_of("|;&()`\n", at) + 1,
                        name = at + (script[at + 1] == '{' ? 2 : 1);
      if (script.find("pg_dump ", command) > at || !script.substr(name).starts_with(each.name) ||
          is_exportable(each.name + script[name + each.name.size()]))
        continue;
      script.insert(name, prefix);
      options.command_environment.emplace_back(prefix + each.name, each.value);
    }
  }
  return script;
}

// The role whose absence ended a migration. A dump names the owner of each table, and does not create it.
std::string missing_role(const Ending& ending) {
  const std::string before = "ERROR:  role \"", &output = ending.output;
  const std::size_t start = output.rfind(before), end = output.find("\" does not exist", start);
  return end == std::string::npos ? "" : output.substr(0, end).substr(start + before.size());
}

}  // namespace

PreparedDatabase::PreparedDatabase(TrialOptions given) : options_(std::move(given)) {
  start_proxied_servers();
  if (ending_.end != TrialEnd::tried) return;
  const bool migrates = !options_.setting("migrate").empty();
  const std::string product = options_.setting("database");
  if (!is_temporary_database(product) || database_kind_of(database_of(options_)) == nullptr) {
    // Options that were prepared before have been checked, and may have the URL of a temporary server.
    const bool is_checked = !options_.command_environment.empty();
    if (!is_checked && !options_.setting("database-setting").empty())
      options_.say("warning: --database-setting is ignored, because the database is not temporary.");
    use_database();
    if (!is_checked) refuse_other_databases();
    if (!migrates || ending_.end != TrialEnd::tried) return;
    migrate();
    refuse_other_databases();  // the command may have written files
    return;
  }
  if (const auto checked = check_database_settings(options_); !checked) {
    ending_ = {TrialEnd::bad_input, checked.error(), "", ""};
    return;
  }
  // These describe the login of another server, which only a dump may need. The temporary one has
  // neither a trusted certificate nor passwords.
  for (const char* const name : {"PGSSLMODE", "PGREQUIRESSL", "PGSSLNEGOTIATION", "PGGSSENCMODE",
                                 "PGCHANNELBINDING", "PGREQUIREAUTH"}) {
    if (options_.setting("migrate").find("pg_dump") == std::string::npos) unsetenv(name);
  }
  // An application with a fixed port also runs its migrations there. The proxy needs that port afterwards.
  const std::uint16_t fixed = migrates ? fixed_database_port(options_) : 0;
  // Only a failure shows that no file creates a role. The files then run again, on a new server that has it.
  constexpr std::size_t kMostRoles = 30;
  for (std::set<std::string> roles; roles.size() <= kMostRoles;) {
    create_server(product, roles);
    start_server(fixed != 0 ? fixed : free_port());
    refuse_other_databases();
    if (migrates && ending_.end == TrialEnd::tried) migrate();
    const std::string role = missing_role(ending_);
    if (role.empty() || !is_list_of_sql_files(options_.setting("migrate")) || !roles.insert(role).second)
      break;
  }
  if (fixed != 0 && ending_.end == TrialEnd::tried) start_server(free_port());
}

void PreparedDatabase::start_proxied_servers() {
  const auto proxies = options_.pairs("proxy");
  if (std::ranges::none_of(proxies, [](const auto& each) { return each.second == kTemporary; })) return;
  options_.settings["proxy"].clear();
  for (const auto& [name, address] : proxies) {
    const bool starts = address == kTemporary && ending_.end == TrialEnd::tried;
    if (starts) ending_ = proxied_servers_.emplace_back(name, options_.interrupted).ending();
    if (starts) options_.started_servers.insert(name);
    options_.add_pair("proxy", name + "=" + (starts ? proxied_servers_.back().address() : address));
  }
}

void PreparedDatabase::create_server(const std::string& product, const std::set<std::string>& roles) {
  server_.reset();  // it may have the fixed port
  const TemporaryDatabase::Settings settings = options_.pairs("database-setting");
  if (database_kind_of(database_of(options_)) == &kPostgres) {
    server_ = std::make_unique<TemporaryPostgres>(kTemporaryName, options_.interrupted, roles, settings);
  } else {
    server_ = std::make_unique<TemporaryMysql>(product.ends_with("mariadb") ? "mariadbd" : "mysqld",
                                               kTemporaryName, options_.interrupted, settings);
  }
}

void PreparedDatabase::start_server(std::uint16_t port) {
  if (!server_) return;
  server_->start(port);
  ending_ = server_->ending();
  options_.settings["database"] = server_->url();
  options_.started_servers.emplace("--database");
  if (ending_.end == TrialEnd::tried) use_database();
}

void PreparedDatabase::use_database() {
  DatabaseAddress database("");
  if (!options_.setting("database").empty()) {
    Loop guards;
    database = checked_database(options_, guards);
    ending_ = guards.ending();
    if (!guards.is_ok()) return;
    options_.settings["database"] = database_of(options_).text_as_given();
    // No value turns these off, so no child may inherit them.
    for (const std::string_view name : known_kind_of(database).bypassing_variables)
      unsetenv(std::string(name).c_str());
  }
  options_.command_environment = script_environment(options_, database, script_scope(options_));
}

void PreparedDatabase::refuse_other_databases() {
  if (ending_.end != TrialEnd::tried) return;
  if (const auto checked = check_other_databases(options_, server_ != nullptr); !checked)
    ending_ = {TrialEnd::bad_input, checked.error(), "", ""};
}

void PreparedDatabase::migrate() {
  Loop guards;
  if (const auto checked = check_no_live_key(options_); !checked) guards.refuse(checked.error());
  if (!options_.setting("emulator").empty()) const AwsEmulator checked(options_, guards);
  const DatabaseAddress database =
      options_.setting("database").empty() ? DatabaseAddress("") : checked_database(options_, guards);
  ending_ = guards.ending();
  if (!guards.is_ok()) return;
  const std::string script = options_.setting("migrate");
  const auto is_late = [&] { return options_.budget.count() > 0 && guards.now() > options_.budget; };
  const ProcessGuard guard;
  TrialOptions own = options_;
  own.command_environment = script_environment(options_, database, ScriptVariables::all_of_env);
  const std::string command = with_dump_sources(script, own);
  const std::function<bool()> must_stop = [&] { return options_.interrupted() || is_late(); };
  const Launch what{script_command(command, own, guard.folder()), own.command_environment};
  Protection& protection = *options_.protection;
  const std::size_t privileged = protection.privileged_commands.size();
  CommandResult result =
      run_to_end(watched_command("migrate", script, what, options_, guards), guard, must_stop, &guards);
  if (protection.privileged_commands.size() > privileged)
    result = run_to_end(watched_command("migrate", script, what, options_, guards), guard, must_stop);
  if (options_.interrupted()) {
    ending_.end = TrialEnd::interrupted;
  } else if (!protection.denial().error.empty()) {
    ending_ = {TrialEnd::bad_input, protection.denial().error, "", result.output};
  } else if (!result.succeeded && is_late()) {
    ending_.end = TrialEnd::budget_ended;
  } else if (!result.succeeded) {
    ending_ = {TrialEnd::guest_failed, "the --migrate command failed: " + script, "", result.output};
    const std::string advice =
        (missing_role(ending_).empty()
             ? migration_tool_advice(own)
             : " Create the missing role, or run pg_dump with --no-owner --no-acl.") +
        replaced_variables_advice(options_) +
        (protection.advice_on_failed_command.empty() ? "" : " " + protection.advice_on_failed_command + ".");
    if (!advice.empty()) ending_.trouble += "." + advice;
  }
}

Ending PreparedDatabase::server_exit() const {
  if (server_ && server_->has_exited()) return server_->exit_ending();
  const auto lost = std::ranges::find_if(proxied_servers_, &TemporaryServer::has_exited);
  return lost == proxied_servers_.end() ? Ending{} : lost->exit_ending();
}

TrialAnswer PreparedDatabase::failed_answer() const {
  TrialAnswer answer;
  static_cast<Ending&>(answer) = has_lost_server() ? server_exit() : ending_;
  answer.source = &source_of(options_);
  hide_secrets(options_, answer);
  return answer;
}

}  // namespace ackboard::trial
