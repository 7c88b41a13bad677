#include "try/core/guess/expected_state.hpp"

#include <algorithm>
#include <cmath>

#include "try/core/compare/effects.hpp"
#include "try/core/elements.hpp"
#include "try/core/guess/operations.hpp"

namespace ackboard::trial {
namespace {

// The changes of one payment in one place: a sample for each payment, or for each run if the rows are shared.
using Samples = std::vector<PlaceSum>;

bool has_same_values(const ColumnSum& one, const ColumnSum& other) {
  return std::ranges::equal(one.values, other.values, [](const auto& left, const auto& right) {
    return left.first == right.first && is_same_number(left.second, right.second);
  });
}

bool agree_on(const Samples& samples, const std::string& column,
              bool (*is_same)(const ColumnSum&, const ColumnSum&)) {
  return std::ranges::all_of(samples, [&](const PlaceSum& each) {
    return is_same(each.column(column), samples.back().column(column));
  });
}

std::optional<Invariant> invariant_of_list(const Samples& samples, const std::string& column) {
  const auto same_growth = [](const ColumnSum& one, const ColumnSum& other) {
    return !one.is_replaced && one.growth > 0 && is_same_number(one.growth, other.growth);
  };
  const auto same_elements = [](const ColumnSum& one, const ColumnSum& other) {
    return std::ranges::all_of(one.elements, [&](const auto& each) {
      return is_same_number(each.second, other.times_added(each.first));
    });
  };
  const bool is_json = samples.back().columns.contains(column + ".length");  // which is compared as a number
  if (is_json || !agree_on(samples, column, same_growth)) return std::nullopt;
  return agree_on(samples, column, same_elements) ? Invariant::elements : Invariant::growth;
}

// A list is an effect if it holds assets, or if a business row gains the same plain words with each payment.
// IDs, event types, states and generated texts may only record each delivery.
bool may_log_deliveries(const ExpectedPlace& expected, const std::string& column, Invariant of_list) {
  const auto names_record = [](const std::string& name) {
    const PlaceRole as_table = role_of_place({"", name}, {}, {});
    return as_table != PlaceRole::business && as_table != PlaceRole::unnamed;
  };
  const auto is_entry = [&](const auto& each) {
    const std::string& element = each.first;
    return element.find_first_of("{./:") != element.npos || names_record(element) || means_paid(element) ||
           means_done(element) || means_pending(element);
  };
  if (expected.role != PlaceRole::business || names_record(column)) return true;
  const ColumnRole role = role_of_column(expected.place, column);
  return role != ColumnRole::amount && (role != ColumnRole::unnamed || of_list == Invariant::growth ||
                                        std::ranges::any_of(expected.step.column(column).elements, is_entry));
}

std::optional<Invariant> invariant_of(const Samples& samples, const std::string& column, ColumnRole role) {
  constexpr double kLargestDuration = 2e6;  // a Julian day is larger
  const ColumnSum& last = samples.back().column(column);
  const auto same_change = [](const ColumnSum& one, const ColumnSum& other) {
    return one.is_number() && is_same_number(one.gain, other.gain) && is_same_number(one.loss, other.loss);
  };
  const auto same_days = [](const ColumnSum& one, const ColumnSum& other) {
    return is_same_shift(one.days, other.days, 1);
  };
  const auto same_presence = [](const ColumnSum& one, const ColumnSum& other) {
    return is_same_number(one.filled, other.filled);
  };
  const bool is_flag = std::ranges::all_of(last.values, [](const auto& each) {
    return each.first == "t" || each.first == "f" || each.first == "true" || each.first == "false";
  });
  const bool is_time = last.has_time || (role == ColumnRole::unnamed && !is_flag && names_moment(column) &&
                                         (last.has_text || last.gain > kLargestDuration));
  const bool is_constant = !is_time && !last.has_id && agree_on(samples, column, has_same_values);
  if (is_constant && role == ColumnRole::status) return Invariant::value;
  if (role != ColumnRole::identifier && !is_time && agree_on(samples, column, same_change))
    return Invariant::change;
  if (is_constant) return Invariant::value;
  if (last.days > 0 && agree_on(samples, column, same_days)) return Invariant::days;
  if (last.filled > 0 && agree_on(samples, column, same_presence)) return Invariant::presence;
  return std::nullopt;
}

bool is_marker(const ExpectedPlace& expected, const PlaceInfo& info) {
  if (expected.step.added != 1 || expected.id_columns.size() > 1 || names_asset(expected.place.name))
    return false;
  const auto is_id = [&](const std::string& column) {
    return expected.id_columns.contains(column) ||
           (expected.id_columns.empty() && expected.step.column(column).has_text);
  };
  const auto is_data = [&](const auto& column) {
    const bool is_quantity = column.second.invariant == Invariant::change &&
                             std::abs(expected.step.column(column.first).net()) > 1;
    const bool is_filler =
        (info.is_key_value && (column.first == "key" || (column.first == "value" && !is_quantity))) ||
        means_done(column.first);
    const bool is_reference = expected.id_columns.empty() && !info.unique.contains(column.first) &&
                              !expected.step.column(column.first).has_time;
    return column.second.role == ColumnRole::amount || column.second.role == ColumnRole::status ||
           (!is_filler && (column.second.invariant != Invariant::presence || is_reference));
  };
  return std::ranges::any_of(info.unique, is_id) && std::ranges::none_of(expected.columns, is_data);
}

// `is_forced` means that --compare names the column.
std::optional<Invariant> invariant_at(const ExpectedPlace& expected, const Samples& samples,
                                      const std::string& column, bool is_forced) {
  const std::optional<Invariant> plain =
      invariant_of(samples, column, role_of_column(expected.place, column));
  if (plain.value_or(Invariant::presence) != Invariant::presence) return plain;
  const std::optional<Invariant> of_list = invariant_of_list(samples, column);
  return of_list && (is_forced || !may_log_deliveries(expected, column, *of_list)) ? of_list : plain;
}

// Whether each payment adds one row, whose number is a constant step away from that of the payment before.
bool is_series(const Samples& samples, const std::string& column) {
  if (samples.size() < 3) return false;
  const double step = samples[1].column(column).net() - samples[0].column(column).net();
  return step != 0 && std::ranges::adjacent_find(samples, [&](const PlaceSum& one, const PlaceSum& next) {
                        return next.added != 1 ||
                               !is_same_number(next.column(column).net() - one.column(column).net(), step);
                      }) == samples.end();
}

// Whether each payment stores the ID of its own object at the provider.
bool has_own_object(const Samples& samples, const std::string& column) {
  std::set<std::string> ids;
  return samples.size() > 1 && has_word(column, " charge intent transfer refund ") &&
         std::ranges::all_of(samples, [&](const PlaceSum& each) {
           const ColumnSum& sum = each.column(column);
           return sum.has_text && sum.values.size() == 1 && ids.insert(sum.values.begin()->first).second;
         });
}

// Of a message in an outbox, only its type and its prices are compared. The rest is the relay's bookkeeping.
void learn_message_column(ExpectedPlace& expected, const Samples& samples, const std::string& column) {
  const std::string member = column.substr(column.rfind('.') + 1);
  const bool is_price = names_price(member);
  const bool is_type = has_word(member, " type topic kind ");
  if ((is_price || is_type) && !expected.step.column(column).has_id &&
      agree_on(samples, column, has_same_values) && !has_word(column, " result response output "))
    expected.columns[column] = {Invariant::value, is_price ? ColumnRole::amount : ColumnRole::status};
}

// A number that equals one in the message or in a charge is an amount, whatever its column is called.
class PaymentNumbers {
 public:
  PaymentNumbers(const TrialOptions& options, const Job& job) {
    constexpr const char* kAmountOfBuiltInEvents = "999";
    const std::string payload = payload_of(options, job.id);
    words_ =
        " " + (payload.empty() ? options.setting("objects") + " " + kAmountOfBuiltInEvents : payload) + " ";
    for (const auto& each : job.charges) words_.append(terms_text(each.second.front())) += ' ';
    std::ranges::replace_if(
        words_, [](char each) { return std::string_view("\":,=&}\n").find(each) != std::string_view::npos; },
        ' ');
  }

  [[nodiscard]] bool include(const ColumnSum& column) const {
    constexpr double kSmallestAmount = 10;
    const double size = std::abs(column.net());
    return size >= kSmallestAmount && words_.find(" " + number_text(size) + " ") != std::string::npos;
  }

 private:
  std::string words_;
};

PlaceRole role_by_contents(const History& history, const CompareRule& rule, const StorePlace& place,
                           const PlaceSum& sum, bool has_unnamed_amount) {
  if (const std::optional<bool> said = rule.says(place.name))
    return *said ? PlaceRole::business : PlaceRole::bookkeeping;
  // An amount inside JSON is mostly a copy of the message.
  const bool has_amounts = std::ranges::any_of(sum.columns, [&](const auto& column) {
    return column.second.is_number() &&
           (column.first.find('.') == std::string::npos || names_asset(place.name)) &&
           role_of_column(place, column.first) == ColumnRole::amount;
  });
  const bool becomes_paid = std::ranges::any_of(sum.columns, [&](const auto& column) {
    return column.first.find('.') == std::string::npos &&
           role_of_column(place, column.first) != ColumnRole::bookkeeping &&
           std::ranges::any_of(column.second.values, [](const auto& value) {
             return words_in(value.first).size() == 1 && means_paid(value.first);
           });
  });
  const std::vector<std::string> words = words_in(place.name);
  const bool is_subject =
      sum.has_prepared_row ||
      (becomes_paid && !words.empty() && has_word(words.back(), " job task session request claim lease "));
  return role_of_place(place, info_at(history, place), {has_amounts || has_unnamed_amount, is_subject});
}

class StateLearner {
 public:
  StateLearner(const History& history, const PaymentNumbers& numbers, ExpectedState& state)
      : history_(history), numbers_(numbers), state_(state) {}

  void learn(const std::vector<ChangeSum>& sums, std::map<StorePlace, ExpectedPlace>& compared,
             std::map<StorePlace, IgnoredAs>& ignored) {
    std::map<StorePlace, PlaceSum> all;
    for (const ChangeSum& sum : sums) {
      for (const auto& [place, changes] : sum) all[place].add(changes, 1);
    }
    for (const auto& [place, changes] : all) {
      Samples samples;
      for (const ChangeSum& sum : sums) samples.push_back(sum_at(sum, place));
      const PlaceRole role =
          role_by_contents(history_, state_.rule, place, changes, has_unnamed_amount(place, samples.back()));
      ExpectedPlace expected{place, role, samples.back(), {}, {}};
      if (const std::optional<IgnoredAs> reason = learn_place(expected, samples)) {
        ignored[place] = *reason;
      } else {
        compared[place] = std::move(expected);
      }
    }
  }

 private:
  [[nodiscard]] bool has_unnamed_amount(const StorePlace& place, const PlaceSum& step) const {
    return std::ranges::any_of(step.columns, [&](const auto& column) {
      return column.first.find('.') == std::string::npos && numbers_.include(column.second) &&
             role_of_column(place, column.first) == ColumnRole::unnamed;
    });
  }

  // Returns the reason if the place cannot be compared.
  std::optional<IgnoredAs> learn_place(ExpectedPlace& expected, const Samples& samples) {
    const std::optional<bool> said = state_.rule.says(expected.place.name);
    const PlaceInfo& info = info_at(history_, expected.place);
    const PlaceSum& step = expected.step;
    expected.is_forced = said == true;
    expected.counts_rows = expected.role != PlaceRole::bookkeeping;
    for (const auto& column : step.columns) learn_column(expected, samples, column.first);
    if (!expected.counts_rows && expected.columns.empty())
      return said ? IgnoredAs::option : info.lifetime_s > 0 ? IgnoredAs::expiring : IgnoredAs::bookkeeping;
    const bool is_even = std::ranges::all_of(samples, [&](const PlaceSum& each) {
      return is_same_number(each.added, step.added) && is_same_number(each.removed, step.removed);
    });
    const bool is_empty = step.added == 0 && step.removed == 0 && expected.columns.empty();
    if (expected.role == PlaceRole::outbox && (!is_even || is_empty)) return IgnoredAs::bookkeeping;
    state_.has_uneven_changes = state_.has_uneven_changes || !is_even;
    if (expected.role == PlaceRole::business) note_uneven_business(expected, samples, is_even);
    if (!is_even || is_empty) return IgnoredAs::uneven;
    expected.is_marker = !expected.is_forced && is_marker(expected, info);
    return std::nullopt;
  }

  // A number of rows or an amount that varies could hide a duplicate, unless another amount would show it.
  void note_uneven_business(const ExpectedPlace& expected, const Samples& samples, bool has_even_rows) {
    const std::string& name = expected.place.name;
    if (!has_even_rows) state_.uneven.insert(name);
    const auto is_amount = [](const auto& each) { return each.second.role == ColumnRole::amount; };
    if (!has_even_rows || expected.step.added > 0 || std::ranges::any_of(expected.columns, is_amount)) return;
    for (const PlaceSum& sample : samples) note_uneven_columns(expected, sample);
  }

  void note_uneven_columns(const ExpectedPlace& expected, const PlaceSum& sample) {
    const std::string& name = expected.place.name;
    for (const auto& [column, sum] : sample.columns) {
      const ColumnRole role = role_of_column(expected.place, column);
      const bool matters = (role == ColumnRole::amount && sum.is_number()) ||
                           (role == ColumnRole::status && sample.has_prepared_row);
      if (!matters || expected.columns.contains(column) || state_.rule.says(name, column) == false) continue;
      state_.uneven.insert((name + '.').append(column));
      state_.has_uneven_changes = true;
    }
  }

  void learn_column(ExpectedPlace& expected, const Samples& samples, const std::string& column) {
    const std::optional<bool> said = state_.rule.says(expected.place.name, column);
    const ColumnRole role = role_of_column(expected.place, column);
    const ColumnSum& sum = expected.step.column(column);
    if (!said && expected.role == PlaceRole::outbox) learn_message_column(expected, samples, column);
    if (said != true && (expected.role == PlaceRole::bookkeeping || expected.role == PlaceRole::outbox))
      return;
    if (sum.has_id && agree_on(samples, column, has_same_values)) expected.id_columns.insert(column);
    if (column == kExpiryColumn || (column.ends_with(kRestOfValue) && said != true)) return;
    const std::string top = column.substr(0, column.find('.'));
    const bool is_in_ignored_json = role_of_column(expected.place, top) == ColumnRole::bookkeeping ||
                                    state_.rule.says(expected.place.name, top) == false;
    const std::string name = expected.place.name + "." + (is_in_ignored_json ? top : column);
    if (!said.value_or(role != ColumnRole::bookkeeping)) {
      state_.ignored_columns[name] = said ? IgnoredAs::option : IgnoredAs::bookkeeping;
      return;
    }
    const std::optional<Invariant> invariant = invariant_at(expected, samples, column, said == true);
    if (invariant) expected.columns[column] = {*invariant, role};
    if (!invariant && sum.growth > 0 && !invariant_of_list(samples, column))
      state_.has_uneven_changes = true;  // the first run may have begun the list
    if (role == ColumnRole::identifier && has_own_object(samples, column)) expected.distinct.insert(column);
    const bool is_generated = sum.has_id || (sum.has_time && sum.days <= 0) || role == ColumnRole::identifier;
    if (is_generated || invariant.value_or(Invariant::presence) != Invariant::presence) return;
    if ((role == ColumnRole::amount || has_word(column, " number sequence ")) && is_series(samples, column)) {
      expected.distinct.insert(column);
      return;
    }
    state_.ignored_columns[name] = IgnoredAs::uneven;
    state_.has_uneven_changes = state_.has_uneven_changes || (!invariant && !sum.has_text);
  }

  const History& history_;
  const PaymentNumbers& numbers_;
  ExpectedState& state_;
};

void find_unnamed_amounts(const PaymentNumbers& numbers, ExpectedState& state) {
  for (auto* const places : {&state.own, &state.shared}) {
    for (auto& [place, expected] : *places) {
      for (auto& [name, column] : expected.columns) {
        if (column.role != ColumnRole::unnamed || column.invariant != Invariant::change ||
            !numbers.include(expected.step.column(name)))
          continue;
        column.role = ColumnRole::amount;
        expected.is_marker = false;
        if (expected.role == PlaceRole::unnamed) expected.role = PlaceRole::business;
      }
    }
  }
}

// Only the first run is watched for long, so the later ones can end before a slow write.
void note_vanished_places(const History& history, ExpectedState& state) {
  const Run& first = history.fault_free();
  for (const auto& [place, sum] : sum_of_changes(first, {first.jobs.back().id})) {
    const PlaceRole role = role_in(history, state.rule, place, sum);
    if (state.own.contains(place) || state.shared.contains(place) || role == PlaceRole::bookkeeping ||
        role == PlaceRole::outbox)
      continue;
    if (state.ignored_own.emplace(place, IgnoredAs::uneven).second || sum.added > 0)
      state.uneven.insert(place.name);
  }
}

}  // namespace

bool is_comparable(const History& history, const ExpectedPlace& expected) {
  const auto& unread = history.stores.unread;
  if (unread.contains(expected.place) || unread.contains({expected.place.store, ""})) return false;
  return expected.role != PlaceRole::outbox || !info_at(history, expected.place).is_drained;
}

PlaceRole role_in(const History& history, const CompareRule& rule, const StorePlace& place,
                  const PlaceSum& sum) {
  return role_by_contents(history, rule, place, sum, false);
}

ExpectedState expected_state_of(const TrialOptions& options, const History& history) {
  ExpectedState state;
  state.rule = CompareRule(options.setting("compare"));
  std::vector<ChangeSum> own, shared;
  for (std::size_t index = std::max<std::size_t>(history.fault_free_runs, 2) - 2;
       index < history.fault_free_runs; ++index) {
    const Run& run = history.runs.at(index);
    double payments = 0;
    for (const Job& job : run.jobs) {
      if (!run.owes(job)) continue;
      own.push_back(sum_of_changes(run, {job.id}));
      ++payments;
    }
    ChangeSum& step = shared.emplace_back();
    for (const auto& [place, sum] : sum_of_changes(run, {0}))
      step[place].add(sum, 1 / std::max(payments, 1.0));
  }
  const PaymentNumbers numbers(options, history.fault_free().jobs.back());
  StateLearner learner(history, numbers, state);
  learner.learn(own, state.own, state.ignored_own);
  // One run cannot tell what each payment adds to a shared row from what the consumer writes when it starts.
  if (shared.size() > 1) learner.learn(shared, state.shared, state.ignored_shared);
  find_unnamed_amounts(numbers, state);
  note_vanished_places(history, state);
  return state;
}

}  // namespace ackboard::trial
