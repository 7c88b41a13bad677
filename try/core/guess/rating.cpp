#include "try/core/guess/rating.hpp"

#include "try/core/compare/runs.hpp"
#include "try/core/compare/standard.hpp"
#include "try/core/guess/account_fields.hpp"
#include "try/core/guess/operations.hpp"
#include "try/core/guess/place_role.hpp"

namespace ackboard::trial {
namespace {

class Rating {
 public:
  Rating(const History& history, const Deviation& each) : history_(history), each_(each) {}

  [[nodiscard]] bool is_damage() const {
    if (standard_.rule.says(place_.name, each_.column).value_or(standard_.rule.says(place_.name) == true))
      return true;
    if (column_ == ColumnRole::bookkeeping || each_.may_be_mirror) return false;
    if (each_.is_of_each_object &&
        role_of_place(place_, info_at(history_, place_), {}) != PlaceRole::business)
      return false;
    return is_sent(place_) ? is_wrong_send() : is_wrong_change();
  }

 private:
  [[nodiscard]] bool is_wrong_send() const {
    const bool is_request = place_.store == kRequestStore;
    if (each_.kind == Allowance::once) return is_request && !is_account_operation(place_.name);
    if (each_.kind == Allowance::declined)
      return is_request && each_.is_copy && is_payment_operation(place_.name) && follows_charge();
    if (!is_usual()) return is_request && reverses_charge(place_.name);
    return is_request || !each_.is_unusual || !each_.column.empty() || each_.lacks_usual;
  }

  [[nodiscard]] bool is_wrong_change() const {
    const PlaceRole role = role_of(place_);
    const bool is_all = standard_.own.size() + standard_.shared.size() == 1 && is_usual() && is_only_effect();
    if ((role == PlaceRole::bookkeeping && !is_all) || each_.kind == Allowance::once) return false;
    if (each_.kind == Allowance::declined)
      return each_.is_copy && (each_.is_of_refusal || (follows_charge() && shows_success(role)));
    if (role == PlaceRole::outbox) return each_.lacks_usual || column_ == ColumnRole::amount;
    const bool is_only = is_only_effect();
    if (role == PlaceRole::doubtful && !is_only)
      return each_.column.empty() && each_.lacks_usual && has_value(means_paid);
    return each_.column.empty() ? are_wrong_rows(role == PlaceRole::business || is_only)
                                : is_wrong_column(is_only);
  }

  // An attempt that was abandoned lacks a value of the usual row, or has another status.
  [[nodiscard]] bool are_wrong_rows(bool is_business) const {
    const auto tells_attempt = [this](const std::string& mark) {
      return !each_.row.contains(mark) || role_of_column(place_, mark) == ColumnRole::status;
    };
    return each_.lacks_usual || (is_business && is_usual() && (each_.is_copy || each_.action.empty()) &&
                                 (each_.is_copy || std::ranges::none_of(each_.marks, tells_attempt)));
  }

  // A number that grows by 1 may count the deliveries, and a text may describe the last one.
  [[nodiscard]] bool is_wrong_column(bool is_only) const {
    if (column_ == ColumnRole::amount || column_ == ColumnRole::status) return true;
    const PlaceTally& step = habit().step;
    if (is_only && step.changed.size() == 1 && step.changed.contains(each_.column)) return true;
    const Contrast& contrast = each_.contrast;
    if (contrast.unit == Contrast::Unit::change)
      return step.changed.contains(each_.column) && step.changed.at(each_.column).gain != 1;
    if (contrast.unit != Contrast::Unit::values) return true;
    const auto has = [](const Counts& values, const auto& test) {
      return std::ranges::any_of(values,
                                 [&](const auto& each) { return static_cast<bool>(test(each.first)); });
    };
    const auto is_time = [this](const std::string& value) {
      return value.starts_with("{now}+") || value.starts_with("{old}") ||
             time_in(value, history_.fault_free().stores.unix_time_s);
    };
    const auto may_count = [](const std::string& value) {
      return amount_in(value) ? value == "1"
                              : value == kAnyValue || value.find_first_of("{.0123456789") != value.npos;
    };
    return contrast.actual_values.empty() || (each_.is_copy && !has(contrast.usual_values, may_count)) ||
           has(contrast.usual_values, means_paid) || has(contrast.usual_values, means_done) ||
           has(contrast.actual_values, means_pending) || has(contrast.usual_values, is_time) ||
           has(contrast.actual_values, is_time);
  }

  // A word such as "processed" fits a declined payment too.
  [[nodiscard]] bool shows_success(PlaceRole role) const {
    return role != PlaceRole::doubtful &&
           (has_value(means_paid) || (role == PlaceRole::business && !has_value(means_done)));
  }

  [[nodiscard]] bool has_value(bool (*test)(std::string_view)) const {
    return std::ranges::any_of(each_.row, test, &Values::value_type::second);
  }

  [[nodiscard]] bool follows_charge() const {
    const std::vector<std::string>& operations = history_.baseline.operations;
    if (is_sent(place_)) return !operations.empty() && operations.front() != place_.name;
    return std::ranges::any_of(operations, [this](const std::string& each) {
      return history_.stores.after.contains(each) && history_.stores.after.at(each).columns.contains(place_);
    });
  }

  [[nodiscard]] bool is_only_effect() const {
    const auto is_other = [this](const auto& habit) {
      return habit.first != place_ &&
             (is_sent(habit.first) || role_of(habit.first) != PlaceRole::bookkeeping);
    };
    return history_.baseline.effects.empty() && std::ranges::none_of(standard_.own, is_other) &&
           std::ranges::none_of(standard_.shared, is_other);
  }

  [[nodiscard]] bool is_usual() const {
    return standard_.own.contains(place_) || standard_.shared.contains(place_);
  }

  [[nodiscard]] const Habit& habit() const {
    static const Habit unchanged;
    const Habits& habits = each_.owners.contains(0) ? standard_.shared : standard_.own;
    return habits.contains(place_) ? habits.at(place_) : unchanged;
  }

  [[nodiscard]] PlaceRole role_of(const StorePlace& place) const {
    const auto [known, is_new] = standard_.roles.try_emplace(place);
    if (is_new) known->second = role_in(history_, standard_.rule, place);
    return known->second;
  }

  const History& history_;
  const Deviation& each_;
  const Standard& standard_ = *history_.baseline.standard;
  const StorePlace& place_ = each_.place;
  ColumnRole column_ = each_.column.empty() ? ColumnRole::unnamed : role_of_column(place_, each_.column);
};

}  // namespace

bool may_be_harmless(const History& history, const Deviation& deviation) {
  return !Rating(history, deviation).is_damage();
}

}  // namespace ackboard::trial
