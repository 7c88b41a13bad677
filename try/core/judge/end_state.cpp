#include "try/core/judge/end_state.hpp"

#include <boost/algorithm/string.hpp>

#include "try/core/compare/effects.hpp"
#include "try/core/compare/run_comparison.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/compare/sibling_events.hpp"
#include "try/core/compare/undone_changes.hpp"
#include "try/core/guess/operations.hpp"
#include "try/core/guess/place_role.hpp"
#include "try/core/guess/secret_columns.hpp"
#include "try/core/judge/acceptance.hpp"
#include "try/core/judge/refusals.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

Deviation overdue_deviation(const MissedEffect& missed, const Job& job) {
  Deviation each{missed.kind, missed.place, missed.column, Contrast::because("unfinished until a later run")};
  const PlacePattern pattern{"", missed.selector};
  if (pattern.selects_value()) {
    each.marks = {pattern.column()};
    if (!each.column.empty() && each.column != pattern.column()) each.row_key = pattern.column();
    each.row[pattern.column()] = pattern.selector.substr(pattern.column().size() + 1);
  } else {
    each.action = pattern.selector;
  }
  each.times = 0;
  each.lacks_usual = true;
  each.owners = {job.id};
  return each;
}

Damage sent_damage(const History& history, const Deviation& each) {
  const std::string& name = each.place.name;
  const bool is_request = each.place.store == kRequestStore, is_mail = each.place.store == kMailStore;
  const bool is_usual = history.baseline.standard->own.contains(each.place);
  std::string verb = is_mail       ? "mailed"
                     : !is_request ? "published to " + name.substr(kMessagePrefix.size())
                     : is_usual && each.kind != Allowance::declined ? charge_verb(history, name)
                                                                    : "sent to " + name;
  // A payment may send several requests to one route.
  if (is_request && is_usual && each.column.empty() && !each.marks.empty() &&
      each.kind != Allowance::declined && history.baseline.standard->own.at(each.place).step.added.size() > 1)
    verb += " (" + entry_for(each).selector + ")";
  const Harm wrong = is_request ? Harm::wrong_charge : Harm::wrong_state;
  if (each.kind == Allowance::declined) return {Harm::unpaid_effect, "declined, but " + verb, 1};
  if (!each.column.empty())
    return {wrong, verb + " wrongly", 0, {}, each.column + " " + difference_of(each).values};
  if (each.lacks_usual)
    return {is_request ? Harm::missing_charge : is_mail ? Harm::missing_mail : Harm::missing_message, verb};
  if (is_usual && (is_request || (is_mail && !each.is_unusual)))
    return {is_mail ? Harm::duplicate_mail : Harm::duplicate_charge, verb, std::max(2U, each.times)};
  if (is_request && reverses_charge(name)) return {Harm::reversed_charge, "taken back at " + name};
  return {wrong, "also " + verb, 0, {}, "unlike without the fault"};
}

// One destination can get several types of message.
std::string sent_place(const Deviation& each) {
  return each.place.store == kMessageStore && each.column.empty() ? entry_for(each).text() : each.place.name;
}

}  // namespace

Deviations unaccepted_deviations(const History& history, const Run& run) {
  Deviations all = run.has_other_types() ? sibling_repeats(history, run) : deviations_of(history, run);
  std::set<std::string> known;
  for (const Deviation& each : all) {
    if (each.lacks_usual) known.insert(each.name());
  }
  for (const Job& job : run.jobs) {
    if (job.role == JobRole::refused)
      std::ranges::move(changes_of_refused(history, job), std::back_inserter(all));
    for (const MissedEffect& missed : job.missed) {
      if (missed.place.store == kCommandStore || missed.place.store == kChannelStore || run.has_other_types())
        continue;
      Deviation overdue = overdue_deviation(missed, job);
      if (!known.contains(overdue.name())) all.push_back(std::move(overdue));
    }
  }
  std::erase_if(all, [&](const Deviation& each) { return is_accepted(history, each); });
  return all;
}

Deviations damaging_deviations(const History& history, const Run& run) {
  if (!history.baseline.standard) return {};
  Deviations all = unaccepted_deviations(history, run);
  std::erase_if(all, [&](const Deviation& each) { return each.is_of_refusal || !is_damage(history, each); });
  return all;
}

Difference difference_of(const Deviation& deviation) {
  using Kind = Difference::Kind;
  constexpr std::array kKinds{Kind::repeated,  Kind::missing, Kind::different, Kind::unpaid,
                              Kind::different, Kind::missing, Kind::repeated};  // by Allowance
  const bool is_other_row = deviation.kind == Allowance::extra && deviation.is_unusual;
  std::string values =
      hides_values(deviation.place, deviation.column) ? "another value" : deviation.contrast.text();
  if (is_sent(deviation.place)) boost::replace_first(values, "new rows:", "sent:");
  // A higher amount is no repeat unless it has doubled. A later time may be a repeated extension.
  constexpr double kEarliestUnixTime = 1e9;
  const bool is_other_value =
      deviation.kind == Allowance::extra && deviation.is_new_value && !deviation.is_copy &&
      !is_sent(deviation.place) && deviation.row.contains(deviation.column) &&
      amount_in(deviation.row.at(deviation.column)).value_or(kEarliestUnixTime) < kEarliestUnixTime;
  return {is_other_row     ? Kind::extra
          : is_other_value ? Kind::different
                           : kKinds.at(static_cast<std::size_t>(deviation.kind)),
          deviation.place,
          deviation.column,
          values,
          deviation.times,
          deviation.owners,
          deviation.column.empty() || !deviation.row_key.empty() ? entry_for(deviation).selector : ""};
}

// What related payments send is compared together, and counts for the last one that was sent.
void add_sent_damage(const History& history, const Deviations& damaging, const Job& job, Damages& damages) {
  const Run& run = history.runs.at(job.run);
  for (const Deviation& each : damaging) {
    const auto is_later_owner = [&](const Job& other) {
      return other.number > job.number && run.has_sent(other) && each.owners.contains(other.id);
    };
    if (is_sent(each.place) && each.owners.contains(job.id) && std::ranges::none_of(run.jobs, is_later_owner))
      add_damage(damages, sent_damage(history, each).at(sent_place(each), each.column), &job);
  }
}

Differences store_differences(const History& history, const Run& run, const Deviations& damaging) {
  Differences differences;
  std::map<std::pair<StorePlace, std::string>, bool> money;  // each of many rows can have a deviation
  for (const Deviation& each : damaging) {
    if (is_sent(each.place)) continue;
    Difference& difference = differences.emplace_back(difference_of(each));
    const auto [known, is_new] = money.try_emplace({each.place, each.column});
    if (is_new) known->second = holds_money(history, each.place, each.column);
    difference.is_money = known->second;
    if (difference.is_money && !hides_values(each.place, each.column))
      std::tie(difference.actual, difference.usual) = each.contrast.amounts();
    const double payments = payments_of(run).least;
    if (each.owners.contains(0) && each.contrast.unit == Contrast::Unit::change && payments > 1 &&
        run.is_serial())
      difference.values += " for " + number_text(payments) + " payments";
  }
  std::ranges::stable_partition(differences, &Difference::is_money);
  restate_undone_changes(history, run, differences);
  return differences;
}

MissedEffects awaited_changes(const History& history, const Job& job, bool knows_rows) {
  MissedEffects awaited;
  for (const Deviation& each : history.baseline.standard ? deviations_of(history, job) : Deviations()) {
    const bool can_come = is_sent(each.place) ? each.column.empty() : knows_rows;
    if (can_come && each.lacks_usual && is_damage(history, each))
      awaited.insert({each.place, each.column, entry_for(each).selector, each.kind});
  }
  return awaited;
}

}  // namespace ackboard::trial
