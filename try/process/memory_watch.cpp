#include "try/process/memory_watch.hpp"

#include <unistd.h>

#include <sstream>

#include "try/core/limits.hpp"
#include "try/process/proc_file.hpp"

namespace ackboard::trial {
namespace {

std::uint64_t resident_bytes() {
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
  return 0;  // the sanitizer's own memory would count
#else
  std::istringstream sizes(ProcFile("/proc/self/statm").read());
  std::uint64_t all_pages = 0, resident_pages = 0;
  sizes >> all_pages >> resident_pages;
  return resident_pages * static_cast<std::uint64_t>(sysconf(_SC_PAGESIZE));
#endif
}

}  // namespace

MemoryWatch::MemoryWatch() : bytes_at_start_(resident_bytes()) {}

bool MemoryWatch::is_exceeded(std::size_t payments) {
  constexpr std::uint64_t kBytesPerPayment = 512U << 10U;  // an ORM sends 100 long queries for one
  const auto now = std::chrono::steady_clock::now();
  if (now < next_check_) return false;
  next_check_ = now + std::chrono::milliseconds(20);
  return resident_bytes() > bytes_at_start_ + limits::kMemoryGrowth.most + payments * kBytesPerPayment;
}

}  // namespace ackboard::trial
