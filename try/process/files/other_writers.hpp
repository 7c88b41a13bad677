// Tells whether a process outside the trial has changed a file.
//
// inotify reports each change, but not its process. The trial announces its own changes before they happen,
// so any further one is another process's. In doubt, a file counts as changed.
#pragma once

#include <cstdint>
#include <map>
#include <string>

namespace ackboard::trial {

class OtherWriters {
 public:
  OtherWriters() = default;
  ~OtherWriters();
  OtherWriters(const OtherWriters&) = delete;
  OtherWriters& operator=(const OtherWriters&) = delete;

  // Call this before each of the trial's changes, because the file or its folder may have been replaced.
  void watch(const std::string& path);
  // The trial is about to open the file for writing, to resize it by its name, or to rename a file onto it.
  void expect_writer(const std::string& path) { ++files_.at(path).own_writers; }
  void withdraw_writer(const std::string& path) {
    files_.at(path).own_writers -= files_.at(path).own_writers > 0 ? 1 : 0;
  }
  void expect_resize(const std::string& path) { ++files_.at(path).own_resizes; }
  void expect_rename(const std::string& path) { ++files_.at(path).own_renames; }
  // Reads the events so far. The kernel keeps only some thousands.
  void update();
  [[nodiscard]] bool have_changed(const std::string& path) const;

 private:
  struct File {
    int own_writers = 0, own_resizes = 0, own_renames = 0;
    int opens = 0;             // by any process
    bool is_modified = false;  // since no process last had it open
    bool has_other_writer = false;

    void take(std::uint32_t event);
  };

  int events_ = -1;
  std::map<int, std::string> folders_;  // by watch descriptor
  std::map<std::string, File> files_;
};

}  // namespace ackboard::trial
