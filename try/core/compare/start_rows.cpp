#include "try/core/compare/start_rows.hpp"

#include <algorithm>
#include <cmath>

#include "try/core/compare/word_pattern.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

Values identity_of_row(const Fact& fact) {
  Values values = fact.keys;
  for (const auto& [name, cell] : fact.columns) {
    if (fact.action == Fact::Action::added && cell.after && !cell.after->days)
      values[name] = cell.after->text;
  }
  return values;
}

bool has_today_in_text(const FactColumn& cell) {
  return cell.after && cell.after->text.find(kAnyDate) != std::string::npos;
}

bool is_only_today(const FactColumn& cell) {
  return cell.after && cell.after->text.starts_with(kAnyDate) &&
         (cell.after->text.ends_with(kAnyDate) || cell.after->text.ends_with(kAnyClock));
}

bool is_row_of_today(const Fact& fact) {
  return fact.action == Fact::Action::added && std::ranges::any_of(fact.columns, [](const auto& column) {
           const std::optional<FactValue>& value = column.second.after;
           // A seed also has the exact time of its creation.
           return value &&
                  (value->is_present ? std::fmod(value->unix_time_s.value_or(0), kHourSeconds / 2) == 0
                                     : has_today_in_text(column.second));
         });
}

}  // namespace

StartRows::StartRows(const std::vector<Fact>& earlier, const std::vector<Fact>& later) {
  std::set<Values::value_type> seen;
  for (const Fact& fact : earlier) {
    // The next start may close the row that this one added, and that row's key does not recur.
    const bool is_row_of_process =
        fact.action == Fact::Action::added && std::ranges::count(later, fact.action, &Fact::action) > 0;
    for (const auto& cell : identity_of_row(fact)) {
      if (!is_row_of_process || !fact.keys.contains(cell.first)) seen.insert(cell);
    }
  }
  std::vector<Values> new_rows;
  // Two starts on one day do not show what a start writes once a day.
  for (const Fact& fact : earlier) {
    for (const auto& [name, cell] : fact.columns) {
      if (!is_only_today(cell)) continue;
      Values other_keys = fact.keys;
      other_keys.erase(name);
      changed_[other_keys].insert(name);
    }
    if (!is_row_of_today(fact)) continue;
    std::erase_if(new_rows.emplace_back(identity_of_row(fact)), [&](const auto& cell) {
      return fact.keys.contains(cell.first) && amount_in(cell.second);  // a serial number
    });
  }
  for (const Fact& fact : later) {
    Values row = identity_of_row(fact);
    std::erase_if(row, [&](const auto& cell) { return !seen.contains(cell); });
    if (fact.action == Fact::Action::changed) {
      for (const auto& column : fact.columns) changed_[row].insert(column.first);
      continue;
    }
    if (fact.action == Fact::Action::added) new_rows.push_back(row);
    deletes_ = true;  // a process that registers itself may also remove those that have ended
  }
  // In a run with two starts, the second may change the row that the first has added.
  for (Values& row : new_rows) {
    for (const auto& change : changed_) {
      if (std::ranges::includes(row, change.first))
        std::erase_if(row, [&](const auto& cell) {
          return change.second.contains(cell.first) && !change.first.contains(cell.first);
        });
    }
    added_.insert(std::move(row));
  }
}

void StartRows::remove_from(std::vector<Fact>& facts) const {
  for (Fact& fact : facts) {
    for (const auto& change : changed_) {
      if (fact.action == Fact::Action::changed && std::ranges::includes(fact.keys, change.first))
        std::erase_if(fact.columns, [&](const auto& each) { return change.second.contains(each.first); });
    }
  }
  std::erase_if(facts, [this](const Fact& fact) {
    if (fact.action == Fact::Action::deleted) return deletes_;
    if (fact.action == Fact::Action::changed) return fact.columns.empty();
    const Values row = identity_of_row(fact);
    return std::ranges::any_of(added_, [&](const Values& each) { return std::ranges::includes(row, each); });
  });
}

}  // namespace ackboard::trial
