// Skips idle time. It is the only code that advances the trial's clock, and it does so only while a wait asks
// for that and every process of the trial is idle.
//
// Loop::now() stays on real time, and so do the steps of a delivery that the fault-free runs measure.
#pragma once

#include <expected>

#include "try/live/supervisor.hpp"
#include "try/process/clock/shared_clock.hpp"

namespace ackboard::trial {

class Sleepers;

// Fails if a trial with these options cannot skip time.
std::expected<void, std::string> check_time_skipping(const TrialOptions& options);
// Whether the trial has a server or a scheduled job. Without the clock, such a trial cannot rule out a lease.
bool relies_on_clock(const TrialOptions& options);

// The timer of a scheduler inside the consumer, as one process has shown it. Times are on the trial's clock.
struct OwnTimer {
  Elapsed launched_at{0}, ticked_at{0};

  friend bool operator==(const OwnTimer&, const OwnTimer&) = default;
};

class Skipper : private TrialContext {
 public:
  Skipper(const TrialContext& context, Supervisor& supervisor);

  // Keeps the clock from skipping while a request of the consumer is paused.
  class Hold {
   public:
    explicit Hold(Skipper& skipper, int count = 1) : skipper_(skipper), count_(count) {
      skipper_.holds_ += count_;
    }
    ~Hold() { skipper_.holds_ -= count_; }
    Hold(const Hold&) = delete;
    Hold& operator=(const Hold&) = delete;

   private:
    Skipper& skipper_;
    int count_;
  };
  // For a fault that is meant to outlast a lease: the result cancels the hold of its paused request.
  [[nodiscard]] Hold release_paused_request() { return Hold(*this, holds_ > 0 ? -1 : 0); }

  // False once an obstacle is known. If that shows only after a skip, the trial ends, to begin again.
  bool is_on();
  void use_real_time(const std::string& reason);
  // For a consumer that will have exited when time is skipped.
  void check_clock_of(const Consumer& consumer);
  // Empty if time is skipped, or if the user has asked for real time.
  [[nodiscard]] const std::string& obstacle() const { return obstacle_; }
  [[nodiscard]] bool must_restart() const { return must_restart_; }
  [[nodiscard]] Millis horizon() const;
  // The real time since then, or since the clock's last step if that is later.
  [[nodiscard]] Millis unskipped_since(Elapsed time) const {
    return loop.since(std::max(time, last_step_at_));
  }

  // Takes about `pause` of real time, or less if the run has an event or `most` has passed on the trial's
  // clock.
  Task<> pass(Run& run, Millis pause, Elapsed most);
  // Takes one step, which ends no wait of a consumer. To a paused process, that is like a freeze of its
  // machine.
  Task<> pass_while_frozen(Run& run, Millis time);
  // Tells a user whose options keep the trial in real time why a wait has taken so long.
  void explain_wait(Millis real_time);

  // Runs after each step, before the consumer's timers. A source then sends what has become due.
  std::function<void()> on_step;
  bool has_verdict = false;    // a failure is confirmed, so later runs need not wait until the horizon
  Millis longest_recovery{0};  // on the trial's clock
  // The trial begins again when either of these changes.
  bool may_have_own_timer = true;
  std::optional<OwnTimer> own_timer;
  std::optional<Elapsed> end_of_longest_sleep;  // of a consumer with its own timer, on the trial's clock

 private:
  [[nodiscard]] bool is_between_scheduled_runs() const;
  [[nodiscard]] bool is_held(const Run& run) const;
  Task<bool> until_still(Sleepers& sleepers, const std::function<bool()>& must_stop);
  bool awaits_stateless_server(const std::vector<pid_t>& groups);
  void note_failed_skip(Run& run, Elapsed time);
  Elapsed step_between_ticks(const std::set<Elapsed>& deadlines, Elapsed usual);
  void advance(Run& run, Elapsed step);
  Task<> wake_all(Sleepers& sleepers, bool spares_consumers = false);

  Supervisor& supervisor_;
  SharedClock* clock_ = SharedClock::current();
  std::string obstacle_ = options.why_real_time;
  // An endpoint without a server or a worker has no heartbeat to keep and no queue to poll.
  bool is_alone_ = !relies_on_clock(options) && source_has(options, SourceProperty::responds_to_sender) &&
                   !source_has(options, SourceProperty::hands_to_worker);
  bool must_restart_ = false, is_skipping_ = false;
  pid_t busy_process_ = 0;        // the last one that kept the clock from a step
  Elapsed time_without_step_{0};  // the real time in pass() since the last step or event
  int holds_ = 0;
  Elapsed last_step_at_{0}, longest_sleep_{0};
  Millis horizon_ = Timeouts::kHorizon;
  Millis period_{0};                                  // --every
  std::set<Elapsed> last_deadlines_;                  // of the consumer, before the last step
  std::pair<std::size_t, std::size_t> last_event_{};  // a run and its progress
  Elapsed last_event_at_{0};                          // on the trial's clock
};

// A wait for work that a timer of the consumer or its queue may still bring back.
class Patience {
 public:
  Patience(const TrialContext& context, Skipper& skipper, Run& run, bool may_skip, TimeSink reason)
      : context_(context), skipper_(skipper), run_(run), may_skip_(may_skip), reason_(reason) {}

  void restart();
  // A further fault can start a new lease, so the horizon counts from the last one.
  void restart_after_fault();
  // Call this when the work has come.
  void learn_recovery() const;
  [[nodiscard]] Millis elapsed() const {
    return std::chrono::floor<Millis>(context_.loop.now_with_skips() - start_);
  }
  [[nodiscard]] bool skips() const { return may_skip_ && skipper_.is_on(); }

  // One step of the wait. It skips no further than to `limit` after the start.
  Task<> step(Millis pause, Millis limit);
  // How long to wait on the trial's clock. `usual` is the limit in real time.
  [[nodiscard]] Millis limit(Millis usual) const;
  // Whether `limit` has passed on the trial's clock, or `usual` in real time without a skip.
  [[nodiscard]] bool has_passed(Millis limit, Millis usual) const;
  [[nodiscard]] bool is_over(Millis usual) const { return has_passed(limit(usual), usual); }
  [[nodiscard]] bool has_reached_horizon() const { return skips() && elapsed() >= skipper_.horizon(); }

 private:
  TrialContext context_;
  Skipper& skipper_;
  Run& run_;
  bool may_skip_;
  TimeSink reason_;
  Elapsed start_ = context_.loop.now_with_skips(), real_start_ = context_.loop.now();
  std::size_t hits_at_start_ = run_.hits;
};

}  // namespace ackboard::trial
