// How a customer looks at one moment of a run. The rows of the stage and the faces of a result share it.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "gui/logic/stage.hpp"
#include "gui/views/signs.hpp"

namespace ackboard {

struct SeenCustomer {
  const Customer& customer;
  JobId job;
  std::uint8_t money;
  bool is_over;  // the run has ended, so a customer who was not charged never will be

  [[nodiscard]] std::size_t times() const { return customer.times(money); }
  [[nodiscard]] bool has_duplicate() const {
    return times() > 1 || std::any_of(customer.taken.begin(), customer.taken.end(),
                                      [](const Taken& each) { return each.again; });
  }
  [[nodiscard]] bool is_wronged() const { return mood() == Mood::angry || is_free(); }
  [[nodiscard]] bool has_wrong_outcome() const { return is_over && customer.standing.end().is_wrong; }
  [[nodiscard]] bool is_free() const {
    return is_over && times() == 0 && !customer.set_aside && !customer.standing.is_withdrawn();
  }
  [[nodiscard]] Mood mood() const {
    if (has_duplicate() || customer.overwrote || has_wrong_outcome()) return Mood::angry;
    return times() == 1 && customer.standing.completed() != kNoEntry ? Mood::happy : Mood::calm;
  }
  // "refunded", "dead letter"; empty if the payment took its usual course.
  [[nodiscard]] std::string note(const Board& board) const;
};

std::vector<SeenCustomer> seen_customers(const Scene& scene, const Board& board, bool is_over);

// Draws a face, a name and an amount for each customer, or a square for each of a crowd. The drawing starts
// at the top of the box, and the result is its height.
float draw_faces(const Ui& ui, const Stage& stage, Box box, const Scene& scene, bool is_over);

}  // namespace ackboard
