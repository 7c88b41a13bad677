// Finds effects that the consumer writes where Ackboard cannot inject a fault. In the fault-free run it
// counts the last job's effects before and after each observed write. An effect that changes at another time
// is unseen. So is one that changes during a SQLite transaction, if its command reads no SQLite file.
//
// It also records which changes follow each provider request, for the judgment of a declined charge.
#pragma once

#include <set>

#include "try/live/http_writes.hpp"
#include "try/live/supervisor.hpp"

namespace ackboard::trial {

class EffectProbe : private TrialContext {
 public:
  EffectProbe(const TrialContext& context, Supervisor& supervisor)
      : TrialContext(context), supervisor_(supervisor) {}

  // The consumer stays paused at the point until this returns.
  Task<> at(MomentKind point, Job& job);
  // Call this when the effects of the fault-free run have been counted.
  Task<> finish();

 private:
  using Readings = std::map<std::string, std::map<std::string, std::string>>;  // by the command's title

  [[nodiscard]] Readings readings_of(const Job& job) const;
  Task<> mark_request(Job& job);
  Task<> mark_http_request(MomentKind point, Job& job);
  Task<> follow_job(Job& job);
  void compare(const Job& job, bool is_explained);

  Supervisor& supervisor_;
  HttpWrites http_writes_{*this, supervisor_.stores};
  Readings first_, last_;
  std::map<std::string, Readings> before_requests_;  // by provider operation
  std::set<std::string> changed_with_sqlite_;        // titles of the commands
  bool has_other_write_ = false;  // an observed write that is not SQLite's, since the last count
  Elapsed spent_{0}, first_marked_at_{0};
  bool has_started_ = false, has_seen_write_ = false;
  bool is_writing_ = false;  // an observed write may have taken effect since the last count
  bool has_ended_ = false;   // all effects have appeared, or counting fails or is too slow
};

}  // namespace ackboard::trial
