#include "try/core/judge/questions.hpp"

#include "io/text/nearest.hpp"
#include "io/text/quoted_text.hpp"
#include "try/core/compare/run_comparison.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/compare/sequence.hpp"
#include "try/core/compare/sibling_events.hpp"
#include "try/core/guess/evidence.hpp"
#include "try/core/guess/place_role.hpp"
#include "try/core/guess/rating.hpp"
#include "try/core/guess/secret_columns.hpp"
#include "try/core/judge/acceptance.hpp"
#include "try/core/judge/assumptions.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/judge/coverage.hpp"
#include "try/core/judge/end_state.hpp"
#include "try/core/judge/message_effects.hpp"
#include "try/core/judge/regressions.hpp"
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
  QuestionList(const TrialOptions& options, const History& history, TrialAnswer& answer)
      : options_(options), history_(history), answer_(answer) {}

  // A run that is not `is_reported` shows no failure of its own, so only its questions about stores count.
  void add_run(const Run& run, bool is_reported) {
    std::map<StorePlace, Deviations> by_place;
    // Accepting what a waiting payment lacks would give no pass, and would hide real losses.
    const bool is_waiting = (run.is_stuck || run.awaits_retry) &&
                            !is_break(row_of(options_, history_, run).value_or(TrialRow()).outcome);
    for (const Deviation& each : unaccepted_deviations(history_, run)) {
      const bool is_question = !is_damage(history_, each) && !is_known_difference(options_, run, each);
      const bool is_asked =
          is_reported ? history_.has_contract || is_question : is_question && !is_sent(each.place);
      if (is_asked && (!is_waiting || each.is_copy)) by_place[each.place].push_back(each);
    }
    const std::string fault = run.is_serial() ? fault_name(run.faults, source_of(options_)) : kCrowdName;
    std::map<std::string, Deviations> by_entry;
    for (const auto& [place, deviations] : by_place) {
      for (const Deviation& each : deviations) by_entry[covering_entry(each, deviations)].push_back(each);
    }
    for (const auto& [entry, deviations] : by_entry) add_case(run, fault, entry, deviations);
  }

  // `doubt` is a sentence that a baseline may have stored.
  void add_unjudged(const Deviation& write, const std::string& entry, const std::string& doubt,
                    std::string advice) {
    Question& question = question_for(write.place.name, entry);
    question.is_suggested = false;
    if (!question.doubts.contains(doubt)) question.lines.push_back(doubt);
    add_doubt(question, doubt, std::move(advice));
    if (add_kind(question, write.kind))
      question.cases.push_back({"", {write.name() + ": " + write.contrast.text()}});
  }

 private:
  void add_case(const Run& run, const std::string& fault, const std::string& entry,
                const Deviations& deviations) {
    const StorePlace& place = deviations.front().place;
    Question& question = question_for(place.name, entry);
    Differences news;
    Deviations new_rows;
    for (const Deviation& each : deviations) {
      if (is_sent(place) || each.kind == Allowance::missing || !may_be_harmless(history_, each))
        question.is_suggested = false;
      question.is_money = question.is_money || holds_money(history_, place, each.column);
      if (!add_kind(question, each.kind)) continue;
      const Difference& difference = news.emplace_back(difference_of(each));
      if (each.column.empty()) new_rows.push_back(each);
      question.lines.push_back(
          each.name() +
          (each.column.empty() && !each.marks.empty() ? "[" + entry_for(each).selector + "]" : "") + ": " +
          difference.values + (each.kind == Allowance::declined ? " for a payment that failed" : "") +
          ", after \"" + fault + '"');
      if (!is_damage(history_, each))
        add_doubt(question, "a fault changed " + each.name() + " (" + name_of(each.kind) + ")", "");
    }
    if (news.empty()) return;
    std::vector<std::string> evidence = evidence_of(options_, history_, run, news);
    for (const Deviation& each : new_rows) add_labels(each, evidence);
    question.cases.push_back({fault, std::move(evidence)});
  }

  Question& question_for(const std::string& place, std::string entry) {
    boost::replace_first(entry, place, filter().without_secret(place));
    const auto found = std::ranges::find(answer_.questions, entry, &Question::entry);
    return found != answer_.questions.end() ? *found : answer_.questions.emplace_back(Question{place, entry});
  }

  // Returns whether the kind is new.
  static bool add_kind(Question& question, Allowance kind) { return question.kinds.insert(kind).second; }

  void add_doubt(Question& question, const std::string& doubt, std::string advice) {
    question.doubts.insert(doubt);
    answer_.doubts[doubt] = std::move(advice);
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
        !filter().check_name(deviation.column))
      return deviation.place.name + "." + parent;
    return entry_for(deviation, [this](const std::string& value) { return filter().as_pattern(value); })
        .text();
  }

  // The filter reads files, and most trials have no question.
  const ValueFilter& filter() { return filter_ ? *filter_ : filter_.emplace(options_); }

  const TrialOptions& options_;
  const History& history_;
  TrialAnswer& answer_;
  std::optional<ValueFilter> filter_;
};

void note_unmatched_entries(const History& history, Deviations all, bool is_complete, TrialAnswer& answer) {
  for (const Run& run : finished_runs(history))
    std::ranges::move(run.has_other_types() ? sibling_repeats(history, run) : deviations_of(history, run),
                      std::back_inserter(all));
  std::vector<std::string> names;
  for (const Acceptance& entry : history.baseline.standard->contract.accepted) {
    const std::string& name = entry.place.name;
    if (name == "*" || (!is_complete && entry.kinds.contains(Allowance::assumed)) ||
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

void add_questions(const TrialOptions& options, const History& history, const QuestionedRuns& runs,
                   TrialAnswer& answer) {
  QuestionList list(options, history, answer);
  Deviations unjudged = unread_writes(history);
  std::ranges::move(uneven_in_sequence(history), std::back_inserter(unjudged));
  for (const Run* const run : runs.reported) list.add_run(*run, true);
  for (const Run* const run : runs.others) list.add_run(*run, false);
  for (const Deviation& each : unjudged) {
    if (is_accepted(history, each)) continue;
    list.add_unjudged(each, each.name(),
                      "Ackboard could not check " + each.name() + ": " + each.contrast.text(),
                      history.traits.other_servers.contains(each.place.name)
                          ? "Put " + each.name() + " behind --database or --proxy NAME=HOST:PORT."
                          : "");
  }
  for (const StorePlace& place : sibling_additions(history)) {
    const Deviation any_row{
        Allowance::each_type, place, "",
        Contrast::because("another event of the same purchase adds to it too, with other values")};
    Deviation other_row = any_row;  // its entry does not cover a repeat of the usual row
    other_row.is_unusual = true;
    unjudged.insert(unjudged.end(), {any_row, other_row});
    if (is_accepted(history, any_row) || is_accepted(history, other_row)) continue;
    list.add_unjudged(
        other_row, entry_for(other_row).text(),
        "Ackboard does not know whether the other events of a purchase rightly add to " + place.name, "");
  }
  for (const auto& [name, assumption] : assumptions_of(options, history, answer)) {
    const Deviation& each = unjudged.emplace_back(
        Deviation{Allowance::assumed, {"", name}, "", Contrast::because(assumption.clause)});
    if (!is_accepted(history, each))
      list.add_unjudged(each, name, "Ackboard does not know whether " + assumption.clause, assumption.advice);
  }
  if (compares_only_bookkeeping(history)) {
    const Deviation& each =
        unjudged.emplace_back(Deviation{Allowance::assumed,
                                        {"", "no other effect"},
                                        "",
                                        Contrast::because("all compared places look like bookkeeping")});
    if (!history.has_contract)
      list.add_unjudged(
          each, each.name(),
          "Ackboard compared only places that look like bookkeeping, so it may not see your consumer's work",
          "If the work is in another store, count it with --effect NAME=COMMAND.");
  }
  std::ranges::stable_partition(answer.questions, &Question::is_money);
  // A trial that stopped early has not met every difference.
  const bool is_complete = options.fault.empty() && options.share == nullptr &&
                           std::ranges::none_of(runs_of(answer), is_break, &TrialRow::outcome);
  if (!history.baseline.standard->contract.accepted.empty())
    note_unmatched_entries(history, unjudged, is_complete, answer);
}

}  // namespace ackboard::trial
