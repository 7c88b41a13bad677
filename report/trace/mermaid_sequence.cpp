#include "report/trace/mermaid_sequence.hpp"

#include <string_view>

namespace ackboard {
namespace {

// Writes each character that could begin markup, a directive, a formula or a link as an entity code.
std::string mermaid_label(std::string_view text) {
  constexpr std::string_view kSpecial = "!\"#$%&*./;<>@[\\]`{|}~";
  std::string label;
  for (const char letter : text) {
    label += kSpecial.find(letter) == std::string_view::npos ? std::string(1, letter)
                                                             : "#" + std::to_string(int{letter}) + ";";
  }
  return label;
}

std::string mermaid_row(const SequenceRow& row) {
  const std::string rest = "p" + std::to_string(row.to) + ": (" + std::to_string(row.step + 1) + ") " +
                           mermaid_label(marked_text(row));
  if (!row.is_arrow()) return "Note over " + rest;
  return "p" + std::to_string(row.from) + (row.kind == SequenceRow::Kind::response ? "--" : "-") +
         (row.is_lost ? "x" : ">>") + rest;
}

}  // namespace

std::string sequence_mermaid(const Sequence& sequence) {
  std::string text = "sequenceDiagram";
  for (std::size_t at = 0; at < sequence.lanes.size(); ++at)
    text += "\n  participant p" + std::to_string(at) + " as " + mermaid_label(sequence.lanes[at].name);
  for (const SequenceRow& row : sequence.rows) {
    if (row.mark == RowMark::fault) text += "\n  rect rgba(230, 160, 0, 0.25)";
    if (row.mark == RowMark::damage) text += "\n  rect rgba(230, 50, 30, 0.25)";
    text += "\n  " + mermaid_row(row);
    if (row.mark != RowMark::none) text += "\n  end";
  }
  return text;
}

}  // namespace ackboard
