// What a scenario states but the simulation leaves out, so that meeting the goals would prove nothing.
#pragma once

#include <string>
#include <vector>

#include "io/document/spot.hpp"
#include "io/scenario/scenario.hpp"

namespace ackboard {

// The member in which `ackboard import` lists the settings that it left out.
inline constexpr std::string_view kNotModeledMember = "not_modeled";
// The values of an entry's "affects": only the goals on time, or all goals.
inline constexpr std::string_view kAffectedGoals[] = {"time", "all"};

// Complains about a list of that member that has the wrong form.
void check_not_modeled(const Spot& list);

// The reasons why the variant cannot pass, each as the end of a sentence: a service that a worker is linked
// to but never calls, an effect that two subscriptions apply, a request with a time of its own, and a goal
// that depends on what is not modeled.
std::vector<std::string> blind_spots_of(const Variant& variant);

// A further reason for each worker whose `handling_time` no variant of the file spends.
std::vector<std::string> doubts_about_unspent_times(const Variant& variant,
                                                    const std::vector<Problem>& notes);

// The limits of the variant about which the file has a note that the simulation ignores them. A limit that
// another variant uses has no such note.
std::vector<IgnoredLimit> ignored_limits_of(const Variant& variant, const std::vector<Problem>& notes);

}  // namespace ackboard
