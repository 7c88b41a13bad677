#include "try/process/files/file_copy.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>
#include <fstream>
#include <tuple>

#include "try/process/processes.hpp"

namespace ackboard::trial {
namespace {

std::string next_bytes_of(std::ifstream& file, std::size_t most) {
  std::string bytes(most, '\0');
  bytes.resize(static_cast<std::size_t>(file.read(bytes.data(), std::ssize(bytes)).gcount()));
  return bytes;
}

// Linux refuses a lease while the file is open, even by another user or in a container.
bool refuses_file_lease([[maybe_unused]] const std::string& path, [[maybe_unused]] int type) {
#ifdef F_SETLEASE
  const int file = open(path.c_str(), O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
  if (file < 0) return false;
  fcntl(file, F_SETSIG, SIGURG);  // the usual signal for a broken lease would end this process
  const bool is_refused = fcntl(file, F_SETLEASE, type) != 0 && errno == EAGAIN;
  close(file);
  return is_refused;
#else
  return false;
#endif
}

}  // namespace

std::optional<struct stat> entry_status(const std::string& path) {
  struct stat status {};
  return lstat(path.c_str(), &status) == 0 ? std::optional(status) : std::nullopt;
}

bool is_created_after([[maybe_unused]] const std::string& path,
                      [[maybe_unused]] std::chrono::system_clock::time_point time) {
#ifdef STATX_BTIME
  struct statx status {};
  return statx(AT_FDCWD, path.c_str(), AT_SYMLINK_NOFOLLOW, STATX_BTIME, &status) == 0 &&
         (status.stx_mask & STATX_BTIME) != 0 &&
         std::chrono::seconds(status.stx_btime.tv_sec) + std::chrono::nanoseconds(status.stx_btime.tv_nsec) >
             time.time_since_epoch();
#else
  return false;
#endif
}

void copy_entry(const std::string& from, const std::string& to) {
  namespace fs = std::filesystem;
  const fs::path folder = fs::path(to).parent_path(),
                 part = folder / (".ackboard-part-" + std::to_string(getpid()));
  fs::create_directories(folder);
  try {
    if (fs::is_symlink(from)) {
      fs::copy_symlink(from, part);
    } else {
      fs::copy_file(from, part);
      fs::last_write_time(part, fs::last_write_time(from));
    }
    if (const auto status = entry_status(from))
      std::ignore = lchown(part.c_str(), status->st_uid, status->st_gid);
    fs::rename(part, to);
  } catch (const fs::filesystem_error&) {
    unlink(part.c_str());
    throw;
  }
}

FileDifference file_difference(const std::string& before, const std::string& now) {
  namespace fs = std::filesystem;
  constexpr std::size_t kChunk = 1U << 16U;
  std::error_code missing;
  const fs::file_type type = fs::symlink_status(before, missing).type();
  if (type != fs::symlink_status(now, missing).type() ||
      fs::read_symlink(before, missing) != fs::read_symlink(now, missing))
    return FileDifference::other;
  if (type != fs::file_type::regular) return FileDifference::none;
  std::ifstream old_file(before, std::ios::binary), new_file(now, std::ios::binary);
  while (old_file) {
    const std::string bytes = next_bytes_of(old_file, kChunk);
    if (bytes != next_bytes_of(new_file, bytes.size())) return FileDifference::other;
  }
  return next_bytes_of(new_file, 1).empty() ? FileDifference::none : FileDifference::appended;
}

bool has_sqlite_header(const std::string& path) {
  constexpr std::string_view kHeader = "SQLite format 3";
  const auto status = entry_status(path);
  if (!status || !S_ISREG(status->st_mode)) return false;
  std::ifstream file(path, std::ios::binary);
  return next_bytes_of(file, kHeader.size()) == kHeader;
}

bool is_open_anywhere(const std::string& path) {
  std::error_code failed;
  for (const auto& entry : std::filesystem::directory_iterator("/proc", failed)) {
    const auto process = static_cast<pid_t>(std::strtol(entry.path().filename().c_str(), nullptr, 10));
    for (const auto& [descriptor, target] : open_files(process)) {
      if (target == path || target == path + " (deleted)") return true;
    }
  }
  return refuses_file_lease(path, F_WRLCK);
}

bool is_open_for_writing(const std::string& path) { return refuses_file_lease(path, F_RDLCK); }

}  // namespace ackboard::trial
