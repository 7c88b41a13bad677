#include "try/process/proc_file.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <array>

namespace ackboard::trial {

ProcFile::~ProcFile() {
  if (descriptor_ >= 0) close(descriptor_);
}

std::string ProcFile::read() {
  constexpr int kMostKeptDescriptors = 512;  // the rest of the usual limit is for connections
  if (descriptor_ < 0) descriptor_ = open(path_.c_str(), O_RDONLY | O_CLOEXEC);
  if (descriptor_ < 0) return "";
  std::array<char, 512> bytes{};
  const ssize_t size = pread(descriptor_, bytes.data(), bytes.size(), 0);
  if (descriptor_ >= kMostKeptDescriptors) close(std::exchange(descriptor_, -1));
  return {bytes.data(), static_cast<std::size_t>(std::max<ssize_t>(size, 0))};
}

}  // namespace ackboard::trial
