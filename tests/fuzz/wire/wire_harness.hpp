// Each fuzzer in this folder defines fuzz_wire(), which gives a parser the bytes that a consumer could send.
#pragma once

#include <string_view>

namespace ackboard::trial {

// Any exception but LimitExceeded is a bug.
void fuzz_wire(std::string_view bytes);

// Aborts unless the property holds.
void require_property(bool holds, const char* property);

// Removes the bytes up to the next separator, and returns them without it.
std::string_view take_until(std::string_view& bytes, char separator);

}  // namespace ackboard::trial
