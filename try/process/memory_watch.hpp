// Bounds Ackboard's own memory. Each message has a limit, but a consumer can send any number of them.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>

namespace ackboard::trial {

class MemoryWatch {
 public:
  MemoryWatch();

  // Whether the process has grown by more than limits::kMemoryGrowth, plus room for the history of the
  // payments that were sent. It is cheap enough to call after every event, and always false on systems
  // without /proc.
  bool is_exceeded(std::size_t payments);

 private:
  std::uint64_t bytes_at_start_;
  std::chrono::steady_clock::time_point next_check_;
};

}  // namespace ackboard::trial
