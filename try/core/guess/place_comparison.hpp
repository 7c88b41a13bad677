// Compares the changes in one table with those of the fault-free runs.
#pragma once

#include "try/core/guess/expected_state.hpp"

namespace ackboard::trial {

struct Difference {
  enum class Kind : std::uint8_t { missing, repeated, different, extra, unpaid };
  Kind kind = Kind::missing;
  bool is_clear = true;  // otherwise it may be bookkeeping
  StorePlace place;
  std::string column{};     // empty if the number of rows differs
  std::string values{};     // "by 1998 instead of 999"
  std::uint32_t times = 0;  // how often a payment's rows were written
  Owners owners{};

  // As --compare accepts it.
  [[nodiscard]] std::string name() const { return column.empty() ? place.name : place.name + "." + column; }
};
using Differences = std::vector<Difference>;

// How many payments may have made the changes.
struct PaymentRange {
  double least = 1, most = 1;
};

Differences compare_place(const ExpectedState& state, const ExpectedPlace& expected, const PlaceSum& actual,
                          PaymentRange payments);

}  // namespace ackboard::trial
