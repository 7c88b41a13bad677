#include "try/process/files/copy_folder.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <boost/crc.hpp>

#include "try/process/environment.hpp"
#include "try/process/files/file_copy.hpp"

namespace ackboard::trial {
namespace {

std::string working_folder_checksum() {
  const std::string folder = std::filesystem::current_path();
  boost::crc_32_type checksum;
  checksum.process_bytes(folder.data(), folder.size());
  return std::to_string(checksum.checksum());
}

// Returns a descriptor, or -1 if another process has the lock.
int lock_copy_folder(const std::string& path) {
  const int folder = open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (folder < 0 || flock(folder, LOCK_EX | LOCK_NB) == 0) return folder;
  close(folder);
  return -1;
}

}  // namespace

std::string path_for_user(const std::string& absolute) {
  std::error_code gone;
  const std::string here = std::filesystem::current_path(gone) / "";
  return absolute.starts_with(here) ? absolute.substr(here.size()) : absolute;
}

CopyFolder::CopyFolder(Contents contents) : prefix_("ackboard-after-") {
  if (contents == Contents::originals) {
    prefix_ = "ackboard-before-" + working_folder_checksum() + "-";
    Variables shell = given_variables({});
    if (shell["XDG_STATE_HOME"].starts_with('/')) {
      parents_.emplace_back(shell["XDG_STATE_HOME"]);
    } else if (const auto home = entry_status(shell["HOME"] + "/"); home && home->st_uid == geteuid()) {
      parents_.push_back(std::filesystem::absolute(shell["HOME"] + "/.local/state"));
    }
  }
  parents_.push_back(std::filesystem::absolute(std::filesystem::temp_directory_path()));
}

CopyFolder::~CopyFolder() {
  rmdir(path_.c_str());
  if (lock_ >= 0) close(lock_);
}

void CopyFolder::create() {
  std::error_code error;
  for (const std::filesystem::path& parent : parents_) {
    std::filesystem::create_directories(parent, error);
    std::string path = parent / (prefix_ + "XXXXXX");
    if (mkdtemp(path.data()) != nullptr) {
      path_ = std::filesystem::canonical(path);
      lock_ = lock_copy_folder(path_);
      return;
    }
    error.assign(errno, std::generic_category());
  }
  throw std::filesystem::filesystem_error("cannot create a folder", parents_.back(), error);
}

void CopyFolder::add(const std::string& file) {
  if (path_.empty()) create();
  copy_entry(file, copy_of(file));
}

void CopyFolder::remove(const std::string& file) const {
  if (path_.empty()) return;
  std::error_code is_in_use;
  for (std::filesystem::path each = copy_of(file); each != path_ && !is_in_use; each = each.parent_path())
    std::filesystem::remove(each, is_in_use);
}

std::string CopyFolder::copy_of(const std::string& file) const {
  if (path_.empty()) throw std::logic_error("no file has been copied");
  const std::string shown = path_for_user(file);
  return path_ + (shown.starts_with('/') ? "/_root" : "/") + shown;
}

std::vector<std::string> CopyFolder::earlier_folders() const {
  std::vector<std::string> folders;
  std::error_code missing;
  for (const std::filesystem::path& parent : parents_) {
    for (const auto& entry : std::filesystem::directory_iterator(parent, missing)) {
      const int lock =
          entry.path().filename().string().starts_with(prefix_) ? lock_copy_folder(entry.path()) : -1;
      if (lock < 0) continue;
      close(lock);
      if (!std::filesystem::is_empty(entry, missing)) folders.push_back(entry.path());
    }
  }
  return folders;
}

}  // namespace ackboard::trial
