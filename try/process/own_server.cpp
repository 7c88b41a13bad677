#include "try/process/own_server.hpp"

#include <sys/wait.h>

#include <algorithm>
#include <array>

#include "try/process/environment.hpp"

namespace ackboard::trial {
namespace {

// The version managers and Nix need their variables to find a program.
bool is_needed_by_servers(const std::string& name) {
  constexpr std::array<std::string_view, 8> kNames{"PATH",   "HOME", "USER", "LOGNAME",
                                                   "TMPDIR", "TZ",   "LANG", "LOCALE_ARCHIVE"};
  constexpr std::array<std::string_view, 9> kPrefixes{"LC_",   "LD_",  "DYLD_",  "XDG_",     "ASDF_",
                                                      "MISE_", "NIX_", "CONDA_", "ACKBOARD_"};
  return std::ranges::count(kNames, name) > 0 ||
         std::ranges::any_of(kPrefixes, [&](std::string_view prefix) { return name.starts_with(prefix); });
}

}  // namespace

Launch without_inherited_settings(Launch server) {
  const Variables own(server.environment.begin(), server.environment.end());
  std::vector<std::string> words{"/usr/bin/env"};
  for (const auto& [name, value] : given_variables({})) {
    if (is_exportable(name) && !own.contains(name) && !is_needed_by_servers(name))
      words.insert(words.end(), {"-u", name});
  }
  server.command.insert(server.command.begin(), words.begin(), words.end());
  return server;
}

bool has_server_exited(pid_t child) {
  siginfo_t info{};
  return waitid(P_PID, static_cast<id_t>(child), &info, WEXITED | WNOHANG | WNOWAIT) == 0 && info.si_pid != 0;
}

}  // namespace ackboard::trial
