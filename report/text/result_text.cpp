#include "report/text/result_text.hpp"

#include <algorithm>
#include <array>

#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard {

std::size_t screen_lines(std::string_view text, const Style& style) {
  std::size_t lines = 0;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    // Colored text is wrapped already, and its escape sequences have no width.
    const bool is_inked = line.find('\x1b') != std::string_view::npos;
    lines += is_inked ? 1 : 1 + (std::max<std::size_t>(display_width(line), 1) - 1) / style.columns;
  }
  return lines;
}

std::string one_line(const std::string& label, const std::string& text, const Style& style) {
  constexpr std::size_t kNarrowest = 20, kEllipsis = 3;
  const std::size_t width = std::max(style.columns, label.size() + kNarrowest) - label.size();
  const std::string whole = printable(text);
  return label + (display_width(whole) <= width ? whole : wrapped(whole, width - kEllipsis).front() + "...") +
         "\n";
}

std::string other_cause_lines(const std::vector<std::string>& causes, std::size_t used_lines,
                              const Style& style) {
  std::string whole, cut;
  for (const std::string& cause : causes) {
    whole += paragraph("Also: ", printable(cause), style.columns);
    cut += one_line("Also: ", cause, style);
  }
  return used_lines + screen_lines(whole, style) <= kScreenLines ? whole : cut;
}

std::string run_on_list(const std::string& title, const std::vector<std::string>& items, const Style& style) {
  return items.empty() ? "" : paragraph(title + ": ", printable(joined(items, "; ")), style.columns);
}

std::string hint_paragraph(std::string_view text, const Style& style) {
  return inked(style, Ink::faint, joined(wrapped(text, style.columns), "\n")) + "\n";
}

std::string cause_text(const Sequence& sequence, const Style& style) {
  if (sequence.headline.empty()) return {};
  std::string text = paragraph("Cause: ", sequence.headline, style.columns);
  for (const std::string& note : sequence.chart.notes) text += paragraph("       ", note, style.columns);
  std::size_t number = 0;
  for (const SequenceStep& step : sequence.steps)
    text += paragraph("  " + std::to_string(++number) + ". ", step.text, style.columns);
  return text;
}

std::string verdict_paragraph(ExitStatus status, std::string_view sentence, const Style& style) {
  const bool is_open = status == ExitStatus::inconclusive || status == ExitStatus::budget_ended ||
                       status == ExitStatus::interrupted;
  const Ink ink = status == ExitStatus::all_met ? Ink::green : is_open ? Ink::yellow : Ink::red;
  const std::string text = std::string(verdict_word(status)) + ": " + printable(sentence);
  return inked(style, ink, paragraph("", text, style.columns));
}

std::string titled_list(std::string_view title, const std::vector<std::string>& entries, const Style& style) {
  if (entries.empty()) return {};
  std::string text = "\n" + paragraph("", title, style.columns);
  for (const std::string& entry : entries) text += paragraph("  - ", printable(entry), style.columns);
  return text;
}

std::string fix_paragraphs(const std::optional<FixAdvice>& fix, const Style& style) {
  if (!fix) return {};
  std::string text;
  for (const std::string& sentence : fix_sentences(*fix))
    text += paragraph(text.empty() ? "Fix: " : "     ", printable(sentence), style.columns);
  return text;
}

std::string fitted_fix_paragraphs(std::optional<FixAdvice> fix, std::size_t used_lines, const Style& style) {
  std::string whole = fix_paragraphs(fix, style);
  if (!fix || used_lines + screen_lines(whole, style) <= kScreenLines) return whole;
  fix->settings.clear();
  return paragraph("Fix: ", printable(joined(fix_sentences(*fix), " ")), style.columns);
}

std::string variant_title(const VariantHead& variant) {
  if (variant.label.empty() || variant.label == variant.name) return printable(variant.name);
  return printable(variant.name) + " (\"" + printable(variant.label) + "\")";
}

std::string margins_text(const std::vector<ExplainedMargin>& all, const Style& style) {
  constexpr std::size_t kWidestAlignedHead = 48;
  if (all.empty()) return {};
  std::vector<ExplainedMargin> margins = all;
  const std::string others = std::erase_if(margins, has_no_limit) == 0
                                 ? ""
                                 : paragraph("", unlimited_margins_sentence(all), style.columns);
  if (margins.empty()) return "\n" + others;
  const auto head_of = [](const ExplainedMargin& margin) {
    return printable(margin_condition(margin)) + " " + exact_text(margin.safe_up_to);
  };
  std::size_t width = 0;
  for (const ExplainedMargin& margin : margins) width = std::max(width, display_width(head_of(margin)));
  std::string text = "\nIt stays safe while\n";
  for (const ExplainedMargin& margin : margins) {
    const std::string head = head_of(margin), beyond = printable(margin_beyond(margin));
    text += width > kWidestAlignedHead || width + 24 > style.columns
                ? paragraph("  - ", std::string(head).append("; ").append(beyond), style.columns)
                : paragraph("  " + head + std::string(width - display_width(head) + 2, ' '), beyond,
                            style.columns);
  }
  return text + others;
}

namespace {

constexpr std::array<std::string_view, 10> kSelfExplanatoryMeasures{
    "duplicates", "jobs_charged_twice", "completion_time", "lost_writes",  "dead_lettered",
    "error_rate", "monthly_cost",       "deliveries",      "redeliveries", "throughput"};

std::string definition_of_measure(const MeasureKind& measure) {
  const std::string label(measure.label);
  if (!measure.effect.empty()) {
    const std::string_view of_all = measure.label.substr(0, measure.label.rfind(" of "));
    return label + ": counts only the effect " + in_quotes(measure.effect) + ". " + in_quotes(of_all) +
           " counts every effect.";
  }
  // The reference defines this measure by words of the file format that a board may not use.
  if (measure.told_by == ToldBy::wrong_outcome)
    return label + ": Accepted jobs that end with a combination of effects that the scenario does not allow.";
  const bool is_clear = measure.name.starts_with("latency") ||
                        std::find(kSelfExplanatoryMeasures.begin(), kSelfExplanatoryMeasures.end(),
                                  measure.name) != kSelfExplanatoryMeasures.end();
  return is_clear ? std::string() : label + ": " + std::string(measure.meaning);
}

}  // namespace

std::vector<std::string> measure_definitions(const std::vector<const MeasureKind*>& measures) {
  std::vector<std::string> definitions;
  for (const MeasureKind* measure : measures) add_once(definitions, definition_of_measure(*measure));
  return definitions;
}

}  // namespace ackboard
