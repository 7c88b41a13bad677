// In January, no value tells "month=1" from "quantity=1", so a review goes by the column's name.
#pragma once

#include <string_view>

namespace ackboard::trial {

// Whether the column may hold a part of today's date. A plural, as in "trial_days", is a duration.
bool names_calendar_part(std::string_view column);

}  // namespace ackboard::trial
