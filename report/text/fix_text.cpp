// The result of ackboard fix, for people.
#include "report/text/fix_text.hpp"

#include <algorithm>

#include "io/text/shell_words.hpp"
#include "io/values/goal_text.hpp"
#include "report/text/result_text.hpp"
#include "report/text/search_text.hpp"
#include "verdict/repair/verified_fix.hpp"

namespace ackboard {
namespace {

std::string inked_diff(std::string_view diff, const Style& style) {
  std::string text;
  for (std::size_t number = 0; !diff.empty(); ++number) {
    std::string_view line = diff.substr(0, diff.find('\n'));
    diff.remove_prefix(line.size() + 1);
    if (number < 2) continue;  // the file's name
    if (line.ends_with('\r')) line.remove_suffix(1);
    const Ink ink = line.front() == '+' ? Ink::green : line.front() == '-' ? Ink::red : Ink::faint;
    text.append(inked(style, ink, printable(line))).append("\n");
  }
  return text;
}

std::string cost_sentence(const std::vector<CostChange>& costs) {
  std::string text;
  for (const CostChange& cost : costs) {
    const std::string before = measure_text(*cost.measure, cost.before),
                      after = measure_text(*cost.measure, cost.after);
    const bool is_rows = cost.measure->unit == Unit::count;
    if (is_rows && before == after) continue;
    text += cost.measure->unit == Unit::money ? ""
            : is_rows                         ? "; deduplication rows "
                                              : "; p99 latency without faults ";
    text += after;
    if (cost.before) text.append(before == after ? " (unchanged" : " (was " + before).append(")");
  }
  return text + ".";
}

std::string repair_body(const ShownRepair& shown, const Style& style) {
  const JudgedSearch& search = shown.repair->screening.search;
  std::string text;
  for (const Remedy& change : shown.repair->changes)
    text += paragraph("  ", printable(change.reason), style.columns);
  text += (text.empty() ? "" : "\n") + inked_diff(shown.diff, style) + "\n";
  const std::uint64_t timings = search.result.timings.safe;
  text +=
      paragraph("  Checked: ",
                "no violation in " + tried_schedules_text(search.result) +
                    (timings > 0 ? ", nor in " + number_text(timings) + " races and other timings." : "."),
                style.columns);
  text += paragraph("  Cost:    ", cost_sentence(shown.costs), style.columns);
  std::vector<std::string> margins;
  for (const ExplainedMargin& margin : search.margins) {
    if (!margin.limit.faults.empty() || margin.safe_up_to < kLongestMargin)
      margins.push_back(margin_sentence(margin));
  }
  if (margins.size() < search.margins.size()) {
    margins.push_back(std::string(margins.empty() ? "Safe under every" : "Safe under every other") +
                      " outage, pause and late retry that was tried, up to " + exact_text(kLongestMargin) +
                      ".");
  }
  for (const std::string& margin : margins)
    text += paragraph(&margin == &margins.front() ? "  Margins: " : "           ", printable(margin),
                      style.columns);
  return text;
}

std::string headline(const VariantFix& fix, const std::string& subject, const Style& style) {
  const RepairReport& report = fix.report;
  const std::string violates = subject + " violates " + goal_labels(report.violated);
  const auto line = [&style](Ink ink, const std::string& text) {
    return inked(style, ink, paragraph("", printable(text), style.columns));
  };
  switch (report.outcome) {
    case RepairOutcome::passes:
      return verdict_paragraph(ExitStatus::all_met, subject + " needs no repair.", style);
    case RepairOutcome::repaired:
      return line(Ink::green, "REPAIR FOUND: " + violates + ". " + counted(report.repairs.size(), "repair") +
                                  (report.repairs.size() == 1 ? " passes" : " pass") + " the search.");
    case RepairOutcome::impossible:
      return line(Ink::red, "NO REPAIR EXISTS: " + violates + ".");
    case RepairOutcome::not_found:
      return line(Ink::red, "NO REPAIR FOUND: " + violates + ". None of " +
                                counted(report.designs_tried, "changed design") + " passes.");
    case RepairOutcome::inconclusive:
      return verdict_paragraph(ExitStatus::inconclusive, subject + " cannot be judged as it is.", style);
    case RepairOutcome::stopped:
      return verdict_paragraph(ExitStatus::budget_ended, subject + ": stopped before a repair was confirmed.",
                               style);
    case RepairOutcome::error:
      break;
  }
  return verdict_paragraph(ExitStatus::internal_fault,
                           subject + ": the search failed; run ackboard search for details.", style);
}

std::string choices_text(const VariantFix& fix, const Style& style) {
  std::vector<std::string> names;
  names.reserve(fix.report.uncertain_effects.size());
  for (const std::string& effect : fix.report.uncertain_effects) names.push_back(in_quotes(effect));
  if (names.empty()) return {};
  std::string text =
      "\n" + paragraph("",
                       "After a fault during the call, the handler cannot know whether it took effect. "
                       "Unless that system changes, "
                       "you have to choose whether " +
                           listed(names) +
                           " may be repeated or lost. Both choices relax a goal, so --out writes neither.",
                       style.columns);
  for (std::size_t at = 0; at < fix.choices.size(); ++at) {
    const char* title = fix.report.choices[at].is_at_most_once
                            ? "At most once: never repeated, but a fault can lose it"
                            : "At least once: never lost, but a fault can repeat it";
    text.append("\n")
        .append(inked(style, Ink::bold, title))
        .append("\n")
        .append(repair_body(fix.choices[at], style));
  }
  return text;
}

std::string variant_fix_text(const VariantFix& fix, const std::string& scenario, const Style& style) {
  const RepairReport& report = fix.report;
  const std::string& name = fix.variant->name;
  std::string text =
      headline(fix, name == "default" ? scenario : scenario + ", variant " + name + ",", style);
  if (report.outcome == RepairOutcome::inconclusive)
    text += titled_list("Change the scenario, because:", report.doubts, style);
  for (std::size_t at = 0; at < fix.repairs.size(); ++at) {
    const std::string title =
        "Repair " + std::to_string(at + 1) + " (" + counted(report.repairs[at].size, "edit") + ")";
    text.append("\n")
        .append(inked(style, Ink::bold, title))
        .append("\n")
        .append(repair_body(fix.repairs[at], style));
  }
  text += titled_list("The obstacle is in a system that is not yours:", report.obstacles, style) +
          choices_text(fix, style);
  if (report.closest) {
    std::vector<std::string> reasons;
    for (const Remedy& change : report.closest->changes) reasons.push_back(change.reason);
    text +=
        titled_list("The closest design has no duplicate or loss under single faults, but still violates " +
                        goal_labels(report.closest->screening.violated) + ":",
                    reasons, style);
  }
  std::string note;
  if (!report.violated_by_own_faults.empty()) {
    note = "The file's own faults, which a search leaves out, still violate " +
           goal_labels(report.violated_by_own_faults) + " in ackboard run. ";
  }
  if (report.unconfirmed > 0 && !fix.repairs.empty())
    note += "There may be further repairs; --thorough confirms them.";
  if (report.outcome == RepairOutcome::not_found && report.obstacles.empty()) {
    note =
        "The goals may be out of reach under these faults, or a repair may need a change that Ackboard does "
        "not know. ackboard search explains the counterexample, and --thorough tries more changes.";
    if (!fix.variant->board.faults.empty())
      note += " Goals that count on the file's own faults need --with-faults.";
  }
  return note.empty() ? text : text + "\n" + paragraph("", note, style.columns);
}

}  // namespace

std::string fix_text(const ScenarioFix& fix, const Style& style) {
  std::string text;
  bool has_repair = false;
  for (const VariantFix& each : fix.variants) {
    text.append(text.empty() ? "" : "\n").append(variant_fix_text(each, fix.name, style));
    has_repair = has_repair || !each.repairs.empty();
  }
  if (!fix.written.empty())
    return text +
           "\nWrote the first repair. Comments are unchanged; an imported value must change in its template "
           "too.\nCheck it: ackboard search " +
           printable(file_word(fix.written)) + "\n";
  if (fix.was_asked_to_write)
    return has_repair ? text : text + "\nThere is no repair to write, so --out wrote no file.\n";
  return has_repair ? text + "\nSave the file with the first repair with --out FILE.\n" : text;
}

}  // namespace ackboard
