#include "try/core/compare/sibling_events.hpp"

#include <cctype>
#include <cmath>

#include "try/core/compare/effects.hpp"
#include "try/core/compare/runs.hpp"

namespace ackboard::trial {
namespace {

const Run* unrelated_run(const History& history) {
  for (const Run& run : finished_runs(history)) {
    if (run.target_role == JobRole::unrelated) return &run;
  }
  return nullptr;
}

// Each type names the purchase by another object, so "cs_{id}" and "evt_3_{id}" both become "{id}".
std::string without_object_prefixes(std::string text) {
  constexpr std::array<std::string_view, 7> kPrefixes{"evt_", "msg_", "pi_", "cs_", "ch_", "in_", "sub_"};
  for (std::size_t at = text.find("{id}"); at != text.npos; at = text.find("{id}", at + 1)) {
    std::string_view before = std::string_view(text).substr(0, at);
    if (at > 2 && before.back() == '_' && std::isdigit(static_cast<unsigned char>(before[at - 2])) != 0)
      before.remove_suffix(2);
    const auto* const prefix =
        std::ranges::find_if(kPrefixes, [&](std::string_view each) { return before.ends_with(each); });
    if (prefix == kPrefixes.end()) continue;
    const std::size_t start = before.size() - prefix->size();
    text.erase(start, at - start);
    at = start;
  }
  return text;
}

// How often a value holds the usual one: as an amount, as a period from now, or as the elements of a list.
double multiple_of_value(const std::string& value, const std::string& usual) {
  const auto size_of = [](const std::string& text) {
    constexpr std::string_view kNow = "{now}+";
    return text.starts_with(kNow) ? std::strtod(text.c_str() + kNow.size(), nullptr)
                                  : amount_in(text).value_or(0);
  };
  if (size_of(usual) != 0) {
    const double times = size_of(value) / size_of(usual);
    return amount_in(usual) ? times : std::round(times);
  }
  const auto words = words_of_value(value), once = words_of_value(usual);
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (once.empty() || words[i] != once[i % once.size()] || words[i] == kAnyValue) return 0;
  }
  return words.empty() ? 0 : static_cast<double>(words.size()) / static_cast<double>(once.size());
}

double size_of_change(const ColumnTally& change) {
  double size = change.gain + change.loss + std::abs(change.days);
  for (const auto& [value, count] : change.values) size += count;
  return size;
}

// What a run did in one of the usual places: for its first payment, or in the shared rows.
class PlaceActivity {
 public:
  PlaceActivity(const History& history, const Run& run, const Habits::value_type& habit, JobId owner,
                const Facts& facts)
      : history_(history),
        place_(habit.first),
        step_(habit.second.step),
        measures_(habit.second.measures),
        owner_(owner),
        actual_(tally_of(facts_at(facts, place_), measures_, false)) {
    const double payments = owner == 0 ? payments_of(run).least + run.stores.late_payments
                            : run.jobs.front().can_succeed() ? 1
                                                             : 0;
    owed_.add(step_, payments);
  }

  // Compares the size of each usual change with what the run's ordinary payments explain.
  [[nodiscard]] std::vector<double> surpluses() const {
    std::vector<double> all;
    const auto add = [&](double actual, double owed, double step) {
      if (step > 0) all.push_back(std::round((actual - owed) / step));
    };
    const auto size_in = [](const PlaceTally& tally, const std::string& name) {
      return tally.changed.contains(name) ? size_of_change(tally.changed.at(name)) : 0;
    };
    add(actual_.rows(), owed_.rows(), std::min(1.0, step_.rows()));
    if (actual_.rows() > owed_.rows() && actual_.rows() < owed_.rows() + step_.rows()) all.push_back(0);
    add(actual_.deleted, owed_.deleted, step_.deleted);
    for (const auto& [name, change] : step_.changed)
      add(size_in(actual_, name), size_in(owed_, name), size_of_change(change));
    return all;
  }

  [[nodiscard]] const StorePlace& place() const { return place_; }
  [[nodiscard]] bool has_more_rows() const {
    return step_.rows() > 0 && std::round(actual_.rows() - owed_.rows()) > 0;
  }

  // Whether the place has just one payment's change, and that has an amount of the row.
  [[nodiscard]] bool books_once(const Values& row) const {
    const auto is_in_row = [&](double amount) {
      return std::abs(amount) > 1 && std::ranges::any_of(row, [amount](const auto& cell) {
               return amount_in(cell.second) == amount;
             });
    };
    bool has_amount =
        std::ranges::any_of(step_.changed, [&](const auto& each) { return is_in_row(each.second.gain); });
    for (const auto& added : step_.added) {
      for (const auto& cell : added.first)
        has_amount = has_amount || is_in_row(amount_in(cell.second).value_or(0));
    }
    return has_amount && !is_sent(place_) &&
           std::ranges::all_of(surpluses(), [](double each) { return each == 0; });
  }

  // Whether each new row stores the member "object" of another Stripe object.
  [[nodiscard]] bool has_row_for_each_object() const {
    constexpr std::array kObjects{"payment_intent", "checkout.session", "charge", "invoice", "subscription"};
    std::set<std::string> objects;
    for (const auto& added : actual_.added) {
      const auto cell = std::ranges::find_if(
          added.first, [&](const auto& each) { return std::ranges::count(kObjects, each.second) > 0; });
      if (cell != added.first.end()) objects.insert(cell->second);
    }
    return !is_sent(place_) && objects.size() > 1 && static_cast<double>(objects.size()) == actual_.rows();
  }

  [[nodiscard]] Deviations repeats() const {
    if (place_.store == kMessageStore || is_short_lived(history_, place_) ||
        is_preparation(place_.name, history_.baseline.operations))
      return {};
    Deviations all = compare_tallies({owed_, owed_, step_}, actual_);
    std::erase_if(all, [this](const Deviation& each) {
      return !each.is_copy || (each.action != kDeletedRow && !step_.changed.contains(each.column));
    });
    for (const auto& usual : step_.added) {
      add_repeated_row(usual.first, all);
      if (!is_sent(place_) && actual_.rows() <= std::max(owed_.rows(), step_.rows()))
        add_repeated_values(usual.first, all);
    }
    for (Deviation& each : all) {
      each.kind = Allowance::each_type;
      each.place = place_;
      each.owners = {owner_};
      each.is_copy = true;
      name_changed_row(each, measures_);
    }
    return all;
  }

 private:
  // The amounts and recipients of a request. A row has none that Ackboard could know.
  [[nodiscard]] bool is_term(const std::string& column) const {
    const auto& charges = history_.fault_free().jobs.back().charges;
    return charges.contains(place_.name) &&
           std::ranges::any_of(charges.at(place_.name),
                               [&](const Values& each) { return each.contains(column); });
  }

  // Two branches of a handler may describe one credit in other words, so equal amounts are enough. A number
  // inside JSON may only be a copy of the event, and a 1 may be a flag.
  [[nodiscard]] bool is_same_effect(const Values& row, const Values& usual) const {
    const bool is_request = place_.store == kRequestStore;
    if (is_request &&
        (place_.name.ends_with("/*") || place_.name.ends_with("(PUT)") || place_.name.ends_with("(PATCH)")))
      return row == usual;  // an update may rightly store another object's ID
    bool is_equal = true;
    std::vector<double> amounts, shifts;
    for (const auto& [name, value] : usual) {
      const std::string plain = without_object_prefixes(value);
      const bool is_same =
          row.contains(name) ? without_object_prefixes(row.at(name)) == plain : plain != value;
      const bool is_amount = std::abs(amount_in(value).value_or(0)) > 1 &&
                             (is_request ? is_term(name) : name.find('.') == name.npos);
      if (!is_same && (is_term(name) || (is_amount && !row.contains(name)))) return false;
      is_equal = is_equal && is_same;
      if (is_amount && is_same) amounts.push_back(amount_in(value).value_or(0));
      if (is_amount && !is_same)
        shifts.push_back(amount_in(row.at(name)).value_or(0) - amount_in(value).value_or(0));
    }
    // A running balance moves on by the amount.
    const auto is_balance = [&](double shift) {
      return std::ranges::any_of(
          amounts, [shift](double each) { return is_same_number(shift / each, std::round(shift / each)); });
    };
    return is_equal || (!amounts.empty() && std::ranges::all_of(shifts, is_balance));
  }

  void add_repeated_row(const Values& usual, Deviations& all) const {
    const auto count_in = [&](const PlaceTally& tally) {
      double count = 0;
      for (const auto& [row, times] : tally.added) count += is_same_effect(row, usual) ? times : 0;
      return std::round(count);
    };
    const double count = count_in(actual_), owed = count_in(owed_);
    if (count <= owed) return;
    Deviation each{Allowance::extra, {}, "", {Contrast::Unit::new_rows, count, owed}, usual};
    if (owed > 0 && std::fmod(count, owed) == 0) each.times = static_cast<std::uint32_t>(count / owed);
    all.push_back(std::move(each));
  }

  // The first event creates a row such as a wallet, and its sibling adds to that.
  void add_repeated_values(const Values& usual, Deviations& all) const {
    for (const auto& added : actual_.added) {
      for (const auto& cell : added.first) {
        const auto has_cell = [&](const auto& each) { return std::ranges::count(each.first, cell) > 0; };
        if (!usual.contains(cell.first) || std::ranges::any_of(owed_.added, has_cell)) continue;
        const double times = multiple_of_value(cell.second, usual.at(cell.first));
        if (std::round(times) < (owed_.added.empty() ? 1 : 2) || !is_same_number(times, std::round(times)))
          continue;
        all.emplace_back(Deviation{Allowance::extra,
                                   {},
                                   cell.first,
                                   Contrast::of_values(cell.second, usual.at(cell.first)),
                                   added.first})
            .is_new_value = true;
      }
    }
  }

  const History& history_;
  const StorePlace& place_;
  const PlaceTally& step_;
  const PlaceMeasures& measures_;
  JobId owner_;
  PlaceTally actual_, owed_;
};

std::vector<PlaceActivity> activities_of(const History& history, const Run& run, const Owners& owners) {
  std::vector<PlaceActivity> all;
  if (!history.baseline.standard) return all;
  const Standard& standard = *history.baseline.standard;
  for (const JobId owner : owners) {
    const Facts facts = facts_of(history, run, {owner}, standard.rule);
    for (const auto& habit : owner == 0 ? standard.shared : standard.own)
      all.emplace_back(history, run, habit, owner, facts);
  }
  return all;
}

Deviations repeats_in(const History& history, const Run& run) {
  const std::vector<PlaceActivity> places = activities_of(history, run, {0, run.jobs.front().id});
  Deviations all;
  for (const PlaceActivity& place : places) {
    for (Deviation& each : place.repeats()) {
      each.is_of_each_object = each.column.empty() && place.has_row_for_each_object();
      each.may_be_mirror =
          each.is_of_each_object &&
          std::ranges::any_of(places, [&](const PlaceActivity& other) { return other.books_once(each.row); });
      all.push_back(std::move(each));
    }
  }
  return all;
}

}  // namespace

Deviations sibling_repeats(const History& history, const Run& run) {
  if (run.target_role == JobRole::unrelated) return {};
  const Run* const unrelated = unrelated_run(history);
  Deviations all = repeats_in(history, run);
  if (all.empty() || unrelated == nullptr) return all;
  for (const Deviation& of_any_event : repeats_in(history, *unrelated)) {
    std::erase_if(all, [&](const Deviation& each) {
      const bool is_same_row =
          each.column.empty() ? each.row == of_any_event.row
                              : each.row_key.empty() ||
                                    std::ranges::count(of_any_event.row, *each.row.find(each.row_key)) > 0;
      return each.place == of_any_event.place && each.column == of_any_event.column && is_same_row;
    });
  }
  return all;
}

std::set<StorePlace> sibling_additions(const History& history) {
  std::set<StorePlace> places, explained;
  for (const Run& run : finished_runs(history)) {
    if (!run.has_other_types()) continue;
    for (const PlaceActivity& each : activities_of(history, run, {0, run.jobs.front().id})) {
      if (each.has_more_rows() && !is_short_lived(history, each.place()))
        (run.target_role == JobRole::unrelated ? explained : places).insert(each.place());
    }
    for (const Deviation& each : sibling_repeats(history, run)) explained.insert(each.place);
  }
  std::erase_if(places, [&](const StorePlace& each) { return explained.contains(each); });
  return places;
}

bool is_repeated_by_siblings(const History& history, const Effect& effect, const Job& job) {
  const Run &run = history.runs.at(job.run), *const unrelated = unrelated_run(history);
  if (job.number != 1 || !job.can_succeed() || times_of(effect, history.baseline, run, job) < 2) return false;
  return unrelated == nullptr || !has_named_effect(history, effect, *unrelated, unrelated->jobs.front());
}

bool ignores_event_types(const History& history) {
  const Run* const run = unrelated_run(history);
  if (run == nullptr) return false;
  std::set<bool> caused;
  for (const PlaceActivity& place : activities_of(history, *run, {0, run->jobs.front().id})) {
    for (const double surplus : place.surpluses()) caused.insert(surplus > 0);
  }
  for (const Effect& effect : history.baseline.effects)
    caused.insert(has_named_effect(history, effect, *run, run->jobs.front()));
  return caused == std::set{true};
}

bool lacks_shared_change(const History& history, const Run& run) {
  return std::ranges::any_of(activities_of(history, run, {0}), [](const PlaceActivity& place) {
    return std::ranges::any_of(place.surpluses(), [](double each) { return each < 0; });
  });
}

}  // namespace ackboard::trial
