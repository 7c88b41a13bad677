#include "try/core/judge/questions.hpp"

#include "io/text/nearest.hpp"
#include "io/text/quoted_text.hpp"
#include "try/core/compare/run_comparison.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/compare/sequence.hpp"
#include "try/core/compare/sibling_events.hpp"
#include "try/core/guess/evidence.hpp"
#include "try/core/guess/guessed_state.hpp"
#include "try/core/guess/secret_columns.hpp"
#include "try/core/judge/acceptance.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/judge/contract_coverage.hpp"
#include "try/core/judge/contract_state.hpp"
#include "try/core/judge/message_effects.hpp"
#include "try/secrets/value_filter.hpp"

namespace ackboard::trial {
namespace {

// The evidence shows a few columns of a few rows. This adds the other texts that say what kind of row
// differs.
void add_labels(const Deviation& deviation, std::vector<std::string>& evidence) {
  constexpr std::size_t kMostLabels = 6, kLongestLabel = 50;
  std::vector<std::string> columns = deviation.marks, labels;
  for (const auto& [name, value] : deviation.row) {
    if (is_label(value) && value.find('{') == value.npos) columns.push_back(name);
  }
  std::ranges::stable_sort(columns.begin() + std::ssize(deviation.marks), columns.end(), {},
                           [](const std::string& name) { return std::ranges::count(name, '.'); });
  columns.resize(std::min(columns.size(), kMostLabels));
  for (const std::string& name : columns) {
    const std::string value = deviation.row.contains(name) ? deviation.row.at(name) : "null";
    const std::string label = (name + "=").append(value);
    const auto shows_it = [&](const std::string& line) { return line.find(label) != line.npos; };
    if (!value.empty() && value.size() <= kLongestLabel && printable(value) == value &&
        !hides_values(deviation.place, name) && std::ranges::none_of(evidence, shows_it) &&
        std::ranges::count(labels, label) == 0)
      labels.push_back(label);
  }
  if (!labels.empty())
    evidence.push_back((deviation.lacks_usual ? "The missing row has " : "The extra row has ") +
                       listed(labels));
}

class QuestionList {
 public:
  QuestionList(const TrialOptions& options, const History& history, std::vector<Question>& questions)
      : options_(options), history_(history), questions_(questions) {}

  void add_run(const Run& run) {
    std::map<StorePlace, Deviations> by_place;
    // Accepting what a waiting payment lacks would give no pass, and would hide real losses.
    const bool is_waiting = (run.is_stuck || run.awaits_retry) &&
                            !is_break(row_of(options_, history_, run).value_or(TrialRow()).outcome);
    for (const Deviation& each : unaccepted_deviations(history_, run)) {
      if (!is_waiting || each.is_copy) by_place[each.place].push_back(each);
    }
    if (by_place.empty()) return;
    const std::set<StorePlace> suspects = suspected_places(history_, run);
    for (const auto& [place, deviations] : by_place) {
      Question& question = question_for(place.name);
      Differences news;
      Deviations new_rows;
      for (const Deviation& each : deviations) {
        const bool is_new = question.entries[covering_entry(each, deviations)].insert(each.kind).second;
        if (is_new) news.push_back(difference_of(each));
        if (is_new && each.column.empty()) new_rows.push_back(each);
        const bool is_suspect = run.has_sequence()
                                    ? !without_bookkeeping(history_, run, {difference_of(each)}).empty()
                                    : suspects.contains(place);
        if (is_sent(place) || is_suspect || each.kind == Allowance::missing || repeats_only_effect(each))
          question.is_suggested = false;
      }
      const std::string fault = run.is_serial() ? fault_name(run.faults, source_of(options_)) : kCrowdName;
      if (news.empty()) continue;
      std::vector<std::string> evidence = evidence_of(options_, history_, run, news);
      for (const Deviation& each : new_rows) add_labels(each, evidence);
      question.cases.push_back({fault, std::move(evidence)});
    }
  }

  void add_unjudged(const Deviation& write, const std::string& entry) {
    Question& question = question_for(write.place.name);
    question.is_suggested = false;
    if (question.entries[entry].insert(write.kind).second)
      question.cases.push_back({"", {write.name() + ": " + write.values}});
  }

 private:
  Question& question_for(const std::string& place) {
    const auto found = std::ranges::find(questions_, place, &Question::place);
    return found != questions_.end() ? *found : questions_.emplace_back(Question{place});
  }

  [[nodiscard]] bool repeats_only_effect(const Deviation& deviation) const {
    const auto is_its_place = [&](const auto& habit) { return habit.first == deviation.place; };
    const Standard& standard = *history_.baseline.standard;
    return deviation.is_copy && std::ranges::all_of(standard.own, is_its_place) &&
           std::ranges::all_of(standard.shared, is_its_place);
  }

  // The narrowest entry can miss: its text may read differently, or a wildcard may make it too wide.
  std::string covering_entry(const Deviation& deviation, const Deviations& all) {
    const std::string& place = deviation.place.name;
    std::string narrowest = entry_text(deviation, all);
    for (const std::string& each : {narrowest, deviation.name(), PlacePattern{place, deviation.action}.text(),
                                    PlacePattern{place, kAnyRow}.text()}) {
      if (covers(history_, {pattern_of(valid_utf8(each)), {deviation.kind}}, deviation)) return each;
    }
    return narrowest;
  }

  // Many members of one JSON value differ if it is a copy of another event.
  [[nodiscard]] std::string entry_text(const Deviation& deviation, const Deviations& all) {
    constexpr std::ptrdiff_t kMostMembers = 3;
    const std::string parent = deviation.column.substr(0, deviation.column.find('.'));
    std::set<std::string> members;
    for (const Deviation& each : all) {
      if (each.column.starts_with(parent + ".")) members.insert(each.column);
    }
    if (std::ssize(members) > kMostMembers || filter().has_secret(deviation.column) ||
        !filter().objection_to_name(deviation.column).empty())
      return deviation.place.name + "." + parent;
    return entry_for(deviation, [this](const std::string& value) { return filter().as_pattern(value); })
        .text();
  }

  // The filter reads files, and most trials have no question.
  const ValueFilter& filter() { return filter_ ? *filter_ : filter_.emplace(options_); }

  const TrialOptions& options_;
  const History& history_;
  std::vector<Question>& questions_;
  std::optional<ValueFilter> filter_;
};

void note_unmatched_entries(const History& history, Deviations all, bool is_complete, TrialAnswer& answer) {
  for (const Run& run : finished_runs(history))
    std::ranges::move(run.has_other_types() ? sibling_repeats(history, run) : deviations_of(history, run),
                      std::back_inserter(all));
  std::vector<std::string> names;
  for (const Acceptance& entry : history.baseline.standard->contract.accepted) {
    const std::string& name = entry.place.name;
    if (name == "*" ||
        std::ranges::any_of(all, [&](const Deviation& each) { return covers(history, entry, each); }))
      continue;
    if (names.empty()) names = seen_names(history);
    const bool is_known = std::ranges::any_of(names, [&](const std::string& each) {
      return names_place(history, name, each) || each.starts_with(name + ".");
    });
    if (is_known && !is_complete) continue;
    const std::string nearest =
        is_known ? "" : nearest_name(name, std::vector<std::string_view>(names.begin(), names.end()));
    answer.notes.push_back("The contract accepts \"" + entry.place.text() +
                           "\", but no difference matched that entry." +
                           (nearest.empty() ? "" : " Did you mean \"" + nearest + "\"?"));
  }
}

}  // namespace

void add_questions(const TrialOptions& options, const History& history, const std::vector<const Run*>& judged,
                   TrialAnswer& answer) {
  QuestionList list(options, history, answer.questions);
  Deviations unjudged = unread_writes(history);
  std::ranges::move(uneven_in_sequence(history), std::back_inserter(unjudged));
  for (const Run* const run : judged) list.add_run(*run);
  for (const Deviation& each : unjudged) {
    if (is_accepted(history, each)) continue;
    list.add_unjudged(each, each.name());
    if (history.has_contract)
      answer.doubts["Ackboard could not check " + each.name() + ": " + each.values] =
          std::string(history.traits.other_servers.contains(each.place.name)
                          ? "Put that server behind --proxy or --database. "
                          : "") +
          "If you cannot remove the reason, and a duplicate or a loss in " + each.name() +
          " is harmless, accept it as unread.";
  }
  for (const StorePlace& place : sibling_additions(history)) {
    const Deviation any_row{Allowance::each_type, place, "",
                            "another event of the same purchase adds to it too, with other values"};
    Deviation other_row = any_row;  // its entry does not cover a repeat of the usual row
    other_row.is_unusual = true;
    unjudged.insert(unjudged.end(), {any_row, other_row});
    if (is_accepted(history, any_row) || is_accepted(history, other_row)) continue;
    list.add_unjudged(other_row, entry_for(other_row).text());
    if (history.has_contract)
      answer.doubts["Ackboard does not know whether the other events of a purchase rightly add to " +
                    place.name] =
          "If no second event type grants the purchase again, accept that as \"each type\".";
  }
  // A trial that stopped early has not met every difference.
  const bool is_complete = options.fault.empty() && options.share == nullptr &&
                           std::ranges::none_of(runs_of(answer), is_break, &TrialRow::outcome);
  if (!history.baseline.standard->contract.accepted.empty())
    note_unmatched_entries(history, unjudged, is_complete, answer);
}

}  // namespace ackboard::trial
