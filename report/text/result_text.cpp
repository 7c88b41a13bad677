#include "report/text/result_text.hpp"

#include "io/text/quoted_text.hpp"

namespace ackboard {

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

std::string fix_paragraphs(const std::optional<VerifiedFix>& fix, const Style& style) {
  if (!fix) return {};
  std::string text;
  for (const std::string& sentence : fix_sentences(*fix))
    text += paragraph(text.empty() ? "Fix: " : "     ", printable(sentence), style.columns);
  return text;
}

std::string variant_title(const VariantHead& variant) {
  if (variant.label.empty() || variant.label == variant.name) return printable(variant.name);
  return printable(variant.name) + " (\"" + printable(variant.label) + "\")";
}

}  // namespace ackboard
