#include "try/core/compare/standard.hpp"

#include <boost/algorithm/string/predicate.hpp>

#include "try/core/compare/runs.hpp"

namespace ackboard::trial {
namespace {

using FactSamples = std::vector<std::pair<Facts, double>>;  // each with its number of payments

Habits habits_of(const FactSamples& all, const History& history) {
  Habits habits;
  for (const auto& sample : all) {
    for (const auto& each : sample.first) habits[each.first];
  }
  for (auto& [place, habit] : habits) {
    std::vector<HabitSample> samples;
    for (const auto& [facts, payments] : all) samples.push_back({facts_at(facts, place), payments});
    habit = habit_of(std::move(samples), info_at(history, place));
  }
  return habits;
}

// Whether the first run changed the place, or this column of it, after its first delivery.
bool follows_delivery(const History& history, const StorePlace& place, const std::string& column) {
  const auto later = history.stores.after.find(kFirstDelivery);
  if (later == history.stores.after.end() || is_sent(place)) return true;
  const auto& columns = later->second.columns;
  return columns.contains(place) && (column.empty() || columns.at(place).contains(column));
}

void find_vanished(const History& history, const Facts& first, const Habits& habits, Deviations& vanished) {
  for (const auto& [place, facts] : first) {
    std::set<std::string> columns;
    if (!habits.contains(place)) columns.emplace();
    for (const Fact& fact : facts) {
      if (!habits.contains(place) || fact.action != Fact::Action::changed) continue;
      for (const auto& [name, cell] : fact.columns) {
        const PlaceMeasures& measures = habits.at(place).measures;
        if (!measures.of_changed.contains(measures.name_in(fact, name)) &&
            !(cell.after && cell.after->is_present))
          columns.insert(name);
      }
    }
    for (const std::string& column : columns) {
      if (follows_delivery(history, place, column))
        vanished.push_back(
            {Allowance::unread, place, column, Contrast::because("only the first run changed it")});
    }
  }
}

void pin_listed_values(const Contract& contract, Habits& habits) {
  for (auto& [place, habit] : habits) {
    for (const auto& [pattern, number, value] : contract.effects) {
      if (!number && boost::istarts_with(pattern.name, place.name + "."))
        habit.measures.times.pin(pattern.name.substr(place.name.size() + 1), value);
    }
  }
}

}  // namespace

std::vector<std::reference_wrapper<const Run>> sample_runs(const History& history) {
  const auto end = history.runs.begin() + static_cast<std::ptrdiff_t>(history.fault_free_runs);
  return {history.fault_free_runs > 1 ? end - 2 : end - 1, end};
}

bool is_short_lived(const History& history, const StorePlace& place) {
  constexpr std::int64_t kLongestRunSeconds = 60;
  const std::int64_t lifetime_s = info_at(history, place).lifetime_s;
  return lifetime_s > 0 && lifetime_s <= kLongestRunSeconds;
}

Deviations Standard::uneven(const History& history) const {
  Deviations all = vanished;
  for (const Habits* const habits : {&own, &shared}) {
    for (const auto& [place, habit] : *habits) {
      for (const std::string& column : habit.unread)
        all.push_back(
            {Allowance::unread, place, column,
             Contrast::because("it does not change in the same way for each payment, even without faults")});
    }
  }
  std::erase_if(all, [&](const Deviation& each) { return is_short_lived(history, each.place); });
  return all;
}

std::shared_ptr<const Standard> standard_of(const TrialOptions& options, const History& history) {
  const auto standard = std::make_shared<Standard>();
  if (!read_contract(options.setting("contract"), standard->contract).empty())
    throw std::invalid_argument("the contract is not valid");
  standard->rule = CompareRule(options.setting("compare"));
  FactSamples own, shared;
  for (const Run& run : sample_runs(history)) {
    for (const Job& job : run.jobs) {
      if (run.owes(job)) own.emplace_back(facts_of(history, run, {job.id}, standard->rule), 1);
    }
    shared.emplace_back(facts_of(history, run, {0}, standard->rule), std::max(1.0, payments_of(run).least));
  }
  standard->own = habits_of(own, history);
  standard->shared = habits_of(shared, history);
  std::erase_if(standard->shared, [&](const auto& each) {
    const StorePlace& place = each.first;
    if (each.second.unread.empty() || follows_delivery(history, place, "")) return false;
    standard->of_start.try_emplace(place, facts_at(shared.front().first, place),
                                   facts_at(shared.back().first, place));
    return true;
  });
  for (Habits* const habits : {&standard->own, &standard->shared})
    pin_listed_values(standard->contract, *habits);
  const Run& first = history.fault_free();
  find_vanished(history, facts_of(history, first, {first.jobs.back().id}, standard->rule), standard->own,
                standard->vanished);
  find_vanished(history, facts_of(history, first, {0}, standard->rule), standard->shared, standard->vanished);
  return standard;
}

}  // namespace ackboard::trial
