// The kinds of difference that a contract can accept. A build without `try` and Boost has them in its schema.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace ackboard::trial {

// `once`: the second payment of a customer does not repeat a change.
enum class Allowance : std::uint8_t { extra, missing, different, declined, unread, once };
inline constexpr std::array<std::string_view, 6> kAllowanceNames{"extra",    "missing", "different",
                                                                 "declined", "unread",  "once"};
inline std::string name_of(Allowance kind) {
  return std::string(kAllowanceNames.at(static_cast<std::size_t>(kind)));
}

}  // namespace ackboard::trial
