// The kinds of difference that a contract can accept. A build without `try` and Boost has them in its schema.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace ackboard::trial {

// `once`: the second payment of a customer does not repeat a change. `each_type`: the other events of a
// purchase make a change too. `assumed`: the user confirms something that no trial can see.
enum class Allowance : std::uint8_t { extra, missing, different, declined, unread, once, each_type, assumed };
inline constexpr std::array<std::string_view, 8> kAllowanceNames{"extra",  "missing", "different", "declined",
                                                                 "unread", "once",    "each type", "assumed"};
inline std::string name_of(Allowance kind) {
  return std::string(kAllowanceNames.at(static_cast<std::size_t>(kind)));
}

}  // namespace ackboard::trial
