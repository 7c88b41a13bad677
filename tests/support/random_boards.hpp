// Small boards that nobody thought of: each a pure function of a number, so that a failure can be had again.
//
// They are made of everything that the engine knows (redeliveries, steps, protocols, arrivals, faults,
// selectors), of few jobs, and of times that collide often, because that is where orders go wrong.
#pragma once

#include <cstdint>

#include "sim/board.hpp"
#include "tests/support/dice.hpp"

namespace ackboard {

BoardDraft random_draft(std::uint64_t number);

// Added to a number: the same board with topics instead of queues.
inline constexpr std::uint64_t kTopics = 1'000'000'000;

// The same with limits, leases and delays of all kinds that brokers have.
inline constexpr std::uint64_t kLimits = 2 * kTopics;
// The same with handlers that tell others, through an outbox and its relay.
inline constexpr std::uint64_t kChains = 3 * kTopics;
// Added to any of these numbers: the board also has a frozen process or a paused handler.
inline constexpr std::uint64_t kPauses = 4 * kTopics;

// A list of steps that can run, or a preset. `may_call`: there are a `bank` and a `mail` that it can call.
Handler random_handler(Dice& dice, bool may_call);

// A limit of events for these boards: far more than one needs that ends by itself.
inline constexpr std::uint64_t kRandomBoardEvents = 20'000;

}  // namespace ackboard
