// Gives each published message that names no payment to the payment in progress, on any broker. The first run
// shows which of them are work: those that each payment sends, and that an idle consumer does not.
#pragma once

#include "try/live/recorder.hpp"

namespace ackboard::trial {

class UnnamedMessages : private TrialContext {
 public:
  explicit UnnamedMessages(const TrialContext& context) : TrialContext(context) {}

  // Describes the message for its injection point, and for the other functions here.
  static Sight sight_of(const std::string& destination, std::string_view content);
  // Returns null for a heartbeat or another message that is no part of a payment.
  Job* job_of(const Sight& message);
  // Call this when the broker has accepted the message.
  void record(const std::string& destination, std::string_view content);
  // Takes back what the first run has counted for its payments by mistake.
  void end_first_run();

 private:
  struct Sent {
    Job* job;       // null if the consumer was idle
    bool is_early;  // before the first payment
    std::uint32_t form;
    std::string content;
  };
  struct Destination {
    std::vector<Sent> first_run;
    std::set<std::uint32_t> idle_forms;
    std::map<JobId, std::multiset<std::uint32_t>> forms;  // of the messages that each payment has
    std::string effect;  // its name in Job::messages; empty if its messages are not work
  };

  void decide(const std::string& name, Destination& destination);

  std::map<std::string, Destination> destinations_;
  bool is_learning_ = true;
};

}  // namespace ackboard::trial
