// Which faults a search may add to a schedule, and how long each lasts.
#pragma once

#include <algorithm>
#include <array>
#include <span>
#include <vector>

#include "sim/search/fault_places.hpp"
#include "sim/search/search.hpp"

namespace ackboard {

class FaultMenu {
 public:
  FaultMenu(const Board& board, const SearchOptions& options, std::span<const Injection> faults)
      : board_(board), options_(options) {
    const Assumptions assumed = options.assumed(board);
    for (std::size_t at = 0; at < kQuestions; ++at)
      amounts_.at(at) = searched_amounts(board, Question{static_cast<std::uint8_t>(at)}, assumed);
    follow(faults);
  }

  // From now on, offers the faults that may follow these.
  void follow(std::span<const Injection> faults) {
    if (faults.empty()) {
      kinds_ = options_.kinds;  // reuses the memory
    } else {
      kinds_ = options_.kinds_after(board_, faults);
    }
  }

  // The questions at whose points the search tries any fault.
  [[nodiscard]] Questions questions() const {
    Questions all = 0;
    for (const FaultKind* kind : kinds_) all |= kind->questions;
    return all;
  }
  // Null if no fault is tried there.
  [[nodiscard]] const FaultKind* kind_at(const FaultPoint& point) const {
    return options_.allows(point) ? kind_that_hits(board_, kinds_, point) : nullptr;
  }
  [[nodiscard]] const std::vector<Duration>& amounts_at(const FaultPoint& point) const {
    return amounts_.at(static_cast<std::size_t>(point.question));
  }

 private:
  const Board& board_;
  const SearchOptions& options_;
  std::vector<const FaultKind*> kinds_;
  std::array<std::vector<Duration>, kQuestions> amounts_;
};

}  // namespace ackboard
