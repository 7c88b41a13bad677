// The C library's ways to wait. Ackboard notices a timed wait that is missing here, and stops skipping.
#include <linux/futex.h>
#include <poll.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/timerfd.h>

#include <algorithm>

#include "try/process/clock/preload/wait.hpp"

namespace ackboard::trial::preload {
namespace {

// `attempt` gets the nanoseconds that are left, and fails with -1 and errno.
template <class Attempt>
auto wait_for(std::int64_t length, Attempt attempt) {
  if (length == 0) return attempt(length);
  const Wait wait(length);
  for (const int error = errno;; errno = error) {
    const auto result = attempt(Wait::left());
    if (result != -1 || errno != EINTR || !Wait::was_woken()) return result;
  }
}

template <class Attempt>
auto wait_milliseconds(int timeout, Attempt attempt) {
  return wait_for(timeout < 0 ? kNoDeadline : timeout * kMillisecond, [&](std::int64_t left) {
    return attempt(left == kNoDeadline ? -1 : static_cast<int>((left + kMillisecond - 1) / kMillisecond));
  });
}

template <class Attempt>
auto wait_timespec(const timespec* timeout, Attempt attempt) {
  if (timeout != nullptr && !is_valid(timeout)) return attempt(timeout);
  return wait_for(timeout == nullptr ? kNoDeadline : nanoseconds_in(*timeout), [&](std::int64_t left) {
    const timespec time = timespec_of(left);
    return attempt(left == kNoDeadline ? timeout : &time);
  });
}

// `attempt` gets the deadline on the real clock. It may return its error, or -1 with errno. C11's timeout has
// the value of EINTR, which costs at most one more attempt.
template <class Attempt>
auto wait_until(clockid_t clock, const timespec* deadline, Attempt attempt) {
  if (!is_valid(deadline) || !is_shifted(clock)) return attempt(deadline);
  const Wait wait(clock, *deadline);
  for (;;) {
    const auto result = attempt(Wait::real_deadline());
    if ((result == -1 ? errno : result) != EINTR || !Wait::was_woken()) return result;
  }
}

// A mask that applies only during a wait must let Ackboard's signal through.
class OpenMask {
 public:
  explicit OpenMask(const sigset_t* given)
      : mask_(given == nullptr ? sigset_t{} : *given), is_set_(given != nullptr) {
    sigdelset(&mask_, kClockSignal);
  }
  [[nodiscard]] const sigset_t* get() const { return is_set_ ? &mask_ : nullptr; }

 private:
  sigset_t mask_;
  bool is_set_;
};

// No function tells the clock of a condition variable, but a date is much larger than an uptime.
clockid_t clock_of(const timespec* deadline) {
  const bool is_date = is_valid(deadline) && nanoseconds_in(*deadline) > real_now(CLOCK_REALTIME) / 2;
  return is_date ? CLOCK_REALTIME : CLOCK_MONOTONIC;
}

// Converts the setting of a timer that stays on real time. Ruby's short timer only repeats an interrupt.
itimerspec real_setting(const itimerspec& given, bool is_absolute, std::int64_t harmless) {
  itimerspec setting = given;
  const std::int64_t value = is_valid(&given.it_value) ? nanoseconds_in(given.it_value) : 0;
  if (value == 0 || value == kNoDeadline) return setting;
  if (shared_clock() != nullptr && (is_absolute || value > harmless)) shared_clock()->has_kernel_timer = true;
  if (is_absolute) {
    const std::int64_t shift = shift_of(clock_of(&given.it_value), shared_offset());
    setting.it_value = timespec_of(std::max<std::int64_t>(value - shift, 1));
  }
  return setting;
}

}  // namespace

long futex_call(const long* arguments) {
  const auto attempt = [&](const timespec* time) {
    return with_errno(
        kernel_call(SYS_futex, arguments[0], arguments[1], arguments[2], time, arguments[4], arguments[5]));
  };
  const auto* const time =
      reinterpret_cast<const timespec*>(arguments[3]);  // NOLINT(performance-no-int-to-ptr)
  const int operation = static_cast<int>(arguments[1]), command = operation & FUTEX_CMD_MASK;
  if (time != nullptr && command == FUTEX_WAIT) return wait_timespec(time, attempt);
  if (time == nullptr || command != FUTEX_WAIT_BITSET) return attempt(time);
  return wait_until((operation & FUTEX_CLOCK_REALTIME) != 0 ? CLOCK_REALTIME : CLOCK_MONOTONIC, time,
                    attempt);
}

REPLACE(int, poll, (pollfd * files, nfds_t count, int timeout)) {
  return wait_milliseconds(timeout, [&](int left) { return NEXT(poll)(files, count, left); });
}

REPLACE(int, ppoll, (pollfd * files, nfds_t count, const timespec* timeout, const sigset_t* mask)) {
  const OpenMask open(mask);
  return wait_timespec(timeout,
                       [&](const timespec* left) { return NEXT(ppoll)(files, count, left, open.get()); });
}

// With _FORTIFY_SOURCE, programs call these two instead.
REPLACE_INTERNAL(int, poll_chk, (pollfd * files, nfds_t count, int timeout, std::size_t)) {
  return replace_poll(files, count, timeout);
}

REPLACE_INTERNAL(int, ppoll_chk,
                 (pollfd * files, nfds_t count, const timespec* timeout, const sigset_t* mask, std::size_t)) {
  return replace_ppoll(files, count, timeout, mask);
}

REPLACE(int, epoll_wait, (int set, epoll_event* events, int count, int timeout)) {
  return wait_milliseconds(timeout, [&](int left) { return NEXT(epoll_wait)(set, events, count, left); });
}

REPLACE(int, epoll_pwait, (int set, epoll_event* events, int count, int timeout, const sigset_t* mask)) {
  const OpenMask open(mask);
  return wait_milliseconds(timeout,
                           [&](int left) { return NEXT(epoll_pwait)(set, events, count, left, open.get()); });
}

REPLACE(int, pselect,
        (int count, fd_set* reads, fd_set* writes, fd_set* errors, const timespec* timeout,
         const sigset_t* mask)) {
  const OpenMask open(mask);
  return wait_timespec(timeout, [&](const timespec* left) {
    return NEXT(pselect)(count, reads, writes, errors, left, open.get());
  });
}

// Linux leaves the remaining time in `timeout`.
REPLACE(int, select, (int count, fd_set* reads, fd_set* writes, fd_set* errors, timeval* timeout)) {
  const timespec length = timeout == nullptr ? timespec{}
                                             : timespec{timeout->tv_sec + timeout->tv_usec / 1'000'000,
                                                        timeout->tv_usec % 1'000'000 * kMicrosecond};
  return wait_timespec(timeout == nullptr ? nullptr : &length, [&](const timespec* left) {
    if (timeout != nullptr) *timeout = {left->tv_sec, (left->tv_nsec + kMicrosecond - 1) / kMicrosecond};
    return NEXT(select)(count, reads, writes, errors, timeout);
  });
}

REPLACE(int, pause, ()) { return replace_poll(nullptr, 0, -1); }

REPLACE(int, nanosleep, (const timespec* length, timespec* rest)) {
  return wait_timespec(length, [&](const timespec* left) { return NEXT(nanosleep)(left, rest); });
}

REPLACE(int, clock_nanosleep, (clockid_t clock, int flags, const timespec* time, timespec* rest)) {
  const auto attempt = [&](const timespec* real) { return NEXT(clock_nanosleep)(clock, flags, real, rest); };
  if ((flags & TIMER_ABSTIME) != 0 || !is_shifted(clock)) return wait_until(clock, time, attempt);
  int error = 0;
  wait_timespec(time, [&](const timespec* left) {
    error = attempt(left);
    if (error == EINTR) errno = EINTR;
    return error == EINTR ? -1 : 0;
  });
  return error;
}

REPLACE(int, usleep, (unsigned microseconds)) {
  const timespec length = timespec_of(microseconds * kMicrosecond);
  return replace_nanosleep(&length, nullptr);
}

REPLACE(unsigned, sleep, (unsigned seconds)) {
  const timespec length{seconds, 0};
  timespec rest{};
  return replace_nanosleep(&length, &rest) == 0 ? 0 : static_cast<unsigned>(rest.tv_sec);
}

REPLACE(int, thrd_sleep, (const timespec* length, timespec* rest)) { return replace_nanosleep(length, rest); }

// A wait for a lock, with a deadline on the given clock or with a parameter for the clock.
#define REPLACE_TIMED(name, clock)                                                                    \
  REPLACE(int, name, (void* lock, const timespec* deadline)) {                                        \
    return wait_until(clock, deadline, [&](const timespec* real) { return NEXT(name)(lock, real); }); \
  }
#define REPLACE_CLOCKED(name)                                                                                \
  REPLACE(int, name, (void* lock, clockid_t clock, const timespec* deadline)) {                              \
    return wait_until(clock, deadline, [&](const timespec* real) { return NEXT(name)(lock, clock, real); }); \
  }
REPLACE_TIMED(sem_timedwait, CLOCK_REALTIME)
REPLACE_TIMED(mtx_timedlock, CLOCK_REALTIME)
REPLACE_TIMED(pthread_mutex_timedlock, CLOCK_REALTIME)
REPLACE_TIMED(pthread_rwlock_timedrdlock, CLOCK_REALTIME)
REPLACE_TIMED(pthread_rwlock_timedwrlock, CLOCK_REALTIME)
REPLACE_CLOCKED(sem_clockwait)
REPLACE_CLOCKED(pthread_mutex_clocklock)
REPLACE_CLOCKED(pthread_rwlock_clockrdlock)
REPLACE_CLOCKED(pthread_rwlock_clockwrlock)

REPLACE(int, pthread_cond_timedwait, (void* condition, void* mutex, const timespec* deadline)) {
  return wait_until(clock_of(deadline), deadline, [&](const timespec* real) {
    return NEXT(pthread_cond_timedwait)(condition, mutex, real);
  });
}

REPLACE(int, pthread_cond_clockwait,
        (void* condition, void* mutex, clockid_t clock, const timespec* deadline)) {
  return wait_until(clock, deadline, [&](const timespec* real) {
    return NEXT(pthread_cond_clockwait)(condition, mutex, clock, real);
  });
}

REPLACE(int, cnd_timedwait, (void* condition, void* mutex, const timespec* deadline)) {
  return wait_until(CLOCK_REALTIME, deadline,
                    [&](const timespec* real) { return NEXT(cnd_timedwait)(condition, mutex, real); });
}

REPLACE(int, setitimer, (int which, const itimerval* timer, itimerval* old)) {
  if (which == ITIMER_REAL) return set_alarm(timer, old);
  return static_cast<int>(with_errno(kernel_call(SYS_setitimer, which, timer, old)));
}

REPLACE(unsigned, alarm, (unsigned seconds)) {
  const itimerval timer{{}, {seconds, 0}};
  itimerval old{};
  set_alarm(&timer, &old);
  return static_cast<unsigned>(old.it_value.tv_sec + (old.it_value.tv_usec > 0 ? 1 : 0));
}

REPLACE(int, timerfd_settime, (int file, int flags, const itimerspec* given, itimerspec* old)) {
  const itimerspec setting = real_setting(*given, (flags & TFD_TIMER_ABSTIME) != 0, 0);
  return static_cast<int>(with_errno(kernel_call(SYS_timerfd_settime, file, flags, &setting, old)));
}

REPLACE(int, timer_settime, (timer_t timer, int flags, const itimerspec* given, itimerspec* old)) {
  const itimerspec setting = real_setting(*given, (flags & TIMER_ABSTIME) != 0, 100 * kMillisecond);
  return NEXT(timer_settime)(timer, flags, &setting, old);
}

}  // namespace ackboard::trial::preload
