#include "try/process/worker_pool.hpp"

#include <filesystem>

#include "try/process/processes.hpp"

namespace ackboard::trial {
namespace {

// From the parent up to the group's leader.
std::vector<pid_t> ancestors_in(pid_t group, pid_t process) {
  std::vector<pid_t> ancestors;
  for (pid_t each = parent_of(process); each > 1 && getsid(each) == group; each = parent_of(each))
    ancestors.push_back(each);
  return ancestors;
}

}  // namespace

pid_t sender_on(const Connection& connection) {
  if (connection.consumer->is_external()) return -1;
  return connection.socket.is_open() ? connection.process() : connection.file_writer;
}

bool is_pool_child(const Consumer& consumer, pid_t process) {
  if (process <= 0 || process == consumer.group) return false;
  const auto program_of = [](pid_t each) { return "/proc/" + std::to_string(each) + "/exe"; };
  const auto runs_same_program = [&](pid_t ancestor) {
    std::error_code gone;
    return std::filesystem::equivalent(program_of(process), program_of(ancestor), gone);
  };
  return std::ranges::any_of(ancestors_in(consumer.group, process), runs_same_program) &&
         std::ranges::count(main_processes(consumer.group), process) == 0;
}

bool has_working_ancestor(const Consumer& consumer, pid_t process) {
  const std::vector<pid_t> ancestors = ancestors_in(consumer.group, process);
  return std::ranges::any_of(consumer.connections, [&](const auto& each) {
    const ConnectionPointer connection = each.lock();
    return connection && std::ranges::count(ancestors, sender_on(*connection)) > 0;
  });
}

// The shell of command_line_of() starts the worker first, and the endpoint right after it.
bool is_of_worker_command(const Consumer& consumer, pid_t process) {
  constexpr pid_t kWrapDistance = 16'384;  // half of the usual pid_max
  std::vector<pid_t> branches = processes_of(consumer.group);
  std::erase_if(branches, [&](pid_t each) { return parent_of(each) != consumer.group; });
  if (branches.size() != 2) return false;
  const auto [low, high] = std::ranges::minmax(branches);
  return std::ranges::count(ancestors_in(consumer.group, process), high - low < kWrapDistance ? low : high) >
         0;
}

}  // namespace ackboard::trial
