#include "try/core/guess/refusal_records.hpp"

#include <algorithm>

namespace ackboard::trial {

bool only_records_refusal(const History& history, const StorePlace& place, const PlaceSum& changes,
                          bool is_shared) {
  if (!history.baseline.stores) return false;
  const ExpectedState& state = *history.baseline.stores;
  const auto& compared = is_shared ? state.shared : state.own;
  if (!compared.contains(place)) return true;
  const ExpectedPlace& expected = compared.at(place);
  if (expected.is_forced) return false;
  if (expected.is_marker && !state.has_one_effect() && expected.role != PlaceRole::business) return true;
  const auto names_failure = [&](const auto& column) {
    return std::ranges::any_of(column.second.values, [&](const auto& value) {
      return value.second >= changes.added && expected.step.column(column.first).times(value.first) == 0 &&
             has_word(value.first,
                      " error failure failed declined rejected refused canceled cancelled reversed ");
    });
  };
  const auto moves_amount = [&](const auto& column) {
    return changes.added == 0 && column.second.is_number() && !is_same_number(column.second.net(), 0) &&
           !may_count_attempts(place, column.first);
  };
  return std::ranges::any_of(changes.columns, names_failure) &&
         std::ranges::none_of(changes.columns, moves_amount);
}

bool may_count_attempts(const StorePlace& place, const std::string& column) {
  return role_of_column(place, column) == ColumnRole::bookkeeping;
}

}  // namespace ackboard::trial
