// Runs one job through the handlers, at once and without faults, to learn how its case ends.
#pragma once

#include <cstddef>
#include <cstdint>
#include <expected>
#include <optional>
#include <span>

#include "sim/board.hpp"

namespace ackboard {

inline constexpr std::size_t kMostWalkedRuns = 1'000;

// A message of a producer: the job's first one, or a later one.
struct FirstMessage {
  DestinationId destination{};
  Duration after{};
};

struct CaseEnd {
  EffectSet applied, undone;  // at least once
  EffectSet standing;         // at the end
};

// Messages are handled in the order of their delays, and then of their publishes. Keys, guards and conditions
// work as in a run; `enough` and `newer` are true, and `redelivered` is false. If the job never ends, this
// returns the handler that ran last.
std::expected<CaseEnd, HandlerId> walk_case(const Board& board, GroupId group,
                                            std::optional<std::uint8_t> job_case,
                                            std::span<const FirstMessage> messages);

}  // namespace ackboard
