// The folder that holds a trial's own files, and the removal of what a trial leaves in shared temporary
// folders.
#pragma once

#include <chrono>
#include <exception>
#include <map>
#include <optional>
#include <set>
#include <string>

namespace ackboard::trial {

inline constexpr const char* kTrialFolderPrefix = "ackboard-try-";  // of the outermost trial folder

// Creates a folder that only its owner can enter. Throws if it cannot.
std::string make_trial_folder();

// While this lives, make_trial_folder() uses this parent instead of the temporary folder.
class TrialFolderParent {
 public:
  explicit TrialFolderParent(std::string folder);
  ~TrialFolderParent();
  TrialFolderParent(const TrialFolderParent&) = delete;
  TrialFolderParent& operator=(const TrialFolderParent&) = delete;

 private:
  std::string outer_;
};

// Marks a trial folder as in use for as long as any process has the returned descriptor.
int lock_trial_folder(const std::string& folder);
// The trial folders of this user in the temporary folder whose lock has ended.
std::set<std::string> abandoned_trial_folders();

// Lists, in a trial folder, the entries that the trial creates directly in a folder such as /tmp.
class TemporaryEntries {
 public:
  explicit TemporaryEntries(const std::string& trial_folder);
  ~TemporaryEntries();
  TemporaryEntries(const TemporaryEntries&) = delete;
  TemporaryEntries& operator=(const TemporaryEntries&) = delete;

  // Call this before the entry is created. Throws if the list cannot be written.
  void add(const std::string& path);
  // Records the birth of the newest entries, so that no later file of the same name is taken for one.
  void confirm();
  // Whether the path lies in an entry of any list that this process keeps, and no other file has taken its
  // name.
  static bool has(const std::string& path);

 private:
  std::string list_;
  using Births = std::map<std::string, std::optional<std::chrono::nanoseconds>>;
  Births all_;          // an unconfirmed entry has no birth
  Births unconfirmed_;  // each with the birth of the entry that it replaces
};

// Removes the entries that this trial folder lists.
void remove_temporary_entries(const std::string& trial_folder);

// Whether the file system of the folder has too little room for a trial to go on.
bool is_disk_full(const std::string& folder);
// Whether this is the error of a full disk or an exhausted quota.
bool is_lack_of_room(const std::exception& error);

}  // namespace ackboard::trial
