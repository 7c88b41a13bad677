// A deviation is one way in which a run differs from its reference. Only a contract says whether it is
// harmless.
#pragma once

#include "try/core/compare/contrast.hpp"
#include "try/core/contract.hpp"

namespace ackboard::trial {

struct Deviation {
  Allowance kind = Allowance::extra;
  StorePlace place{};
  std::string column{};  // empty if the number of rows differs
  Contrast contrast{};
  Values row{};  // reduced
  // The columns that set the row apart from the usual ones, the most telling one first.
  std::vector<std::string> marks{};
  std::string action{};       // kNewRow or kDeletedRow, if that sets the row apart
  bool is_unusual = false;    // it is another kind of row, so an entry for the table needs a selector
  bool is_copy = false;       // it repeats a usual row or change exactly
  bool is_new_value = false;  // the column is in a new row, or was empty
  bool lacks_usual = false;   // a relay may still bring the usual row or value
  std::uint32_t times = 1;    // how often the usual rows were written
  Owners owners{};
  std::string row_key{};           // the column of `row` that tells a changed row from the others
  bool is_of_each_object = false;  // each event type stores its own object here
  bool may_be_mirror = false;      // so it does, and another place books the amount once
  bool is_of_refusal = false;      // the consumer has refused the payment for good, and left this behind

  [[nodiscard]] std::string name() const { return column.empty() ? place.name : place.name + "." + column; }
};
using Deviations = std::vector<Deviation>;

// The tally must lie between `least` and `most`. If these differ, a payment is unfinished and may be in any
// state, so only a lack or a copy counts.
struct TallyBounds {
  PlaceTally least, most;
  const PlaceTally& step;  // what a usual payment does
  bool is_partial = false;
  bool is_declined = false;  // all beyond `most` belongs to a declined payment
  bool is_next_day = false;
};

Deviations compare_tallies(const TallyBounds& bounds, const PlaceTally& actual);
// Adds the time unless a deviation of the tallies already stands for its column or its row.
void add_wrong_time(Deviations& all, const WrongTime& time, const PlaceMeasures& measures);
// Moves the key in a column's name, as in "value[name=revenue]", to the row, where a contract selects it.
void name_changed_row(Deviation& each, const PlaceMeasures& measures);

}  // namespace ackboard::trial
