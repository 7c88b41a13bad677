// Lists the members of a plain struct, so that a new field of the history reaches shard files by itself.
#pragma once

#include <boost/preprocessor/repetition/enum_params.hpp>
#include <boost/preprocessor/repetition/repeat_from_to.hpp>
#include <tuple>

#include "try/core/history.hpp"

namespace ackboard::trial {

#define ACKBOARD_MEMBER_LIMIT 64

template <std::size_t>
struct AnyMember {
  template <class T>
  operator T&() const&&;
};

template <class T, std::size_t... Index>
constexpr bool takes_initializers(std::index_sequence<Index...> /*count*/) {
  return requires { T{AnyMember<Index>{}...}; };
}

// A base class counts as one member.
template <class T, std::size_t Count = ACKBOARD_MEMBER_LIMIT>
constexpr std::size_t member_count() {
  if constexpr (takes_initializers<T>(std::make_index_sequence<Count>())) {
    return Count;
  } else {
    return member_count<T, Count - 1>();
  }
}

#define ACKBOARD_TIE_MEMBERS(z, count, unused)                             \
  template <class T>                                                       \
  auto tie_members(T& value, std::integral_constant<std::size_t, count>) { \
    auto& [BOOST_PP_ENUM_PARAMS_Z(z, count, member)] = value;              \
    return std::tie(BOOST_PP_ENUM_PARAMS_Z(z, count, member));             \
  }
BOOST_PP_REPEAT_FROM_TO(1, ACKBOARD_MEMBER_LIMIT, ACKBOARD_TIE_MEMBERS, ~)
#undef ACKBOARD_TIE_MEMBERS
#undef ACKBOARD_MEMBER_LIMIT

// Returns a tuple of references.
template <class T>
auto members_of(T& value) {
  return tie_members(value, std::integral_constant<std::size_t, member_count<std::remove_const_t<T>>()>());
}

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
      run.moments, run.wave_ends, run.story, run.stores, run.totals, run.last_delivered, run.exits, run.hits,
      run.moments_at_hit, run.is_duplicating, run.is_stalled, run.outage, run.is_stuck, run.trouble,
      run.response, run.reused_key, run.awaits_retry, run.had_ack_timeout, run.has_lost_replica,
      run.gave_up_early, run.absorbed_error, run.end, run.is_unconfirmed, run.skipped, run.horizon,
      run.lost_clock, run.lease_in_queue, run.awaited_restart, run.skipped_after_end);
}

}  // namespace ackboard::trial
