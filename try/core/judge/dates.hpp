// Recognizes values that may differ only because the consumer's clock is a day ahead.
#pragma once

#include <cstdint>
#include <string>

namespace ackboard::trial {

// `values` holds each value that was found, followed by the expected one.
bool differs_in_date(const std::string& values, std::int64_t now_s);

}  // namespace ackboard::trial
