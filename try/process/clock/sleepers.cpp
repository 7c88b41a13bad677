// The formats are those of proc(5).
#include "try/process/clock/sleepers.hpp"

#include <dirent.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/syscall.h>
#endif

#include <algorithm>
#include <array>
#include <csignal>
#include <expected>
#include <filesystem>
#include <fstream>
#include <memory>
#include <set>
#include <sstream>

#include "try/core/net/trial_time.hpp"
#include "try/core/require.hpp"
#include "try/process/orphans.hpp"

namespace ackboard::trial {
namespace {

// A runtime could wait through the C library and still read the time past it, which nothing here would show.
// So each process of a consumer must be a runtime that the tests cover, a plain tool, or a parent of others.
constexpr std::array kClockRuntimes{"python", "node", "ruby", "java", "php", "php-fpm", "php-cgi", "nginx"};
constexpr std::array kClockTools{"sh", "dash", "bash", "sleep", "cat", "tee"};

bool is_tested_program(const std::string& name) {
  const std::string stem = name.substr(0, name.find_first_of("0123456789"));
  return std::ranges::count(kClockRuntimes, stem) + std::ranges::count(kClockTools, name) > 0;
}

enum class WaitKind : std::uint8_t { input, timed, poll_with_timeout, other };

WaitKind kind_of_wait([[maybe_unused]] const ThreadCall& call) {
#ifdef __linux__
  const auto timed_if = [](bool has_timeout) { return has_timeout ? WaitKind::timed : WaitKind::input; };
  switch (number_of_call(call)) {
    case SYS_read:
    case SYS_readv:
    case SYS_recvfrom:
    case SYS_recvmsg:
    case SYS_accept:
    case SYS_accept4:
    case SYS_wait4:
    case SYS_waitid:
    case SYS_flock:
    case SYS_rt_sigsuspend:
      return WaitKind::input;
    case SYS_futex:
    case SYS_epoll_pwait2:
      return timed_if(call[4] != 0);
    case SYS_ppoll:
    case SYS_rt_sigtimedwait:
      return timed_if(call[3] != 0);
    case SYS_pselect6:
      return timed_if(call[5] != 0);
#ifdef SYS_epoll_wait
    case SYS_pause:
      return WaitKind::input;
    case SYS_poll:
      return timed_if(static_cast<int>(call[3]) >= 0);
    case SYS_epoll_wait:
#endif
    case SYS_epoll_pwait:
      return static_cast<int>(call[4]) >= 0 ? WaitKind::poll_with_timeout : WaitKind::input;
    case SYS_nanosleep:
    case SYS_clock_nanosleep:
      return WaitKind::timed;
    default:
      break;
  }
#endif
  return WaitKind::other;
}

bool is_restarted_call([[maybe_unused]] const ThreadCall& call) {
#ifdef __linux__
  return number_of_call(call) == SYS_restart_syscall;
#else
  return false;
#endif
}

// Whether the process has a socket other than the nameless Unix ones, which Node uses as pipes.
bool has_network_socket(pid_t process) {
  std::set<std::string> sockets;
  for (const auto& [descriptor, name] : open_files(process)) {
    if (name.starts_with("socket:")) sockets.insert(name);
  }
  std::ifstream table("/proc/" + std::to_string(process) + "/net/unix");
  for (std::string line; !sockets.empty() && std::getline(table, line);) {
    std::istringstream words(line);
    std::array<std::string, 8> columns;  // the last two are the inode and the path
    for (std::string& column : columns) words >> column;
    if (columns[7].empty()) sockets.erase("socket:[" + columns[6] + "]");
  }
  return !sockets.empty();
}

// The helpers of a server that keeps the real time have neither sign. A process can overwrite its variables.
bool was_given_clock(pid_t process, const SharedClock& clock) {
  return std::ranges::any_of(std::array{"/environ", "/maps"}, [&](const char* file) {
    std::ostringstream text;
    text << std::ifstream("/proc/" + std::to_string(process) + file).rdbuf();
    return text.str().find(clock.name()) != std::string::npos;
  });
}

std::string hint_for_go([[maybe_unused]] pid_t process) {
#ifdef __x86_64__
  return getsid(process) == process ? " (a Go program gets it through ptrace, which must be allowed)"
                                    : " (build a Go program first, and start it directly)";
#else
  return " (a Go program gets it only on x86-64)";
#endif
}

void signal_thread([[maybe_unused]] pid_t process, [[maybe_unused]] pid_t thread,
                   [[maybe_unused]] int signal) {
#ifdef __linux__
  syscall(SYS_tgkill, process, thread, signal);
#endif
}

}  // namespace

// A child may have left its parent's group, as each of PostgreSQL's does.
void Sleepers::add_tree(pid_t process, Side side, std::map<pid_t, Process>& found,
                        std::vector<pid_t>& threads) {
  const auto known = processes_.find(process);
  if (!found.emplace(process, known == processes_.end() ? Process{side} : known->second).second) return;
  const std::string tasks = "/proc/" + std::to_string(process) + "/task/";
  const std::unique_ptr<DIR, int (*)(DIR*)> folder(opendir(tasks.c_str()), closedir);
  if (!folder) found.erase(process);
  while (const dirent* const entry = folder ? readdir(folder.get()) : nullptr) {
    const auto thread = static_cast<pid_t>(std::strtol(entry->d_name, nullptr, 10));
    if (thread == 0) continue;
    threads.push_back(thread);
    const auto [place, is_new] = threads_.try_emplace(thread, process, tasks + entry->d_name);
    if (!is_new && !place->second.last_call.empty()) continue;  // it has not run, so its children are known
    std::ifstream children(tasks + entry->d_name + "/children");
    for (pid_t child = 0; children >> child;) {
      found.at(process).has_children = true;
      add_tree(child, side, found, threads);
    }
  }
}

void Sleepers::find_threads() {
  std::map<pid_t, Process> found;
  std::vector<pid_t> threads;
  for (const auto& [id, process] : processes_) add_tree(id, process.side, found, threads);
  if (processes_.empty()) {  // a search of all processes also finds those whose parent has gone
    for (const pid_t group : consumers_) {
      for (const pid_t process : processes_of(group)) add_tree(process, Side::consumers, found, threads);
    }
    for (const auto& [process, keeps_real_time] : clock_.launched())
      add_tree(process, keeps_real_time ? Side::real_time : Side::servers, found, threads);
  }
  // A daemon has left the consumer's session too, but its timers may still bring work.
  for (const pid_t orphan : consumers_.empty() ? std::vector<pid_t>() : adopted_orphans()) {
    if (!found.contains(orphan) && was_given_clock(orphan, clock_))
      add_tree(orphan, Side::consumers, found, threads);
  }
  processes_ = std::move(found);
  std::ranges::sort(threads);
  std::erase_if(threads_, [&](const auto& each) { return !std::ranges::binary_search(threads, each.first); });
}

// Only a thread that has run can have started another one, and then the machine's last ID has changed. A new
// thread gets that ID before /proc lists it, so a search counts only if no thread ran around it.
bool Sleepers::look(bool is_thorough) {
  constexpr std::size_t kStateReach = 48;  // the ID, and the name in parentheses
  // A step of the clock has up to two still looks. A thread that sleeps through two steps will probably keep
  // sleeping.
  constexpr int kLooksOfIdleThread = 4;
  bool is_still = !threads_.empty();
  busy_ = 0;
  offset_when_still_.reset();
  for (auto& [id, thread] : threads_) {
    // A thread that was woken and has no processor yet shows only in its state.
    if (!is_thorough && thread.state == 'S' &&
        (thread.still_looks == kLooksOfIdleThread || thread.statistics.read() == thread.last_statistics))
      continue;
    const std::string status = thread.status.read();
    const std::size_t name_end = status.rfind(')', kStateReach);
    const char state = name_end == status.npos ? 'X' : status.at(name_end + 2);
    if (is_busy_state(state, id)) {
      thread.state = state;
      busy_ = thread.process;
      return false;
    }
    // The numbers grow each time that the thread gets a processor.
    std::string statistics = thread.statistics.read();
    if (std::exchange(thread.state, state) == state && statistics == thread.last_statistics) continue;
    thread.last_statistics = std::move(statistics);
    thread.last_call.clear();
    thread.still_looks = 0;
    if (const auto owner = processes_.find(thread.process); owner != processes_.end())
      owner->second.was_woken = owner->second.was_woken || owner->second.is_bystander;
    if (state != 'T') thread.is_signaled_while_stopped = false;
    is_still = false;
  }
  if (!is_still) {
    const std::string load = load_.read();
    last_id_ = load.substr(load.rfind(' ') + 1);
    if (last_id_ != id_when_still_) find_threads();
  }
  if (is_still && is_thorough) {
    offset_when_still_ = skipped_time;
    id_when_still_ = last_id_;
    for (auto& [id, thread] : threads_)
      thread.still_looks = std::min(thread.still_looks + 1, kLooksOfIdleThread);
  }
  return is_still;
}

// The preload maps the clock's file for writing, and the code for Go only for reading.
void Sleepers::check_process(pid_t id, Process& process) const {
  const std::string folder = "/proc/" + std::to_string(id);
  std::error_code hidden;
  const std::string program = std::filesystem::read_symlink(folder + "/exe", hidden).filename();
  if (!program.empty() && program == process.program) return;
  process.program = program;
  // Each wait looks at all processes anew. The auxiliary vector has addresses that change with each exec.
  thread_local std::map<std::string, bool> on_clock;  // whether each is a Go program
  const std::string image = clock_.name() + folder + program + ProcFile(folder + "/auxv").read();
  bool has_clock = on_clock.contains(image);
  process.is_go = has_clock ? on_clock.at(image) : is_go_file(folder + "/exe");
  std::ifstream maps;
  if (!has_clock) maps.open(folder + "/maps");
  for (std::string line; !has_clock && std::getline(maps, line);)
    has_clock = line.ends_with(clock_.name()) && line.find(process.is_go ? " r--s " : " rw-s ") != line.npos;
  if (has_clock) on_clock[image] = process.is_go;
  const bool is_server = process.side == Side::servers;
  process.obstacle.clear();
  if (is_server && hidden) {
    process.program = "server";  // of another user; it has our environment
  } else if (!has_clock) {
    process.obstacle =
        process_name(id) + " does not read Ackboard's clock" + (process.is_go ? hint_for_go(id) : "");
    if (is_server)
      process.obstacle += ". If AppArmor confines that program, put a copy of it first in your PATH";
  }
  process.is_tested = is_server || process.is_go || is_tested_program(program);
}

// A helper such as a compiler needs no clock if only its pipes can wake it: it has no timer, no child and no
// connection of its own. If its parent wakes it while time is skipped, it may compare the real time with a
// lease.
bool Sleepers::is_bystander(pid_t id, Process& process) {
  if (process.side != Side::consumers || process.has_children || std::ranges::count(consumers_, id) > 0)
    return false;
  if (process.was_woken && !process.obstacle.empty()) return false;
  bool has_run = false;
  for (const auto& [thread_id, thread] : threads_)
    has_run = has_run || (thread.process == id && thread.last_call.empty());
  if (!has_run && process.is_bystander) return true;
  const auto waits_for_input = [&](const auto& each) {
    if (each.second.process != id) return true;
    const ThreadTimers* const timers = timers_of(each.first);
    const auto is_set = [](const SharedTimer& timer) {
      return timer.deadline != 0 && timer.deadline != kNoDeadline;
    };
    if (timers != nullptr && (is_set(timers->wait) || is_set(timers->alarm))) return false;
    const ThreadCall call = call_of_thread(id, each.first);
    const WaitKind kind = kind_of_wait(call);
    return kind == WaitKind::input || (process.is_go && (kind == WaitKind::timed || is_restarted_call(call)));
  };
  return process.is_bystander = std::ranges::all_of(threads_, waits_for_input) && !has_network_socket(id);
}

std::expected<void, std::string> Sleepers::check_follows_clock(pid_t id, Process& process) {
  auto checked = process.check_supported();
  if (checked || is_bystander(id, process)) return {};
  return checked;
}

const ThreadTimers* Sleepers::timers_of(pid_t thread) const {
  const ThreadTimers& timers = clock_.file().timers_of(thread);
  return timers.thread == thread ? &timers : nullptr;
}

// Go's timers end the wait of one thread for the network. Its other timed waits belong to the scheduler.
void Sleepers::add_unpublished_wait(Thread& thread, const Process& process, Waits& waits) const {
  if (thread.last_call.empty()) {
    const std::string text = thread.call.read();
    if (text.empty()) waits.obstacle = "this system hides the threads of " + process_name(thread.process);
    thread.last_call = parse_thread_call(text);
  }
  const WaitKind kind = kind_of_wait(thread.last_call);
  if (kind == WaitKind::input) return;
  if (kind == WaitKind::other) {
    if (!process.is_go || !is_restarted_call(thread.last_call)) waits.blocked = thread.process;
  } else if (!process.is_go) {
    waits.obstacle = "a thread of " + process.program + " waits in a way that Ackboard cannot shorten";
  } else if (kind == WaitKind::poll_with_timeout) {
    const Millis timeout(static_cast<int>(thread.last_call[4]));
    waits.first_deadline = std::min(waits.first_deadline, trial_now() + timeout);
  }
}

std::expected<void, std::string> Sleepers::check_clock_use() {
  find_threads();
  for (auto& [id, process] : processes_) {
    check_process(id, process);
    if (process.program.empty()) continue;
    if (auto checked = check_follows_clock(id, process); !checked) return checked;
  }
  return {};
}

Sleepers::Waits Sleepers::waits() {
  require(offset_when_still_.has_value(), "the waits were read although the threads were not found still");
  require(offset_when_still_ == skipped_time, "the waits were read from a look before the last skip");
  Waits waits;
  if (clock_.file().has_kernel_timer) waits.obstacle = "a process uses timerfd or a POSIX timer";
  pid_t checked = 0;
  for (auto& [id, thread] : threads_) {
    require(thread.state != 'R' && thread.state != 0, "the waits were read while a thread may be running");
    if (thread.state != 'S') {
      if (thread.state == 't') waits.blocked = thread.process;  // a tracer has stopped it
      continue;
    }
    Process& process = processes_.at(thread.process);
    if (process.side == Side::real_time) continue;
    const bool has_run = thread.last_call.empty();  // and so it may have executed another program
    if ((has_run || process.program.empty()) && std::exchange(checked, thread.process) != thread.process)
      check_process(thread.process, process);
    if (const auto follows = check_follows_clock(thread.process, process); !follows)
      waits.obstacle = follows.error();
    const ThreadTimers* const timers = timers_of(id);
    const auto add = [&](const SharedTimer& timer) {
      const Elapsed deadline(timer.deadline);
      if (deadline == Elapsed(0)) return;
      waits.first_deadline = std::min(waits.first_deadline, deadline);
      waits.deadlines.insert(deadline);
    };
    if (timers != nullptr) add(timers->alarm);
    if (process.side == Side::consumers && (timers == nullptr || timers->wait.deadline == 0)) {
      add_unpublished_wait(thread, process, waits);
    } else {
      if (process.side == Side::consumers) add(timers->wait);
      thread.last_call.assign(1, 0);
    }
  }
  return waits;
}

bool Sleepers::wake(Side side, Elapsed until) {
  // Without the preload, the clock's signal would kill a process.
  require(side != Side::real_time, "a process that keeps the real time was to be woken");
  bool has_late_timer = false;
  const auto is_late = [&](const SharedTimer& timer) {
    return timer.deadline != 0 && timer.deadline != kNoDeadline && Elapsed(timer.deadline) <= until &&
           Elapsed(timer.offset) != skipped_time;
  };
  for (auto& [id, thread] : threads_) {
    const ThreadTimers* const timers = timers_of(id);
    if (timers == nullptr || processes_.at(thread.process).side != side || thread.state == 'X' ||
        thread.state == 'Z')
      continue;
    // An alarm stays published after it has gone off.
    const bool is_over = timers->alarm.deadline != 0 && Elapsed(timers->alarm.deadline) <= trial_now();
    if (!is_over && !is_late(timers->wait) && !is_late(timers->alarm)) continue;
    // A frozen process keeps the signal until it continues.
    if (thread.state == 'T' && std::exchange(thread.is_signaled_while_stopped, true)) continue;
    signal_thread(thread.process, id, kClockSignal);
    thread.still_looks = 0;
    has_late_timer = has_late_timer || thread.state != 'T';
  }
  return has_late_timer;
}

// Go uses SIGURG to preempt its own threads, so a program cannot mind another one.
bool Sleepers::wake_go() {
  bool has_go = false;
  for (auto& [id, thread] : threads_) {
    if (!processes_.at(thread.process).is_go || kind_of_wait(thread.last_call) != WaitKind::poll_with_timeout)
      continue;
    signal_thread(thread.process, id, SIGURG);
    thread.still_looks = 0;
    has_go = true;
  }
  return has_go;
}

}  // namespace ackboard::trial
