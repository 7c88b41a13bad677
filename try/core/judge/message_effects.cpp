#include "try/core/judge/message_effects.hpp"

#include <boost/algorithm/string.hpp>
#include <cmath>
#include <expected>
#include <format>

#include "io/text/nearest.hpp"
#include "io/text/quoted_text.hpp"
#include "try/core/cause_ids.hpp"
#include "try/core/compare/account.hpp"
#include "try/core/compare/batch_messages.hpp"
#include "try/core/compare/effects.hpp"
#include "try/core/compare/run_comparison.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/elements.hpp"
#include "try/core/guess/calendar_columns.hpp"
#include "try/core/guess/place_role.hpp"
#include "try/core/guess/secret_columns.hpp"
#include "try/core/judge/baseline.hpp"
#include "try/core/judge/lost_clock.hpp"
#include "try/core/judge/lost_notifications.hpp"
#include "try/core/judge/time_effects.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

// Each store has its own spelling of a flag and of a decimal number.
std::string plain_value(const std::string& text) {
  if (text == "t" || text == "true") return "1";
  if (text == "f" || text == "false") return "0";
  const std::optional<double> number = amount_in(text);
  return number && text.find('.') != text.npos ? number_text(*number) : text;
}

struct EffectReading {
  bool is_seen = false, is_of_column = false;
  double number = 0;
  Owners owners;           // of the rows that end with the effect's value
  std::string other;       // a value that a row has instead
  bool has_moved = false;  // a time has, perhaps for only some of the run's payments
};

double payments_in(const Fact& fact, const Run& run) {
  return fact.owner == 0 ? static_cast<double>(run.jobs.size()) : 1;
}

void add_to_reading(EffectReading& reading, const ContractEffect& effect, const StorePlace& place,
                    const Fact& fact, const std::string& column, double payments) {
  Values row = fact.keys;
  for (const auto& [name, cell] : fact.columns) row[name] = cell.after ? cell.after->text : "null";
  if (effect.place.selects_value() && !effect.place.selects(row)) return;
  if (column.empty()) {
    reading.is_seen = true;
    if (fact.action == (effect.place.selector == kDeletedRow ? Fact::Action::deleted : Fact::Action::added))
      ++reading.number;
    return;
  }
  const auto cell =
      std::ranges::find_if(row, [&](const auto& each) { return boost::iequals(each.first, column); });
  if (cell == row.end()) return;
  reading.is_seen = reading.is_of_column = true;
  reading.number += net_change({fact}, cell->first);
  const std::optional<TimeDistance> wanted = time_distance_in(effect.value);
  const FactColumn time = fact.columns.contains(cell->first) ? fact.columns.at(cell->first) : FactColumn();
  const std::optional<TimeDistance> distance =
      wanted ? distance_of(time, wanted->is_from_old_value, payments) : std::nullopt;
  reading.has_moved = reading.has_moved || (distance && distance->is_from_old_value);
  const std::string& written = time.after ? time.after->written : cell->second;
  if (plain_value(cell->second) == plain_value(effect.value) || written == effect.value ||
      (wanted && has_distance(time, *wanted, payments))) {
    reading.owners.insert(fact.owner);
  } else {
    reading.other = hides_values(place, column) ? "another value"
                    : distance                  ? distance->phrase()
                                                : in_quotes(written);
  }
}

EffectReading read_effect(const History& history, const ContractEffect& effect, const Run& run,
                          const Owners& owners) {
  EffectReading reading;
  const std::string& name = effect.place.name;
  for (const Job& job : run.jobs) {
    if (name.starts_with(kChannelPrefix) && owners.contains(job.id))
      reading.number += count_of(job.notifications, name.substr(kChannelPrefix.size()));
  }
  reading.is_seen = reading.number > 0;
  for (const auto& [place, facts] : facts_of(history, run, owners, CompareRule("*"))) {
    const bool is_whole = boost::iequals(name, place.name);
    if (!is_whole && !boost::istarts_with(name, place.name + ".")) continue;
    // A Redis key has its value in a column of that name.
    const std::string column = !is_whole ? name.substr(place.name.size() + 1) : effect.number ? "" : "value";
    for (const Fact& fact : facts)
      add_to_reading(reading, effect, place, fact, column, payments_in(fact, run));
  }
  return reading;
}

std::string absence_text(const History& history, const PlacePattern& place) {
  std::vector<std::string> names = seen_names(history);
  const bool is_known = std::erase(names, place.name) > 0;
  const std::string nearest =
      is_known ? "" : nearest_name(place.name, std::vector<std::string_view>(names.begin(), names.end()));
  return "the effect " + place.text() + " never happened" +
         (nearest.empty() ? "" : " (did you mean " + nearest + "?)");
}

Owners all_owners(const Run& run) {
  Owners owners{0};
  for (const Job& job : run.jobs) owners.insert(job.id);
  return owners;
}

std::expected<void, std::string> check_contract_effect(const History& history, const ContractEffect& effect) {
  const std::string name = effect.place.text();
  for (const Run& run : sample_runs(history)) {
    const EffectReading reading = read_effect(history, effect, run, all_owners(run));
    const double step = reading.number / static_cast<double>(run.jobs.size());
    if (effect.number ? is_same_number(step, *effect.number)
                      : reading.owners.contains(0) || reading.owners.size() == run.jobs.size())
      continue;
    // A shared row keeps the value that the first run gave it.
    if (!effect.number && !reading.is_seen &&
        read_effect(history, effect, history.fault_free(), {0}).owners.contains(0))
      continue;
    if (!reading.is_seen) return std::unexpected(absence_text(history, effect.place));
    const std::optional<TimeDistance> distance = time_distance_in(effect.value);
    if (!effect.number)
      return std::unexpected(std::format("{} ends as {} instead of {}", name,
                                         reading.other.empty() ? "its old value" : reading.other,
                                         distance ? distance->phrase() : in_quotes(effect.value)));
    return std::unexpected(
        std::format("one message {}{} instead of {}",
                    reading.is_of_column ? "changes " + name + " by " : "gives " + name + " a count of ",
                    number_text(step), number_text(*effect.number)));
  }
  return {};
}

bool is_effect_absent(const History& history, const ContractEffect& effect, const Job& job) {
  const EffectReading reading = read_effect(history, effect, history.fault_free(), {job.id, 0});
  return effect.number ? *effect.number != 0 && reading.number == 0
                       : reading.owners.empty() && !reading.has_moved;
}

// With the clock, the first run would have waited minutes for a relay.
bool may_come_late(const History& history, const ContractEffect& effect) {
  const Run& run = history.fault_free();
  return has_lost_clock(history, run) && is_effect_absent(history, effect, run.jobs.back());
}

struct MessageEffects {
  std::vector<ObservedEffect> effects;
  std::map<std::string, std::string> unstorable;
};

struct EffectWriter {
  const History& history;
  const std::vector<std::pair<const Run*, Facts>>& sample_facts;
  const StorePlace& place;
  std::vector<ObservedEffect>& effects;
  std::map<std::string, std::string>& unstorable;

  // An effect that the check of a contract would count in another way is only described.
  void add(const ContractEffect& effect, const std::string& text) const {
    const bool may_be_date =
        !effect.number && !time_distance_in(effect.value) && names_calendar_part(effect.place.name);
    const bool holds = !may_be_date && check_contract_effect(history, effect).has_value();
    if (!holds)
      unstorable[effect.place.text()] =
          may_be_date ? "perhaps a part of today's date" : "not the same for each payment";
    effects.push_back({text, holds ? std::optional(effect) : std::nullopt});
  }

  [[nodiscard]] TimeSamples times_in(const std::string& column) const {
    TimeSamples samples;
    for (const auto& [run, facts] : sample_facts) {
      for (const Fact& fact : facts_at(facts, place)) {
        const auto cell = fact.columns.find(column);
        if (cell == fact.columns.end()) continue;
        const std::optional<FactValue>& time = cell->second.after;
        if (time && time->days && !time->is_present)
          samples.emplace_back(cell->second, payments_in(fact, *run));
      }
    }
    return samples;
  }

  // Returns the distance as a phrase. That is empty unless the column has a time other than the present.
  [[nodiscard]] std::string add_time(const std::string& column) const {
    const TimeSamples samples = hides_values(place, column) ? TimeSamples() : times_in(column);
    const std::optional<TimeDistance> distance = proposed_distance(samples);
    if (!distance) {
      if (!samples.empty()) unstorable[place.name + "." + column] = "perhaps a fixed date";
      return "";
    }
    add({{place.name + "." + column}, std::nullopt, distance->value()}, "");
    return distance->phrase();
  }

  [[nodiscard]] bool is_constant(const std::string& column, const std::string& value) const {
    constexpr std::size_t kLongestConstant = 40;
    return value.size() <= kLongestConstant && value.find('{') == value.npos && !value.starts_with('#') &&
           !time_in(value, history.fault_free().stores.unix_time_s) && printable(value) == value &&
           !hides_values(place, column) && !column.ends_with(kRestOfValue);
  }

  // A JSON value with many constant members is a copy of something else, such as the event. Returns the
  // columns of such values.
  template <class Column>
  std::vector<std::string> remove_copies(std::map<std::string, Column>& columns) const {
    constexpr std::size_t kMostMembers = 8;
    std::map<std::string, std::size_t> members;
    for (const auto& each : columns) {
      const std::string name = pattern_of(each.first).name;
      if (name.find('.') != name.npos) ++members[name.substr(0, name.find('.'))];
    }
    std::vector<std::string> copies;
    for (const auto& parent : members) {
      if (parent.second <= kMostMembers) continue;
      std::erase_if(columns, [&](const auto& each) { return each.first.starts_with(parent.first + "."); });
      unstorable[place.name + "." + parent.first + ".*"] = "too many members";
      copies.push_back(parent.first);
    }
    return copies;
  }

  [[nodiscard]] std::map<std::string, std::set<std::string>> constants_of(const PlaceTally& step) const {
    std::map<std::string, std::set<std::string>> columns;
    for (const auto& each : step.added) {
      for (const auto& [name, value] : each.first) {
        if (!value.empty() && is_constant(name, value)) columns[name].insert(value);
      }
    }
    remove_copies(columns);
    for (const auto& each : columns) columns.erase(each.first + ".length");  // the list itself is shown
    return columns;
  }

  // The values that the text shows become effects too, because the user confirms them.
  [[nodiscard]] std::string add_constants(const PlaceTally& step) const {
    const auto constants = constants_of(step);
    std::set<std::string> names;
    for (const auto& each : step.added) {
      for (const auto& cell : each.first) names.insert(cell.first);
    }
    std::vector<std::string> parts;
    for (const std::string& name : names) {
      const std::string path = place.name + "." + name;
      if (!constants.contains(name)) {
        const bool is_in_copy = unstorable.contains(place.name + "." + name.substr(0, name.find('.')) + ".*");
        if (const std::string time = is_in_copy ? "" : add_time(name); !time.empty())
          parts.push_back((name + "=").append(time));
        continue;
      }
      const std::set<std::string>& values = constants.at(name);
      parts.push_back(name + "=" + boost::join(values, "|"));
      if (values.size() > 1) {
        unstorable[path] = "several values";
      } else if (*values.begin() == "0") {
        unstorable[path] = "0 may be a duration";
      } else {
        add({{path}, std::nullopt, *values.begin()}, "");
      }
    }
    return parts.empty() ? "" : " (" + boost::join(parts, ", ") + ")";
  }

  [[nodiscard]] std::string rows_text(double rows) const {
    const auto some = [rows](const char* noun) {
      return number_text(rows) + " " + noun + (rows == 1 ? "" : "s");
    };
    if (place.store == kMailStore) return "sends " + some("mail");
    if (place.store == kRequestStore) return "sends " + some("request") + " to " + place.name;
    if (place.store == kMessageStore)
      return "publishes " + some("message") + " to " + place.name.substr(kMessagePrefix.size());
    return "adds " + some(info_at(history, place).is_key_value ? "item" : "row") + " to " + place.name;
  }

  void add_rows(const PlaceTally& step) const {
    if (step.rows() > 0) {
      const std::size_t index = effects.size();
      add({{place.name}, step.rows()}, rows_text(step.rows()));
      const std::string constants = add_constants(step);
      effects[index].text += constants;
    }
    if (step.deleted > 0)
      add({{place.name, kDeletedRow}, step.deleted},
          "deletes " + number_text(step.deleted) + " of the rows in " + place.name);
    if (step.rows() != 1) return;
    // A customer's first payment may create the row with the balance.
    for (const auto& [name, value] : step.added.begin()->first) {
      const double number = amount_in(value).value_or(0);
      if (number != 0 && is_constant(name, value) && accumulates(name, number).value_or(false))
        add_change(name, number, " if that row exists");
    }
  }

  // Whether two payments of a customer change the number in the customer's row twice. Where the names suggest
  // that they should, the proposal says so too, and the user gets a question.
  [[nodiscard]] std::optional<bool> accumulates(const std::string& column, double step) const {
    for (const Run& run : finished_runs(history)) {
      if (!run.account || !run.is_reference()) continue;
      const Facts facts = facts_of(history, run, {run.account->id, 0}, CompareRule());
      if (facts_at(facts, place).size() != 1) break;
      return !is_same_number(net_change(facts.at(place), column), step) ||
             suggests_total(history, run, place, column);
    }
    return std::nullopt;
  }

  void add_change(const std::string& column, double change, const char* condition = "") const {
    add({pattern_of(place.name + "." + column), change}, "changes " + place.name + "." + column + " by " +
                                                             (change > 0 ? "+" : "") + number_text(change) +
                                                             condition);
  }

  void add_value(const std::string& column, const std::string& value) const {
    const std::string name = place.name + "." + column;
    if (!is_constant(column, value)) {
      const std::string time = add_time(column);
      if (time.empty()) unstorable.emplace(name, "no constant value");
      return effects.push_back({time.empty() ? "changes " + name : "sets " + name + " to " + time});
    }
    add({pattern_of(name), std::nullopt, value},
        "sets " + name + " to " + (amount_in(value) || value == "null" ? value : in_quotes(value)));
  }

  [[nodiscard]] std::string last_value(const std::string& column) const {
    std::string value = kAnyValue;
    for (const RowChange& row : sample_runs(history).back().get().stores.rows) {
      if (row.place == place && row.after.contains(column)) value = row.after.at(column);
    }
    return value;
  }

  void add_update(const std::string& name, const ColumnTally& column) const {
    const double change = column.gain - column.loss;
    if (const PlacePattern named = pattern_of(name); hides_values(place, named.column()))
      return add_value(named.name, kAnyValue);
    if (change == 0 || column.second > 0 || !is_constant(name, std::to_string(change))) {
      add_value(name, column.values.size() == 1 ? column.values.begin()->first : kAnyValue);
    } else if (accumulates(name, change).value_or(true)) {
      add_change(name, change);
    } else {
      add_value(name, last_value(name));
    }
  }

  // A balance is an effect also as one of many members.
  void add_updates(const PlaceTally& step) const {
    auto constants = step.changed;
    std::erase_if(constants, [this](const auto& each) {
      return each.second.values.size() != 1 || !is_constant(each.first, each.second.values.begin()->first);
    });
    const std::vector<std::string> copies = remove_copies(constants);
    for (const std::string& column : copies) effects.push_back({"changes " + place.name + "." + column});
    for (const auto& [name, column] : step.changed) {
      const bool is_in_copy = std::ranges::count(copies, name.substr(0, name.find('.'))) > 0;
      if (!is_in_copy || (column.gain != column.loss && column.second == 0)) add_update(name, column);
    }
  }
};

MessageEffects effects_of_message(const History& history) {
  std::vector<std::pair<const Run*, Facts>> facts;
  for (const Run& run : sample_runs(history))
    facts.emplace_back(&run, facts_of(history, run, all_owners(run), history.baseline.standard->rule));
  std::map<StorePlace, PlaceTally> steps;
  std::set<StorePlace> uneven;
  for (const Habits* const habits : {&history.baseline.standard->own, &history.baseline.standard->shared}) {
    for (const auto& [place, habit] : *habits) {
      steps[place].add(habit.step, 1);
      if (habit.unread.contains("")) uneven.insert(place);
    }
  }
  MessageEffects all;
  for (const auto& [place, step] : steps) {
    if (is_short_lived(history, place)) continue;
    EffectWriter writer{history, facts, place, all.effects, all.unstorable};
    if (!uneven.contains(place)) writer.add_rows(step);
    writer.add_updates(step);
  }
  for (ObservedEffect& each : notification_effects(history)) {
    if (each.entry && !check_contract_effect(history, *each.entry)) each.entry.reset();
    all.effects.push_back(std::move(each));
  }
  for (const Deviation& each : history.baseline.standard->uneven(history))
    all.effects.push_back({"changes " + each.name() + " unevenly"});
  return all;
}

}  // namespace

std::vector<ObservedEffect> observed_effects(const History& history) {
  return effects_of_message(history).effects;
}

std::map<std::string, std::string> unstorable_values(const History& history) {
  return effects_of_message(history).unstorable;
}

std::map<std::string, std::string> wrong_effects(const History& history) {
  std::map<std::string, std::string> wrong;
  for (const auto& [place, damage] : damage_without_fault(history)) wrong[place] = damage.text;
  if (!history.baseline.standard) return wrong;
  for (const ContractEffect& effect : history.baseline.standard->contract.effects) {
    // An effect in a place that was not read is unknown, and not absent.
    const bool is_unread = std::ranges::any_of(history.stores.unread, [&](const auto& each) {
      const std::string& table = each.first.name;
      if (!table.empty()) return boost::istarts_with(effect.place.name + ".", table + ".");
      return each.second != kUnknownProtocol && effect.place.name.find('/') == std::string::npos;
    });
    if (is_unread || may_come_late(history, effect)) continue;
    if (const auto checked = check_contract_effect(history, effect); !checked)
      wrong[effect.place.text()] = checked.error();
  }
  return wrong;
}

std::expected<void, std::string> check_late_effects(const History& history) {
  if (!history.baseline.standard) return {};
  for (const ContractEffect& effect : history.baseline.standard->contract.effects) {
    if (!may_come_late(history, effect)) continue;
    if (auto checked = check_contract_effect(history, effect); !checked) return checked;
  }
  return {};
}

bool abandons_write(const Job& job) {
  const bool has_begun =
      job.seen.contains(MomentKind::writing) || std::ranges::any_of(job.requests, [](const Request& each) {
        return each.kind == Request::Kind::write && each.is_in_transaction && each.error.empty();
      });
  return has_begun && !job.seen.contains(MomentKind::written) && !job.seen.contains(MomentKind::committing);
}

std::string cause_of_wrong_effects(const History& history) {
  if (history.traits.certain_losses.contains("job")) return std::string(kEarlyJobCause) + " " + kEarlyJobFix;
  if (history.traits.certain_losses.contains("response"))
    return "The sender counts each late response as a failure. Store the event and respond, then do the "
           "work.";
  if (!history.baseline.standard) return "";
  const Run& run = history.fault_free();
  const std::map<std::string, std::string> wrong = wrong_effects(history);
  for (const ContractEffect& effect : history.baseline.standard->contract.effects) {
    const std::string name = effect.place.text();
    if (!wrong.contains(name) ||
        std::ranges::any_of(run.jobs, [](const Job& job) { return job.attempts > 1; }))
      continue;
    const EffectReading reading = read_effect(history, effect, run, all_owners(run));
    const bool is_table = std::ranges::any_of(history.stores.places, [&](const auto& each) {
      return !each.second.is_key_value && boost::istarts_with(effect.place.name + ".", each.first.name + ".");
    });
    if (!reading.is_seen && is_table && abandons_write(run.jobs.front()))
      return "Your consumer began a transaction, but committed no change to " + name + ". Is COMMIT missing?";
    if (!reading.is_seen) return "Your consumer accepted the message without the effect " + name + ".";
    if (reading.is_of_column)
      return "Your consumer uses another value for " + name + " than the contract states.";
    const bool is_more = reading.number > effect.number.value_or(0) * static_cast<double>(run.jobs.size());
    return "Your consumer " + std::string(is_table ? "writes to " : "sends ") + name +
           (is_more ? " too often" : " too seldom") + " within one delivery.";
  }
  return "";
}

std::size_t absent_effects(const Contract& contract, const History& history, const Job& job) {
  return static_cast<std::size_t>(std::ranges::count_if(contract.effects, [&](const ContractEffect& effect) {
    return is_effect_absent(history, effect, job);
  }));
}

bool falls_short(const History& history, const ContractEffect& effect, const Run& run) {
  const double step = effect.number.value_or(0), owed = step * payments_of(run).least;
  const std::string& name = effect.place.name;
  if (step == 0 || (name.starts_with(kMessagePrefix) &&
                    has_batch_message(history, run, name.substr(kMessagePrefix.size()))))
    return false;
  const double actual = read_effect(history, effect, run, all_owners(run)).number;
  return (owed - actual) / step > 0 && !is_same_number(actual, owed) &&
         check_contract_effect(history, effect).has_value();
}

std::vector<std::string> seen_names(const History& history) {
  std::set<std::string> names;
  for (const Run& run : history.runs) {
    for (const auto& each : run.jobs.front().notifications)
      names.insert(std::string(kChannelPrefix) + each.first);
    for (const auto& [place, facts] : facts_of(history, run, {0, run.jobs.front().id}, CompareRule("*"))) {
      names.insert(place.name);
      for (const Fact& fact : facts) {
        for (const auto& column : fact.columns) names.insert(place.name + "." + column.first);
      }
    }
  }
  return {names.begin(), names.end()};
}

}  // namespace ackboard::trial
