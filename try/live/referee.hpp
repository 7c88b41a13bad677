// Decides that a run is over, and records why in Run::end. A source makes a referee for each wait, and tells
// it what the queue still holds.
#pragma once

#include "try/live/source.hpp"

namespace ackboard::trial {

// The messages that a source is waiting for.
struct Backlog {
  std::string trouble;      // the sentence for the result, unless the consumer has failed in another way
  Millis patience;          // the longest real time without progress
  bool is_endless = false;  // see Referee::is_endless()
  bool is_retry = false;    // the consumer or its queue may rightly keep them until a retry is due
};

class Referee : private SourceContext {
 public:
  Referee(const SourceContext& context, Run& run) : SourceContext(context), run_(run) {}

  [[nodiscard]] bool goes_on() const { return loop.is_ok() && !run_.is_stuck; }
  // Starts the consumer. Stops the run and returns null unless the consumer asks for messages in time.
  // `other_queue` gets a name if it asks elsewhere, which shortens the wait.
  Task<ConsumerPointer> until_subscribed(const std::string* other_queue = nullptr);
  // The time on the trial's clock since `progress` last changed. It restarts while a fault holds up the run,
  // and while `subscriber` is starting.
  Millis silence(std::size_t progress, const ConsumerPointer& subscriber = nullptr);
  // Whether a message has had more than `most` deliveries, and no lease explains its rejections.
  [[nodiscard]] bool is_endless(const Job& job, std::uint32_t deliveries, std::uint32_t most) const;
  // Stops the run and returns true if more waiting is useless. `consumer` is null if it cannot be restarted.
  bool gives_up(const ConsumerPointer& consumer, const Backlog& backlog);
  // The run keeps its first reason, and an earlier failure of the consumer as its trouble.
  void stop(RunEnd why, const std::string& trouble = "");
  // Ends the run with a message in a retry queue, although the consumer still works.
  void leave_retry() { run_.awaits_retry = true; }
  // Stops the run, because the queue or the sender still has a message after the horizon.
  void stop_at_horizon(const std::string& trouble);
  // Takes back a stop that only a job which cannot succeed has caused.
  void resume();
  // Records how the last wave ended, unless the run was stopped before.
  RunEnd conclude(RunEnd of_waves);

 private:
  Run& run_;
  std::size_t progress_ = 0;
  Elapsed progress_at_ = loop.now(), skipped_at_progress_ = run_.skipped;
};

}  // namespace ackboard::trial
