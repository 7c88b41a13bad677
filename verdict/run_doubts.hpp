// When a run that meets its goals is inconclusive. The command and the installed library both ask here.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "io/scenario/scenario.hpp"
#include "sim/report.hpp"

namespace ackboard {

// The value of a measure in a report, or nothing if the run has no such value.
std::optional<std::int64_t> value_of(const RunReport& report, std::string_view measure);

// Whether the run ended by itself. False if `until` or the event limit stopped it.
bool is_settled(const RunReport& report);

// The names of the board's effects whose duplicates no goal limits or accepts with "any".
std::vector<std::string_view> effects_without_duplicate_goal(const Variant& variant);

// Why the duplicates of this run make it inconclusive: no goal covers them. Nothing if there are none such.
std::optional<std::string> doubt_about_uncovered_duplicates(const Variant& variant, const RunReport& report);

// Why a run of this variant is inconclusive if no variant keeps the file's faults. A search does not use
// them.
std::optional<std::string> doubt_about_replaced_faults(const Variant& variant);

// The reasons why this run proves nothing even if it meets its goals, each as the end of a sentence.
std::vector<std::string> doubts_of(const Variant& variant, const RunReport& report);

}  // namespace ackboard
