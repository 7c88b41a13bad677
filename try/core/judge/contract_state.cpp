#include "try/core/judge/contract_state.hpp"

#include <boost/algorithm/string.hpp>

#include "try/core/compare/effects.hpp"
#include "try/core/compare/run_comparison.hpp"
#include "try/core/compare/sibling_events.hpp"
#include "try/core/compare/undone_changes.hpp"
#include "try/core/guess/operations.hpp"
#include "try/core/guess/secret_columns.hpp"
#include "try/core/judge/acceptance.hpp"

namespace ackboard::trial {
namespace {

// Starts a deviation in Job::missed. Its kind, store, place, column and selector follow, one on each line.
constexpr std::string_view kOverdue = " !";

std::string overdue_key(const Deviation& each) {
  return std::string(kOverdue) + std::to_string(static_cast<int>(each.kind)) + '\n' + each.place.store +
         '\n' + each.place.name + '\n' + each.column + '\n' + entry_for(each).selector;
}

Deviation overdue_deviation(const std::string& key, const Job& job) {
  std::vector<std::string> parts;
  boost::split(parts, key.substr(kOverdue.size()), [](char each) { return each == '\n'; });
  Deviation each{static_cast<Allowance>(std::stoi(parts.at(0))),
                 {parts.at(1), parts.at(2)},
                 parts.at(3),
                 "unfinished until a later run"};
  const PlacePattern pattern{"", parts.at(4)};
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
  const std::string verb = is_mail       ? "mailed"
                           : !is_request ? "published to " + name.substr(kMessagePrefix.size())
                           : is_usual && each.kind != Allowance::declined ? charge_verb(history, name)
                                                                          : "sent to " + name;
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

class ContractState : public EndState {
 public:
  ContractState(const History& history, const Run& run) : history_(history), run_(run) {}

  // What related payments send is compared together, and counts for the last one that was sent.
  void judge_sends(const Job& job, Damages& damages) override {
    for (const Deviation& each : unaccepted()) {
      const auto is_later_owner = [&](const Job& other) {
        return other.number > job.number && run_.has_sent(other) && each.owners.contains(other.id);
      };
      if (is_sent(each.place) && each.owners.contains(job.id) &&
          std::ranges::none_of(run_.jobs, is_later_owner))
        add_damage(damages, sent_damage(history_, each).at(sent_place(each), each.column), &job);
    }
  }

  std::vector<const Effect*> judge_decline(const Job& job, Damages& damages) override {
    judge_sends(job, damages);
    const bool may_record_failure =
        std::ranges::any_of(deviations_of(history_, job),
                            [](const Deviation& each) { return !is_sent(each.place) && !each.is_copy; });
    return unpaid_effects(history_, run_, job, may_record_failure);
  }

  Differences judge_stores(Damages& damages) override {
    Differences differences;
    for (const Deviation& each : unaccepted()) {
      if (!is_sent(each.place)) differences.push_back(difference_of(each));
    }
    restate_undone_changes(history_, run_, differences);
    add_store_damage(damages, differences, run_);
    return differences;
  }

  [[nodiscard]] std::set<std::string> awaited(const Job& job, bool knows_rows) const override {
    std::set<std::string> keys;
    for (const Deviation& each : deviations_of(history_, job)) {
      const bool can_come = is_sent(each.place) ? each.column.empty() : knows_rows;
      if (can_come && each.lacks_usual && !is_accepted(history_, each)) keys.insert(overdue_key(each));
    }
    return keys;
  }

  [[nodiscard]] bool has_wrong_request(const Job& job) const override {
    return std::ranges::any_of(deviations_of(history_, job), [this](const Deviation& each) {
      return each.place.store == kRequestStore && !is_accepted(history_, each);
    });
  }

  [[nodiscard]] bool compares(const StorePlace& place, bool is_shared) const override {
    return (is_shared ? history_.baseline.standard->shared : history_.baseline.standard->own).contains(place);
  }

 private:
  const Deviations& unaccepted() {
    if (!unaccepted_) unaccepted_ = unaccepted_deviations(history_, run_);
    return *unaccepted_;
  }

  const History& history_;
  const Run& run_;
  std::optional<Deviations> unaccepted_;
};

}  // namespace

std::unique_ptr<EndState> contract_state(const History& history, const Run& run) {
  return std::make_unique<ContractState>(history, run);
}

Deviations unaccepted_deviations(const History& history, const Run& run) {
  Deviations all = run.has_other_types() ? sibling_repeats(history, run) : deviations_of(history, run);
  std::set<std::string> known;
  for (const Deviation& each : all) {
    if (each.lacks_usual) known.insert(each.name());
  }
  for (const Job& job : run.jobs) {
    for (const std::string& key : job.missed) {
      if (!key.starts_with(kOverdue) || run.has_other_types()) continue;
      Deviation overdue = overdue_deviation(key, job);
      if (!known.contains(overdue.name())) all.push_back(std::move(overdue));
    }
  }
  std::erase_if(all, [&](const Deviation& each) { return is_accepted(history, each); });
  return all;
}

Difference difference_of(const Deviation& deviation) {
  using Kind = Difference::Kind;
  constexpr std::array kKinds{Kind::repeated,  Kind::missing, Kind::different, Kind::unpaid,
                              Kind::different, Kind::missing, Kind::repeated};  // by Allowance
  const bool is_other_row = deviation.kind == Allowance::extra && deviation.is_unusual;
  std::string values = hides_values(deviation.place, deviation.column) ? "another value" : deviation.values;
  if (is_sent(deviation.place)) boost::replace_first(values, "new rows:", "sent:");
  return {is_other_row ? Kind::extra : kKinds.at(static_cast<std::size_t>(deviation.kind)),
          true,
          deviation.place,
          deviation.column,
          values,
          deviation.times,
          deviation.owners,
          deviation.column.empty() || !deviation.row_key.empty() ? entry_for(deviation).selector : ""};
}

bool is_missed_message(const History& history, const std::string& key) {
  return key.starts_with(kOverdue) ? overdue_deviation(key, {}).place.store == kMessageStore
                                   : std::ranges::count(history.baseline.destinations, key) > 0;
}

}  // namespace ackboard::trial
