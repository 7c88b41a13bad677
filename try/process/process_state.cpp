// The formats are those of proc(5).
#include "try/process/process_state.hpp"

#include <array>
#include <csignal>
#include <filesystem>
#include <fstream>

#include "try/process/processes.hpp"
#include "try/process/tcp_sockets.hpp"

namespace ackboard::trial {
namespace {

std::filesystem::path proc_folder(pid_t process) { return "/proc/" + std::to_string(process); }

}  // namespace

std::optional<bool> is_listening(std::uint16_t port, pid_t group) {
  if (!std::ifstream(proc_folder(group) / "net/tcp")) return std::nullopt;
  return find_socket(port, 0, group).has_value();
}

std::size_t unread_bytes(std::uint16_t port, std::uint16_t peer_port, pid_t group) {
  return find_socket(port, peer_port, group).value_or(TcpSocket()).unread_bytes;
}

bool dies_at_sigterm(pid_t group) {
  constexpr std::uint64_t kBit = 1U << (SIGTERM - 1U);
  std::ifstream status(proc_folder(group) / "status");
  int clear_masks = 0;
  for (std::string line; std::getline(status, line);) {
    const bool is_mask =
        line.starts_with("SigBlk") || line.starts_with("SigIgn") || line.starts_with("SigCgt");
    if (is_mask && (std::stoull(line.substr(line.find(':') + 1), nullptr, 16) & kBit) == 0) ++clear_masks;
  }
  return clear_masks == 3 && processes_of(group).size() == 1;
}

std::set<std::string> writable_files(pid_t group) {
  namespace fs = std::filesystem;
  std::set<std::string> files;
  std::error_code gone;
  for (const pid_t process : processes_of(group)) {
    for (const fs::directory_entry& entry : fs::directory_iterator(proc_folder(process) / "fd", gone)) {
      if ((fs::symlink_status(entry, gone).permissions() & fs::perms::owner_write) != fs::perms::none)
        files.insert(fs::read_symlink(entry, gone));
    }
    std::ifstream maps(proc_folder(process) / "maps");
    for (std::string line; std::getline(maps, line);) {
      if (line.find(" rw-s ") != line.npos && line.find('/') != line.npos)
        files.insert(line.substr(line.find('/')));
    }
  }
  std::erase_if(files, [&](const std::string& path) { return !fs::is_regular_file(path, gone); });
  return files;
}

}  // namespace ackboard::trial
