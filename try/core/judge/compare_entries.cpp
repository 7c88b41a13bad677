#include "try/core/judge/compare_entries.hpp"

#include <expected>

#include "io/text/nearest.hpp"
#include "try/core/compare/standard.hpp"
#include "try/core/guess/messages.hpp"

namespace ackboard::trial {
namespace {

std::set<std::string> known_names(const History& history) {
  std::set<std::string> names;
  for (const auto& each : history.stores.places) names.insert(each.first.name);
  for (const auto& each : history.stores.unread) names.insert(each.first.name);
  for (const Run& run : history.runs) {
    for (const RowChange& row : run.stores.rows) {
      for (const auto& column : row.after) names.insert(row.place.name + "." + column.first);
    }
    const Job& job = run.jobs.front();
    for (const auto* const sent : {&job.charges, &job.charge_fields, &job.message_fields}) {
      for (const auto& [place, executions] : *sent) {
        const std::string name = sent == &job.message_fields ? kMessageName : place;
        names.insert(name);
        for (const auto& field : executions.front()) names.insert(name + "." + field.first);
      }
    }
  }
  return names;
}

// The entries of --compare that match nothing, each with the nearest name.
std::vector<std::string> unknown_entries(const History& history, bool is_compared) {
  std::vector<std::string> errors;
  const CompareRule& rule = history.baseline.standard->rule;
  if (rule.entries().empty() || rule.ignores_everything()) return errors;
  const std::set<std::string> names = known_names(history);
  for (const CompareRule::Entry& entry : rule.entries()) {
    const auto matches = [&](const std::string& name) {
      return entry.matches(name) || name.starts_with(entry.pattern + ".");
    };
    if (entry.is_compared != is_compared || std::ranges::any_of(names, matches)) continue;
    const std::string nearest =
        nearest_name(entry.pattern, std::vector<std::string_view>(names.begin(), names.end()));
    errors.push_back("--compare names \"" + entry.pattern +
                     "\", but the trial saw no such table, column, key or operation" +
                     (nearest.empty() ? "" : " (did you mean \"" + nearest + "\"?)"));
  }
  return errors;
}

}  // namespace

void check_compare_entries(const History& history, TrialAnswer& answer) {
  // A column or a key may appear only after a fault, so a wrong name is certain only now.
  for (const std::string& error : unknown_entries(history, true))
    answer.doubts[error] = "Correct the name in --compare.";
  for (const std::string& error : unknown_entries(history, false)) answer.notes.push_back(error + ".");
}

std::expected<void, std::string> check_compare_option(const History& history) {
  const std::vector<std::string> errors = unknown_entries(history, true);
  const auto may_come_later = [](const CompareRule::Entry& each) {
    return each.is_compared && each.pattern.find_first_of(".:*") != std::string::npos;
  };
  if (errors.empty() || std::ranges::any_of(history.baseline.standard->rule.entries(), may_come_later))
    return {};
  return std::unexpected(errors.front());
}

}  // namespace ackboard::trial
