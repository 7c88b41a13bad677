// What a long outage has shown about the consumer's retries.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// The place that keeps a message whose retries ran out, or an empty string.
std::string parking_place(const History& history, const Job& job);
// "4 failed requests in 9 s", or an empty string unless the run's retries ran out.
std::string exhausted_retries(const Run& run);
// The trace without the attempts between the first ones and the last.
std::vector<StoryLine> without_repeated_attempts(const Run& run);
// Adds the length of the outages to the verdict of a pass, and a note for a parked message.
void describe_outages(const History& history, TrialAnswer& answer);

}  // namespace ackboard::trial
