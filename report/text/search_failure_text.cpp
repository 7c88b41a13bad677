#include "report/text/search_failure_text.hpp"

#include <algorithm>
#include <vector>

#include "io/text/unit_text.hpp"
#include "io/values/goal_text.hpp"
#include "report/text/result_text.hpp"
#include "verdict/run/run_words.hpp"
#include "verdict/search/search_limits.hpp"
#include "verdict/search/search_words.hpp"

namespace ackboard {
namespace {

// Goals that share a counterexample, which is explained once.
using SharedFailure = std::vector<const BrokenGoal*>;

std::vector<SharedFailure> shared_failures(const VariantSearch& search) {
  std::vector<SharedFailure> failures;
  for (const BrokenGoal& broken : search.broken) {
    const auto known = std::find_if(failures.begin(), failures.end(), [&broken](const SharedFailure& each) {
      return each.front()->faults == broken.faults && each.front()->scope == broken.scope;
    });
    (known == failures.end() ? failures.emplace_back() : *known).push_back(&broken);
  }
  return failures;
}

std::vector<Sequence> distinct_causes(const SharedFailure& failure) {
  std::vector<Sequence> causes;
  for (const BrokenGoal* broken : failure) add_distinct(causes, broken->explanation);
  return causes;
}

// "It is also violated by 29 other single faults and 7,000 pairs."
std::string others_words(const BrokenGoal& broken) {
  std::vector<std::string> parts;
  for (std::size_t faults = 1; faults < broken.found.also_broken.size(); ++faults) {
    const std::uint64_t count = broken.found.also_broken[faults];
    if (count == 0) continue;
    const bool is_size_of_found = faults == broken.found.fault_count();
    parts.push_back(number_text(count) + (is_size_of_found ? " other " : " ") + noun_words(count, faults));
  }
  return parts.empty() ? "" : "It is also violated by " + listed(parts) + ".";
}

std::string damage_sentence(const BrokenGoal& broken) {
  const Duration until = broken.variant->board.until;
  if (!broken.goal)
    return until == kEndless ? "the run never finishes."
                             : "the run had not finished by " + exact_text(until) + ".";
  return broken.is_counted ? violation_text(*broken.goal, broken.value) + "."
                           : goal_words(broken) + "; the search stopped before the final value was known.";
}

std::string implied_goal_sentence(const BrokenGoal& broken) {
  return broken.goal ? implied_goal_text(*broken.goal) : "";
}

std::string schedule_paragraphs(const BrokenGoal& broken, const VariantSearch& search,
                                const ScenarioSearch& whole, const Style& style) {
  std::string text;
  for (const std::string& fault : broken.faults)
    text +=
        paragraph(text.empty() ? "Counterexample: " : "           and: ", printable(fault), style.columns);
  if (text.empty())
    text = paragraph("Counterexample: ", "the run without " + no_more_faults(whole), style.columns);
  if (broken.scope != search.scope)
    text += paragraph("          with: ", scope_words(broken.scope, broken.variant->board), style.columns);
  const std::string note = long_fault_note(broken, whole.options);
  return note.empty() ? text : text + paragraph("  ", note, style.columns);
}

}  // namespace

std::string all_failures_text(const VariantSearch& search, const ScenarioSearch& whole, const Style& style) {
  std::string text;
  for (const SharedFailure& failure : shared_failures(search)) {
    text += "\n";
    for (const BrokenGoal* broken : failure) {
      std::vector<std::string> sentences{damage_sentence(*broken)};
      add_once(sentences, implied_goal_sentence(*broken));
      // With a single goal, the verdict and the table give these counts.
      if (search.broken.size() > 1) add_once(sentences, others_words(*broken));
      text += paragraph("Goal violated: ", joined(sentences, " "), style.columns);
    }
    text += schedule_paragraphs(*failure.front(), search, whole, style);
    for (const Sequence& cause : distinct_causes(failure))
      text += cause_text(cause, style) + paragraph("In full: ", printable(cause.cause), style.columns);
  }
  return text;
}

std::string first_failure_text(const VariantSearch& search, const ScenarioSearch& whole, const Style& style) {
  if (search.broken.empty()) return {};
  const SharedFailure failure = shared_failures(search).front();
  std::vector<std::string> sentences;
  for (const BrokenGoal* broken : failure) add_once(sentences, damage_sentence(*broken));
  add_once(sentences, implied_goal_sentence(*failure.front()));
  const std::vector<Sequence> causes = distinct_causes(failure);
  return "\n" + paragraph("Goal violated: ", joined(sentences, " "), style.columns) +
         schedule_paragraphs(*failure.front(), search, whole, style) +
         (causes.empty() ? "" : cause_text(causes.front(), style));
}

std::vector<std::string> other_causes(const VariantSearch& search) {
  const std::vector<SharedFailure> failures = shared_failures(search);
  std::vector<std::string> others;
  for (const SharedFailure& failure : failures) {
    const std::vector<Sequence> causes = distinct_causes(failure);
    if (&failure != &failures.front()) {
      std::vector<std::string> goals;
      for (const BrokenGoal* broken : failure)
        goals.emplace_back(broken->goal ? broken->goal->measure->label : "Settled");
      others.push_back(listed(goals) + ". " +
                       (causes.empty() ? damage_sentence(*failure.front()) : causes.front().headline));
    }
    for (std::size_t at = 1; at < causes.size(); ++at) others.push_back(causes[at].headline);
  }
  return others;
}

}  // namespace ackboard
