// Reads the start of a file in /proc. A stream would cost several times as much.
#pragma once

#include <string>
#include <utility>

namespace ackboard::trial {

// The file stays open, so a further read takes one system call.
class ProcFile {
 public:
  explicit ProcFile(std::string path) : path_(std::move(path)) {}
  ~ProcFile();
  ProcFile(const ProcFile&) = delete;
  ProcFile& operator=(const ProcFile&) = delete;

  // Returns the first 512 bytes, or an empty string if the file or its thread is gone.
  std::string read();

 private:
  std::string path_;
  int descriptor_ = -1;
};

}  // namespace ackboard::trial
