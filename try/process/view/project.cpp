#include "try/process/view/project.hpp"

#include <unistd.h>

#include <boost/algorithm/string.hpp>

#include "try/process/view/file_tree.hpp"

namespace ackboard::trial {
namespace {

std::string work_tree_around(const fs::path& folder) {
  for (fs::path each = folder; each.has_relative_path(); each = each.parent_path()) {
    if (entry_status(each / ".git")) return each;
  }
  return folder;
}

}  // namespace

Project::Project(const TrialOptions& options)
    : working_folder(fs::current_path()), root(work_tree_around(working_folder)) {
  if (!options.setting("unprotected").empty()) return;
  std::vector<std::string> given;
  boost::split(given, options.setting("view"), boost::is_any_of(","));
  std::erase(given, "");
  for (const std::string& each : given) {
    std::error_code missing;
    const std::string path = fs::canonical(each, missing);
    if (missing || path == "/" || !(fs::is_directory(path) || is_within(path, root))) {
      error = "--view takes existing folders other than /, but got " + each;
      return;
    }
    added.push_back(path);
  }
  std::set<std::string> all(added.begin(), added.end());  // a folder precedes its contents
  if (root != "/") all.insert(root);
  for (const std::string& each : all) {
    if (!is_within_any(each, folders)) folders.push_back(each);
  }
  boost::split(given, options.setting("stateless"), boost::is_any_of(", "));
  given.insert(given.end(), options.allowed_hosts.begin(), options.allowed_hosts.end());
  for (const std::string& each : given) {
    std::error_code missing;
    const std::string path = fs::canonical(each, missing);
    if (is_within_any(path, folders) && fs::is_socket(path, missing)) sockets.push_back(path);
  }
}

TemporaryFolderChoice::TemporaryFolderChoice(const Project& project) {
  const auto is_outside = [&](const fs::path& folder) {
    std::error_code missing;
    const std::string path = fs::canonical(folder, missing);
    return !missing && !is_within_any(path, project.folders) && access(path.c_str(), W_OK | X_OK) == 0;
  };
  const fs::path usual = fs::temp_directory_path();
  if (is_outside(usual)) return;
  for (const char* const other : {"/tmp", "/var/tmp"}) {
    if (!is_outside(other)) continue;
    replaced_ = usual;
    setenv("TMPDIR", other, 1);
    return;
  }
  error_ = "the temporary folder " + usual.string() +
           " lies in the trial's private view. Set TMPDIR to a folder outside the project and --view";
}

TemporaryFolderChoice::~TemporaryFolderChoice() {
  if (!replaced_.empty()) setenv("TMPDIR", replaced_.c_str(), 1);
}

}  // namespace ackboard::trial
