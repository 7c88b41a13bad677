#include "try/process/view/project_parts.hpp"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <fstream>

namespace ackboard::trial {

bool holds_dependencies(const fs::path& folder) {
  return folder.filename() == "node_modules" || entry_status(folder / "pyvenv.cfg") ||
         entry_status(folder / "conda-meta") || entry_status(folder / "composer/autoload_real.php");
}

bool is_large_folder(const fs::path& folder) {
  std::uintmax_t bytes = 0, entries = 0;
  std::error_code failed;
  for (fs::recursive_directory_iterator each(folder, fs::directory_options::skip_permission_denied, failed);
       each != end(each); each.increment(failed)) {
    if (const auto status = entry_status(each->path())) bytes += static_cast<std::uintmax_t>(status->st_size);
    if (++entries > kLargeEntries || bytes > kLargeBytes) return true;
  }
  return false;
}

// A container often runs as another user than the checkout's owner, which Git would refuse.
std::set<std::string> ignored_by_git(const std::string& root, const ProcessGuard& guard) {
  if (!entry_status(root + "/.git")) return {};
  const std::string list = guard.folder() + "/ignored";
  const int output = open(list.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600),
            errors = open("/dev/null", O_WRONLY | O_CLOEXEC);
  const Launched git =
      launch({{"git", "-c", "safe.directory=" + root, "-c", "core.fsmonitor=false", "-C", root, "ls-files",
               "-z", "--others", "--ignored", "--exclude-standard", "--directory"},
              {},
              output,
              errors},
             guard);
  for (const int descriptor : {output, errors}) close(descriptor);
  if (git.fault != 0) return {};
  while (waitpid(git.group, nullptr, 0) < 0 && errno == EINTR) {
  }
  guard.forget(git.group);
  std::set<std::string> paths;
  std::ifstream file(list, std::ios::binary);
  for (std::string name; std::getline(file, name, '\0');)
    paths.insert(root + "/" + name.substr(0, name.size() - (name.ends_with('/') ? 1 : 0)));
  return paths;
}

}  // namespace ackboard::trial
