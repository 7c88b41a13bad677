#include "report/text/search_text.hpp"

#include <algorithm>
#include <vector>

#include "explain/product_terms.hpp"
#include "io/scenario/open_values.hpp"
#include "io/text/shell_words.hpp"
#include "io/text/unit_text.hpp"
#include "io/values/goal_text.hpp"
#include "report/text/result_text.hpp"
#include "report/text/search_table.hpp"
#include "sim/search/search.hpp"
#include "verdict/run/run_words.hpp"
#include "verdict/search/coverage_notes.hpp"
#include "verdict/search/search_limits.hpp"
#include "verdict/search/search_words.hpp"

namespace ackboard {
namespace {

std::string end_words(const VariantSearch& search, const ScenarioSearch& whole) {
  if (search.result.endless) return "one run never finishes, so it has endless injection points";
  if (search.result.reached_limit)
    return "it reached --max-schedules " + std::to_string(*whole.settings.most_schedules);
  if (whole.end == SearchEnd::interrupted) return "it was interrupted";
  if (search.result.out_of_memory) return "it ran out of memory";
  return "it used up its --budget of " + exact_text(whole.settings.budget.value_or(Duration()));
}

// The size of the smallest counterexample of the deciding stage.
std::size_t deciding_faults(const SearchResult& result) {
  std::size_t fewest = SIZE_MAX;
  for (const Break& found : result.breaks) fewest = std::min(fewest, found.fault_count());
  return fewest;
}

// "70 of 141 single faults violate a goal."
std::string outcome_sentence(const VariantSearch& search, const ScenarioSearch& whole) {
  const SearchResult& result = search.result;
  if (!result.fault.empty()) return "internal error (please report this bug): " + result.fault + ".";
  if (has_open_values(*search.variant)) return "no fault was tried, because values are still open.";
  if (!search.broken.empty()) {
    const std::size_t fewest = deciding_faults(search.result);
    if (fewest == 0) return "a goal is violated even without " + no_more_faults(whole) + ".";
    if (fewest == 2 && result.timed_pairs.broken > 0)
      return "a pair of faults violates a goal if its timing is unlucky. No single fault that was tried "
             "does.";
    const SearchDepth& depth = result.depths.at(fewest);
    if (depth.broken == 0) {
      return "a single fault violates a goal in " + number_text(result.timings.broken) + " of " +
             number_text(result.timings.all()) + " races and other timings.";
    }
    return number_text(depth.broken) + " of " + schedules_text(depth.schedules, fewest) +
           (depth.broken == 1 ? " violates" : " violate") + " a goal." +
           (fewest == 1 || fewest_faults(search) < fewest ? ""
            : fewest == 2                                 ? " No single fault does."
                                                          : " No smaller set does.");
  }
  const std::string tried = tried_schedules_text(result);
  if (result.depths.empty()) return "not even the run without faults finished.";
  if (tried.empty() && result.timings.safe > 0) return "no violation in " + tried_timings_text(result) + ".";
  if (tried.empty()) return "only the run without faults was tried.";
  const std::string timings = result.timings.safe == 0 ? "" : ", nor in " + tried_timings_text(result);
  return (result.exhausted ? "no violation in " : "no violation so far, in ") + tried + timings + ".";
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

// Where a goal is missed without any fault, and the file has faults that it may count on; else empty.
std::string missing_faults_words(const VariantSearch& search, const ScenarioSearch& whole) {
  const auto& left_out = whole.without_faults;
  const bool has_faults = std::find(left_out.begin(), left_out.end(), search.variant->name) != left_out.end();
  if (!has_faults || search.scope.first != kNoPart || search.broken.empty() ||
      deciding_faults(search.result) > 0)
    return {};
  return "The goals may depend on the file's own faults, which were disabled. --with-faults keeps them.";
}

// What --out saved, why it saved nothing, or that it could.
std::string written_words(const ScenarioSearch& search) {
  if (!search.written) {
    const bool any = std::any_of(search.variants.begin(), search.variants.end(),
                                 [](const VariantSearch& each) { return !each.broken.empty(); });
    return any && search.not_written.empty() ? "Save the first counterexample as a scenario with --out FILE."
                                             : search.not_written;
  }
  const WrittenFile& written = *search.written;
  const BrokenGoal& broken = written.of->broken.front();
  std::string text = "Saved " + printable(written.file) + ", in which " +
                     in_quotes(written.of->variant->name) + " fails on " + printable(goal_words(broken));
  if (written.jobs < written.jobs_before) {
    text += ", with " + counted(written.jobs, "job") + " instead of " + number_text(written.jobs_before);
  }
  if (!written.faults.empty()) text += ": " + printable(listed(written.faults));
  text += ".";
  if (written.end == ShrinkEnd::finished) return text;
  return text + " Fewer jobs may be enough: the reduction stopped " +
         (written.end == ShrinkEnd::limit ? "after " + number_text(written.most_schedules) + " schedules."
                                          : "at the end of the budget, or was interrupted.");
}

std::string violated_goal_text(const BrokenGoal& broken, const VariantSearch& search, const Style& style) {
  const Duration until = search.variant->board.until;
  std::string text = until == kEndless ? "the run never finishes."
                                       : "the run had not finished by " + exact_text(until) + ".";
  if (broken.goal) {
    text = broken.is_counted ? violation_text(*broken.goal, broken.value) + "."
                             : goal_words(broken) + "; the search stopped before the final value was known.";
    text += " " + implied_goal_text(*broken.goal);
  }
  // With a single goal, the verdict and the table give these counts.
  if (search.broken.size() > 1) text += " " + others_words(broken);
  return paragraph("Goal violated: ", text, style.columns);
}

// Goals that share a counterexample are listed above it, so that it is explained once.
std::string counterexamples_text(const VariantSearch& search, const ScenarioSearch& whole,
                                 const Style& style) {
  std::string text;
  for (const BrokenGoal& first : search.broken) {
    const auto is_alike = [&first](const BrokenGoal& each) {
      return each.faults == first.faults && each.scope == first.scope;
    };
    if (&*std::find_if(search.broken.begin(), search.broken.end(), is_alike) != &first) continue;
    text += "\n";
    std::vector<Sequence> causes;
    for (const BrokenGoal& broken : search.broken) {
      if (!is_alike(broken)) continue;
      text += violated_goal_text(broken, search, style);
      add_distinct(causes, broken.explanation);
    }
    if (first.faults.empty())
      text += paragraph("Counterexample: ", "the run without " + no_more_faults(whole), style.columns);
    for (std::size_t at = 0; at < first.faults.size(); ++at)
      text += paragraph(at == 0 ? "Counterexample: " : "           and: ", printable(first.faults[at]),
                        style.columns);
    if (first.scope != search.scope)
      text += paragraph("          with: ", scope_words(first.scope, first.variant->board), style.columns);
    for (const Sequence& cause : causes) text += cause_text(cause, style);
  }
  return text;
}

std::string hint_text(const VariantSearch& search, const Style& style) {
  for (const BrokenGoal& broken : search.broken) {
    const std::string hint = broken.goal ? outcomes_hint(*broken.goal, search.variant->board) : "";
    if (!hint.empty()) return paragraph("Note: ", hint, style.columns);
  }
  return {};
}

std::string variant_findings(const VariantSearch& search, const ScenarioSearch& whole, const Style& style) {
  std::string text;
  if (!search.result.exhausted)
    text += paragraph("", "The search is incomplete: " + end_words(search, whole) + ".", style.columns);
  if (conclusion_of(search) == Conclusion::pass)
    text += paragraph("Covered: ", coverage_words(search, search.stated->board), style.columns);
  for (const CoverageNote& note : coverage_notes(search, *search.stated))
    text += paragraph(note.label + ": ", printable(note.text), style.columns);
  if (!search.scope.is_file() && (!search.broken.empty() || search.coverage.timed_jobs == 0)) {
    const Coverage& covered = search.coverage;
    const bool is_burst = covered.jobs_at_once > 0 && covered.first_jobs == 0 && covered.timed_jobs == 0;
    text += paragraph(
        "",
        (is_burst ? "The file's own jobs pass, but they " + what_jobs_never_do(search.variant->board) + ". "
                  : "") +
            "This result is for " + scope_words(search.scope, search.variant->board) + ".",
        style.columns);
  }
  if (search.coverage.stopped_early && !search.broken.empty())
    text += paragraph(
        "", "A complete search takes long, so it ended at this counterexample. Other goals may fail too.",
        style.columns);
  if (const std::string hint = missing_faults_words(search, whole); !hint.empty())
    text += paragraph("", hint, style.columns);
  text += titled_list("This is not a pass, because:", search.doubts, style);
  text += counterexamples_text(search, whole, style) + hint_text(search, style);
  return text + margins_text(search.margins, style);
}

std::string variant_advice(const VariantSearch& search, std::vector<std::string>& definitions,
                           const Style& style) {
  std::string text;
  if (search.fix) text += "\n" + fix_paragraphs(search.fix, style);
  if (!search.broken.empty()) {
    const std::string& name = search.variant->name;
    text += "\n" + paragraph("",
                             printable("For repairs that pass the whole search, run ackboard fix FILE" +
                                       (name == "default" ? "" : variant_words(name)) + "."),
                             style.columns);
  }
  for (const BrokenGoal& broken : search.broken) {
    if (!broken.goal) continue;
    for (const std::string& definition : measure_definitions({broken.goal->measure}))
      add_once(definitions, definition);
  }
  // If the run without faults already fails, so does nearly every row of the table.
  if (search.broken.empty() || deciding_faults(search.result) == 0) return text;
  if (search.result.timed_pairs.broken > 0 ||
      search.result.depths.at(deciding_faults(search.result)).broken == 0)
    return text;  // the table has no timings
  return text + failing_faults_text(search.result, terms_of(search.variant->board), definitions, style);
}

// "1 variant fails, 2 pass."
std::string variants_sentence(const ScenarioSearch& search) {
  std::size_t failed = 0, passed = 0;
  for (const VariantSearch& each : search.variants) {
    if (!each.broken.empty()) ++failed;
    if (status_of(each, search) == ExitStatus::all_met) ++passed;
  }
  std::string text;
  const auto add = [&text](std::size_t count, const char* one, const char* many) {
    if (count == 0) return;
    text +=
        (text.empty() ? counted(count, "variant") : ", " + std::to_string(count)) + (count == 1 ? one : many);
  };
  add(failed, " fails", " fail");
  add(search.variants.size() - failed - passed, " is inconclusive", " are inconclusive");
  add(passed, " passes", " pass");
  return text + ".";
}

std::string goals_checked_text(const VariantSearch& search, const Style& style) {
  if (!search.broken.empty() || has_open_values(*search.variant)) return {};
  std::string text = checked_goals_text(search.variant->goals);
  for (const Goal& goal : search.variant->goals) {
    if (goal.is_implied && goal.measure->name == "applied")
      text += " Every job must also be a" + std::string(goal.measure->label.substr(1)) + ".";
  }
  return paragraph("Goals checked: ", text, style.columns);
}

}  // namespace

std::string checked_goals_text(const std::vector<Goal>& all) {
  std::vector<std::string> goals;
  for (const Goal& goal : all) {
    if (!goal.is_implied || goal.measure->counted == "entities" ||
        goal.measure->told_by == ToldBy::wrong_outcome)
      goals.push_back(std::string(goal.measure->label) + " (" + goal_phrase(goal) + ")");
  }
  return listed(goals) + ".";
}

std::string search_text(const ScenarioSearch& search, const Style& style) {
  const SearchText text = split_search_text(search, style);
  return text.start + text.rest;
}

SearchText split_search_text(const ScenarioSearch& search, const Style& style) {
  const bool is_single = search.variants.size() == 1;
  std::string start, text, verdict = search.name + ": " + variants_sentence(search);
  std::vector<std::string> definitions;
  for (const VariantSearch& each : search.variants) {
    const std::string outcome = ": " + outcome_sentence(each, search);
    if (is_single) {
      verdict =
          search.name + (each.variant->name == "default" ? "" : ", variant " + each.variant->name) + outcome;
    } else {
      text += "\n" + verdict_paragraph(status_of(each, search),
                                       "variant " + variant_title(*each.variant) + outcome, style);
    }
    text += goals_checked_text(each, style) + variant_findings(each, search, style);
    if (start.empty() && !each.broken.empty()) start.swap(text);
    text += variant_advice(each, definitions, style);
  }
  (start.empty() ? text : start).insert(0, verdict_paragraph(status_of(search), verdict, style));
  text += titled_list("Terms:", definitions, style) + titled_list("Limits:", limits_of_search(search), style);
  const std::string written = written_words(search);
  if (!written.empty()) text += "\n" + paragraph("", written, style.columns);
  // A command is copied, so it has a line of its own, however long.
  if (search.written) text += "Run it: ackboard run " + file_word(search.written->file) + "\n";
  return {start, text};
}

}  // namespace ackboard
