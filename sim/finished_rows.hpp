// What a run remembers of the rows that Simulation::drop_finished_rows() has dropped.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "sim/state.hpp"

namespace ackboard {

class Board;

// An offset that moves back, or a redelivered message group, reopens deliveries that were settled long ago.
bool reopens_deliveries(const Board& board);

struct MessageSums {
  std::array<std::uint64_t, 7> by_state{};  // by MessageState
  std::uint64_t deliveries = 0, redeliveries = 0;

  void add(const MessageRow& row) {
    ++by_state[index(row.state)];
    deliveries += row.deliveries;
    redeliveries += row.deliveries > 1 ? row.deliveries - 1 : 0;
  }
  [[nodiscard]] std::uint64_t operator[](MessageState state) const { return by_state[index(state)]; }
};

struct FinishedRows {
  std::array<std::uint64_t, 4> deliveries{};  // by BrokerSide
  MessageSums messages;
  std::vector<MessageRow> dead_letters;  // they are also counted in `messages`
};

}  // namespace ackboard
