#include "try/core/judge/coverage.hpp"

#include <boost/algorithm/string/join.hpp>

#include "try/core/compare/effects.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/judge/acceptance.hpp"

namespace ackboard::trial {
namespace {

using Phrases = std::map<std::string, std::set<std::string>>;  // the names that follow each label

bool has_write_point(const History& history, const StorePlace& place) {
  const auto was_seen = [&](MomentKind kind) {
    return std::ranges::count(history.fault_free().moments, kind, &Moment::kind) > 0;
  };
  if (info_at(history, place).is_key_value || history.stores.is_written_by_request(place))
    return was_seen(MomentKind::called) || was_seen(MomentKind::unnamed_called);
  const bool is_file = std::ranges::any_of(
      history.traits.sqlite_files, [&](const std::string& file) { return file.ends_with(place.store); });
  return was_seen(is_file || !history.traits.sees_commits ? MomentKind::written : MomentKind::committed);
}

void add_varying_columns(const StorePlace& place, const Habit& habit, const PlaceInfo& info,
                         Phrases& ignored) {
  for (const auto* const measures : {&habit.measures.of_added, &habit.measures.of_changed}) {
    for (const auto& [name, how] : *measures) {
      if ((how.measure == Measure::words || how.measure == Measure::presence) &&
          std::ranges::count(info.key, name) == 0)
        ignored["values that vary, apart from their presence"].insert(place.name + "." + name);
    }
  }
}

bool accepts_any_change(const Acceptance& entry) {
  return entry.place.text() == "*" && entry.kinds.contains(Allowance::extra) &&
         entry.kinds.contains(Allowance::missing) && entry.kinds.contains(Allowance::different);
}

// Whether "*" accepts all that can happen to the place.
bool is_left_out_by_contract(const History& history, const StorePlace& place) {
  return std::ranges::any_of(history.baseline.standard->contract.accepted, [&](const Acceptance& entry) {
    return accepts_any_change(entry) && covers(history, entry, {Allowance::extra, place});
  });
}

}  // namespace

bool compares_stores(const Standard& standard) {
  return !standard.shared.empty() ||
         std::ranges::any_of(standard.own, [](const auto& each) { return !is_sent(each.first); });
}

Deviations unread_writes(const History& history) {
  const Standard& standard = *history.baseline.standard;
  Deviations all = standard.uneven(history);
  const auto add = [&](const StorePlace& place, const std::string& reason) {
    if (standard.rule.says(place.name).value_or(!belongs_to_library(place)))
      all.push_back({Allowance::unread, place, "", Contrast::because(reason)});
  };
  for (const auto& [place, reason] : history.stores.unread)
    add({place.store, place.name.empty() ? place.store : place.name}, reason);
  for (const auto& [name, reason] : history.traits.uncompared) add({"", name}, reason);
  for (const std::string& address : history.traits.other_servers)
    add({"", address}, "your consumer connected to it without a proxy");
  for (const Habits* const habits : {&standard.own, &standard.shared}) {
    for (const auto& [place, habit] : *habits) {
      const bool changes = !habit.step.added.empty() || !habit.step.changed.empty() || habit.step.deleted > 0;
      if (place.store == kMessageStore && 2 * habit.step.rows() > kMostRecordedSends)
        add(place, "a payment has too many of these messages");
      if (changes && !is_sent(place) && place.store != kFileStore && !has_write_point(history, place))
        add(place, "it changed without a write at which a fault could be injected");
    }
  }
  return all;
}

void add_coverage(const TrialOptions& options, const History& history, TrialAnswer& answer) {
  const Standard& standard = *history.baseline.standard;
  constexpr const char* kUnlisted = "tables that the contract's effects do not list";
  Phrases compared, ignored;
  for (const Habits* const habits : {&standard.own, &standard.shared}) {
    for (const auto& [place, habit] : *habits) {
      if (is_left_out_by_contract(history, place)) {
        ignored[kUnlisted].insert(place.name);
        continue;
      }
      if (habit.unread.empty() ||
          (!habit.unread.contains("") && habit.step.rows() + habit.step.deleted > 0) ||
          !habit.step.changed.empty())
        compared[is_sent(place) ? "in what it sends" : "in " + place.store].insert(place.name);
      if (is_short_lived(history, place))
        ignored["the presence of keys that expire within a minute"].insert(place.name);
      add_varying_columns(place, habit, info_at(history, place), ignored);
    }
  }
  for (const EffectCommand& command : effect_commands(options))
    compared["the output of"].insert(command.title());
  for (const Acceptance& entry : standard.contract.accepted) {
    if (accepts_any_change(entry)) continue;
    std::vector<std::string> kinds;
    kinds.reserve(entry.kinds.size());
    for (const Allowance kind : entry.kinds) kinds.push_back(name_of(kind));
    ignored["differences that the contract accepts"].insert(
        entry.place.text() == "*" ? "all tables that its effects do not list"
                                  : entry.place.text() + " (" + boost::join(kinds, ", ") + ")");
  }
  for (const auto& [place, start] : standard.of_start) {
    if (!start.empty()) ignored["rows that a start writes"].insert(place.name);
  }
  for (const RowChange& row : history.fault_free().stores.rows) {
    if (belongs_to_library(row.place) && !standard.rule.says(row.place.name))
      ignored["a queue library's own data"].insert(row.place.name);
  }
  if (!history.traits.ignored_files.empty())
    ignored["logs and temporary files"] = history.traits.ignored_files;
  for (const CompareRule::Entry& entry : standard.rule.entries()) {
    if (!entry.is_compared) ignored["by --compare"].insert(entry.pattern);
  }
  for (const auto& [label, names] : compared)
    answer.compared.push_back(label + ": " + boost::join(names, ", "));
  for (const auto& [label, names] : ignored)
    answer.ignored.push_back(label + ": " + boost::join(names, ", "));
  answer.compares_stores = compares_stores(standard);
  if (compared.empty() && !ignored.contains(kUnlisted))
    answer.doubts["the trial compared nothing"] =
        "Give every payment the same data, or name an effect with --effect.";
}

}  // namespace ackboard::trial
