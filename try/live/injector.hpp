// Records each event at an injection point, and applies the fault that is scheduled there.
#pragma once

#include "try/core/kind.hpp"
#include "try/core/plan/usual_steps.hpp"
#include "try/live/lockstep.hpp"
#include "try/live/long_outage.hpp"
#include "try/live/probe.hpp"
#include "try/live/unnamed_messages.hpp"
#include "try/live/waiter.hpp"

namespace ackboard::trial {

// Whether the job's second copy repeats a step, as it does while it waits for a lock. `before` is an earlier
// value of Job::seen_of_copy.
bool is_copy_in_loop(const History& history, const Job& job,
                     const std::map<MomentKind, std::uint32_t>& before);

class Injector : private TrialContext {
 public:
  Injector(const TrialContext& context, Supervisor& supervisor, Waiter& waiter, EffectProbe& probe)
      : TrialContext(context), supervisor_(supervisor), waiter_(waiter), probe_(probe) {}
  void set_source(Source& source) { source_ = &source; }

  // Returns false if the caller must forward nothing more on this connection. An event without a job passes.
  // `request` describes a provider request, and `detail` extends the line in the trace.
  Task<bool> at(MomentKind point, Job* job, ConnectionPointer connection, const Sight* request = nullptr,
                std::string_view detail = "");
  // One event that covers several jobs, such as a cumulative acknowledgment.
  Task<bool> at_each(MomentKind point, const std::vector<Job*>& jobs, ConnectionPointer connection);

  // The injection point of a published message that names no payment.
  Task<bool> at_unnamed_message(std::string destination, std::string content, ConnectionPointer connection,
                                MomentKind point = MomentKind::unnamed_publish);
  // Counts a request that gets no injection point under "Not tested". `form` must hold no values. A routine
  // request is part of a session or of a library's upkeep.
  void pass_over(const Consumer& consumer, const std::string& form, bool is_routine);

  // Call this for a request or a mail that names no payment. Returns true if it is part of the process's
  // start. `is_usual` tells that payments have such an effect, so that a restart may be recovering one.
  bool is_effect_of_start(Consumer& consumer, const std::string& form, bool is_usual);

  // Whether the job's next requests will fail too. A source does not slow down its retries then.
  [[nodiscard]] bool has_lasting_error(const Job& job) const;
  // The lasting error that stands for a state of the whole server, such as Redis's LOADING, or null.
  [[nodiscard]] const ServiceError* server_state(const Run& run) const;
  void end_errors() { lasting_.clear(); }

  // Call this only after the runs without faults.
  const WarmUpSteps& warm_up_steps() { return warm_up_ ? *warm_up_ : warm_up_.emplace(history); }

  // A paused second copy goes on only after the source has ended the pause of the first one.
  [[nodiscard]] bool pauses_second_copy() const { return yielding_requests_ > 0; }
  [[nodiscard]] Elapsed last_hit_at() const { return last_hit_at_; }
  [[nodiscard]] ConsumerPointer last_hit() const { return last_hit_.lock(); }

  UnnamedMessages unnamed_messages{static_cast<const TrialContext&>(*this)};
  // Receives the trace's line for each event, before any fault is applied.
  std::function<void(StoryLine&, const Connection&)> on_event = [](StoryLine&, const Connection&) {};
  // Runs when the second copy has had its turn, before the first one continues.
  std::function<void()> on_resume = [] {};
  // If this is set, it runs after on_event, while the event is held. The line is the last one of the run.
  std::function<Task<>(Run&, ConnectionPointer)> while_held;

 private:
  bool is_step_of_start(MomentKind point, Consumer& consumer);
  void learn_from_baseline(MomentKind point, const Job& job, const Connection& connection);
  void count_warm_up_steps(Job& job, const Sight& next);
  void note_sender(Job& job, const Connection& connection);
  void trace(Run& run, const Moment& moment, const Connection& connection, const Sight* request,
             std::string_view detail, bool arrives);
  Task<bool> at_in_concurrent_run(MomentKind point, Job& job, ConnectionPointer connection);
  Task<bool> at_in_saturated_run(MomentKind point, Job& job, ConnectionPointer connection);
  Task<> kill_when_one_is_settled(Job& job, ConnectionPointer connection);

  // These are in moves.cpp. The first two return what at() returns.
  Task<bool> apply_next_fault(Job& job, ConnectionPointer connection);
  Task<bool> make(Move move, TrialFault fault, Job& job, ConnectionPointer connection);
  Task<> kill_child(Run& run, ConnectionPointer connection);
  void announce(Run& run, std::string_view text);
  void fail(const TrialFault& fault, Job& job, Connection& connection);
  void let_error_last(const FaultKind& kind, const Job& job, const ServiceError& error, const Moment& moment);
  const ServiceError* spread_error(const Moment& moment, const Job& job);
  Task<> send_rival(TrialFault fault, Job& job, ConsumerPointer paused);
  Task<> until_rival_rests(Job& job, ConsumerPointer paused, ConsumerPointer receiver);
  Task<> race(Job& job, ConsumerPointer paused);
  [[nodiscard]] bool takes_over_in_race(const Job& job, const Consumer& consumer) const;
  Task<> yield_to_paused(Job& job);
  [[nodiscard]] bool waits_for_first_copy(MomentKind point, const Job& job, const Consumer& consumer) const;
  Task<> yield_to_first_copy(Run& run);
  Task<> terminate(ConsumerPointer consumer);
  Task<> stall(Run& run, ConnectionPointer connection);
  Task<> duplicate(TrialFault fault, Job& job, ConsumerPointer consumer);

  const SourceKind& kind_ = source_of(options);
  const bool hides_deliveries_ = source_has(options, SourceProperty::hides_deliveries);
  Supervisor& supervisor_;
  Waiter& waiter_;
  EffectProbe& probe_;
  LongOutage outage_{*this, waiter_};
  Lockstep lockstep_{*this, waiter_};
  std::optional<WarmUpSteps> warm_up_;
  Source* source_ = nullptr;
  std::weak_ptr<Consumer> last_hit_;
  Elapsed last_hit_at_{0};
  Elapsed database_free_at_{0};  // in a saturated run
  bool is_database_stalled_ = false;
  bool is_race_over_ = false;
  int yielding_requests_ = 0;
  std::size_t mentions_at_delivery_ = 0;
  std::map<std::string, std::uint32_t> effects_of_start_;  // how many of each form a start has without faults
  struct LastingError {
    const ServiceError* error = nullptr;
    Spread spread{};
    Sight request;  // the first one
    std::uint32_t delivery = 0;
    Elapsed end{0};
    std::uint32_t first_request = 0;  // its number among the events at the point
    std::uint32_t exits = 0;
  };
  std::map<JobId, LastingError> lasting_;
};

}  // namespace ackboard::trial
