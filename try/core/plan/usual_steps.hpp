// The first payment of a trial can take other steps than the later ones, as when it creates a shared row. So
// can the first payment of each process, as when it fills a cache.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// The first run, with the steps that payment 1 takes in a later process. It is null if those are the same.
std::shared_ptr<const Run> run_with_usual_steps(const TrialOptions& options, const History& history);

// The steps that only the first payment of each process takes. Fault names count them, because --fault starts
// a new process.
class WarmUpSteps {
 public:
  explicit WarmUpSteps(const History& history);

  // False too if the payments differ in another way than by such steps.
  [[nodiscard]] bool exist() const { return !identities_.empty(); }
  // Whether a process that has handled a payment may lack this point of payment 1, or have another step
  // there.
  [[nodiscard]] bool need_new_process(const Moment& moment) const;
  // The steps that such a process has left out if it takes this one next.
  [[nodiscard]] std::vector<Sight> left_out_before(const Job& job, const Sight& next) const;

 private:
  struct Step {
    Moment moment;
    Sight sight;
    std::string identity;
    bool is_warm_up = false;
  };

  std::vector<Step> steps_;           // of the first payment in a new process
  std::set<std::string> identities_;  // of the steps that only this payment takes
};

// Whether a process treats its first payments differently, or sends a key that may be a delivery tag or a
// counter.
bool may_depend_on_process_age(const History& history);
// Whether that is so in more than its WarmUpSteps.
bool may_age_after_warm_up(const History& history);
// Whether an earlier payment of the run took the same steps as this one.
bool repeats_earlier_payment(const Run& run, std::uint32_t payment);

}  // namespace ackboard::trial
