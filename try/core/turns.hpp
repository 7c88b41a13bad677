// Decides which of two payments takes the next step of a lockstep run. The one that is behind goes first, so
// that they meet again after one has waited for the other's lock.
#pragma once

#include <array>

#include "try/trial.hpp"

namespace ackboard::trial {

class Turns {
 public:
  // A request that waits for its turn.
  struct Ticket {
    std::size_t position = 0, other_steps = 0, arrival = 0;
    std::uint32_t payment = 1;

    friend auto operator<=>(const Ticket&, const Ticket&) = default;
  };

  // `usual` has the requests of a payment without faults.
  explicit Turns(const std::vector<Sight>& usual);

  Ticket arrive(std::uint32_t payment, const Sight& request);
  [[nodiscard]] bool is_due(const Ticket& ticket) const;
  void leave(const Ticket& ticket) { lane_of(ticket.payment).waiting.erase(ticket); }
  // The other payment need not wait for this one until it has taken its next step.
  void note_blocked(std::uint32_t payment) { lane_of(payment).is_blocked = true; }

  [[nodiscard]] bool holds_request() const {
    return !lanes_[0].waiting.empty() || !lanes_[1].waiting.empty();
  }
  [[nodiscard]] std::size_t arrivals() const { return arrivals_; }

 private:
  struct Lane {
    std::size_t position = 0;     // the number of usual steps that it has reached
    std::size_t other_steps = 0;  // since the last of those
    bool is_blocked = false;
    std::set<Ticket> waiting{};
    std::multiset<std::pair<MomentKind, std::string>> steps_left{};  // without the reads that name no payment
  };

  Lane& lane_of(std::uint32_t payment) { return lanes_.at(payment - 1); }

  std::size_t most_other_steps_ = 0, arrivals_ = 0;
  std::array<Lane, 2> lanes_{};
};

}  // namespace ackboard::trial
