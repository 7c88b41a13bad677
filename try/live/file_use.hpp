// Tells whether any process opens or reads some files.
#pragma once

#include <set>
#include <string>

namespace ackboard::trial {

class FileUse {
 public:
  explicit FileUse(const std::set<std::string>& paths);
  ~FileUse();
  FileUse(const FileUse&) = delete;
  FileUse& operator=(const FileUse&) = delete;

  // Whether one of the files was used since construction. It is true if they cannot be watched.
  [[nodiscard]] bool may_have_happened() const;

 private:
  int watcher_ = -1;
  bool is_watching_ = false;
};

}  // namespace ackboard::trial
