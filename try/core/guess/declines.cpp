#include "try/core/guess/declines.hpp"

#include <algorithm>

#include "try/core/compare/effects.hpp"
#include "try/core/guess/store_comparison.hpp"

namespace ackboard::trial {
namespace {

// Whether the rows differ from those of a success in more than what is missing, or name a failure.
bool tells_of_failure(const ExpectedPlace& expected, const PlaceSum& actual) {
  return std::ranges::any_of(actual.columns, [&](const auto& column) {
    const ColumnSum& usual = expected.step.column(column.first);
    const auto known = expected.columns.find(column.first);
    const bool is_constant =
        known != expected.columns.end() &&
        (known->second.invariant == Invariant::value || known->second.invariant == Invariant::change);
    if (!is_constant && !has_word(column.first, " error failure failed decline declined reason "))
      return false;
    return std::ranges::any_of(column.second.values,
                               [&](const auto& value) { return usual.times(value.first) == 0; }) &&
           (!column.second.is_number() || !is_same_number(column.second.net(), usual.net()));
  });
}

// Whether a column or a value that no success has names a failure, however often the row was written.
bool names_failure(const ExpectedPlace& expected, const PlaceSum& actual) {
  return std::ranges::any_of(actual.columns, [&](const auto& column) {
    return std::ranges::any_of(column.second.values, [&](const auto& value) {
      const ColumnSum& usual = expected.step.column(column.first);
      const bool is_no =
          (value.first == "f" || value.first == "0") && usual.times("t") + usual.times("1") > 0;
      return usual.times(value.first) == 0 &&
             (is_no || has_word(column.first + " " + value.first,
                                " error failure failed decline declined rejected unpaid false "));
    });
  });
}

class DeclineJudge {
 public:
  DeclineJudge(const History& history, const Run& run, const Job& job, const LaterChanges& later)
      : state_(*history.baseline.stores),
        later_(later),
        job_(job),
        own_(sum_of_changes(run, {job.id})),
        shared_(sum_of_changes(run, {0})) {
    for (const auto& [place, expected] : state_.shared) {
      PlaceSum& rest = shared_[place];
      rest.add(expected.step, -payments_of(run).least);
      for (auto& column : rest.columns)
        std::erase_if(column.second.values, [](const auto& each) { return each.second < 0.5; });
    }
    is_alone_ = run.stores.late_payments == 0 && std::ranges::all_of(run.jobs, [&](const Job& each) {
                  return &each == &job || run.owes(each) || !run.has_sent(each);
                });
  }

  // Whether the consumer treated the payment differently from a successful one.
  [[nodiscard]] bool has_noticed() const {
    return std::ranges::any_of(
               state_.own,
               [this](const auto& each) { return !is_as_paid(each.second, sum_at(own_, each.first)); }) ||
           std::ranges::any_of(
               state_.shared,
               [this](const auto& each) { return !is_as_paid(each.second, sum_at(shared_, each.first)); }) ||
           std::ranges::any_of(own_, [this](const auto& each) {
             return !state_.own.contains(each.first) &&
                    has_word(each.first.name, " failure failed decline declined ");
           });
  }

  [[nodiscard]] Differences differences() const {
    Differences found;
    for (const auto& [place, expected] : state_.own) judge(expected, sum_at(own_, place), job_.id, found);
    for (const auto& [place, expected] : state_.shared) {
      if (is_alone_) judge(expected, sum_at(shared_, place), 0, found);
    }
    return found;
  }

 private:
  [[nodiscard]] bool is_as_paid(const ExpectedPlace& expected, const PlaceSum& actual) const {
    const Differences differences = compare_place(state_, expected, actual, {});
    return std::ranges::all_of(
               differences, [](const Difference& each) { return each.kind == Difference::Kind::repeated; }) &&
           !names_failure(expected, actual) && (!differences.empty() || !tells_of_failure(expected, actual));
  }

  // Whether the column alone shows a success: the status "paid", more credits, or a longer subscription.
  static bool shows_success(const ExpectedPlace& expected, const std::string& name, const PlaceSum& actual) {
    const ColumnSum &sum = actual.column(name), &usual = expected.step.column(name);
    const bool is_update = expected.step.added == 0;
    switch (expected.columns.at(name).invariant) {
      case Invariant::value:
        return std::ranges::any_of(usual.values, [&](const auto& each) {
          const bool is_yes = each.first == "t" || each.first == "true" || each.first == "1";
          const bool is_success =
              expected.role == PlaceRole::business && !tells_of_failure(expected, actual) &&
              has_word(is_yes ? name : each.first,
                       " succeeded success successful confirmed approved active complete completed ");
          return sum.times(each.first) > 0 &&
                 (is_success || means_paid(each.first) || (is_yes && means_paid(name)));
        });
      case Invariant::change:
        return (names_asset(name) || names_asset(expected.place.name)) &&
               expected.columns.at(name).role == ColumnRole::amount && usual.net() != 0 &&
               sum.net() / usual.net() > 0.999 && (is_update || !tells_of_failure(expected, actual));
      case Invariant::days:
        return is_update && is_same_shift(sum.days, usual.days, 1) &&
               (means_paid(name) || !tells_of_failure(expected, actual));
      case Invariant::presence:
      case Invariant::elements:
      case Invariant::growth:
        break;
    }
    return means_paid(name) && sum.filled > 0.5 && !tells_of_failure(expected, actual);
  }

  // Whether the outbox got the messages of a success, and one that follows the charge has a type such as
  // "order.paid". A type such as "order.processed" fits either result.
  [[nodiscard]] bool announces_success(const ExpectedPlace& expected, const PlaceSum& actual) const {
    const auto is_of_success = [](const auto& value) {
      return means_paid(value.first) || has_word(value.first, " succeeded payout shipment fulfillment ");
    };
    return is_as_paid(expected, actual) && std::ranges::any_of(expected.columns, [&](const auto& column) {
             return later_.columns.at(expected.place).contains(column.first) &&
                    std::ranges::any_of(expected.step.column(column.first).values, is_of_success);
           });
  }

  void judge(const ExpectedPlace& expected, const PlaceSum& actual, JobId owner, Differences& found) const {
    const StorePlace& place = expected.place;
    if (!later_.columns.contains(place) || expected.role == PlaceRole::doubtful) return;
    if (expected.role == PlaceRole::outbox) {
      if (announces_success(expected, actual))
        found.push_back({Difference::Kind::unpaid, true, place, "", "", 1, {owner}});
      return;
    }
    bool follows_charge = false;
    for (const std::string& name : later_.columns.at(place)) {
      if (!expected.columns.contains(name)) continue;
      const auto& values = expected.step.column(name).values;
      const bool is_neutral =
          (expected.step.column(name).has_time && expected.columns.at(name).invariant != Invariant::days) ||
          means_done(name + " " + values.begin()->first);
      follows_charge = follows_charge || !is_neutral;
      if (shows_success(expected, name, actual)) {
        found.push_back({Difference::Kind::unpaid, true, place, name, "", 1, {owner}});
        return;
      }
      // Beside a recorded failure, a date that moves as usual may be the next attempt or an unpaid extension.
      if (expected.columns.at(name).invariant == Invariant::days && expected.step.added == 0 &&
          is_same_shift(actual.column(name).days, expected.step.column(name).days, 1))
        found.push_back({Difference::Kind::unpaid, false, place, name, "", 1, {owner}});
    }
    const bool is_asset = names_asset(place.name) || means_paid(place.name) || expected.is_forced;
    if (follows_charge && is_as_paid(expected, actual) &&
        (is_asset || (!expected.is_marker && !has_noticed())))
      found.push_back(
          {Difference::Kind::unpaid, expected.role == PlaceRole::business, place, "", "", 1, {owner}});
  }

  const ExpectedState& state_;
  const LaterChanges& later_;
  const Job& job_;
  ChangeSum own_, shared_;  // the latter without the share of the other payments
  bool is_alone_ = true;    // no other unfinished payment can explain a shared change
};

}  // namespace

UnpaidChanges unpaid_changes(const History& history, const Run& run, const Job& declined) {
  UnpaidChanges unpaid;
  const std::vector<std::string> operations = operations_from_decline(history, declined);
  for (const std::string& operation : operations) {
    if (declined.charges.contains(operation) &&
        (names_asset(operation) || has_word(operation, " transfer ")) &&
        std::ranges::count(history.baseline.operations, operation) > 0 &&
        std::ranges::count(unpaid.operations, operation) == 0)
      unpaid.operations.push_back(operation);
  }
  if (operations.empty() || !history.baseline.stores || !history.stores.after.contains(operations.front()))
    return unpaid;
  const LaterChanges& later = history.stores.after.at(operations.front());
  const DeclineJudge judge(history, run, declined, later);
  unpaid.in_stores = judge.differences();
  unpaid.effects = unpaid_effects(history, run, declined, judge.has_noticed());
  return unpaid;
}

}  // namespace ackboard::trial
