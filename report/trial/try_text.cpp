#include "report/trial/try_text.hpp"

#include <algorithm>
#include <array>
#include <cstdio>

#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"
#include "report/text/result_text.hpp"
#include "report/trial/try_baseline.hpp"
#include "report/trial/try_places.hpp"
#include "report/trial/try_questions.hpp"
#include "report/trial/try_table.hpp"
#include "report/trial/try_time.hpp"
#include "try/core/guess/told_moment.hpp"
#include "try/diagnosis/steps.hpp"
#include "try/problems.hpp"

namespace ackboard {
namespace {

using trial::TrialAnswer;
using trial::TrialRow;

std::string seconds_text(std::chrono::microseconds time) {
  std::array<char, 32> text{};
  std::snprintf(text.data(), text.size(), "%7.3f s  ", static_cast<double>(time.count()) / 1e6);
  return text.data();
}

// One request to AWS or over HTTP passes several injection points, each with a line of its own.
bool is_one_request(const trial::StoryLine& first, const trial::StoryLine& next) {
  using trial::MomentKind;
  constexpr std::array kLaterPoints{MomentKind::aws_item, MomentKind::calling, MomentKind::unnamed_calling};
  return first.moment && next.moment && first.moment->job == next.moment->job &&
         first.moment->kind != next.moment->kind && first.crossing.from == next.crossing.from &&
         first.request == next.request && std::ranges::count(kLaterPoints, next.moment->kind) > 0;
}

// Keeps the first and the last of many reads in a row, so the one that a fault hit stays.
std::vector<trial::StoryLine> with_folded_reads(std::vector<trial::StoryLine> story) {
  story.erase(std::unique(story.begin(), story.end(), is_one_request), story.end());
  constexpr std::ptrdiff_t kFewestFolded = 4;
  const auto job_of = [](const trial::StoryLine& line) { return line.moment.value_or(trial::Moment{}).job; };
  std::vector<trial::StoryLine> folded;
  for (auto line = story.begin(); line != story.end(); ++line) {
    folded.push_back(*line);
    const auto end = std::find_if(line, story.end(), [&](const trial::StoryLine& each) {
      return !each.is_read || job_of(each) != job_of(*line);
    });
    if (end - line < kFewestFolded) continue;
    folded.push_back({line[1].at, "Your consumer sends " + std::to_string(end - line - 2) + " more reads."});
    line = end - 2;
  }
  return folded;
}

// A fault's name must not change, although it calls each request to the provider a charge.
std::vector<std::string> name_hints(const TrialRow& row, const trial::SourceKind& source) {
  if (source.calls_api || row.faults.size() != 1) return {};
  const trial::ToldMoment told = trial::told_moments(row).front();
  if (told.other_operation.empty() && told.moment == row.faults.front().moment) return {};
  return {"In this name, \"charge\" stands for any write at the provider."};
}

std::vector<std::string> further_damage(const trial::Cause& problem) {
  if (problem.unnamed_damage.empty()) return {};
  return {"Also damaged: " + listed(problem.unnamed_damage) + "."};
}

// The damage may lie further down in the file than the request that the fault hit.
std::string fault_line_beside(const trial::CodeLine& shown, const TrialRow& row) {
  const auto fault = std::ranges::find(row.places, trial::CodePlace::Role::fault, &trial::CodePlace::role);
  if (fault == row.places.end() || fault->location.empty()) return "";
  const trial::CodeLine& line = fault->location.front();
  return line.file == shown.file && line.line != shown.line
             ? " (fault at line " + std::to_string(line.line) + ")"
             : "";
}

class TrialText {
 public:
  TrialText(const TrialAnswer& answer, const Style& style, TrialDetail detail)
      : answer_(answer), style_(style), is_verbose_(detail == TrialDetail::verbose) {}

  // To fit the screen, these go in turn: the ends of long requests, the other fixes, most of the evidence,
  // the other causes, the notes, and the last problems.
  std::string text() {
    constexpr std::size_t kLeastEvidence = 2, kMostEvidence = 6, kLinesOfProblem = 30, kLinesOfProblems = 40;
    if (is_verbose_) return joined_blocks({result(), trace(), full_coverage()});
    if (causes().empty() && !answer_.is_one_fault) return result() + brief_coverage();
    most_evidence_ = kMostEvidence;
    const auto is_too_long = [&] {
      const std::string whole = joined_blocks({result(), brief_coverage()});
      const bool has_more = problems_.size() > 1 || answer_.comparison;
      return static_cast<std::size_t>(std::ranges::count(whole, '\n')) >
             (has_more ? kLinesOfProblems : kLinesOfProblem);
    };
    is_tight_ = is_too_long();
    while (most_evidence_ > kLeastEvidence && is_too_long()) --most_evidence_;
    if (problems_.size() > 1) {
      shows_other_causes_ = !is_too_long();
      shows_notes_ = !is_too_long();
      while (shown_problems_ > 2 && is_too_long()) --shown_problems_;
    }
    return joined_blocks({result(), trace(), brief_coverage()});
  }

 private:
  [[nodiscard]] std::string paragraphs(std::string_view label, const std::vector<std::string>& items) const {
    std::string text;
    for (const std::string& item : items) text += paragraph(label, printable(item), style_.columns);
    return text;
  }

  [[nodiscard]] std::string list(const std::string& title, const std::vector<std::string>& items) const {
    return items.empty() ? "" : title + ":\n" + paragraphs("  - ", items);
  }

  [[nodiscard]] std::string numbered(const std::vector<std::string>& steps) const {
    std::string text;
    for (std::size_t number = 0; const std::string& step : steps)
      text += paragraphs("    " + std::to_string(++number) + ". ", {step});
    return text;
  }

  [[nodiscard]] std::string verdict() const {
    const std::string text = paragraphs("", {trial::verdict_line(answer_)}),
                      word = text.substr(0, text.find(':'));
    return inked(style_,
                 word == "PASS"   ? Ink::green
                 : word == "FAIL" ? Ink::red
                                  : Ink::yellow,
                 word) +
           text.substr(word.size());
  }

  [[nodiscard]] std::string places(TrialRow row) const {
    constexpr std::size_t kShortRequest = 48;
    for (trial::CodePlace& place : row.places) {
      if (is_tight_ && place.request.size() > kShortRequest)
        place.request = wrapped(place.request, kShortRequest).front() + "...";
    }
    return paragraphs("  ", place_lines(row));
  }

  [[nodiscard]] std::string run(const TrialRow& row, const std::string& label,
                                std::vector<std::string> evidence, const std::string& story = "") const {
    const std::string name = trial::run_name(answer_, row);
    evidence.resize(std::min(evidence.size(), most_evidence_));
    std::string text = (answer_.is_one_fault ? "Fault" : label) + ": " + name + "\n" +
                       paragraphs("  ", name_hints(row, *answer_.source)) +
                       paragraphs("  ", {run_explanation(answer_, row)}) + story +
                       paragraphs("    - ", evidence) + places(row);
    if (!answer_.is_one_fault)
      text += std::string(name == trial::kCrowdName ? "  Repeat" : "  Trace") + " it: add --fault \"" + name +
              "\"\n";
    return text;
  }

  // The verdict counts only single faults if one of them fails, so the other runs are counted apart.
  [[nodiscard]] std::string share_of(const trial::Cause& cause) const {
    if (cause.runs.size() == 1) return "";
    const auto singles = static_cast<std::size_t>(std::ranges::count_if(
        answer_.rows, [&](const TrialRow& row) { return std::ranges::count(cause.runs, &row) > 0; }));
    const std::size_t others = singles == 0 ? 0 : cause.runs.size() - singles;
    return (cause.fixes.empty() ? " This applies to " : " This explains ") +
           counted(cause.runs.size() - others, "failure") +
           (others == 0 ? "." : ", and " + std::to_string(others) + " with several faults or payments.");
  }

  // The damage comes first, and then the fault and the line, which are never cut.
  [[nodiscard]] std::string other_problem(const trial::Cause& problem) const {
    const TrialRow& row = *problem.runs.front();
    const trial::CodeLine* const line = main_line(row);
    const std::string indent = "      ";
    std::string text = paragraphs("Also: ", {row.found + "."});
    text += paragraphs(indent, further_damage(problem));
    text += indent + "--fault \"" + trial::run_name(answer_, row) + '"' +
            (line == nullptr ? "" : ", at " + printable(line_text(*line)) + fault_line_beside(*line, row)) +
            "\n";
    if (!shows_other_causes_ || problem.fixes.empty() || problem.text == problems_.front().text) return text;
    return text + paragraphs(indent, {problem.text}) +
           (is_tight_ ? "" : paragraphs(indent + "Fix: ", problem.fixes));
  }

  [[nodiscard]] std::string failure(const trial::Cause& cause, const std::string& label) const {
    const std::string story =
        paragraphs("  ", further_damage(cause)) + (answer_.is_one_fault ? "" : numbered(cause.steps));
    return run(*cause.runs.front(), label, cause.evidence, story) +
           paragraphs("Cause: ", {cause.text + share_of(cause)}) + paragraphs("Fix: ", cause.fixes);
  }

  [[nodiscard]] std::string causes() const {
    if (problems_.empty()) {
      const TrialRow* const row = trial::decisive_run(answer_);
      return joined_blocks({row == nullptr ? "" : run(*row, "First inconclusive run", row->evidence),
                            paragraphs("Fix: ", trial::advice_for(answer_))});
    }
    std::string text =
        failure(problems_.front(),
                problems_.size() == 1 ? "First failure" : "Worst of " + counted(problems_.size(), "problem"));
    for (std::size_t each = 1; each < shown_problems_; ++each)
      text +=
          is_verbose_ ? "\n" + failure(problems_[each], "Another failure") : other_problem(problems_[each]);
    if (shown_problems_ < problems_.size())
      text += "Also: " + counted(problems_.size() - shown_problems_, "further problem") +
              ", which --verbose lists.\n";
    return text + unconfirmed();
  }

  [[nodiscard]] std::string unconfirmed() const {
    std::string text;
    for (const TrialRow* const row : trial::unconfirmed_damage(answer_))
      text += paragraphs("Unconfirmed: ", {row->found + "."}) + "      --fault \"" +
              trial::run_name(answer_, *row) + "\"\n";
    std::vector<std::string> entries;
    for (const trial::Question& each : answer_.questions) {
      if (!each.doubts.empty()) entries.push_back(each.entry);
    }
    return text + run_on_list("Open questions", entries, style_);
  }

  [[nodiscard]] std::string baseline() const {
    constexpr std::size_t kMostDamages = 3;
    std::string text;
    for (const std::string& line : baseline_lines(answer_, is_verbose_ ? SIZE_MAX : kMostDamages))
      text += is_tight_ && line.starts_with("Known") ? one_line("", line, style_) : paragraphs("", {line});
    return text;
  }

  [[nodiscard]] std::string hint_after_failure() const {
    const std::string more = "--verbose shows every failure, with all its evidence.";
    if (answer_.is_one_fault || answer_.is_exercise || !answer_.wrong_effects.empty()) return more;
    if (const std::string why = trial::why_incomplete(answer_); answer_.keeps_going && !why.empty())
      return more + " This trial's report is no baseline, because " + why + ".";
    if (answer_.keeps_going)
      return more +
             " To accept these failures, write them with --report baseline=FILE, and then run with "
             "--baseline FILE --fail-on regression.";
    if (problems_.empty()) return "To accept that, write the baseline again with --report baseline=FILE.";
    return "A failure shortens the trial. " + more +
           " To run all faults and accept the known failures, add --report baseline=FILE.";
  }

  [[nodiscard]] std::string questions() const {
    std::vector<std::string> lines;
    for (const trial::Question& each : answer_.questions) {
      if (each.doubts.empty() || trial::is_failure(answer_)) continue;
      for (const std::string& line : each.lines) lines.push_back(line + ".");
    }
    return trial::has_only_questions(answer_) ? paragraphs("  - ", lines) : list("Questions", lines);
  }

  // These lines are not wrapped, so that they can be copied.
  [[nodiscard]] std::string review() const {
    const std::vector<std::string> entries = entry_lines(answer_);
    const bool can_accept = !answer_.accept_command.empty();
    std::string text;
    for (const std::string& line : entries) {
      if (is_verbose_ || (problems_.empty() && !can_accept))
        text += (text.empty() ? kEntriesTitle + std::string(":\n  ") : "  ") + printable(line) + "\n";
    }
    if (can_accept)
      return text + "If all of that is harmless, accept it, which needs no new trial:\n  " +
             printable(answer_.accept_command) +
             "\nTo see each case and answer one by one, replace --accept with --review.\n";
    if (!answer_.review_command.empty() && !answer_.is_exercise &&
        !(entries.empty() && answer_.wrong_effects.empty()))
      text += (problems_.empty() ? "Review it: " : "If a difference is harmless, review it: ") +
              printable(answer_.review_command) + "\n";
    return text;
  }

  [[nodiscard]] std::string wrong_effects() const {
    if (answer_.wrong_effects.empty()) return "";
    return numbered(trial::steps_of_run(answer_.without_fault)) + places(answer_.without_fault) +
           (answer_.wrong_effect_cause.empty() ? "" : paragraphs("Cause: ", {answer_.wrong_effect_cause}));
  }

  [[nodiscard]] std::string result() const {
    return joined_blocks({verdict() + baseline() + wrong_effects() + questions(), causes(), review()});
  }

  [[nodiscard]] std::string trace() const {
    using Kind = trial::StoryLine::Kind;
    constexpr std::size_t kMostOutput = 5;  // lines of the consumer in a row
    if (!answer_.is_one_fault || answer_.rows.empty()) return "";
    const std::vector<trial::StoryLine> story = with_short_output(told_row(answer_).story, kMostOutput);
    std::string text = "Trace:\n";
    for (const trial::StoryLine& line : is_verbose_ ? story : with_folded_reads(story)) {
      const Ink ink = line.kind == Kind::trouble  ? Ink::red
                      : line.kind == Kind::fault  ? Ink::yellow
                      : line.kind == Kind::output ? Ink::faint
                                                  : Ink::plain;
      const std::string where = line.location.empty() ? "" : " [" + line_text(line.location.front()) + "]";
      text += inked(style_, ink, paragraphs(seconds_text(line.at), {line.text + where}));
    }
    if (text.find("{id}") != text.npos)
      text += inked(style_, Ink::faint, "{id} stands for each payment's own ID.") + "\n";
    return text;
  }

  [[nodiscard]] std::string full_coverage() const {
    std::string effects = list(kEffectsTitle, effect_phrases(answer_));
    if (!answer_.has_runs()) return effects;
    return joined_blocks({trial_details(answer_, style_), paragraphs("Note: ", answer_.notes),
                          effects + list("Compared", answer_.compared) + list("Ignored", answer_.ignored),
                          list("Not tested", untested(answer_)),
                          list(answer_.time && answer_.time->is_sum ? "Time, summed over the copies" : "Time",
                               time_phrases(answer_))});
  }

  [[nodiscard]] std::string brief_coverage() const {
    std::string effects = run_on_list("One message", effect_phrases(answer_), style_);
    if (!answer_.has_runs()) return effects;
    const std::string notes = paragraphs("Note: ", answer_.notes);
    if (trial::is_failure(answer_))
      return (shows_notes_ ? effects + notes : "") + hint_paragraph(hint_after_failure(), style_);
    // The author of an exercise has chosen its faults.
    std::vector<std::string> gaps =
        answer_.is_exercise && !answer_.is_quick ? std::vector<std::string>() : untested(answer_);
    std::erase_if(gaps, [this](const std::string& each) { return answer_.standing_limits.contains(each); });
    return effects + run_on_list("Compared", answer_.compared, style_) +
           run_on_list("Ignored", answer_.ignored, style_) + notes + run_on_list("Not tested", gaps, style_) +
           inked(style_, Ink::faint, "--verbose lists the faults, and the limits of every trial.") + "\n";
  }

  const TrialAnswer& answer_;
  Style style_;
  bool is_verbose_, is_tight_ = false, shows_other_causes_ = true, shows_notes_ = true;
  std::vector<trial::Cause> problems_ = trial::problems_of(answer_);
  std::size_t most_evidence_ = SIZE_MAX, shown_problems_ = problems_.size();
};

}  // namespace

std::string run_explanation(const TrialAnswer& answer, const TrialRow& row) {
  return trial::cause_of(answer, row) + " Result: " + row.found + ".";
}

std::vector<std::string> untested(const TrialAnswer& answer) {
  std::vector<std::string> gaps = answer.not_tested;
  const std::string why = trial::why_incomplete(answer);
  if (!why.empty()) gaps.insert(gaps.begin(), "the remaining runs, because " + why);
  return gaps;
}

std::string trial_text(const TrialAnswer& answer, const Style& style, TrialDetail detail) {
  return TrialText(answer, style, detail).text();
}

std::string quoted_output(std::string_view output) {
  std::string text;
  while (!output.empty()) {
    const std::string_view line = output.substr(0, output.find('\n'));
    std::size_t copies = 0;
    for (; !output.empty() && output.substr(0, output.find('\n')) == line; ++copies)
      output.remove_prefix(std::min(output.size(), line.size() + 1));
    text += "  | " + printable(line) + (copies > 1 && !line.empty() ? " (repeated)" : "") + "\n";
  }
  return text;
}

const trial::TrialRow& told_row(const trial::TrialAnswer& answer) {
  return answer.pairs.empty() ? *trial::runs_of(answer).front() : answer.pairs.front();
}

std::vector<trial::StoryLine> with_short_output(const std::vector<trial::StoryLine>& story,
                                                std::size_t most) {
  using Kind = trial::StoryLine::Kind;
  std::vector<trial::StoryLine> shorter;
  for (std::size_t i = 0; i < story.size(); ++i) {
    std::size_t end = i;  // of what it wrote from here on
    while (end < story.size() && end - i <= most && story[end].kind == Kind::output) ++end;
    if (end - i <= most) {
      shorter.push_back(story[i]);
    } else if (most > 1 && (i == 0 || story[i - 1].kind != Kind::output)) {
      shorter.emplace_back(story[i]).text += " [more lines are left out]";
    }
  }
  return shorter;
}

}  // namespace ackboard
