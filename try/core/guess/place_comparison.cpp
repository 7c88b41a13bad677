#include "try/core/guess/place_comparison.hpp"

#include <algorithm>
#include <cmath>

#include "try/core/compare/effects.hpp"
#include "try/core/elements.hpp"

namespace ackboard::trial {
namespace {

std::string values_text(const ColumnSum& sum, double factor) {
  std::string text;
  for (const auto& [value, times] : sum.values) {
    text += (text.empty() ? "\"" : ", \"") + value + '"';
    if (times * factor > 1) text += " in " + number_text(times * factor) + " rows";
  }
  return text.empty() ? "no change" : text;
}

class PlaceComparison {
 public:
  PlaceComparison(const ExpectedState& state, const ExpectedPlace& expected, const PlaceSum& actual,
                  PaymentRange payments)
      : state_(state), expected_(expected), step_(expected.step), actual_(actual), payments_(payments) {}

  Differences differences() {
    if (expected_.counts_rows && !compare_rows()) return found_;
    for (const auto& [name, column] : expected_.columns) compare_column(name, column);
    if (expected_.counts_rows && expected_.role != PlaceRole::outbox && !is_above(actual_.added, step_.added))
      find_other_columns();
    return found_;
  }

 private:
  using Kind = Difference::Kind;

  [[nodiscard]] bool is_below(double actual, double step) const {
    return actual < step * payments_.least && !is_same_number(actual, step * payments_.least);
  }
  [[nodiscard]] bool is_above(double actual, double step) const {
    return actual > step * payments_.most && !is_same_number(actual, step * payments_.most);
  }
  [[nodiscard]] std::string instead(double actual, double step) const {
    const double payments =
        std::abs(actual) > std::abs(step * payments_.most) ? payments_.most : payments_.least;
    return number_text(actual) + " instead of " + number_text(step * payments);
  }

  void add(Kind kind, bool is_clear, const std::string& column, std::string values) {
    if (may_be_secret(expected_.place, column)) values = "another value";
    const bool is_forced = expected_.is_forced || state_.rule.says(expected_.place.name, column) == true;
    const bool may_be_bookkeeping =
        (expected_.role == PlaceRole::doubtful || expected_.is_marker) && !state_.has_one_effect();
    found_.push_back(
        {kind, is_forced || (is_clear && !may_be_bookkeeping), expected_.place, column, std::move(values)});
  }

  void add_for_rows(Kind kind, bool is_clear) {
    add(kind, is_clear, "", "new rows: " + instead(actual_.added, step_.added));
    const double times = step_.added == 0 ? 1 : actual_.added / step_.added;
    found_.back().times = times == std::floor(times) ? static_cast<std::uint32_t>(times) : 1;
  }

  // Whether a table with an unknown name has a column that describes what happened, and no business value.
  [[nodiscard]] bool may_be_log() const {
    const auto describes = [](const auto& each) { return has_word(each.first, " action note step "); };
    const auto is_business = [](const auto& each) {
      return each.second.role == ColumnRole::amount || each.second.role == ColumnRole::status;
    };
    return expected_.role == PlaceRole::unnamed && !state_.has_one_effect() &&
           std::ranges::any_of(expected_.columns, describes) &&
           std::ranges::none_of(expected_.columns, is_business);
  }

  // Returns false if another number of rows leaves nothing to learn from the columns.
  bool compare_rows() {
    const bool is_outbox = expected_.role == PlaceRole::outbox;
    if (is_below(actual_.added, step_.added)) {
      add_for_rows(Kind::missing, is_outbox ? !has_word(expected_.place.name, " job task ") : !may_be_log());
      return false;
    }
    if (is_outbox) return true;
    if (is_below(actual_.removed, step_.removed) ||
        (step_.removed > 0 && is_above(actual_.removed, step_.removed))) {
      add(is_below(actual_.removed, step_.removed) ? Kind::missing : Kind::repeated, true, "",
          "deleted rows: " + instead(actual_.removed, step_.removed));
      found_.back().times = 1;
    }
    if (!is_above(actual_.added, step_.added)) return true;
    if (step_.added > 0) {
      judge_extra_rows();
      return false;
    }
    // A total can continue in a new row, such as that of another day.
    if (std::ranges::none_of(expected_.columns,
                             [](const auto& each) { return each.second.invariant == Invariant::change; }))
      add_for_rows(Kind::extra, false);
    return true;
  }

  // Whether each row has its own form of the ID, as the records of two events for one payment have.
  [[nodiscard]] bool has_row_for_each_event() const {
    return std::ranges::any_of(expected_.id_columns, [this](const std::string& name) {
      const ColumnSum& sum = actual_.column(name);
      return sum.filled == actual_.added && std::ranges::none_of(sum.values, [&](const auto& each) {
               return is_above(each.second, std::max(1.0, step_.column(name).times(each.first)));
             });
    });
  }

  // Whether the extra rows look like usual ones in this column. An abandoned attempt has another status or
  // lacks a value, and a reversal restores the sum.
  [[nodiscard]] bool is_repeated(const std::string& name, const ExpectedColumn& column) const {
    const ColumnSum &sum = actual_.column(name), &usual = step_.column(name);
    if (usual.filled < step_.added) return true;
    if (column.invariant == Invariant::value)
      return std::ranges::any_of(
          usual.values, [&](const auto& each) { return is_above(sum.times(each.first), each.second); });
    if (column.invariant == Invariant::change && usual.net() != 0)
      return !is_same_number(sum.net(), usual.net() * payments_.most);
    return is_above(sum.filled, usual.filled);
  }

  // A table with an unknown name and no amount may be a log of deliveries.
  void judge_extra_rows() {
    const bool is_copy = std::ranges::all_of(
        expected_.columns, [this](const auto& each) { return is_repeated(each.first, each.second); });
    const bool is_of_events =
        has_row_for_each_event() || (expected_.is_marker && expected_.id_columns.empty());
    const bool is_business = expected_.role == PlaceRole::business;
    const bool is_record = expected_.is_marker || expected_.role == PlaceRole::doubtful ||
                           (!is_business && expected_.id_columns.size() == 1);
    if (is_of_events && is_record && !state_.has_one_effect()) return;
    add_for_rows(is_copy ? Kind::repeated : Kind::extra,
                 is_copy && (is_business || (!is_of_events && state_.has_one_effect())));
    for (const auto& [name, column] : expected_.columns) {
      if (column.invariant == Invariant::value && column.role == ColumnRole::status && lacks_value(name))
        compare_value(name, column);
    }
  }

  [[nodiscard]] bool lacks_value(const std::string& name) const {
    return std::ranges::any_of(step_.column(name).values, [&](const auto& each) {
      return is_below(actual_.column(name).times(each.first), each.second);
    });
  }

  // Whether the payment changes nothing else that is compared.
  [[nodiscard]] bool is_only_change() const {
    return state_.has_one_effect() && std::ranges::count_if(expected_.columns, [](const auto& each) {
                                        return each.second.invariant != Invariant::presence &&
                                               each.second.role != ColumnRole::identifier;
                                      }) <= 1;
  }

  void compare_value(const std::string& name, const ExpectedColumn& column) {
    const ColumnSum &sum = actual_.column(name), &usual = step_.column(name);
    const bool is_business =
        column.role == ColumnRole::status || column.role == ColumnRole::amount || is_only_change() ||
        std::ranges::any_of(usual.values, [](const auto& each) { return means_paid(each.first); });
    const std::string values = values_text(sum, 1) + " instead of " + values_text(usual, payments_.least);
    if (lacks_value(name)) {
      add(sum.values.empty() ? Kind::missing : Kind::different, is_business || actual_.columns.empty(), name,
          values);
    } else if (expected_.role == PlaceRole::outbox) {  // a repeat is allowed, but its price must be the same
      const auto is_new = [&](const auto& each) { return usual.times(each.first) == 0; };
      if (column.role == ColumnRole::amount && std::ranges::any_of(sum.values, is_new))
        add(Kind::different, false, name, values);
    } else if (std::ranges::any_of(usual.values, [&](const auto& each) {
                 return is_above(sum.times(each.first), each.second);
               })) {
      add(Kind::repeated, is_business, name, values);  // two rows of a pool, such as seats, were taken
    }
  }

  void compare_change(const std::string& name, const ExpectedColumn& column) {
    const ColumnSum &sum = actual_.column(name), &usual = step_.column(name);
    const bool is_more = is_above(sum.gain, usual.gain) || is_above(sum.loss, usual.loss);
    if (!is_more && !is_below(sum.gain, usual.gain) && !is_below(sum.loss, usual.loss)) return;
    const double size = usual.gain + usual.loss, times = size == 0 ? 0 : (sum.gain + sum.loss) / size;
    const bool is_multiple = size != 0 && is_same_number(times, std::round(times));
    // A number that grows by 1 may count deliveries.
    const bool may_count =
        is_same_number(usual.gain, expected_.payments) && usual.loss == 0 && !is_only_change();
    const bool is_clear =
        column.role == ColumnRole::amount || column.role == ColumnRole::status || (is_multiple && !may_count);
    const bool is_transfer = usual.gain > 0 && usual.loss > 0;
    const std::string values =
        is_transfer ? "up by " + instead(sum.gain, usual.gain) + ", down by " + instead(sum.loss, usual.loss)
                    : (step_.added > 0 ? "" : "by ") + instead(sum.net(), usual.net());
    const bool is_whole = is_multiple || expected_.payments > 1;
    add(!is_whole ? Kind::different : is_more ? Kind::repeated : Kind::missing, is_clear, name, values);
  }

  void compare_days(const std::string& name) {
    const double days = actual_.column(name).days, step = step_.column(name).days;
    const double nearest = std::clamp(days, std::min(step * payments_.least, step * payments_.most),
                                      std::max(step * payments_.least, step * payments_.most));
    if (is_same_shift(days, nearest, payments_.most * expected_.payments)) return;
    add(days > nearest ? Kind::repeated : Kind::missing, true, name,
        "by " + number_text(std::round(days)) + " days instead of " + number_text(std::round(nearest)));
  }

  void compare_presence(const std::string& name) {
    const double filled = actual_.column(name).filled, step = step_.column(name).filled;
    const bool is_clear =
        actual_.columns.empty() || means_paid(name) || (step_.added == 0 && step_.column(name).has_id);
    if (is_below(filled, step) || (is_above(filled, step) && actual_.added == 0))
      add(is_below(filled, step) ? Kind::missing : Kind::repeated, is_clear, name,
          "rows with a value: " + instead(filled, step));
  }

  void compare_start_of_list(const std::string& name) {
    if (step_.column(name).filled > 0) compare_presence(name);
  }

  // Other elements than the usual ones may record a second event or an error, in addition or instead.
  void compare_elements(const std::string& name) {
    const ColumnSum &sum = actual_.column(name), &usual = step_.column(name);
    // A list with a limit drops its oldest elements.
    if (sum.is_replaced || usual.is_replaced || usual.elements.empty()) return compare_start_of_list(name);
    const bool is_more = std::ranges::all_of(
        usual.elements, [&](const auto& each) { return is_above(sum.times_added(each.first), each.second); });
    if (is_more || is_below(sum.growth, usual.growth))
      add(is_more ? Kind::repeated : Kind::missing, true, name,
          "new elements: " + instead(sum.growth, usual.growth));
  }

  void compare_growth(const std::string& name) {
    const ColumnSum &sum = actual_.column(name), &usual = step_.column(name);
    if (sum.is_replaced || usual.is_replaced) return compare_start_of_list(name);
    if (is_above(sum.growth, usual.growth) || is_below(sum.growth, usual.growth))
      add(is_above(sum.growth, usual.growth) ? Kind::repeated : Kind::missing, true, name,
          "new elements: " + instead(sum.growth, usual.growth));
  }

  void compare_column(const std::string& name, const ExpectedColumn& column) {
    switch (column.invariant) {
      case Invariant::change:
        return compare_change(name, column);
      case Invariant::value:
        return compare_value(name, column);
      case Invariant::days:
        return compare_days(name);
      case Invariant::presence:
        return compare_presence(name);
      case Invariant::elements:
        return compare_elements(name);
      case Invariant::growth:
        return compare_growth(name);
    }
  }

  // An unfinished payment may be in any intermediate state.
  void find_other_columns() {
    if (payments_.least != payments_.most) return;
    for (const auto& [name, sum] : actual_.columns) {
      if (step_.columns.contains(name) || name.find_first_of("0123456789", name.find('.')) != name.npos)
        continue;
      const ColumnRole role = role_of_column(expected_.place, name);
      const bool is_noise = role == ColumnRole::bookkeeping || role == ColumnRole::identifier ||
                            sum.has_time || name.ends_with(kRestOfValue);
      if (!state_.rule.says(expected_.place.name, name).value_or(!is_noise)) continue;
      add(Kind::extra, role == ColumnRole::amount && sum.net() != 0, name,
          (sum.is_number() ? "by " + number_text(sum.net()) : values_text(sum, 1)) + " instead of no change");
    }
  }

  const ExpectedState& state_;
  const ExpectedPlace& expected_;
  const PlaceSum &step_, &actual_;
  PaymentRange payments_;
  Differences found_;
};

}  // namespace

Differences compare_place(const ExpectedState& state, const ExpectedPlace& expected, const PlaceSum& actual,
                          PaymentRange payments) {
  return PlaceComparison(state, expected, actual, payments).differences();
}

}  // namespace ackboard::trial
