// The questions that the judge asks about a run. A contract answers them, or else the guesses from names do.
#pragma once

#include "try/core/compare/damage.hpp"

namespace ackboard::trial {

class EndState {
 public:
  virtual ~EndState() = default;

  // The requests, messages and mails of a job that can succeed.
  virtual void judge_sends(const Job& job, Damages& damages) = 0;
  // Also returns the effects of --effect and --state that the declined job must not have.
  virtual std::vector<const Effect*> judge_decline(const Job& job, Damages& damages) = 0;
  // Returns the differences in the stores, clear ones first. Call this last.
  virtual Differences judge_stores(Damages& damages) = 0;
  // What the job may still get, in the form of Job::missed.
  [[nodiscard]] virtual std::set<std::string> awaited(const Job& job, bool knows_rows) const = 0;
  [[nodiscard]] virtual bool has_wrong_request(const Job& job) const = 0;
  [[nodiscard]] virtual bool compares(const StorePlace& place, bool is_shared) const = 0;
};

}  // namespace ackboard::trial
