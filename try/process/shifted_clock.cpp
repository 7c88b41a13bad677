#include "try/process/shifted_clock.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "try/process/processes.hpp"

namespace ackboard::trial {
namespace {

std::string bytes_in(const std::string& path) {
  std::ostringstream bytes;
  bytes << std::ifstream(path, std::ios::binary).rdbuf();
  return bytes.str();
}

std::string faketime_library() {
  for (const std::string folder : {"/usr/lib/x86_64-linux-gnu", "/usr/lib/aarch64-linux-gnu", "/usr/lib64",
                                   "/usr/lib", "/usr/local/lib"}) {
    std::error_code unreadable;
    if (std::string path = folder + "/faketime/libfaketimeMT.so.1"; std::filesystem::exists(path, unreadable))
      return path;
  }
  return "";
}

// Renames the exports of libfaketime 0.9.10 that break timed waits, so that the C library's functions run.
std::string with_working_waits(std::string library) {
  constexpr std::array kHidden{
      "clock_nanosleep",  // It shifts a monotonic deadline, so time.sleep() fails in Python 3.11.
      "timespec_get"};    // C11's waits, which librdkafka uses, take their deadline from it but are not
                          // shifted.
  for (const std::string function : kHidden) {
    if (const std::size_t name = library.find('\0' + function + '\0'); name != library.npos)
      library[name + 1] = '_';
  }
  return library;
}

bool has_loaded(pid_t process, const char* library) {
  return bytes_in("/proc/" + std::to_string(process) + "/maps").find(library) != std::string::npos;
}

// Go reads the clock without the C library, even where it links one. Its linker writes an ELF note of type 4.
bool is_go_program(pid_t process) {
  std::string start(std::size_t{32} * 1024, '\0');
  std::ifstream("/proc/" + std::to_string(process) + "/exe", std::ios::binary)
      .read(start.data(), static_cast<std::streamsize>(start.size()));
  return start.find(std::string_view("\4\0\0\0Go\0\0", 8)) != start.npos;
}

}  // namespace

std::string why_clock_stays(pid_t group) {
  constexpr std::array kLaunchers{"sudo", "ssh", "docker", "podman", "docker-compose"};
  for (const pid_t process : main_processes(group)) {
    if (!(has_loaded(process, "/libc.") || has_loaded(process, "/libc-")) || is_go_program(process) ||
        std::ranges::count(kLaunchers, process_name(process)) > 0)
      return "Ackboard cannot shift the clock of a Go program, a static program or a container";
  }
  return faketime_library().empty() ? "install libfaketime" : "";
}

// The monotonic clock must stay, or timed waits for a lock last a day.
void shift_clock(std::map<std::string, std::string>& variables, const std::string& folder) {
  const std::string copy = folder + "/libfaketime.so";
  if (!std::filesystem::exists(copy))
    std::ofstream(copy, std::ios::binary) << with_working_waits(bytes_in(faketime_library()));
  const char* const inherited = std::getenv("LD_PRELOAD");
  variables["LD_PRELOAD"] = inherited == nullptr ? copy : inherited + (":" + copy);
  variables["FAKETIME"] = "+" + std::to_string(kClockShift);
  variables["FAKETIME_DONT_FAKE_MONOTONIC"] = variables["NO_FAKE_STAT"] = "1";
  variables["FAKETIME_FORCE_MONOTONIC_FIX"] = "0";  // it makes Java spin
}

bool has_shifted_clock(pid_t group) {
  return std::ranges::all_of(main_processes(group),
                             [](pid_t process) { return has_loaded(process, "/libfaketime"); });
}

void remove_clock_files(pid_t group) {
  std::error_code missing;
  for (const char* const name : {"/dev/shm/faketime_shm_", "/dev/shm/sem.faketime_sem_"})
    std::filesystem::remove(name + std::to_string(group), missing);
}

}  // namespace ackboard::trial
