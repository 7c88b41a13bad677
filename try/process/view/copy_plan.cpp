#include "try/process/view/copy_plan.hpp"

#include <fcntl.h>
#include <fnmatch.h>
#include <sys/wait.h>
#include <unistd.h>

#include <fstream>

#include "try/core/limits.hpp"
#include "try/process/view/file_tree.hpp"
#include "try/process/view/view.hpp"

namespace ackboard::trial {
namespace {

constexpr std::uintmax_t kLargeBytes = 64U << 20U, kLargeEntries = 2'000, kLargestScript = 256U << 10U;

// In a folder of dependencies, these hold what leads back into the project: script headers, editable
// installs, workspace links and Composer's autoloader.
constexpr std::array kFoldersWithPaths{"bin",      ".bin",          "lib", "lib64",
                                       "python3*", "site-packages", "@*",  "composer"};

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

class CopyPlanner {
 public:
  CopyPlanner(const Project& project, const ProcessGuard& guard)
      : project_(project), ignored_(ignored_by_git(project.root, guard)) {}

  std::vector<CopyStep> plan() {
    for (const std::string& folder : project_.folders) add(folder, Rule::usual);
    return std::move(steps_);
  }

 private:
  using Kind = CopyStep::Kind;
  // What happens to the entries of a folder.
  enum class Rule : std::uint8_t { usual, ignored, dependencies, linked, copied };

  void add(const std::string& path, Rule rule) {
    const std::optional<struct stat> status = entry_status(path);
    if (!status) return;
    if (rule == Rule::usual && ignored_.contains(path)) rule = Rule::ignored;
    if (std::ranges::count(project_.added, path) > 0) rule = Rule::copied;
    const auto size = static_cast<std::uintmax_t>(status->st_size);
    const bool is_readable = access(path.c_str(), S_ISDIR(status->st_mode) ? R_OK | X_OK : R_OK) == 0;
    if (S_ISLNK(status->st_mode)) {
      steps_.push_back({Kind::symlink, path});
    } else if (S_ISDIR(status->st_mode) && is_readable) {
      add_folder(path, rule_in(path, rule));
    } else if (!S_ISREG(status->st_mode) || !is_readable || rule == Rule::linked ||
               (rule == Rule::ignored && size > kLargeBytes) ||
               (rule == Rule::dependencies && size > kLargestScript)) {
      steps_.push_back({Kind::link, path});
    } else {
      count(path, size);
      steps_.push_back({Kind::file, path});
    }
  }

  [[nodiscard]] Rule rule_in(const fs::path& folder, Rule around) const {
    const std::string name = folder.filename();
    const auto has_name = [&](const char* pattern) { return fnmatch(pattern, name.c_str(), 0) == 0; };
    if (around == Rule::copied) return around;
    if (folder == project_.working_folder) return around == Rule::usual ? around : Rule::ignored;
    if (around == Rule::linked || name == ".git") return Rule::linked;
    if (around == Rule::dependencies)
      return std::ranges::any_of(kFoldersWithPaths, has_name) ? around : Rule::linked;
    if (holds_dependencies(folder)) return is_large_folder(folder) ? Rule::dependencies : Rule::copied;
    if (around == Rule::ignored) return is_large_folder(folder) ? Rule::linked : Rule::copied;
    return around;
  }

  void add_folder(const std::string& folder, Rule rule) {
    const auto is_below = [&](const std::string& wanted) { return is_within(wanted, folder); };
    if (rule == Rule::linked && !is_below(project_.working_folder) &&
        std::ranges::none_of(project_.added, is_below))
      return steps_.push_back({Kind::link, folder});
    steps_.push_back({Kind::folder, folder});
    for (const std::string& name : names_in(folder)) add(fs::path(folder) / name, rule);
  }

  void count(const std::string& path, std::uintmax_t size) {
    try {
      check_limit("the size of its files", bytes_ += size, limits::kCopiedBytes);
      check_limit("the number of its files", ++files_, limits::kCopiedFiles);
    } catch (const LimitExceeded& excess) {
      const std::string reason = excess.what();
      throw ViewError("Ackboard must copy the project, because it can have no overlay here, but at " +
                      path_for_user(path) + " " + reason.substr(0, reason.rfind(". ")) +
                      ". Let Git ignore its large folders, which are then linked. If this checkout is "
                      "disposable, add --unprotected");
    }
  }

  const Project& project_;
  std::set<std::string> ignored_;
  std::vector<CopyStep> steps_;
  std::uintmax_t bytes_ = 0, files_ = 0;
};

}  // namespace

std::vector<CopyStep> plan_copy(const Project& project, const ProcessGuard& guard) {
  return CopyPlanner(project, guard).plan();
}

}  // namespace ackboard::trial
