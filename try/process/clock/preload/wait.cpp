#include "try/process/clock/preload/wait.hpp"

#include <ucontext.h>

#include <algorithm>

namespace ackboard::trial::preload {
namespace {

// This model needs no allocation, so a signal handler can use it.
[[gnu::tls_model("initial-exec")]] thread_local WaitState current;
[[gnu::tls_model("initial-exec")]] thread_local bool has_alarm;

constexpr std::uint64_t kSignalBit = std::uint64_t{1} << (kClockSignal - 1U);

ThreadTimers& own_timers() {
  const auto thread = static_cast<std::int32_t>(kernel_call(SYS_gettid));
  ThreadTimers& timers = shared_clock()->timers_of(thread);
  timers.thread = thread;
  return timers;
}

// Returns the offset. If Ackboard advances the clock meanwhile, it finds the older one and sends its signal.
std::int64_t publish_wait() {
  if (shared_clock() == nullptr) return 0;
  SharedTimer& wait = own_timers().wait;
  wait.deadline = current.deadline;
  return wait.offset = shared_offset();
}

void update_real_deadline() {
  const std::int64_t shift = shift_of(current.clock, publish_wait());
  if (current.given != kNoDeadline)
    current.real = timespec_of(std::max<std::int64_t>(current.given - shift, 1));
}

std::int64_t length_of(const timeval& time) {
  return nanoseconds_in(timespec{time.tv_sec, time.tv_usec * kMicrosecond});
}

void publish_alarm(std::int64_t left) {
  SharedTimer& alarm = own_timers().alarm;
  has_alarm = left > 0 && left != kNoDeadline;
  alarm.offset = shared_offset();
  alarm.deadline = has_alarm ? monotonic_now() + left : 0;
}

// The kernel gives an alarm to the main thread unless that blocks it. Our handler blocks every signal, so the
// program's own mask must decide.
void raise_alarm(const sigset_t& blocked) {
  const long process = kernel_call(SYS_getpid);
  if (kernel_call(SYS_gettid) == process && sigismember(&blocked, SIGALRM) == 0) {
    kernel_call(SYS_tgkill, process, process, SIGALRM);
  } else {
    kernel_call(SYS_kill, process, SIGALRM);
  }
}

// Takes the skipped time off the kernel's timer.
void update_alarm(const sigset_t& blocked) {
  itimerval timer{};
  if (has_alarm) kernel_call(SYS_getitimer, ITIMER_REAL, &timer);
  if (length_of(timer.it_value) == 0) return publish_alarm(0);
  const std::int64_t left = length_of(timer.it_value) - (shared_offset() - own_timers().alarm.offset);
  const bool is_due = left < kMicrosecond;
  timer.it_value = is_due ? timer.it_interval : timeval{left / kSecond, left % kSecond / kMicrosecond};
  kernel_call(SYS_setitimer, ITIMER_REAL, &timer);
  publish_alarm(length_of(timer.it_value));
  if (is_due) raise_alarm(blocked);
}

// The program must still see the EINTR of a signal of its own. If that came first, the context is the start
// of its handler, and otherwise it is pending.
void handle_signal(int /*signal*/, siginfo_t* /*info*/, void* context) {
  update_alarm(static_cast<ucontext_t*>(context)->uc_sigmask);
  if (current.deadline == 0) publish_wait();  // the slot may be left from a thread that was killed
  if (current.is_absolute) update_real_deadline();
  const mcontext_t& registers = static_cast<ucontext_t*>(context)->uc_mcontext;
#ifdef __x86_64__
  const bool is_interrupted = registers.gregs[REG_RAX] == -EINTR;
#else
  const bool is_interrupted = static_cast<long>(registers.regs[0]) == -EINTR;
#endif
  std::uint64_t pending = 0;
  kernel_call(SYS_rt_sigpending, &pending, sizeof pending);
  current.was_woken = is_interrupted && (pending & ~kSignalBit) == 0;
}

// Programs reset and block all signals, so each wait repeats this.
void listen_for_signal() {
  if (shared_clock() == nullptr) return;
  struct sigaction action {};
  action.sa_sigaction = handle_signal;
  action.sa_flags = SA_SIGINFO | SA_RESTART | SA_ONSTACK;
  sigfillset(&action.sa_mask);
  sigaction(kClockSignal, &action, nullptr);
  kernel_call(SYS_rt_sigprocmask, SIG_UNBLOCK, &kSignalBit, 0, sizeof kSignalBit);
}

[[gnu::constructor]] void listen_from_start() { listen_for_signal(); }

}  // namespace

Wait::Wait(std::int64_t length) : outer_(current) {
  listen_for_signal();
  current = {length == kNoDeadline ? kNoDeadline : monotonic_now() + length, false, 0, 0, {}, false};
}

Wait::Wait(clockid_t clock, const timespec& deadline) : outer_(current) {
  listen_for_signal();
  const std::int64_t given = nanoseconds_in(deadline);
  const std::int64_t to_monotonic = real_now(CLOCK_MONOTONIC) - real_now(clock) - shift_of(clock, 0);
  const std::int64_t due =
      given == kNoDeadline ? kNoDeadline : std::max<std::int64_t>(given + to_monotonic, 1);
  current = {due, true, clock, given, deadline, false};
}

Wait::~Wait() {
  current = outer_;
  if (shared_clock() != nullptr) own_timers().wait.deadline = current.deadline;
}

std::int64_t Wait::left() {
  current.was_woken = false;
  const std::int64_t offset = publish_wait();
  if (current.deadline == kNoDeadline) return kNoDeadline;
  return std::max<std::int64_t>(current.deadline - real_now(CLOCK_MONOTONIC) - offset, 0);
}

const timespec* Wait::real_deadline() {
  current.was_woken = false;
  update_real_deadline();
  return &current.real;
}

bool Wait::was_woken() { return current.was_woken; }

int set_alarm(const itimerval* timer, itimerval* old) {
  const long result = kernel_call(SYS_setitimer, ITIMER_REAL, timer, old);
  if (result == 0 && shared_clock() != nullptr) {
    listen_for_signal();
    publish_alarm(timer == nullptr ? 0 : length_of(timer->it_value));
  }
  return static_cast<int>(with_errno(result));
}

}  // namespace ackboard::trial::preload
