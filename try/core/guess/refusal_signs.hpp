// Names tell the record of a refusal from an effect.
#pragma once

#include "try/core/guess/change_sum.hpp"

namespace ackboard::trial {

// Whether the rows say that the payment failed, and have no part of a success. `usual` is a success.
bool says_payment_failed(const StorePlace& place, const PlaceSum& changes, const PlaceSum& usual);
// Whether the column may hold money or another quantity that a reversal must cancel.
bool may_be_booked_amount(const StorePlace& place, const std::string& column);
// Whether a number that the payment changed may be bookkeeping, such as a count of attempts.
bool may_count_attempts(const StorePlace& place, const std::string& column);
// Whether the column is no amount, and a success leaves it alone.
bool may_describe_refusal(const StorePlace& place, const std::string& column, const PlaceSum& usual);

}  // namespace ackboard::trial
