// Reading the time: the clocks, and the times of files.
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <unistd.h>

#include <algorithm>
#include <cstdarg>
#include <cstdlib>

#include "try/process/clock/preload/preload.hpp"

namespace ackboard::trial::preload {
namespace {

std::atomic<bool> is_attached;
ClockFile* clock_file;
char path_of_clock[4096];
std::int64_t date_shift;

// The constructors of other libraries can read the clock before this one runs.
[[gnu::constructor]] void attach() {
  if (is_attached || environ == nullptr) return;
  if (const char* const ahead = std::getenv(kClockAheadVariable)) {
    for (const char digit : std::string_view(ahead)) date_shift = 10 * date_shift + (digit - '0') * kSecond;
  }
  const char* const path = std::getenv(kClockVariable);
  const long file = path == nullptr ? -1 : kernel_call(SYS_openat, AT_FDCWD, path, O_RDWR | O_CLOEXEC);
  if (file >= 0) {
    // A server may overwrite its environment with its title.
    const std::string_view text = path;
    std::copy_n(text.begin(), std::min(text.size(), sizeof path_of_clock - 1), path_of_clock);
    const long address =
        kernel_call(SYS_mmap, 0, sizeof(ClockFile), PROT_READ | PROT_WRITE, MAP_SHARED, file);
    kernel_call(SYS_close, file);
    if (!is_kernel_error(address))
      clock_file = reinterpret_cast<ClockFile*>(address);  // NOLINT(performance-no-int-to-ptr)
  }
  is_attached = true;
}

bool is_date(clockid_t clock) {
  return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_REALTIME_ALARM ||
         clock == CLOCK_TAI;
}

// The kernel stamps a file with the real time. A later time can only have been set by a program, which read
// the trial's clock for it.
template <class Time>
void convert_file_time(Time& time) {
  const ClockFile* const clock = shared_clock();
  if (clock == nullptr || clock->step_count == 0 || time.tv_sec < 0) return;
  const std::int64_t real = nanoseconds_in({time.tv_sec, time.tv_nsec});
  const ClockStep* const later =
      std::upper_bound(clock->steps, clock->steps + clock->step_count, real,
                       [](std::int64_t moment, const ClockStep& step) { return moment < step.real_time; });
  if (later == clock->steps || real > real_now(CLOCK_REALTIME)) return;
  const timespec shifted = timespec_of(real + later[-1].offset);
  time.tv_sec = shifted.tv_sec;
  time.tv_nsec = static_cast<decltype(time.tv_nsec)>(shifted.tv_nsec);
}

int with_file_times(long result, struct stat* status) {
  if (result == 0) {
    for (timespec* const time : {&status->st_atim, &status->st_mtim, &status->st_ctim})
      convert_file_time(*time);
  }
  return static_cast<int>(with_errno(result));
}

int status_at(int folder, const char* path, struct stat* status, int flags) {
  return with_file_times(kernel_call(SYS_newfstatat, folder, path, status, flags), status);
}

int status_of(int file, struct stat* status) {
  return with_file_times(kernel_call(SYS_fstat, file, status), status);
}

}  // namespace

// Before glibc 2.36, dlsym() finds the oldest version of a function.
void* next_function(const char* name) {
  const bool has_versions = std::string_view(name) == "pthread_cond_timedwait" && dlvsym != nullptr;
  void* const newer = has_versions ? dlvsym(RTLD_NEXT, name, "GLIBC_2.3.2") : nullptr;
  return newer != nullptr || dlsym == nullptr ? newer : dlsym(RTLD_NEXT, name);
}

ClockFile* shared_clock() {
  attach();
  return clock_file;
}

const char* clock_path() { return path_of_clock; }

bool is_shifted(clockid_t clock) {
  return clock >= 0 && clock != CLOCK_PROCESS_CPUTIME_ID && clock != CLOCK_THREAD_CPUTIME_ID;
}

std::int64_t shift_of(clockid_t clock, std::int64_t offset) {
  return is_shifted(clock) ? offset + (is_date(clock) ? date_shift : 0) : 0;
}

std::int64_t shared_offset() { return shared_clock() == nullptr ? 0 : clock_file->offset.load(); }

std::int64_t real_now(clockid_t clock) {
  timespec time{};
  kernel_call(SYS_clock_gettime, clock, &time);
  return nanoseconds_in(time);
}

long read_clock(clockid_t clock, timespec* time) {
  const long result = kernel_call(SYS_clock_gettime, clock, time);
  if (result == 0) *time = timespec_of(nanoseconds_in(*time) + shift_of(clock, shared_offset()));
  return with_errno(result);
}

long read_file_status(const long* arguments) {
  const long result =
      kernel_call(SYS_statx, arguments[0], arguments[1], arguments[2], arguments[3], arguments[4]);
  auto* const status = reinterpret_cast<struct statx*>(arguments[4]);  // NOLINT(performance-no-int-to-ptr)
  if (result == 0) {
    for (auto* const time : {&status->stx_atime, &status->stx_btime, &status->stx_ctime, &status->stx_mtime})
      convert_file_time(*time);
  }
  return with_errno(result);
}

REPLACE(int, clock_gettime, (clockid_t clock, timespec* time)) {
  return static_cast<int>(read_clock(clock, time));
}

REPLACE(int, timespec_get, (timespec * time, int base)) {
  return base == TIME_UTC && read_clock(CLOCK_REALTIME, time) == 0 ? base : 0;
}

REPLACE(int, gettimeofday, (timeval * time, void* zone)) {
  timespec now{};
  read_clock(CLOCK_REALTIME, &now);
  if (time != nullptr) *time = {now.tv_sec, now.tv_nsec / kMicrosecond};
  return zone == nullptr ? 0 : static_cast<int>(with_errno(kernel_call(SYS_gettimeofday, 0, zone)));
}

REPLACE(time_t, time, (time_t * copy)) {
  timespec now{};
  read_clock(CLOCK_REALTIME, &now);
  if (copy != nullptr) *copy = now.tv_sec;
  return now.tv_sec;
}

// Programs that were built before glibc 2.33 call the forms with a version number.
#define REPLACE_STATUS(suffix)                                                                     \
  REPLACE(int, stat##suffix, (const char* path, struct stat* status)) {                            \
    return status_at(AT_FDCWD, path, status, 0);                                                   \
  }                                                                                                \
  REPLACE(int, lstat##suffix, (const char* path, struct stat* status)) {                           \
    return status_at(AT_FDCWD, path, status, AT_SYMLINK_NOFOLLOW);                                 \
  }                                                                                                \
  REPLACE(int, fstat##suffix, (int file, struct stat* status)) { return status_of(file, status); } \
  REPLACE(int, fstatat##suffix, (int folder, const char* path, struct stat* status, int flags)) {  \
    return status_at(folder, path, status, flags);                                                 \
  }                                                                                                \
  REPLACE_INTERNAL(int, xstat##suffix, (int, const char* path, struct stat* status)) {             \
    return status_at(AT_FDCWD, path, status, 0);                                                   \
  }                                                                                                \
  REPLACE_INTERNAL(int, lxstat##suffix, (int, const char* path, struct stat* status)) {            \
    return status_at(AT_FDCWD, path, status, AT_SYMLINK_NOFOLLOW);                                 \
  }                                                                                                \
  REPLACE_INTERNAL(int, fxstat##suffix, (int, int file, struct stat* status)) {                    \
    return status_of(file, status);                                                                \
  }                                                                                                \
  REPLACE_INTERNAL(int, fxstatat##suffix,                                                          \
                   (int, int folder, const char* path, struct stat* status, int flags)) {          \
    return status_at(folder, path, status, flags);                                                 \
  }
REPLACE_STATUS()
REPLACE_STATUS(64)

REPLACE(int, statx, (int folder, const char* path, int flags, unsigned mask, struct statx* status)) {
  const long arguments[]{folder, as_word(path), flags, mask, as_word(status)};
  return static_cast<int>(read_file_status(arguments));
}

REPLACE(long, syscall, (long number, ...)) {
  std::va_list list;
  va_start(list, number);
  long words[6];
  for (long& word : words) word = va_arg(list, long);
  va_end(list);
  if (number == SYS_futex) return futex_call(words);
  if (number == SYS_statx) return read_file_status(words);
  if (number == SYS_clock_gettime)  // NOLINTNEXTLINE(performance-no-int-to-ptr)
    return read_clock(static_cast<clockid_t>(words[0]), reinterpret_cast<timespec*>(words[1]));
  return with_errno(kernel_call(number, words[0], words[1], words[2], words[3], words[4], words[5]));
}

}  // namespace ackboard::trial::preload
