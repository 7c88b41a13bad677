#include "report/trial/try_table.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "io/text/unit_text.hpp"
#include "try/core/faults.hpp"
#include "try/verdict.hpp"

namespace ackboard {
namespace {

using trial::TrialAnswer;
using trial::TrialRow;

struct Term {
  std::string_view word, meaning;
};

// Indexed by Outcome, and by Doubt.
constexpr std::array kOutcomeTerms{Term{"holds", "processed exactly once"},
                                   Term{"twice", "processed more than once"}, Term{"lost", "not completed"},
                                   Term{"not hit", "the fault could not be injected"}};
constexpr std::array kDoubtTerms{kOutcomeTerms.back(),
                                 Term{"refused", "your consumer still rejects or delays the payment"},
                                 Term{"waits", "the retry is still pending"},
                                 Term{"ignored", "the second payment changed nothing"},
                                 Term{"missing", "a change that may have expired"},
                                 Term{"not ready", "a start took too long"},
                                 Term{"drifts", "the value is wrong without a fault too"}};
constexpr Term kAnswerTerm{"answer", "your HTTP response"}, kJobTerm{"job", "one payment"},
    kSimulatedTerm{"simulated", "the same fault in a model of your consumer"};

Term term_of(trial::Outcome outcome) { return kOutcomeTerms.at(static_cast<std::size_t>(outcome)); }

Term term_of(const TrialRow& row) {
  using trial::Harm;
  const auto is_wrong = [](Harm harm) {
    return harm == Harm::wrong_charge || harm == Harm::wrong_state || harm == Harm::unpaid_effect;
  };
  if (row.outcome == trial::Outcome::lost && !row.harms.empty() && std::ranges::all_of(row.harms, is_wrong))
    return {"wrong", "completed with another result"};
  if (row.outcome == trial::Outcome::lost && row.harms == std::set{Harm::never_accepted})
    return {"stuck", "redelivered without end"};
  if (row.outcome != trial::Outcome::inconclusive) return term_of(row.outcome);
  return kDoubtTerms.at(static_cast<std::size_t>(row.doubt));
}

Term term_of(trial::FaultAction action) {
  const trial::ActionWords words = trial::action_words(action);
  return {words.name, words.meaning};
}

// Each term appears once, and a line breaks only between terms.
std::string legend_text(const std::vector<Term>& terms, std::size_t columns) {
  std::set<std::string_view> seen;
  std::string text, line;
  for (const Term& term : terms) {
    if (!seen.insert(term.word).second) continue;
    const std::string entry = std::string(term.word) + ": " + std::string(term.meaning);
    if (!line.empty() && line.size() + 3 + entry.size() > columns) text += std::exchange(line, "") + "\n";
    line += (line.empty() ? "" : "   ") + entry;
  }
  return line.empty() ? text : text + line + "\n";
}

Ink outcome_ink(trial::Outcome outcome) {
  if (outcome == trial::Outcome::holds) return Ink::green;
  return outcome == trial::Outcome::inconclusive ? Ink::yellow : Ink::red;
}

bool is_broken(const TrialRow& row) { return trial::is_break(row.outcome); }

bool differs(const TrialRow& row) {
  return row.simulated && row.outcome != trial::Outcome::inconclusive && *row.simulated != row.outcome;
}

// "twice", or "twice: payment 2" if the fault hit another payment.
std::string cell_text(const TrialRow& row) {
  std::string text(term_of(row).word);
  if (!is_broken(row) ||
      (row.broken_jobs.size() == 1 && row.broken_jobs.front() == row.faults.front().moment.job))
    return text;
  for (std::size_t i = 0; i < row.broken_jobs.size(); ++i) {
    text += (i == 0 ? ": payment " : ", ") + std::to_string(row.broken_jobs[i]);
  }
  return text;
}

// One fault at one injection point, with its run for each payment.
struct TableLine {
  std::string name;
  std::map<std::uint32_t, const TrialRow*> runs;
};

// Only lines with a run that did not pass, or that differs from the simulation.
std::vector<TableLine> notable_lines(const TrialAnswer& answer) {
  std::vector<TableLine> lines;
  if (answer.rows.size() < 2) return lines;
  for (const TrialRow& row : answer.rows) {
    const std::string& request =
        row.request.empty() && !row.places.empty() ? row.places.back().name : row.request;
    const std::string name = row.name.substr(0, row.name.rfind(" of job ")) +
                             (request.empty() ? "" : " (" + printable(request) + ")");
    auto line =
        std::find_if(lines.begin(), lines.end(), [&](const TableLine& each) { return each.name == name; });
    if (line == lines.end()) line = lines.insert(line, {name, {}});
    line->runs[row.faults.front().moment.job] = &row;
  }
  std::erase_if(lines, [](const TableLine& line) {
    return std::all_of(line.runs.begin(), line.runs.end(), [](const auto& run) {
      return run.second->outcome == trial::Outcome::holds && !differs(*run.second);
    });
  });
  return lines;
}

bool is_simulated(const TrialAnswer& answer) {
  return std::any_of(answer.rows.begin(), answer.rows.end(),
                     [](const TrialRow& row) { return row.simulated.has_value(); });
}

std::string simulated_cell(const TableLine& line, const Style& style) {
  std::vector<std::string> words;
  bool is_other = false;
  for (const auto& [job, row] : line.runs) {
    words.emplace_back(row->simulated ? term_of(*row->simulated).word : "not modeled");
    is_other = is_other || differs(*row);
  }
  if (std::adjacent_find(words.begin(), words.end(), std::not_equal_to<>()) == words.end()) words.resize(1);
  std::string text;
  for (const std::string& word : words) text += (text.empty() ? "" : ", ") + word;
  return inked(style, is_other ? Ink::yellow : Ink::faint, text);
}

std::string table_text(const std::vector<TableLine>& lines, bool has_board, const Style& style) {
  const std::string gap(kColumnGap, ' ');
  const auto title = [](std::uint32_t job) { return "payment " + std::to_string(job); };
  std::map<std::uint32_t, std::size_t> widths;
  std::size_t name_width = 0;
  for (const TableLine& line : lines) {
    name_width = std::max(name_width, line.name.size());
    for (const auto& [job, row] : line.runs)
      widths[job] = std::max({widths[job], title(job).size(), cell_text(*row).size()});
  }
  std::string text = padded("fault", name_width);
  for (const auto& [job, width] : widths) text += gap + padded(title(job), width);
  text = without_end_spaces(has_board ? text + gap + "simulated" : text) + "\n";
  for (const TableLine& line : lines) {
    std::string cells = padded(line.name, name_width);
    for (const auto& [job, width] : widths) {
      const auto found = line.runs.find(job);
      const bool is_there = found != line.runs.end();
      const std::string cell = is_there ? cell_text(*found->second) : "-";
      const Ink ink = is_there ? outcome_ink(found->second->outcome) : Ink::faint;
      cells += gap + inked(style, ink, cell) + std::string(width - cell.size(), ' ');
    }
    text += without_end_spaces(has_board ? cells + gap + simulated_cell(line, style) : cells) + "\n";
  }
  return text;
}

// Sums up the single faults that the table omits. Without a table it says what was injected, and where.
std::string safe_faults_text(const TrialAnswer& answer, const std::vector<TableLine>& lines,
                             const Style& style) {
  std::size_t safe = answer.rows.size();
  for (const TableLine& line : lines) safe -= line.runs.size();
  if (safe == 0 || answer.rows.size() < 2) return "";
  if (!lines.empty())
    return "The other " + counted(safe, "fault") + " caused no " +
           (answer.repeats_mails ? "failure" : "duplicate or loss") + ".\n";
  std::map<trial::FaultAction, std::size_t> counts;
  std::vector<std::string> actions, points;
  for (const TrialRow& row : answer.rows) {
    const trial::FaultAction action = row.faults.front().action;
    ++counts[action];
    const std::string& order = row.faults.front().order;
    const std::size_t start = term_of(action).word.size() + 1 + (order.empty() ? 0 : order.size() + 1);
    const std::string point = row.name.substr(start, row.name.rfind(" of job ") - start);
    if (trial::is_extra(action)) continue;
    if (std::find(points.begin(), points.end(), point) == points.end()) points.push_back(point);
  }
  for (const auto& [action, count] : counts)
    actions.push_back(std::string(term_of(action).word) + " (" + std::to_string(count) + ")");
  return paragraph("Single faults that passed: ", listed(actions), style.columns) +
         paragraph("Injection points: ", listed(points), style.columns);
}

// The pairs that did not pass. A single one is already described above the table.
std::vector<const TrialRow*> listed_pairs(const TrialAnswer& answer) {
  std::vector<const TrialRow*> pairs;
  for (const TrialRow& row : answer.pairs) {
    if (row.outcome != trial::Outcome::holds) pairs.push_back(&row);
  }
  if (pairs.size() == 1 && pairs.front() == trial::decisive_run(answer)) pairs.clear();
  return pairs;
}

std::string pairs_text(const TrialAnswer& answer) {
  constexpr std::size_t kMost = 10;
  const std::vector<const TrialRow*> pairs = listed_pairs(answer);
  if (pairs.empty()) return "";
  const bool have_failed = std::ranges::all_of(pairs, trial::is_break, &TrialRow::outcome);
  std::string text = have_failed ? "Failing pairs:\n" : "Pairs that did not pass:\n";
  for (std::size_t at = 0; at < std::min(kMost, pairs.size()); ++at)
    text += "  " + pairs[at]->name + ": " + printable(pairs[at]->found) + "\n";
  if (pairs.size() > kMost)
    text += "  and " + std::to_string(pairs.size() - kMost) + " more (--report json=FILE lists them all)\n";
  return text;
}

// The terms that the output of this trial uses.
std::vector<Term> terms_used(const TrialAnswer& answer, const std::vector<TableLine>& lines) {
  std::vector<const TrialRow*> named = listed_pairs(answer);
  const TrialRow* const decisive = trial::decisive_run(answer);
  if (decisive != nullptr && !decisive->name.empty()) named.push_back(decisive);
  const bool names_job = !named.empty();
  std::vector<Term> terms, outcomes;
  for (const TableLine& line : lines) {
    for (const auto& [job, row] : line.runs) {
      named.push_back(row);
      outcomes.push_back(term_of(*row));
      if (row->simulated) outcomes.push_back(term_of(*row->simulated));
    }
  }
  if (lines.empty() && answer.rows.size() > 1) {
    for (const TrialRow& row : answer.rows) named.push_back(&row);
  }
  std::set<trial::FaultAction> actions;
  bool names_answer = false;
  for (const TrialRow* const row : named) {
    for (const trial::TrialFault& fault : row->faults) actions.insert(fault.action);
    names_answer = names_answer || row->name.find(kAnswerTerm.word) != std::string::npos;
  }
  for (const trial::FaultAction action : actions) terms.push_back(term_of(action));
  if (names_answer) terms.push_back(kAnswerTerm);
  if (names_job) terms.push_back(kJobTerm);
  terms.insert(terms.end(), outcomes.begin(), outcomes.end());
  if (!lines.empty() && is_simulated(answer)) terms.push_back(kSimulatedTerm);
  return terms;
}

}  // namespace

std::string joined_blocks(const std::vector<std::string>& blocks) {
  std::string text;
  for (const std::string& block : blocks) text += (text.empty() || block.empty() ? "" : "\n") + block;
  return text;
}

std::string trial_details(const TrialAnswer& answer, const Style& style) {
  const std::vector<TableLine> lines = notable_lines(answer);
  const std::string table = lines.empty() ? "" : table_text(lines, is_simulated(answer), style);
  return joined_blocks({table + safe_faults_text(answer, lines, style), pairs_text(answer),
                        legend_text(terms_used(answer, lines), style.columns)});
}

std::string fault_legend(std::size_t columns) {
  std::vector<Term> terms;
  for (const trial::FaultKind& kind : trial::fault_kinds()) terms.push_back(term_of(kind.action));
  terms.insert(terms.end(), {kAnswerTerm, kJobTerm});
  std::ranges::sort(terms, {}, &Term::word);
  return legend_text(terms, columns);
}

}  // namespace ackboard
