// The two switches of a board, and the positions that a command asks for.
#pragma once

#include <array>
#include <cstdint>

namespace ackboard {

enum class Switch : std::uint8_t {
  id_check,  // the handler records each job's ID, and skips a job that it has recorded
  call_key,  // each call sends the job's ID as its idempotency key
};
inline constexpr std::array kSwitches{Switch::id_check, Switch::call_key};

enum class SwitchChoice : std::uint8_t { as_written, off, on, both };  // shard files contain the numbers

struct SwitchRequest {
  std::array<SwitchChoice, kSwitches.size()> choices{};  // by Switch
  bool keeps_original = false;                           // the unchanged board precedes the switched ones

  [[nodiscard]] bool is_empty() const { return choices == decltype(choices){}; }
};

}  // namespace ackboard
