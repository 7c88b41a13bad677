// Goals as people write them, and amounts of measures as people read them.
//
//   "duplicates": "none"            "completion_time": "< 40 s"      "monthly_cost": "<= 12 USD"
//   "deliveries": 13                "latency_p99": "10 s .. 12 s"    "settled": true
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "io/document/spot.hpp"
#include "io/text/unit_text.hpp"
#include "sim/goals.hpp"
#include "sim/measure_kind.hpp"

namespace ackboard {

// The quantity in which a measure is read and written. A yes-or-no measure has none.
std::optional<Quantity> quantity_of(Unit unit);

// The goal for a measure: "none", a comparison, a range of which both ends are allowed, a value, true or
// false. The unit must be one of the measure's. Complains and gives nothing if it is none of these.
std::optional<Goal> read_goal(const MeasureKind& measure, const Spot& spot);

// An object of goals by the names of measures, in its order.
std::vector<Goal> read_goals(const Spot& spot);

// What may stand before an amount, such as "<" and "at most"; the longer ones first.
std::vector<std::string_view> goal_operators();

// "Duplicates", "Duplicates of `ledger`".
std::string label_text(const MeasureKind& measure);

// "none", "under 40 s", "at most 12 USD", "exactly 13", "10 s to 12 s", "yes".
std::string goal_phrase(const Goal& goal);

// An amount in the base unit of a measure, for files (exactly this) and for tables (three digits): "10.146
// s", "10.1 s". Truths are "yes" and "no".
std::string exact_text(Unit unit, std::int64_t amount);
std::string rounded_text(Unit unit, std::int64_t amount);

// The value of a measure as people read it in a table: "200", "10.1 s", "12 USD/mo", "0%", "yes". A moment
// that never came is "never", another value that does not exist "-".
std::string measure_text(const MeasureKind& measure, std::optional<std::int64_t> value);

// The same beside its goal, so that it does not look like a bound that it is not.
std::string measure_text(const Goal& goal, std::optional<std::int64_t> value);

}  // namespace ackboard
