#include "try/process/view/project.hpp"

#include <unistd.h>

#include <boost/algorithm/string.hpp>
#include <fstream>

#include "try/process/view/file_tree.hpp"

namespace ackboard::trial {
namespace {

std::string work_tree_around(const fs::path& folder) {
  for (fs::path each = folder; each.has_relative_path(); each = each.parent_path()) {
    if (entry_status(each / ".git")) return each;
  }
  return folder;
}

// Returns an empty string for anything but a folder other than /.
std::string canonical_folder(const char* path) {
  std::error_code missing;
  const std::string folder = fs::canonical(path == nullptr ? "" : path, missing);
  return folder != "/" && fs::is_directory(folder, missing) ? folder : "";
}

// A client of PostgreSQL or MySQL may reach an allowed port through that server's socket.
std::vector<std::string> open_database_sockets() {
  std::vector<std::string> sockets;
  std::ifstream table("/proc/net/unix");
  for (std::string line; std::getline(table, line);) {
    const std::size_t start = line.find(" /");
    const std::string name = line.substr(line.rfind('/') + 1);
    if (start != line.npos && (name.starts_with(".s.PGSQL.") || name.starts_with("mysql")))
      sockets.push_back(line.substr(start + 1));
  }
  return sockets;
}

}  // namespace

Project::Project(const TrialOptions& options)
    : working_folder(fs::current_path()),
      root(work_tree_around(working_folder)),
      home(canonical_folder(std::getenv("HOME"))),
      surroundings(options.private_folders) {
  if (!options.setting("unprotected").empty()) return;
  std::vector<std::string> given;
  boost::split(given, options.setting("view"), boost::is_any_of(","));
  std::erase(given, "");
  for (const std::string& each : given) {
    std::error_code missing;
    const std::string path = fs::canonical(each, missing);
    if (missing || path == "/") {
      error = "--view takes existing files and folders other than /, but got " + each;
      return;
    }
    for (const char* const ending : {"", "-journal", "-wal", "-shm"}) {  // a SQLite database has these parts
      if (entry_status(path + ending)) added.push_back(path + ending);
    }
  }
  std::set<std::string> all(added.begin(), added.end());  // a folder precedes its contents
  if (root != "/") all.insert(root);
  for (const std::string& each : all) {
    if (!is_within_any(each, folders)) folders.push_back(each);
  }
  if (!home.empty()) surroundings.insert(home);
  // An attempt to write to any other temporary folder adds that to TrialOptions::private_folders.
  for (const char* const each : {"/tmp", "/var/tmp", "/dev/shm", "/var/lib/php/sessions"}) {
    if (const std::string folder = canonical_folder(each); is_sticky_folder(folder))
      surroundings.insert(folder);
  }
  boost::split(given, options.setting("stateless"), boost::is_any_of(", "));
  given.append_range(open_database_sockets());
  given.insert(given.end(), options.allowed_hosts.begin(), options.allowed_hosts.end());
  for (const std::string& each : given) {
    std::error_code missing;
    const std::string path = fs::canonical(each, missing);
    if (fs::is_socket(path, missing)) sockets.insert(path);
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
