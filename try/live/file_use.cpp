#include "try/live/file_use.hpp"

#include <unistd.h>

#include <array>

#ifdef __linux__
#include <sys/inotify.h>
#endif

#include "try/process/view/view.hpp"

namespace ackboard::trial {

FileUse::FileUse([[maybe_unused]] const std::set<std::string>& paths) {
#ifdef __linux__
  watcher_ = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
  is_watching_ = watcher_ >= 0;
  for (const std::string& path : paths)
    is_watching_ =
        is_watching_ && inotify_add_watch(watcher_, path_in_view(path).c_str(), IN_OPEN | IN_ACCESS) >= 0;
#endif
}

FileUse::~FileUse() {
  if (watcher_ >= 0) close(watcher_);
}

bool FileUse::may_have_happened() const {
  std::array<char, 4096> events{};
  return !is_watching_ || read(watcher_, events.data(), events.size()) > 0;
}

}  // namespace ackboard::trial
