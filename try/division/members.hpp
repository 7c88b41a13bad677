// The members of a history's structs, so that a new field reaches shard files by itself.
#pragma once

#include "try/core/history.hpp"
#include "try/core/members.hpp"

namespace ackboard::trial {

// A struct with a base class cannot be unpacked, so its members are listed by name.
template <class T, class... Members>
auto all_members(Members&... members) {
  static_assert(sizeof...(Members) == member_count<T>(), "add the new member to members_of() below");
  return std::tie(members...);
}

inline auto members_of(FaultSchedule& schedule) {
  return all_members<FaultSchedule>(static_cast<Workload&>(schedule), schedule.faults, schedule.awaits_rows,
                                    schedule.has_two_processes, schedule.idle_time, schedule.is_control);
}

inline auto members_of(Run& run) {
  return all_members<Run>(
      static_cast<FaultSchedule&>(run), run.index, run.start, run.jobs, run.account, run.gap, run.reference,
      run.is_blocked, run.is_reused, run.is_next_day, run.is_ungated, run.is_watched, run.is_busy, run.waited,
      run.moments, run.wave_ends, run.story, run.stores, run.expired, run.totals, run.last_delivered,
      run.exits, run.hits, run.moments_at_hit, run.is_duplicating, run.is_stalled, run.outage, run.is_stuck,
      run.trouble, run.response, run.reused_key, run.awaits_retry, run.had_ack_timeout, run.has_lost_replica,
      run.gave_up_early, run.absorbed_error, run.end, run.is_unconfirmed, run.went_astray, run.skipped,
      run.horizon, run.lost_clock, run.lease_in_queue, run.awaited_restart, run.skipped_after_end);
}

}  // namespace ackboard::trial
