#include "try/process/shifted_clock.hpp"

#include <algorithm>
#include <array>
#include <expected>
#include <fstream>
#include <sstream>

#include "try/process/clock/shared_clock.hpp"

namespace ackboard::trial {
namespace {

bool has_loaded(pid_t process, const char* library) {
  std::ostringstream maps;
  maps << std::ifstream("/proc/" + std::to_string(process) + "/maps").rdbuf();
  return maps.str().find(library) != std::string::npos;
}

}  // namespace

std::expected<void, std::string> check_clock_shift(pid_t group, const std::string& folder) {
  constexpr std::array kLaunchers{"sudo", "ssh", "docker", "podman", "docker-compose"};
  for (const pid_t process : main_processes(group)) {
    if (!(has_loaded(process, "/libc.") || has_loaded(process, "/libc-")) ||
        is_go_file("/proc/" + std::to_string(process) + "/exe") ||
        std::ranges::count(kLaunchers, process_name(process)) > 0)
      return std::unexpected(
          "Ackboard cannot start a Go program, a static program or a container on another date");
  }
  if (write_clock_preload(folder).empty()) return std::unexpected(kNoClockPreload);
  return {};
}

void shift_clock(Consumer& consumer, const std::string& folder) {
  if (SharedClock::current() == nullptr) consumer.prefixes["LD_PRELOAD"] = write_clock_preload(folder) + ":";
  consumer.variables[kClockAheadVariable] = std::to_string(kClockShift);
}

bool has_shifted_clock(pid_t group) {
  return std::ranges::all_of(main_processes(group),
                             [](pid_t process) { return has_loaded(process, kClockPreload); });
}

}  // namespace ackboard::trial
