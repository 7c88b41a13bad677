// One message without a payment ID can stand for a whole batch. The runs without faults deliver one payment
// at a time, so they cannot show whether a consumer sends a message for each payment or for each batch.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// Records a message of `sender` for each payment of its batch that is in progress.
void offer_message_to_batch(History& history, const Job& sender, const std::string& destination);
// Whether the job's batch has sent fewer messages than it has payments, and one came at the right time for
// each payment. Ackboard then compares neither their number nor their contents, and a pass says so.
bool shares_batch_message(const History& history, const Job& job, const std::string& destination);
// Whether that is so for any payment of the run.
bool has_batch_message(const History& history, const Run& run, const std::string& destination);

}  // namespace ackboard::trial
