#include "try/core/guess/coverage.hpp"

#include <algorithm>
#include <boost/algorithm/string/join.hpp>

#include "io/text/nearest.hpp"
#include "io/text/quoted_text.hpp"
#include "try/core/compare/effects.hpp"
#include "try/core/compare/mails.hpp"
#include "try/core/guess/evidence.hpp"
#include "try/core/guess/messages.hpp"
#include "try/core/guess/operations.hpp"

namespace ackboard::trial {
namespace {

using NameSet = std::set<std::string>;

std::string with_details(const std::string& name, std::vector<std::string> details) {
  constexpr std::size_t kMostDetails = 8;
  if (const std::size_t all = details.size(); all > kMostDetails) {
    details.resize(kMostDetails - 1);
    details.push_back(std::to_string(all - details.size()) + " more");
  }
  return details.empty() ? name : name + " (" + boost::join(details, ", ") + ")";
}

// "orders.details" for "orders.details.plan".
std::string without_members(const std::string& column) { return column.substr(0, column.find('.')); }

std::string compared_text(const ExpectedPlace& expected, const PlaceInfo& info) {
  std::vector<std::string> details;
  const std::string noun = info.is_key_value ? "entries" : "rows";
  if (expected.counts_rows && expected.step.added > 0)
    details.push_back("new " + noun + (expected.role == PlaceRole::outbox ? ", at least once" : ""));
  if (expected.counts_rows && expected.step.removed > 0) details.push_back("deleted " + noun);
  for (const auto& [name, column] : expected.columns) {
    const bool is_implied = expected.step.added > 0 && !expected.distinct.contains(name) &&
                            (column.invariant == Invariant::presence || (info.is_key_value && name == "key"));
    if (!is_implied && std::ranges::count(details, without_members(name)) == 0)
      details.push_back(without_members(name));
  }
  return with_details(expected.place.name, details);
}

std::vector<std::string> compared_phrases(const TrialOptions& options, const History& history,
                                          const ExpectedState& state) {
  std::vector<std::string> phrases, operations;
  for (const std::string& operation : history.baseline.operations) {
    NameSet names;
    for (const Values& terms : expected_terms(history, operation)) {
      for (const auto& term : terms) names.insert(term.first);
    }
    operations.push_back(with_details(operation, {names.begin(), names.end()}));
    const std::set<std::string>& repeatable = history.traits.repeatable_operations;
    if (repeatable.contains(operation))
      operations.back() += history.traits.mail_like_operations.contains(operation)
                               ? " once unless interrupted"
                               : " at least once";
  }
  if (!operations.empty())
    phrases.push_back((source_of(options).calls_api ? "API calls: " : "at the provider: ") +
                      boost::join(operations, ", "));
  std::map<std::string, NameSet> by_store;
  for (const auto* const places : {&state.own, &state.shared}) {
    for (const auto& [place, expected] : *places) {
      if (is_comparable(history, expected))
        by_store[place.store].insert(compared_text(expected, info_at(history, place)));
    }
  }
  for (const auto& [store, tables] : by_store)
    phrases.push_back("in " + store + ": " + boost::join(tables, ", "));
  for (const EffectCommand& command : effect_commands(options))
    phrases.push_back("the output of " + command.title());
  if (!history.baseline.destinations.empty())
    phrases.push_back("messages to " + listed(history.baseline.destinations) + " (at least once)");
  if (history.fault_free().jobs.back().mails > 0) phrases.emplace_back("mails");
  return phrases;
}

std::ptrdiff_t new_rows_of(const History& history, const Job& job, const StorePlace& place) {
  return std::ranges::count_if(history.runs[job.run].stores.rows, [&](const RowChange& row) {
    return row.owner == job.id && row.place == place && row.before.empty();
  });
}

// The payments for which a fault changed the number of rows. In an ignored ledger, that would be a bug.
std::vector<const Job*> jobs_with_other_rows(const History& history, const StorePlace& place) {
  const auto usual = new_rows_of(history, history.fault_free().jobs.back(), place);
  std::vector<const Job*> jobs;
  for (const Run& run : finished_runs(history)) {
    if (usual == 0 || run.reference != 0 || run.unusual_wave != 0 || run.makes(Move::send_rival)) continue;
    for (const Job& job : run.jobs) {
      if (run.owes(job) && new_rows_of(history, job, place) != usual) jobs.push_back(&job);
    }
  }
  return jobs;
}

// A table such as "events" may hold domain events. Unlike a log of deliveries, it then gets no row when a
// finished payment is redelivered. Unlike an inbox, it does not have the ID as its key.
bool may_hold_domain_events(const History& history, const StorePlace& place) {
  const Job& usual = history.fault_free().jobs.back();
  const ChangeSum changes = sum_of_changes(history.fault_free(), {usual.id});
  const auto has_id = [&](const std::string& column) { return sum_at(changes, place).column(column).has_id; };
  if (!names_domain_events(place.name) || std::ranges::any_of(info_at(history, place).unique, has_id))
    return false;
  return std::ranges::none_of(jobs_with_other_rows(history, place), [&](const Job* job) {
    const Run& run = history.runs[job->run];
    return run.faults.size() == 1 && run.faults.front().moment.kind == MomentKind::acknowledged;
  });
}

void question_ignored_events(const History& history, const ExpectedState& state, TrialAnswer& answer) {
  for (const auto& [place, reason] : state.ignored_own) {
    if (reason != IgnoredAs::bookkeeping || !may_hold_domain_events(history, place)) continue;
    const auto usual = new_rows_of(history, history.fault_free().jobs.back(), place);
    for (const Job* const job : jobs_with_other_rows(history, place)) {
      const Run& run = history.runs[job->run];
      if (!run.is_serial() || new_rows_of(history, *job, place) % usual != 0) continue;
      const std::string found = '"' + fault_name(run.faults, *answer.source) + "\" left " +
                                std::to_string(new_rows_of(history, *job, place)) + " rows for " +
                                job->name() + " in " + place_text(place) + ", instead of " +
                                std::to_string(usual);
      const std::string advice = "If something acts on these rows, add --compare \"" + place.name +
                                 "\". If they are a log, add --compare \"not " + place.name + "\".";
      if (answer.counts_rows) answer.notes.push_back((found + ". ").append(advice));
      if (!answer.counts_rows) answer.doubts[found] = advice;
      break;
    }
  }
}

std::map<StorePlace, IgnoredAs> ignored_places(const History& history, const ExpectedState& state) {
  std::map<StorePlace, IgnoredAs> ignored = state.ignored_own;
  ignored.insert(state.ignored_shared.begin(), state.ignored_shared.end());
  std::set<StorePlace> changed;
  for (const Run& run : finished_runs(history)) {
    for (const RowChange& row : run.stores.rows) changed.insert(row.place);
  }
  for (const StorePlace& place : changed) {
    const PlaceRole role = role_in(history, state.rule, place, {});
    if (role == PlaceRole::bookkeeping || role == PlaceRole::outbox)
      ignored.emplace(place, state.rule.says(place.name) ? IgnoredAs::option : IgnoredAs::bookkeeping);
  }
  for (const auto* const places : {&state.own, &state.shared}) {
    for (const auto& [place, expected] : *places) {
      if (is_comparable(history, expected)) ignored.erase(place);
    }
  }
  return ignored;
}

std::vector<std::string> ignored_phrases(const History& history, const ExpectedState& state) {
  constexpr std::array kReasons{"bookkeeping", "keys that expire", "different for each payment or run",
                                "by --compare"};  // by IgnoredAs
  std::map<IgnoredAs, NameSet> names;
  for (const auto& [place, reason] : ignored_places(history, state)) {
    const bool differs = reason == IgnoredAs::bookkeeping && !jobs_with_other_rows(history, place).empty();
    names[reason].insert(place.name + (differs ? " (faults added or lost rows)" : ""));
  }
  for (const auto& [column, reason] : state.ignored_columns) names[reason].insert(column);
  for (const auto& [operation, executions] : history.fault_free().jobs.front().charges) {
    const auto reason = [](std::optional<bool> said) {
      return said == false ? IgnoredAs::option : IgnoredAs::uneven;
    };
    if (std::ranges::count(history.baseline.operations, operation) == 0) {
      names[reason(state.rule.says(operation))].insert(operation);
      continue;
    }
    for (const auto& term : executions.front()) {
      if (!expected_terms(history, operation).front().contains(term.first))
        names[reason(state.rule.says(operation, term.first))].insert(operation + "." + term.first);
    }
  }
  if (state.rule.ignores_everything()) names[IgnoredAs::option].insert("all stores");
  std::vector<std::string> phrases;
  phrases.reserve(names.size());
  for (const auto& [reason, each] : names)
    phrases.push_back(kReasons.at(static_cast<std::size_t>(reason)) + (": " + boost::join(each, ", ")));
  for (const auto& [place, reason] : history.stores.unread)
    phrases.push_back("not read: " + place_text(place) + " (" + reason + ")");
  if (state.compares_anything()) phrases.emplace_back("generated IDs, and timestamps of the present");
  return phrases;
}

// Without any SQL, as in SQLite, every table may have been written. A trigger may write a ledger.
bool may_be_written(const History& history, const StorePlace& place) {
  const std::vector<Request>& requests = history.fault_free().jobs.back().requests;
  return place.name.empty() || names_asset(place.name) ||
         std::ranges::count(requests, Request::Kind::write, &Request::kind) == 0 ||
         std::ranges::any_of(requests, [&](const Request& each) { return writes_to(each, place); });
}

std::map<std::string, std::string> coverage_doubts(const History& history, const ExpectedState& state) {
  std::map<std::string, std::string> doubts;
  const auto is_asked = [&](const StorePlace& place) {
    return !is_read_unasked(history, place.store) || state.rule.says(place.name).value_or(false);
  };
  const auto or_ignore = [](const StorePlace& place) {
    return ", name your effects with --effect, or add --compare \"not " +
           (place.name.empty() ? "*" : place.name) + "\".";
  };
  for (const auto& [place, reason] : history.stores.unread) {
    if (reason != kUnknownProtocol && is_asked(place) && may_be_written(history, place) &&
        role_in(history, state.rule, place, {}) != PlaceRole::bookkeeping)
      doubts["Ackboard could not read " + place_text(place) + ": " + reason] =
          "Use a small test store that the user in its URL can read" + or_ignore(place);
  }
  for (const std::string& name : state.uneven) {
    std::set<bool> asked;
    for (const auto& each : history.stores.places) {
      if ((name + ".").starts_with(each.first.name + ".")) asked.insert(is_asked(each.first));
    }
    if (!asked.empty() && !asked.contains(true)) continue;
    doubts["even without a fault, " + name + " does not change in the same way for each payment"] =
        "If a background task writes it, shorten its delay. Otherwise give every payment the same data" +
        or_ignore({"", name});
  }
  const auto& seen = history.fault_free().jobs.back().seen;
  if (state.compares_anything() && !seen.contains(MomentKind::committed) &&
      !seen.contains(MomentKind::written) && !seen.contains(MomentKind::called))
    doubts["a store changed without a write that Ackboard could observe"] =
        "Start every process that writes to it from your command, and let each connect through the proxy.";
  return doubts;
}

NameSet known_names(const History& history) {
  NameSet names;
  for (const auto& each : history.stores.places) names.insert(each.first.name);
  for (const auto& each : history.stores.unread) names.insert(each.first.name);
  for (const Run& run : history.runs) {
    for (const RowChange& row : run.stores.rows) {
      for (const auto& column : row.after) names.insert(row.place.name + "." + column.first);
    }
    for (const auto& [operation, executions] : run.jobs.front().charges) {
      names.insert(operation);
      for (const auto& term : executions.front()) names.insert(operation + "." + term.first);
    }
    for (const auto& sent : run.jobs.front().message_terms) {
      for (const auto& term : sent.second.front()) names.insert(kMessageName + ("." + term.first));
    }
  }
  return names;
}

// The entries of --compare that match nothing, each with the nearest name.
std::vector<std::string> unknown_entries(const History& history, bool is_compared) {
  std::vector<std::string> errors;
  const CompareRule& rule = history.baseline.stores->rule;
  if (rule.entries().empty() || rule.ignores_everything()) return errors;
  const NameSet names = known_names(history);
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

void note_unclear_differences(TrialAnswer& answer) {
  NameSet noted;
  for (const TrialRow* const row : runs_of(answer)) {
    if (row->outcome != Outcome::holds || row->unclear.empty() || !noted.insert(row->unclear.front()).second)
      continue;
    answer.notes.push_back("After \"" + row->name + "\", " + listed(row->unclear) +
                           " differed from the run without faults. " + boost::join(row->evidence, ". ") +
                           ". If that is a bug, add --compare \"" + boost::join(row->unclear, ", ") + "\".");
  }
}

}  // namespace

bool is_read_unasked(const History& history, const std::string& store) {
  return history.stores.is_written_by_request({store, ""});
}

std::string place_text(const StorePlace& place) {
  return place.name.empty() ? place.store : place.name + " in " + place.store;
}

void add_coverage(const TrialOptions& options, const History& history, TrialAnswer& answer) {
  const ExpectedState state = history.baseline.stores ? *history.baseline.stores : ExpectedState();
  answer.compared = compared_phrases(options, history, state);
  answer.ignored = ignored_phrases(history, state);
  answer.compares_stores = state.compares_anything();
  if (answer.compared.empty())
    answer.doubts["the trial compared nothing"] = "Name a table with --compare, or an effect with --effect.";
  if (!history.baseline.stores) return;
  if (effect_commands(options).empty()) answer.doubts.merge(coverage_doubts(history, state));
  check_compare_entries(history, answer);
  question_ignored_events(history, state, answer);
  note_unclear_differences(answer);
}

void check_compare_entries(const History& history, TrialAnswer& answer) {
  // A column or a key may appear only after a fault, so a wrong name is certain only now.
  for (const std::string& error : unknown_entries(history, true))
    answer.doubts[error] = "Correct the name in --compare.";
  for (const std::string& error : unknown_entries(history, false)) answer.notes.push_back(error + ".");
}

std::string compare_option_error(const History& history) {
  const std::vector<std::string> errors =
      history.baseline.stores ? unknown_entries(history, true) : std::vector<std::string>();
  const auto may_come_later = [](const CompareRule::Entry& each) {
    return each.is_compared && each.pattern.find_first_of(".:*") != std::string::npos;
  };
  return errors.empty() || std::ranges::any_of(history.baseline.stores->rule.entries(), may_come_later)
             ? ""
             : errors.front();
}

}  // namespace ackboard::trial
