// A wait of one thread. It publishes its deadline in the clock's file, so that Ackboard knows how far it may
// skip. After a skip, Ackboard sends kClockSignal, and the wait goes on with the time that is left.
#pragma once

#include <sys/time.h>

#include <csignal>

#include "try/process/clock/preload/preload.hpp"

namespace ackboard::trial::preload {

// The thread keeps this by value, because a signal handler may leave a wait with longjmp().
struct WaitState {
  std::int64_t deadline;  // on the trial's monotonic clock; 0 outside a wait
  bool is_absolute;
  clockid_t clock;     // of an absolute deadline
  std::int64_t given;  // that deadline, as the caller computed it
  timespec real;       // the same on the real clock
  bool was_woken;
};

class Wait {
 public:
  explicit Wait(std::int64_t length);  // kNoDeadline for a wait without a timeout
  Wait(clockid_t clock, const timespec& deadline);
  ~Wait();
  Wait(const Wait&) = delete;
  Wait& operator=(const Wait&) = delete;

  // Call one of these before each attempt. The signal's handler updates the second one's result in place,
  // because glibc resumes a condition wait by itself, with the same pointer.
  static std::int64_t left();
  static const timespec* real_deadline();
  // Whether only Ackboard's signal has interrupted the attempt.
  static bool was_woken();

 private:
  WaitState outer_;  // a signal handler can wait inside a wait
};

// Sets ITIMER_REAL on the trial's clock, and returns what setitimer() returns.
int set_alarm(const itimerval* timer, itimerval* old);

}  // namespace ackboard::trial::preload
