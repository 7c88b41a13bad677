// The threads of a trial's consumers and servers: whether all of them wait, and until when.
#pragma once

#include <expected>
#include <map>
#include <optional>
#include <set>

#include "try/process/clock/shared_clock.hpp"
#include "try/process/proc_file.hpp"
#include "try/process/thread_call.hpp"

namespace ackboard::trial {

class Sleepers {
 public:
  enum class Side : std::uint8_t { servers, consumers, real_time };

  // Every process that the clock has launched is a server, unless it leads one of these groups.
  Sleepers(SharedClock& clock, std::vector<pid_t> consumers)
      : clock_(clock), consumers_(std::move(consumers)) {}

  // Returns true if no thread has run since the last call. One look alone could miss a thread that wakes
  // another.
  bool are_still() { return look(true); }
  // A cheaper first look, for the next call of are_still() to compare with. It covers only the threads that
  // have run lately, and returns false if one of them runs.
  bool glance() {
    look(false);
    return busy_ == 0;
  }
  // A process that the last look found at work, or 0.
  [[nodiscard]] pid_t busy() const { return busy_; }

  // What the threads wait for. Call this right after are_still() has returned true.
  struct Waits {
    Elapsed first_deadline = Elapsed::max();  // on the trial's clock; a server's housekeeping does not count
    std::set<Elapsed> deadlines;              // all those that the threads have published
    pid_t blocked = 0;     // a process with a thread that waits for something else than time or input
    std::string obstacle;  // why time cannot be skipped for this consumer
  };
  Waits waits();
  // Fails if a consumer cannot be trusted to read the clock. Its threads need not be still.
  std::expected<void, std::string> check_clock_use();

  // Signals the threads whose timers are late because of a skip, and are due by `until`. Returns whether
  // there was one. A timer stays late until its thread has run.
  bool wake(Side side, Elapsed until);
  // A Go program publishes no deadline, so it must look at its timers after each skip.
  bool wake_go();

 private:
  struct Process {
    Side side = Side::servers;
    std::string program{}, obstacle{};
    bool is_go = false, is_tested = false, has_children = false, is_bystander = false;
    bool was_woken = false;  // it has run since it was taken for a bystander

    [[nodiscard]] std::expected<void, std::string> check_supported() const {
      if (!obstacle.empty()) return std::unexpected(obstacle);
      if (is_tested || has_children) return {};
      return std::unexpected(program + " is none of Python, Node, Ruby, PHP, Go and Java");
    }
  };
  struct Thread {
    Thread(pid_t owner, const std::string& folder)
        : process(owner),
          status(folder + "/stat"),
          statistics(folder + "/schedstat"),
          call(folder + "/syscall") {}

    pid_t process;
    ProcFile status, statistics, call;
    char state = 0;
    std::string last_statistics;
    ThreadCall last_call;  // empty if the thread has run since
    int still_looks = 0;   // the calls of are_still() that have returned true since it ran or was signaled
    bool is_signaled_while_stopped = false;
  };

  bool look(bool is_thorough);
  void find_threads();
  void add_tree(pid_t process, Side side, std::map<pid_t, Process>& found, std::vector<pid_t>& threads);
  void check_process(pid_t id, Process& process) const;
  bool is_bystander(pid_t id, Process& process);
  std::expected<void, std::string> check_follows_clock(pid_t id, Process& process);
  [[nodiscard]] const ThreadTimers* timers_of(pid_t thread) const;
  void add_unpublished_wait(Thread& thread, const Process& process, Waits& waits) const;

  SharedClock& clock_;
  std::vector<pid_t> consumers_;
  ProcFile load_{"/proc/loadavg"};
  pid_t busy_ = 0;
  std::optional<Elapsed>
      offset_when_still_;  // the skipped time, if the last look was thorough and found no change
  std::string last_id_, id_when_still_;  // of any thread on this machine
  std::map<pid_t, Process> processes_;
  std::map<pid_t, Thread> threads_;
};

}  // namespace ackboard::trial
