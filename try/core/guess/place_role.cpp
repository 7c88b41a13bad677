#include "try/core/guess/place_role.hpp"

#include "try/core/compare/account.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/compare/standard.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {

// An amount inside JSON is mostly a copy of the message.
PlaceRole role_in(const History& history, const CompareRule& rule, const StorePlace& place) {
  if (const std::optional<bool> said = rule.says(place.name))
    return *said ? PlaceRole::business : PlaceRole::bookkeeping;
  PlaceSigns signs;
  for (const RowChange& row : history.fault_free().stores.rows) {
    if (row.place != place) continue;
    signs.is_subject = signs.is_subject || (row.owner != 0 && !row.before.empty());
    for (const auto& [name, value] : row.after)
      signs.has_amounts =
          signs.has_amounts || ((name.find('.') == name.npos || names_asset(place.name)) &&
                                amount_in(value) && role_of_column(place, name) == ColumnRole::amount);
  }
  const PlaceRole role = role_of_place(place, info_at(history, place), signs);
  if (place.store != kFileStore || role != PlaceRole::unnamed) return role;
  const bool is_table = place.name.ends_with(".csv") || place.name.ends_with(".tsv");
  return is_table && place.name.starts_with("lines:") ? PlaceRole::business : PlaceRole::doubtful;
}

bool holds_money(const History& history, const StorePlace& place, const std::string& column) {
  std::set<std::string_view> seen;  // a column's role is slow to find, and the same in each row
  const auto is_amount = [&](const auto& cell) {
    return seen.insert(cell.first).second && cell.first.find('.') == std::string::npos &&
           role_of_column(place, cell.first) == ColumnRole::amount;
  };
  const auto has_amount = [&](const RowChange& row) {
    return row.place == place && std::ranges::any_of(row.after, is_amount);
  };
  return !is_sent(place) &&
         (column.empty() ? std::ranges::any_of(history.fault_free().stores.rows, has_amount)
                         : role_of_column(place, column) == ColumnRole::amount) &&
         role_in(history, history.baseline.standard->rule, place) != PlaceRole::bookkeeping;
}

bool compares_only_bookkeeping(const History& history) {
  const Standard& standard = *history.baseline.standard;
  const auto is_bookkeeping = [&](const auto& habit) {
    return !is_sent(habit.first) && role_in(history, standard.rule, habit.first) == PlaceRole::bookkeeping;
  };
  return history.baseline.effects.empty() && std::ranges::all_of(standard.own, is_bookkeeping) &&
         std::ranges::all_of(standard.shared, is_bookkeeping);
}

bool suggests_total(const History& history, const Run& related, const StorePlace& place,
                    const std::string& column) {
  return has_word(column, " balance ") ||
         (role_of_column(place, column) == ColumnRole::amount && writes_less(history, related));
}

}  // namespace ackboard::trial
