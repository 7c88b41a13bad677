// For five minutes, a FIFO topic or queue accepts a message with a known MessageDeduplicationId, but does not
// deliver it.
#pragma once

#include "io/text/quoted_text.hpp"
#include "try/live/recorder.hpp"

namespace ackboard::trial {

class FifoWindow : private TrialContext {
 public:
  explicit FifoWindow(const TrialContext& context) : TrialContext(context) {}

  // Call this for each accepted message. `id` is empty if it has none.
  bool delivers(const Job& job, const std::string& destination, const std::string& id) {
    constexpr std::chrono::minutes kWindow{5};
    if (id.empty()) return true;
    const Elapsed now = loop.now_with_skips();
    const auto [first, is_new] = first_uses_.try_emplace({destination, id, recorder.run_of(job).is_next_day});
    if (is_new || now - first->second.at > kWindow) {
      first->second = {now, job.id};
      return true;
    }
    const std::string name = valid_utf8(destination);
    recorder.trace(recorder.run_of(job),
                   "The MessageDeduplicationId is known, so " + name + " drops the message.");
    if (job.run >= history.fault_free_runs) return false;
    if (first->second.job == job.id) {
      traits.conditions["the second message of a payment to " + name + " may be dropped"] =
          "Two messages of one payment to " + name +
          " have the same MessageDeduplicationId, so only the first is delivered. If both matter, add the "
          "kind of message to that ID.";
    } else {
      traits.certain_losses["message:" + name] =
          "a message to " + name + " is lost, because another payment has used its MessageDeduplicationId";
    }
    return false;
  }

 private:
  struct Use {
    Elapsed at{0};
    JobId job = 0;
  };
  std::map<std::tuple<std::string, std::string, bool>, Use> first_uses_;  // by destination, ID and day
};

}  // namespace ackboard::trial
