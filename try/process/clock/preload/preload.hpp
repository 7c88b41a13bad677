// The library that LD_PRELOAD puts into every process of a trial, so that it reads the trial's clock.
//
// It names no symbol version, so that one build loads beside any glibc. Each replacement has a name of
// our own and is exported under the C library's name, which keeps it apart from the declarations in the
// headers.
#pragma once

#include <dlfcn.h>
#include <sys/syscall.h>

#include <cerrno>
#include <ctime>

#include "try/process/clock/clock_file.hpp"

#pragma weak dlsym
#pragma weak dlvsym

// Defines the C function `name`.
#define REPLACE(result, name, parameters)                                     \
  [[gnu::visibility("default")]] result replace_##name parameters asm(#name); \
  result replace_##name parameters

// Defines the C function `__name`.
#define REPLACE_INTERNAL(result, name, parameters)                                 \
  [[gnu::visibility("default")]] result replace_##name parameters asm("__" #name); \
  result replace_##name parameters

// The function that `name` would be without this library.
#define NEXT(name)                                             \
  ([] {                                                        \
    static void* found = nullptr;                              \
    if (found == nullptr) found = next_function(#name);        \
    return reinterpret_cast<decltype(&replace_##name)>(found); \
  }())

namespace ackboard::trial::preload {

inline constexpr std::int64_t kSecond = 1'000'000'000, kMillisecond = 1'000'000, kMicrosecond = 1'000;

template <class T>
long as_word(T value) {
  if constexpr (std::is_pointer_v<T>) {
    return reinterpret_cast<long>(value);
  } else {
    return static_cast<long>(value);
  }
}

// Returns a negative errno on failure. Allocators read the clock, so that must not need dlsym().
template <class... Arguments>
long kernel_call(long number, Arguments... arguments) {
  const long words[6]{as_word(arguments)...};
#ifdef __x86_64__
  register long fourth asm("r10") = words[3];
  register long fifth asm("r8") = words[4];
  register long sixth asm("r9") = words[5];
  asm volatile("syscall"
               : "+a"(number)
               : "D"(words[0]), "S"(words[1]), "d"(words[2]), "r"(fourth), "r"(fifth), "r"(sixth)
               : "rcx", "r11", "memory");
  return number;
#else
  register long call asm("x8") = number;
  register long first asm("x0") = words[0];
  register long second asm("x1") = words[1];
  register long third asm("x2") = words[2];
  register long fourth asm("x3") = words[3];
  register long fifth asm("x4") = words[4];
  register long sixth asm("x5") = words[5];
  asm volatile("svc 0"
               : "+r"(first)
               : "r"(call), "r"(second), "r"(third), "r"(fourth), "r"(fifth), "r"(sixth)
               : "memory");
  return first;
#endif
}

inline bool is_kernel_error(long result) { return result < 0 && result > -4096; }

// Converts a result of kernel_call() to the C library's convention.
inline long with_errno(long result) {
  if (!is_kernel_error(result)) return result;
  errno = static_cast<int>(-result);
  return -1;
}

void* next_function(const char* name);

ClockFile* shared_clock();  // null if this process only has a shifted date
const char* clock_path();
bool is_shifted(clockid_t clock);
// What this process adds to the real clock, given the shared offset.
std::int64_t shift_of(clockid_t clock, std::int64_t offset);
std::int64_t shared_offset();
std::int64_t real_now(clockid_t clock);
inline std::int64_t monotonic_now() { return real_now(CLOCK_MONOTONIC) + shared_offset(); }

// A time after the year 2242 becomes kNoDeadline, so that sums of the others cannot overflow.
inline std::int64_t nanoseconds_in(const timespec& time) {
  constexpr std::int64_t kLatest = std::int64_t{1} << 33U;
  return time.tv_sec >= kLatest ? kNoDeadline : time.tv_sec * kSecond + time.tv_nsec;
}
inline timespec timespec_of(std::int64_t time) { return {time / kSecond, time % kSecond}; }
inline bool is_valid(const timespec* time) {
  return time != nullptr && time->tv_sec >= 0 && time->tv_nsec >= 0 && time->tv_nsec < kSecond;
}

// These serve syscall(), through which Rust, C++ and libuv reach the kernel. They return what it returns.
long read_clock(clockid_t clock, timespec* time);
long read_file_status(const long* arguments);
long futex_call(const long* arguments);

}  // namespace ackboard::trial::preload
