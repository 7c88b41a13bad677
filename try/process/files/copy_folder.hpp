// A private folder with copies of the user's files. It outlives Ackboard, unless it is empty.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace ackboard::trial {

// The path relative to the working directory, if it is in there.
std::string path_for_user(const std::string& absolute);

class CopyFolder {
 public:
  // Originals may be the only copy, so they go where a reboot does not delete them.
  enum class Contents : std::uint8_t { originals, trial_versions };

  explicit CopyFolder(Contents contents);
  ~CopyFolder();
  CopyFolder(const CopyFolder&) = delete;
  CopyFolder& operator=(const CopyFolder&) = delete;

  // Creates the folder at the first call. Throws std::filesystem::filesystem_error.
  void add(const std::string& file);
  void remove(const std::string& file) const;
  [[nodiscard]] std::string copy_of(const std::string& file) const;
  [[nodiscard]] const std::string& path() const { return path_; }
  // The folders of this kind that ended trials have left for the working directory.
  [[nodiscard]] std::vector<std::string> earlier_folders() const;

 private:
  void create();

  std::vector<std::filesystem::path> parents_;  // the first one that works gets the folder
  std::string prefix_, path_;
  int lock_ = -1;  // shows that its trial is running
};

}  // namespace ackboard::trial
