#include "try/process/trial_folder.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <chrono>
#include <fstream>
#include <map>
#include <utility>

#include "try/process/view/file_tree.hpp"

namespace ackboard::trial {
namespace {

// A folder without the marker is still being created, or belongs to a version that takes no lock.
constexpr const char *kLockMarker = "/locked", *kEntryList = "/temporary-entries";

using BirthTime = std::chrono::nanoseconds;

std::string& parent_of_trial_folders() {
  static std::string folder;
  return folder;
}

std::set<const TemporaryEntries*>& open_entry_lists() {
  static std::set<const TemporaryEntries*> lists;
  return lists;
}

// Returns nothing if the entry is missing, or its file system does not record births.
std::optional<BirthTime> birth_of([[maybe_unused]] const std::string& path) {
#ifdef STATX_BTIME
  struct statx status {};
  if (statx(AT_FDCWD, path.c_str(), AT_SYMLINK_NOFOLLOW, STATX_BTIME, &status) == 0 &&
      (status.stx_mask & STATX_BTIME) != 0)
    return std::chrono::seconds(status.stx_btime.tv_sec) + BirthTime(status.stx_btime.tv_nsec);
#endif
  return std::nullopt;
}

// A later line for a path replaces the earlier ones.
void append_entry(const std::string& list, BirthTime latest_birth, const std::string& path) {
  std::ofstream file(list, std::ios::app | std::ios::binary);
  if (!(file << latest_birth.count() << path << '\0' << std::flush))
    throw std::system_error(errno, std::generic_category(), "cannot write " + list);
}

}  // namespace

// The path of a Unix socket is limited to 107 bytes, so an inner folder has a short name.
std::string make_trial_folder() {
  const std::string& parent = parent_of_trial_folders();
  std::string folder = (parent.empty() ? fs::absolute(fs::temp_directory_path() / kTrialFolderPrefix).string()
                                       : parent + "/") +
                       "XXXXXX";
  if (mkdtemp(folder.data()) == nullptr)
    throw std::system_error(errno, std::generic_category(), "cannot create the folder " + folder);
  return folder;
}

TrialFolderParent::TrialFolderParent(std::string folder)
    : outer_(std::exchange(parent_of_trial_folders(), std::move(folder))) {}

TrialFolderParent::~TrialFolderParent() { parent_of_trial_folders() = outer_; }

int lock_trial_folder(const std::string& folder) {
  const int lock = open(folder.c_str(), O_RDONLY | O_CLOEXEC);
  if (flock(lock, LOCK_EX | LOCK_NB) == 0) std::ofstream(folder + kLockMarker).close();
  return lock;
}

std::set<std::string> abandoned_trial_folders() {
  std::set<std::string> folders;
  const fs::path parent = fs::absolute(fs::temp_directory_path());
  for (const std::string& name : names_in(parent)) {
    if (!name.starts_with(kTrialFolderPrefix)) continue;
    const std::string folder = parent / name;
    const std::optional<struct stat> status = entry_status(folder);
    if (!status || !S_ISDIR(status->st_mode) || status->st_uid != geteuid() ||
        !entry_status(folder + kLockMarker))
      continue;
    const int lock = open(folder.c_str(), O_RDONLY | O_CLOEXEC);
    if (flock(lock, LOCK_EX | LOCK_NB) == 0) folders.insert(folder);
    close(lock);
  }
  return folders;
}

TemporaryEntries::TemporaryEntries(const std::string& trial_folder) : list_(trial_folder + kEntryList) {
  open_entry_lists().insert(this);
}

TemporaryEntries::~TemporaryEntries() { open_entry_lists().erase(this); }

void TemporaryEntries::add(const std::string& path) {
  constexpr std::chrono::seconds kLongestCall{5};
  append_entry(list_, std::chrono::system_clock::now().time_since_epoch() + kLongestCall, path);
  all_[path].reset();
  unconfirmed_[path] = birth_of(path);
}

void TemporaryEntries::confirm() {
  constexpr std::size_t kMostUnconfirmed = 64;  // the others were removed again, or their call has failed
  std::erase_if(unconfirmed_, [this](const auto& entry) {
    const auto& [path, replaced] = entry;
    const std::optional<BirthTime> birth = birth_of(path);
    if (!birth || birth == replaced) return unconfirmed_.size() > kMostUnconfirmed;
    append_entry(list_, *birth, path);
    all_[path] = birth;
    return true;
  });
}

bool TemporaryEntries::has(const std::string& path) {
  for (fs::path each = path; each.has_relative_path(); each = each.parent_path()) {
    const auto is_listed = [&](const TemporaryEntries* list) {
      const auto entry = list->all_.find(each);
      return entry != list->all_.end() &&
             (!entry->second || birth_of(each).value_or(*entry->second) == entry->second);
    };
    if (std::ranges::any_of(open_entry_lists(), is_listed)) return true;
  }
  return false;
}

void remove_temporary_entries(const std::string& trial_folder) {
  std::map<std::string, BirthTime> latest_births;
  std::ifstream list(trial_folder + kEntryList, std::ios::binary);
  BirthTime::rep time = 0;
  // A line without its end may name another file.
  for (std::string path; list >> time && std::getline(list, path, '\0') && !list.eof();)
    latest_births[path] = BirthTime(time);
  const BirthTime start = birth_of(trial_folder).value_or(BirthTime(0));
  for (const auto& [path, latest] : latest_births) {
    const BirthTime birth = birth_of(path).value_or(latest);
    if (birth >= start && birth <= latest) remove_tree(path);
  }
}

bool is_lack_of_room(const std::exception& error) {
  const auto* const known = dynamic_cast<const std::system_error*>(&error);
  return known != nullptr && (known->code().value() == ENOSPC || known->code().value() == EDQUOT);
}

bool is_disk_full(const std::string& folder) {
  constexpr std::uint64_t kLeastBytes = 1U << 20U, kLeastFiles = 16;
  struct statvfs disk {};
  if (statvfs(folder.c_str(), &disk) != 0) return false;
  // A file system without a limit reports a size of 0.
  return (disk.f_blocks > 0 &&
          (geteuid() == 0 ? disk.f_bfree : disk.f_bavail) * disk.f_frsize < kLeastBytes) ||
         (disk.f_files > 0 && disk.f_favail < kLeastFiles);
}

}  // namespace ackboard::trial
