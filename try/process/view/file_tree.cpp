#include "try/process/view/file_tree.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <tuple>

namespace ackboard::trial {

bool is_within(std::string_view path, std::string_view folder) {
  return path.starts_with(folder) && (path.size() == folder.size() || path[folder.size()] == '/');
}

bool is_within_any(std::string_view path, const std::vector<std::string>& folders) {
  return std::ranges::any_of(folders, [&](const std::string& each) { return is_within(path, each); });
}

std::optional<struct stat> entry_status(const std::string& path) {
  struct stat status {};
  return lstat(path.c_str(), &status) == 0 ? std::optional(status) : std::nullopt;
}

std::vector<std::string> names_in(const std::string& folder) {
  std::vector<std::string> names;
  std::error_code unreadable;
  for (fs::directory_iterator each(folder, unreadable); each != end(each); each.increment(unreadable))
    names.push_back(each->path().filename());
  std::ranges::sort(names);
  return names;
}

void copy_attributes(const std::string& original, const std::string& copy) {
  const std::optional<struct stat> status = entry_status(original);
  if (!status) return;
  mode_t mode = status->st_mode & ALLPERMS;
  if (geteuid() == 0) {
    std::ignore = lchown(copy.c_str(), status->st_uid, status->st_gid);
  } else if (status->st_uid != geteuid()) {
    const auto bit = [&](int kind, mode_t flag) { return access(original.c_str(), kind) == 0 ? flag : 0U; };
    mode =
        (mode & (S_ISVTX | S_IRWXG | S_IRWXO)) | bit(R_OK, S_IRUSR) | bit(W_OK, S_IWUSR) | bit(X_OK, S_IXUSR);
  }
  if (!S_ISLNK(status->st_mode)) chmod(copy.c_str(), mode);
#ifdef __linux__
  const std::array times{status->st_atim, status->st_mtim};
  utimensat(AT_FDCWD, copy.c_str(), times.data(), AT_SYMLINK_NOFOLLOW);
#endif
}

void copy_tree(const std::string& original, const std::string& copy) {
  const fs::file_status status = fs::symlink_status(original);
  if (is_directory(status)) {
    fs::create_directory(copy);
    for (const std::string& name : names_in(original))
      copy_tree(fs::path(original) / name, fs::path(copy) / name);
  } else if (is_symlink(status)) {
    fs::copy_symlink(original, copy);
  } else if (is_regular_file(status)) {
    fs::copy_file(original, copy);
  }
  copy_attributes(original, copy);
}

void remove_tree(const std::string& path) {
  if (const std::optional<struct stat> status = entry_status(path); status && S_ISDIR(status->st_mode)) {
    chmod(path.c_str(), S_IRWXU);
    for (const std::string& name : names_in(path)) remove_tree(fs::path(path) / name);
  }
  std::error_code stays;
  fs::remove(path, stays);
}

bool is_sticky_folder(const std::string& path) {
  const std::optional<struct stat> status = entry_status(path);
  return status && S_ISDIR(status->st_mode) && (status->st_mode & S_ISVTX) != 0;
}

}  // namespace ackboard::trial
