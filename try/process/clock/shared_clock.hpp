// The clock of a trial that can skip time. While it exists, each process that launch() starts reads it.
#pragma once

#include <expected>
#include <map>

#include "try/core/timeouts.hpp"
#include "try/process/clock/clock_file.hpp"
#include "try/process/processes.hpp"

namespace ackboard::trial {

inline constexpr const char *kClockPreload = "/libackboard-clock.so",
                            *kNoClockPreload =
                                "Ackboard's clock needs Linux, and a temporary folder without spaces";

// Writes the library for LD_PRELOAD into the folder. Returns its path, or nothing if this build has none.
std::string write_clock_preload(const std::string& folder);
bool is_go_file(const std::string& path);

class SharedClock {
 public:
  SharedClock();
  ~SharedClock();
  SharedClock(const SharedClock&) = delete;
  SharedClock& operator=(const SharedClock&) = delete;

  static SharedClock* current();  // null if there is none, or if it does not work
  // Why this machine cannot share a clock, or an empty string.
  [[nodiscard]] const std::string& error() const { return error_; }

  // launch() calls these around the start of a process.
  [[nodiscard]] Launch with_clock(Launch what) const;
  void adopt(pid_t process, bool keeps_real_time) { launched_[process] = keeps_real_time; }
  // The launched processes that may still exist, each with Launch::keeps_real_time.
  const std::map<pid_t, bool>& launched();

  [[nodiscard]] ClockFile& file() const { return *file_; }
  [[nodiscard]] const std::string& name() const { return name_; }  // of the file
  [[nodiscard]] bool is_full() const { return file_->step_count == ClockFile::kMostSteps; }
  // The caller must know that every process is idle, and must wake the waits afterwards.
  void advance(Elapsed step);

 private:
  [[nodiscard]] std::expected<void, std::string> open();

  void reserve(std::size_t offset, std::size_t size) const;

  ProcessGuard guard_;
  int file_descriptor_ = -1;
  std::string name_, preload_, error_;
  ClockFile* file_ = nullptr;
  Elapsed offset_{0};  // the sum of the steps; any process can overwrite its copy in the file
  std::map<pid_t, bool> launched_;
};

}  // namespace ackboard::trial
