#include "try/core/guess/refusal_signs.hpp"

#include <algorithm>
#include <cmath>

#include "try/core/guess/names.hpp"

namespace ackboard::trial {

namespace {

constexpr std::string_view kRefusalWords =
    " error failure failed declined rejected refused canceled cancelled reversed ";

// A column such as mail_status describes only one step of the payment.
bool is_status_of_payment(const std::string& column) {
  const std::string leaf = column.substr(column.rfind('.') + 1);
  return has_word(leaf, " status state result outcome ") &&
         (words_in(leaf).size() == 1 || has_word(leaf, " payment charge transfer order "));
}

}  // namespace

bool says_payment_failed(const StorePlace& place, const PlaceSum& changes, const PlaceSum& usual) {
  const bool is_new = changes.added > 0;
  bool names_failure = false;
  for (const auto& [name, sum] : changes.columns) {
    if (is_new && !is_status_of_payment(name)) continue;
    const ColumnSum& success = usual.column(name);
    bool is_like_success = (sum.has_time && sum.filled > 0 && success.filled > 0) ||
                           std::abs(sum.days) >= 1 ||
                           (!is_new && sum.is_number() && !is_same_number(sum.net(), 0));
    for (const auto& [value, rows] : sum.values) {
      if (success.times(value) > 0) {
        is_like_success = is_like_success || !sum.has_time;
      } else if (rows >= changes.added && has_word(value, kRefusalWords)) {
        names_failure = true;
      }
    }
    if (is_like_success && !may_count_attempts(place, name)) return false;
  }
  return names_failure && changes.removed == 0;
}

// A running balance does not add up to 0 after a reversal.
bool may_be_booked_amount(const StorePlace& place, const std::string& column) {
  const ColumnRole role = role_of_column(place, column);
  return (role == ColumnRole::amount || (role == ColumnRole::unnamed && !names_moment(column))) &&
         !has_word(column, " balance ");
}

bool may_describe_refusal(const StorePlace& place, const std::string& column, const PlaceSum& usual) {
  return !usual.columns.contains(column) && role_of_column(place, column) != ColumnRole::amount;
}

bool may_count_attempts(const StorePlace& place, const std::string& column) {
  return role_of_column(place, column) == ColumnRole::bookkeeping;
}

}  // namespace ackboard::trial
