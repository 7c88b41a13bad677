#include "try/process/files/other_writers.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <filesystem>
#include <utility>

#ifdef __linux__
#include <sys/inotify.h>
#endif

namespace ackboard::trial {

OtherWriters::~OtherWriters() {
  if (events_ >= 0) close(events_);
}

bool OtherWriters::have_changed(const std::string& path) const {
  return files_.contains(path) && files_.at(path).has_other_writer;
}

#ifdef __linux__

void OtherWriters::watch(const std::string& path) {
  if (events_ < 0) events_ = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
  const std::string folder = std::filesystem::path(path).parent_path() / "";
  const int watch = inotify_add_watch(events_, folder.c_str(),
                                      IN_OPEN | IN_MODIFY | IN_CLOSE | IN_MOVE | IN_DELETE | IN_EXCL_UNLINK);
  File& file = files_[path];
  if (watch < 0 && errno != ENOENT) file.has_other_writer = true;
  folders_[watch] = folder;
  // The kernel merges equal events that follow each other. Those of a second watch keep them apart.
  inotify_add_watch(events_, path.c_str(), IN_OPEN | IN_CLOSE | IN_DONT_FOLLOW | IN_MASK_ADD);
}

void OtherWriters::File::take(std::uint32_t event) {
  const auto is_announced = [](int& count) { return std::exchange(count, std::max(count - 1, 0)) > 0; };
  if ((event & IN_OPEN) != 0 && opens++ == 0 && own_writers == 0) is_modified = false;
  if ((event & IN_CLOSE) != 0) opens = std::max(opens - 1, 0);
  if ((event & IN_MODIFY) != 0) {
    is_modified = true;
    if (!is_announced(own_resizes) && own_writers == 0) has_other_writer = true;
  }
  // Of two writers that had the file open at once, either may have changed it.
  if ((event & IN_CLOSE_WRITE) != 0 && !is_announced(own_writers) && is_modified) has_other_writer = true;
  if ((event & IN_MOVED_TO) != 0 && !is_announced(own_renames)) has_other_writer = true;
  if ((event & (IN_DELETE | IN_MOVED_FROM)) != 0) own_writers = opens = 0;
}

void OtherWriters::update() {
  if (events_ < 0) return;
  std::array<char, 4096> bytes{};
  for (ssize_t size = 0; (size = read(events_, bytes.data(), bytes.size())) > 0;) {
    for (const char* next = bytes.data(); next < bytes.data() + size;) {
      inotify_event event{};
      std::memcpy(&event, next, sizeof event);
      const auto file =
          event.len == 0 ? files_.end() : files_.find(folders_[event.wd] + (next + sizeof event));
      if (file != files_.end()) file->second.take(event.mask);
      if ((event.mask & IN_Q_OVERFLOW) != 0) {
        for (auto& each : files_) each.second.has_other_writer = true;
      }
      next += sizeof event + event.len;
    }
  }
}

#else

void OtherWriters::watch(const std::string& path) { files_[path].has_other_writer = true; }
void OtherWriters::update() {}

#endif

}  // namespace ackboard::trial
