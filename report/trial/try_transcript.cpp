#include "report/trial/try_transcript.hpp"

#include <algorithm>
#include <array>

#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"
#include "report/text/result_text.hpp"
#include "report/trial/try_questions.hpp"
#include "report/trial/try_table.hpp"
#include "report/trial/try_text.hpp"

namespace ackboard {
namespace {

using trial::TranscriptLine;

std::string exchange_text(const TranscriptLine& line) {
  if (line.kind == TranscriptLine::Kind::omission) return "... " + counted(line.count, "more request");
  return (line.payment == 0 ? "(at the start) " : "") + line.request +
         (line.result.empty() ? "" : " -> " + line.result) +
         (line.count > 1 ? " (" + std::to_string(line.count) + " times)" : "");
}

}  // namespace

std::string transcript_text(const std::vector<TranscriptLine>& lines, const Style& style) {
  constexpr std::size_t kPeerWidth = 8;
  std::string text, advice;
  for (const TranscriptLine& line : lines) {
    const bool is_error = line.mark == TranscriptLine::Mark::error;
    const std::string mark = is_error ? "ERROR " : line.is_marked() ? "EMPTY " : "      ";
    text += inked(style,
                  is_error           ? Ink::red
                  : line.is_marked() ? Ink::yellow
                                     : Ink::plain,
                  paragraph(mark + padded(printable(line.peer), kPeerWidth) + "  ",
                            printable(exchange_text(line)), style.columns));
    if (!line.advice.empty()) advice += paragraph("", printable(line.advice), style.columns);
  }
  if (!lines.empty() && std::ranges::count(lines, TranscriptLine::Kind::request, &TranscriptLine::kind) == 0)
    text += "Ackboard saw no request to a store or an API.\n";
  return text + advice;
}

Json transcript_json(const std::vector<TranscriptLine>& lines) {
  constexpr std::array kKinds{"message", "request", "response", "omission"}, kMarks{"", "", "empty", "error"};
  Json all = Json::array();
  for (const TranscriptLine& line : lines)
    all.push_back({{"kind", kKinds.at(static_cast<std::size_t>(line.kind))},
                   {"peer", line.peer},
                   {"request", line.request},
                   {"result", line.result},
                   {"mark", text_or_null(kMarks.at(static_cast<std::size_t>(line.mark)))},
                   {"count", line.count},
                   {"advice", text_or_null(line.advice)}});
  return all;
}

std::string probe_text(const trial::TrialAnswer& answer, const Style& style) {
  std::string summary = run_on_list("One message", effect_phrases(answer), style);
  for (const std::string& note : answer.notes) summary += paragraph("", printable(note), style.columns);
  if (!answer.output.empty()) summary += "Last output:\n" + quoted_output(answer.output);
  return joined_blocks(
      {"PROBE: one message without faults, so there is no verdict. {id} stands for its payment's ID.\n",
       transcript_text(answer.transcript, style), summary});
}

}  // namespace ackboard
