#include "try/process/command_line.hpp"

#include <sys/wait.h>

#include <algorithm>
#include <filesystem>

namespace ackboard::trial {
namespace {

// $0 is the worker's script, and the arguments are the consumer's command. A shell runs its pending traps in
// the order of their numbers, so USR1 comes first.
constexpr int kWorkerExitStatus = 71;
constexpr const char* kRunBoth = R"(trap 'trap : USR2 ALRM; until wait; do :; done; exit' USR1
trap 'exit 70' USR2; trap 'exit 71' ALRM
{ /bin/sh -c "$0"; kill -s ALRM $$; } & { "$@"; kill -s USR2 $$; } & wait)";

// In `node -e 'const {port} = ...'`, the braces belong to the language.
bool is_inline_program(const std::vector<std::string>& command, std::size_t index) {
  constexpr std::array kInterpreters{"python", "pypy",    "node", "bun",  "deno",
                                     "tsx",    "ts-node", "ruby", "perl", "php"};
  constexpr std::array kFlags{"-c", "-e", "--eval", "eval", "-r"};
  if (index == 0 || std::ranges::count(kFlags, command[index - 1]) == 0) return false;
  return std::ranges::any_of(std::span(command).first(index), [&](const std::string& word) {
    const std::string program = std::filesystem::path(word).filename();
    return std::ranges::any_of(kInterpreters, [&](const char* name) { return program.starts_with(name); });
  });
}

}  // namespace

std::string with_addresses(std::string text, const Consumer& consumer) {
  for (const auto& [placeholder, address] : consumer.placeholders) {
    for (std::size_t at = text.find(placeholder); at != text.npos; at = text.find(placeholder, at)) {
      const bool is_variable = at > 0 && text[at - 1] == '$';
      if (!is_variable) text.replace(at, placeholder.size(), address);
      at += is_variable ? placeholder.size() : address.size();
    }
  }
  return text;
}

std::vector<std::string> command_line_of(std::vector<std::string> command, const Consumer& consumer,
                                         const TrialOptions& options) {
  for (std::size_t index = 0; index < command.size(); ++index) {
    if (!is_inline_program(command, index)) command[index] = with_addresses(command[index], consumer);
  }
  if (const std::string worker = options.setting("worker"); !worker.empty())
    command.insert(command.begin(), {"/bin/sh", "-c", kRunBoth, with_addresses(worker, consumer)});
  return command;
}

bool is_exit_of_worker(int status, const TrialOptions& options) {
  return !options.setting("worker").empty() && WIFEXITED(status) && WEXITSTATUS(status) == kWorkerExitStatus;
}

}  // namespace ackboard::trial
