#include "try/core/compare/start_rows.hpp"

#include <algorithm>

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
  for (const Fact& fact : later) {
    Values row = identity_of_row(fact);
    std::erase_if(row, [&](const auto& cell) { return !seen.contains(cell); });
    if (fact.action == Fact::Action::changed) {
      for (const auto& column : fact.columns) changed_[row].insert(column.first);
      continue;
    }
    if (fact.action == Fact::Action::added) added_.insert(row);
    deletes_ = true;  // a process that registers itself may also remove those that have ended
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
