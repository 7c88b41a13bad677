#include "try/sources/rabbitmq/own_broker.hpp"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <expected>
#include <filesystem>
#include <fstream>
#include <stdexcept>
#include <thread>

#include "try/process/blocking_command.hpp"
#include "try/process/own_server.hpp"
#include "try/sources/rabbitmq/amqp_client.hpp"

namespace ackboard::trial {

using namespace std::chrono_literals;

namespace {

std::filesystem::path modules_of(const std::string& server) {
  std::error_code missing;
  return std::filesystem::weakly_canonical(server, missing).parent_path().parent_path() / "plugins";
}

// The program itself, which has its modules beside it. Many packages put a script before it that changes the
// user and forgets the environment.
std::string installed_server() {
  std::vector<std::string> folders{"/usr/lib/rabbitmq/bin", "/opt/homebrew/sbin", "/usr/local/sbin"};
  for (const std::string& folder : program_folders()) {
    folders.push_back(folder);
    folders.push_back(folder + "/../lib/rabbitmq/sbin");
  }
  for (const std::string& folder : folders) {
    const std::string server = folder + "/rabbitmq-server";
    std::error_code missing;
    if (std::filesystem::is_directory(modules_of(server), missing)) return server;
  }
  return "";
}

// Erlang looks for each module in a hundred folders, one after the other. Here all lie in the first, which
// makes the start faster by a quarter.
void gather_modules(const std::string& server, const std::filesystem::path& folder) {
  std::error_code ignored;
  std::filesystem::create_directory(folder, ignored);
  for (const auto& application : std::filesystem::directory_iterator(modules_of(server), ignored)) {
    for (const auto& module : std::filesystem::directory_iterator(application.path() / "ebin", ignored)) {
      if (module.path().extension() == ".beam")
        std::filesystem::create_symlink(module, folder / module.path().filename(), ignored);
    }
  }
}

Launch broker_launch(const std::string& server, const std::string& folder, std::uint16_t port,
                     std::uint16_t names_port, std::uint16_t node_port) {
  std::ofstream(folder + "/plugins") << "[].\n";
  gather_modules(server, folder + "/modules");
  Launch what{.command = {server}, .environment = {}, .keeps_real_time = true};
  what.environment = {{"HOME", folder},
                      {"ERL_CRASH_DUMP_SECONDS", "0"},  // else one lies in the user's folder
                      {"ERL_EPMD_PORT", std::to_string(names_port)},
                      {"ERL_EPMD_ADDRESS", "127.0.0.1"},
                      {"RABBITMQ_NODENAME", "ackboard" + std::to_string(port) + "@localhost"},
                      {"RABBITMQ_NODE_PORT", std::to_string(port)},
                      {"RABBITMQ_DIST_PORT", std::to_string(node_port)},
                      {"RABBITMQ_NODE_IP_ADDRESS", "127.0.0.1"},
                      {"RABBITMQ_MNESIA_BASE", folder + "/data"},
                      {"RABBITMQ_MNESIA_DIR", folder + "/data/node"},
                      {"RABBITMQ_ADVANCED_CONFIG_FILE", folder + "/none"},
                      {"RABBITMQ_SERVER_CODE_PATH", folder + "/modules"},
                      {"RABBITMQ_LOG_BASE", folder + "/log"},
                      {"RABBITMQ_PID_FILE", folder + "/pid"},
                      {"RABBITMQ_ENABLED_PLUGINS_FILE", folder + "/plugins"},
                      {"RABBITMQ_CONFIG_FILE", folder + "/none"},  // its schema takes half a second
                      {"RABBITMQ_GENERATED_CONFIG_DIR", folder + "/config"},
                      {"RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS",
                       "-kernel inet_dist_use_interface {127,0,0,1} +S 2:2 +sbwt short +sbwtdio short"}};
  return without_inherited_settings(what);
}

// Fails if one attempt to connect to the broker fails. The attempt has its own event loop.
std::expected<void, std::string> check_reachable(const BrokerAddress& address) {
  asio::io_context loop;
  AmqpClient client(loop);
  bool is_there = false;
  const auto connect = [&]() -> Task<> { is_there = co_await client.connect(address); };
  asio::co_spawn(loop, connect, asio::detached);
  loop.run();
  if (is_there || client.trouble().empty()) return {};
  return std::unexpected(client.trouble());
}

}  // namespace

OwnBroker::OwnBroker(const std::function<bool()>& interrupted) {
  constexpr auto kMost = 90s;
  const std::string server = installed_server();
  is_installed_ = !server.empty();
  if (!is_installed_) {
    trouble_ =
        "RabbitMQ is not installed on this machine. Install it (on Debian: apt-get install rabbitmq-server), "
        "or name a running test broker: --broker amqp://USER:PASSWORD@127.0.0.1:5672/";
    return;
  }
  address_.port = free_port();
  const std::uint16_t names_port = free_port(), node_port = free_port();
  Launch names{.command = {}, .environment = {}, .keeps_real_time = true};
  names.command = {"epmd", "-port", std::to_string(names_port), "-address", "127.0.0.1"};
  Launch broker = broker_launch(server, guard_.folder(), address_.port, names_port, node_port);
  broker.output = names.output = open(log_.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
  for (const Launch& each : {names, broker}) {
    const Launched launched = launch(each, guard_);
    if (launched.fault == 0) {
      groups_.push_back(launched.group);
    } else {
      trouble_ = "cannot start " + each.command.front() + " for RabbitMQ: " + std::strerror(launched.fault);
    }
  }
  close(broker.output);
  if (!trouble_.empty()) return;
  const auto end = LoopClock::now() + kMost;
  std::expected<void, std::string> reached = std::unexpected("it was interrupted");
  while (!reached && LoopClock::now() < end && !interrupted() && !has_exited()) {
    std::this_thread::sleep_for(100ms);
    reached = check_reachable(address_);
  }
  if (!reached)
    trouble_ = "the temporary RabbitMQ did not start: " + (has_exited() ? "it exited" : reached.error());
}

bool OwnBroker::has_exited() const { return std::ranges::any_of(groups_, has_server_exited); }

std::string OwnBroker::output() const { return end_of_file(log_); }

OwnBroker::~OwnBroker() {
  for (const pid_t group : groups_) {
    kill_group(group);
    waitpid(group, nullptr, 0);
  }
}

}  // namespace ackboard::trial
