#include "try/services/proxy/temporary_redis.hpp"

#include <boost/algorithm/string/predicate.hpp>
#include <csignal>
#include <filesystem>

#include "try/process/blocking_command.hpp"
#include "try/process/free_port.hpp"

namespace ackboard::trial {

std::string redis_program(const std::string& tool) {
  std::string path = program_path("redis-" + tool);
  if (path.empty()) path = program_path("valkey-" + tool);
  return path.empty() ? "" : std::filesystem::absolute(path).string();
}

bool can_be_temporary_redis(const std::string& name) {
  return boost::icontains(name, "redis") || boost::icontains(name, "valkey");
}

TemporaryRedis::TemporaryRedis(std::string name, std::function<bool()> interrupted)
    : TemporaryServer(redis_program("server"), std::move(interrupted)), name_(std::move(name)) {
  const std::string program = title_, running = "--proxy " + name_ + "=HOST:PORT";
  if (!can_be_temporary_redis(name_) || program.empty()) {
    ending_.end = TrialEnd::bad_input;
    ending_.trouble =
        (can_be_temporary_redis(name_)
             ? "neither Redis nor Valkey is installed on this machine. Install one (on Debian: "
               "apt-get install redis-server)"
             : "--proxy can start only a temporary Redis or Valkey. Write --proxy redis=temporary") +
        (", or name a running test server: " + running);
    return;
  }
  if (!make_folder()) return;
  port_ = free_port();
  // Another server on the same port cannot fake this output.
  run({program, "--bind", "127.0.0.1", "--port", std::to_string(port_), "--save", "", "--appendonly", "no"},
      [](const std::string& log) {
        return boost::icontains(end_of_file(log), "ready to accept connections");
      });
}

// SIGQUIT would dump its core.
TemporaryRedis::~TemporaryRedis() { stop(SIGKILL); }

std::string TemporaryRedis::address() const {
  const bool is_url = !boost::icontains(name_, "redis") || boost::iends_with(name_, "_URL") ||
                      boost::iends_with(name_, "_URI");
  return (is_url ? "redis://127.0.0.1:" : "127.0.0.1:") + std::to_string(port_);
}

}  // namespace ackboard::trial
