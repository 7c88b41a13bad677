// The results of a scenario for programs. Amounts are in the units of amount_json; what does not exist is
// null.
#pragma once

#include <string>
#include <string_view>

#include "io/json/json.hpp"
#include "verdict/run/scenario_run.hpp"

namespace ackboard {

// {"schema_version", "file", "scenario", "seed", "engine"}. `file` is as it was given, "-" for standard
// input.
Json scenario_head_json(const std::string& file, const std::string& scenario, std::uint64_t seed);

// `first` is the variant with whose traffic and faults this one is compared.
Json variant_json(const VariantResult& variant, const VariantResult& first);

// The goal with its value, and whether it was met; "implied" if nobody wrote it.
Json goal_json(const GoalResult& result);

// Adds "assume", with all assumptions of a search, and "assume_stated", with the names of those that are not
// defaults.
void add_assumptions_json(Json& json, const Assumptions& stated, const Assumptions& assumed);

// "drained": nothing was left to happen; "until": the scenario's `until` came; "event_limit": so did the
// limit of events; "end_of_time": there is no `until`, and time can be counted no further.
std::string_view ending_name(Ending ending, Duration until);

}  // namespace ackboard
