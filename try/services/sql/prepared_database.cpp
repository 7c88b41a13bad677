#include "try/services/sql/prepared_database.hpp"

#include <boost/algorithm/string/replace.hpp>
#include <charconv>

#include "try/core/net/loop.hpp"
#include "try/core/secrets.hpp"
#include "try/process/blocking_command.hpp"
#include "try/process/own_broker.hpp"
#include "try/services/postgres/postgres.hpp"
#include "try/services/provider/live_keys.hpp"
#include "try/services/sql/database.hpp"
#include "try/services/sql/database_kind.hpp"
#include "try/shorthands.hpp"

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

// The consumer's variables, for a command that loads the application's configuration. They lead to the real
// servers, because no proxy or mock listens for such a command.
std::vector<std::pair<std::string, std::string>> direct_environment(const TrialOptions& options,
                                                                    const Url& database) {
  Variables variables, placeholders{{"{host}", "127.0.0.1"}, {"{provider}", "http://127.0.0.1:0"}};
  for (const char* const unused : {"{port}", "{queue_port}", "{smtp_port}", "{smtps_port}"})
    placeholders[unused] = "0";
  for (const auto& [name, address] : options.pairs("proxy")) {
    const Url url(address.find("://") == std::string::npos ? "://" + address : address);
    variables[name] = placeholders["{" + name + "}"] = address;
    placeholders["{" + name + "_port}"] = std::to_string(url.port.value_or(6379));
  }
  if (database_kind_of(database) != nullptr) {
    variables.merge(database_variables(database));
    placeholders["{database}"] = database_url_text(database);
    placeholders["{database_port}"] = std::to_string(database.port.value_or(0));
  }
  for (const auto& [name, given] : options.environment) {
    std::string& value = variables[name] = given;
    for (const auto& [placeholder, text] : placeholders) boost::replace_all(value, placeholder, text);
  }
  return {variables.begin(), variables.end()};
}

}  // namespace

PreparedDatabase::PreparedDatabase(TrialOptions given) : options_(std::move(given)) {
  const bool migrates = !options_.setting("migrate").empty();
  if (options_.setting("database") != kTemporaryDatabase) {
    if (migrates) migrate();
    return;
  }
  server_.emplace(kTemporaryName, options_.interrupted);
  // An application with a fixed port also runs its migrations there. The proxy needs that port afterwards.
  const std::uint16_t fixed = migrates ? fixed_database_port(options_) : 0;
  start_server(fixed != 0 ? fixed : free_port());
  if (migrates && ending_.end == TrialEnd::tried) migrate();
  if (fixed != 0 && ending_.end == TrialEnd::tried) start_server(free_port());
}

void PreparedDatabase::start_server(std::uint16_t port) {
  if (!server_) return;
  server_->start(port);
  ending_ = server_->ending();
  options_.settings["database"] = server_->url();
  options_.command_environment = direct_environment(options_, Url(server_->url()));
}

void PreparedDatabase::migrate() {
  Loop guards;
  if (const std::string error = live_key_error(options_); !error.empty()) guards.refuse(error);
  const Url database =
      options_.setting("database").empty() ? Url("") : checked_database_url(options_, guards);
  ending_ = guards.ending();
  if (!guards.is_ok()) return;
  const std::string script = options_.setting("migrate");
  const auto is_late = [&] { return options_.budget.count() > 0 && guards.now() > options_.budget; };
  const ProcessGuard guard;
  const CommandResult result = run_to_end(
      {{"/bin/sh", "-c", as_shell_command(script, options_)}, direct_environment(options_, database)}, guard,
      [&] { return options_.interrupted() || is_late(); });
  if (options_.interrupted()) {
    ending_.end = TrialEnd::interrupted;
  } else if (!result.succeeded && is_late()) {
    ending_.end = TrialEnd::budget_ended;
  } else if (!result.succeeded) {
    ending_ = {TrialEnd::guest_failed, "the --migrate command failed: " + script, "", result.output};
  }
}

TrialAnswer PreparedDatabase::failed_answer() const {
  TrialAnswer answer;
  static_cast<Ending&>(answer) = ending_;
  answer.source = &source_of(options_);
  hide_secrets(options_, answer);
  return answer;
}

}  // namespace ackboard::trial
