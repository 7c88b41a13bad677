// Where the faults of a schedule hit, in a form that is cheap to count by.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <vector>

#include "sim/search/search.hpp"

namespace ackboard {

// Kind, what, link or part, and handler of a point as one number.
using PlaceCode = std::uint32_t;

// Leaves the handler out.
inline PlaceCode code_of(const FaultPoint& point) {
  return (static_cast<PlaceCode>(point.question) << 28U) | (PlaceCode{point.what} << 20U) |
         (PlaceCode{point.after} << 19U) | (PlaceCode{point.place} << 8U);
}

// The last byte is 1 + the subscriber of a named handler.
inline PlaceCode code_of(const Board& board, const FaultPoint& point) {
  const BoardHandler* const handler = board.has_services ? board.handler_at(point) : nullptr;
  if (handler == nullptr || handler->name_hash == 0) return code_of(point);
  return code_of(point) | static_cast<PlaceCode>(index(handler->subscriber) + 1);
}

FaultPlace place_of_code(const Board& board, PlaceCode code);

// The places of a schedule's faults, sorted.
class PlaceCodes {
 public:
  [[nodiscard]] PlaceCodes with(PlaceCode code) const {
    PlaceCodes more = *this;
    std::size_t at = more.size_++;
    for (; at > 0 && more.codes_[at - 1] > code; --at) more.codes_[at] = more.codes_[at - 1];
    more.codes_[at] = code;
    return more;
  }
  [[nodiscard]] std::vector<FaultPlace> places(const Board& board) const {
    std::vector<FaultPlace> all;
    for (std::size_t at = 0; at < size_; ++at) all.push_back(place_of_code(board, codes_[at]));
    return all;
  }
  friend bool operator<(const PlaceCodes& a, const PlaceCodes& b) {
    return std::lexicographical_compare(a.codes_.begin(), a.codes_.begin() + a.size_, b.codes_.begin(),
                                        b.codes_.begin() + b.size_);
  }

 private:
  std::array<PlaceCode, kMostFaults> codes_{};
  std::uint32_t size_ = 0;
};

}  // namespace ackboard
