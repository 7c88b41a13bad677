#include "report/text/search_margins.hpp"

#include <algorithm>

#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard {

std::string margins_text(const std::vector<ExplainedMargin>& margins, const Style& style) {
  constexpr std::size_t kWidestAlignedHead = 48;
  if (margins.empty()) return {};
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
  return text;
}

}  // namespace ackboard
