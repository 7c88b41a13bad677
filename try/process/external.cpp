#include "try/process/external.hpp"

#include <sys/wait.h>

#include <boost/algorithm/string/case_conv.hpp>
#include <boost/algorithm/string/predicate.hpp>
#include <boost/algorithm/string/replace.hpp>
#include <expected>
#include <filesystem>
#include <format>
#include <fstream>
#include <regex>
#include <thread>

#include "io/files/whole_file.hpp"
#include "io/text/shell_words.hpp"
#include "try/process/command_line.hpp"
#include "try/process/environment.hpp"

namespace ackboard::trial {
namespace {

// Leaves the child to be reaped by its owner.
bool exits_within(pid_t child, Millis limit) {
  for (const auto end = LoopClock::now() + limit; LoopClock::now() < end;) {
    siginfo_t info{};
    if (waitid(P_PID, static_cast<id_t>(child), &info, WEXITED | WNOHANG | WNOWAIT) != 0 || info.si_pid != 0)
      return true;
    std::this_thread::sleep_for(Timeouts::kExitPoll);
  }
  return false;
}

// Runs a script file, with its output in SCRIPT.log.
bool run_control_script(const std::string& script, const ProcessGuard& guard) {
  const Launched shell = launch({{"/bin/sh", "-c", R"(. "$0" >"$0.log" 2>&1)", script}, {}}, guard);
  if (shell.fault != 0) return false;
  exits_within(shell.group, Timeouts::kEffectsCommand);
  kill_group(shell.group);
  int status = -1;
  waitpid(shell.group, &status, 0);
  guard.forget(shell.group);
  return status == 0;
}

void write_control_file(const std::string& path, const std::string& text) {
  if (!(std::ofstream(path) << text << std::flush)) throw std::runtime_error("cannot write " + path);
}

// `docker kill` reaches only a container's main process, which may be a shell. `docker pause` freezes all.
std::string with_container_pause(const std::string& command, const std::string& signal) {
  if (signal != "STOP" && signal != "CONT") return command;
  const std::regex kill(
      R"(\b((?:docker|podman|nerdctl)\b[^;&|]* )kill +(?:--signal|-s)[ =]+(?:SIG)?\{signal\})");
  return std::regex_replace(command, kill, signal == "STOP" ? "$1pause" : "$1unpause");
}

}  // namespace

asio::ip::address_v4 listen_address(const TrialOptions& options) {
  const std::string given = options.setting("address");
  ErrorCode invalid;
  return given.empty() ? asio::ip::address_v4::loopback()
                       : asio::ip::make_address_v4(given.substr(given.find('=') + 1), invalid);
}

std::string advertised_host(const TrialOptions& options) {
  const std::string given = options.setting("address");
  return given.empty() ? "127.0.0.1" : given.substr(0, given.find('='));
}

void advertise_address(Consumer& consumer, const TrialOptions& options) {
  const std::string host = consumer.placeholders["{host}"] = advertised_host(options);
  for (auto* const values : {&consumer.variables, &consumer.placeholders}) {
    for (auto& [name, value] : *values) {
      if (name != "{host}") boost::replace_all(value, "127.0.0.1", host);
    }
  }
}

std::expected<void, std::string> check_external_options(const TrialOptions& options) {
  const asio::ip::address_v4 address = listen_address(options);
  if (address.is_unspecified() || advertised_host(options).empty())
    return std::unexpected(
        "--address takes one IPv4 address of this machine, such as 172.17.0.1, or HOST=IP. The proxies have "
        "no authentication, so they do not listen on 0.0.0.0");
  asio::io_context io;
  ErrorCode error;
  tcp::acceptor(io, tcp::v4()).bind({address, 0}, error);
  if (error)
    return std::unexpected(
        std::format("cannot listen on --address {}: {}", address.to_string(), error.message()));
  const std::string start = options.setting("start"), signal = options.setting("signal");
  if (start.empty()) {
    if (signal.empty() && options.setting("kill").empty()) return {};
    return std::unexpected("--signal and --kill need --start");
  }
  for (const auto& [name, value] : options.environment) {
    if (value.find('\n') != value.npos && boost::contains(start, "{env_file}"))
      return std::unexpected("{env_file} cannot hold the line break in --env " + name +
                             ". Export the variable, and pass it on in --start");
  }
  if (!options.setting("worker").empty())
    return std::unexpected("--worker cannot run beside --start: let that command start both");
  if (!options.command.empty()) return std::unexpected("give either --start or a command after --, not both");
  if (signal.find("{signal}") == std::string::npos)
    return std::unexpected(
        "--start needs a --signal command with {signal}, such as \"docker kill --signal {signal} {name}\"");
  if (start.find("{name}") == std::string::npos || signal.find("{name}") == std::string::npos)
    return std::unexpected(
        "--start and --signal must contain {name}, because two copies of your consumer can run at once");
  return {};
}

void prepare_external(Consumer& consumer, Launch& launch, const TrialOptions& options,
                      const Variables& control_variables, const ProcessGuard& guard) {
  if (options.setting("start").empty()) return;
  static std::size_t count = 0;
  constexpr std::size_t kRandomLetters = 6;  // at the end of a trial folder's name
  const std::string name = std::format(
      "{}{}-{}", kTrialFolderPrefix,
      boost::to_lower_copy(guard.folder().substr(guard.folder().size() - kRandomLetters)), ++count);
  const std::string& files = consumer.control_files = guard.folder() + "/" + name;
  const auto script = [&](const char* option, const std::string& signal) {
    std::string text = with_addresses(with_container_pause(options.setting(option), signal), consumer);
    boost::replace_all(text, "{name}", name);
    boost::replace_all(text, "{signal}", signal);
    return boost::replace_all_copy(text, "{env_file}", ackboard::shell_word(files + ".env"));
  };
  std::string lines;
  for (const auto& [variable, value] : consumer.variables)
    lines.append(variable).append("=").append(value) += '\n';
  write_control_file(files + ".env", lines);
  TrialOptions control;
  control.command_environment.assign(control_variables.begin(), control_variables.end());
  write_control_file(files + ".exports", export_commands(control));
  const std::string first_line = ". " + ackboard::shell_word(files + ".exports") + "\n";
  for (const char* const signal : {"TERM", "STOP", "CONT"})
    write_control_file(files + "." + signal, first_line + script("signal", signal));
  write_control_file(files + ".cleanup",
                     first_line + script(options.setting("kill").empty() ? "signal" : "kill", "KILL"));
  launch.command = {"/bin/sh", "-c", script("start", "")};
}

void signal_consumer(const Consumer& consumer, int signal, Loop& loop, const ProcessGuard& guard) {
  if (consumer.is_dead) return;
  if (!consumer.is_external()) {
    signal_all(consumer.group, signal);
    return;
  }
  const std::string script = consumer.control_files + (signal == SIGSTOP   ? ".STOP"
                                                       : signal == SIGCONT ? ".CONT"
                                                                           : ".TERM");
  if (!run_control_script(script, guard) && !exits_within(consumer.group, Timeouts::kExit))
    loop.fail(TrialEnd::bad_input, "the --signal command failed",
              read_whole_file(script + ".log").value_or(""));
}

// The command may fail while a container is still being created, or after it has exited. So only the end of
// the start command shows that it worked.
void kill_external(const Consumer& consumer, Loop& loop, const ProcessGuard& guard) {
  constexpr int kAttempts = 15;
  if (!consumer.is_external() || consumer.group <= 0) return;
  const std::string script = consumer.control_files + ".cleanup";
  for (int attempt = 0; attempt < kAttempts; ++attempt) {
    run_control_script(script, guard);
    if (!consumer.is_reaped && !exits_within(consumer.group, Timeouts::kSlowPoll)) continue;
    std::filesystem::remove(script);
    return;
  }
  const std::string text = read_whole_file(script).value_or("");
  loop.fail(TrialEnd::bad_input,
            "this command did not end your consumer, which may still be running: " +
                text.substr(text.find('\n') + 1),
            read_whole_file(script + ".log").value_or(""));
}

}  // namespace ackboard::trial
