#include "try/services/sqlite/file_mirror.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <thread>

#include "try/live/table.hpp"

namespace ackboard::trial {
namespace {

class MirroredFile {
 public:
  MirroredFile(const std::string& path, int flags)
      : descriptor(open(path.c_str(), flags | O_CLOEXEC, S_IRUSR | S_IWUSR)) {}
  MirroredFile(const MirroredFile&) = delete;
  MirroredFile& operator=(const MirroredFile&) = delete;
  ~MirroredFile() {
    if (descriptor >= 0) close(descriptor);
  }

  std::string_view read_at(std::size_t offset, std::string& buffer) const {
    const ssize_t size = pread(descriptor, buffer.data(), buffer.size(), static_cast<off_t>(offset));
    return {buffer.data(), static_cast<std::size_t>(std::max<ssize_t>(size, 0))};
  }

  int descriptor;
};

FileMirror::Update copy_differing_blocks(const MirroredFile& original, const MirroredFile& copy) {
  constexpr std::size_t kBlock = FileMirror::kBlock, kChunk = 16 * kBlock;
  FileMirror::Update update;
  std::string new_buffer(kChunk, '\0'), old_buffer(kChunk, '\0');
  std::size_t size = 0;
  for (std::size_t offset = 0;; offset += kChunk) {
    const std::string_view now = original.read_at(offset, new_buffer), old = copy.read_at(offset, old_buffer);
    if (now.empty() && old.empty()) break;
    size += now.size();
    if (now == old) continue;
    for (std::size_t at = 0; at < std::max(now.size(), old.size()); at += kBlock) {
      if (now.substr(std::min(at, now.size()), kBlock) != old.substr(std::min(at, old.size()), kBlock))
        update.blocks.push_back((offset + at) / kBlock);
    }
    if (pwrite(copy.descriptor, now.data(), now.size(), static_cast<off_t>(offset)) != std::ssize(now))
      return {.error = kUnwritable};
  }
  if (!update.blocks.empty() && ftruncate(copy.descriptor, static_cast<off_t>(size)) != 0)
    update.error = kUnwritable;
  return update;
}

}  // namespace

// A file's time advances with the kernel's tick, so it shows a write only if that comes a tick after the one
// before. Comparing a small file costs less than that wait. Some file systems keep only seconds.
FileMirror::Update FileMirror::update() {
  constexpr off_t kSmallFile = 8 << 20;
  constexpr std::chrono::milliseconds kTwoTicks{20};
  const MirroredFile original(original_, O_RDONLY);
  struct stat status {};
  fstat(original.descriptor, &status);
  if (std::cmp_greater(status.st_size, kMostSnapshotBytes)) return {.error = kTooLarge};
  std::error_code missing;
  const std::chrono::nanoseconds time =
      std::filesystem::last_write_time(original_, missing).time_since_epoch();
  const std::array<std::int64_t, 3> stamp{static_cast<std::int64_t>(status.st_ino), status.st_size,
                                          time.count()};
  if (stamp_ == stamp) return {};
  const bool trusts_stamp =
      status.st_size > kSmallFile && !missing && (time % std::chrono::milliseconds(1)).count() != 0;
  if (trusts_stamp) std::this_thread::sleep_for(kTwoTicks);
  Update update = copy_differing_blocks(original, MirroredFile(copy_, O_RDWR | O_CREAT));
  stamp_ = trusts_stamp && update.error.empty() ? std::optional(stamp) : std::nullopt;
  return update;
}

}  // namespace ackboard::trial
