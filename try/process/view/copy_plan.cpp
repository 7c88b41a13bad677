#include "try/process/view/copy_plan.hpp"

#include <fnmatch.h>
#include <unistd.h>

#include <fstream>

#include "try/core/limits.hpp"
#include "try/process/view/file_tree.hpp"
#include "try/process/view/view.hpp"

namespace ackboard::trial {
namespace {

constexpr std::uintmax_t kLargestScript = 256U << 10U;

// In a folder of dependencies, these hold what leads back into the project: script headers, editable
// installs, workspace links and Composer's autoloader.
constexpr std::array kFoldersWithPaths{"bin",      ".bin",          "lib", "lib64",
                                       "python3*", "site-packages", "@*",  "composer"};

bool is_sqlite_file(const std::string& path) {
  constexpr std::string_view kHeader = "SQLite format 3";
  std::string start(kHeader.size(), ' ');
  std::ifstream(path, std::ios::binary).read(start.data(), std::ssize(start));
  return start == kHeader || path.ends_with("-wal");
}

class CopyPlanner {
 public:
  CopyPlanner(const Project& project, const std::set<std::string>& ignored)
      : project_(project), ignored_(ignored) {}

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
    const bool is_added = std::ranges::contains(project_.added, path);
    if (is_added) rule = Rule::copied;
    const auto size = static_cast<std::uintmax_t>(status->st_size);
    const bool is_readable = access(path.c_str(), S_ISDIR(status->st_mode) ? R_OK | X_OK : R_OK) == 0;
    if (S_ISLNK(status->st_mode)) {
      steps_.push_back({Kind::symlink, path});
    } else if (S_ISDIR(status->st_mode) && is_readable) {
      add_folder(path, rule_in(path, rule));
    } else if (!S_ISREG(status->st_mode) || !is_readable || rule == Rule::linked ||
               (rule == Rule::ignored && size > kLargeBytes) ||
               (rule == Rule::copied && size > kLargeBytes && !is_added && !is_sqlite_file(path)) ||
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
  const std::set<std::string>& ignored_;
  std::vector<CopyStep> steps_;
  std::uintmax_t bytes_ = 0, files_ = 0;
};

}  // namespace

std::vector<CopyStep> plan_copy(const Project& project, const std::set<std::string>& ignored) {
  return CopyPlanner(project, ignored).plan();
}

}  // namespace ackboard::trial
