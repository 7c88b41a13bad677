#include "io/edit/line_diff.hpp"

#include <algorithm>
#include <vector>

#include "io/text/subsequence.hpp"

namespace ackboard {
namespace {

// Each line keeps its line break.
std::vector<std::string_view> lines_with_breaks(std::string_view text) {
  std::vector<std::string_view> lines;
  while (!text.empty()) {
    lines.push_back(text.substr(0, std::min(text.find('\n'), text.size() - 1) + 1));
    text.remove_prefix(lines.back().size());
  }
  return lines;
}

struct DiffLine {
  char sign;
  std::string_view text;
  std::size_t before, after;  // lines of each text that precede it
};

std::vector<DiffLine> compared_lines(std::string_view before_text, std::string_view after_text) {
  const std::vector<std::string_view> before = lines_with_breaks(before_text),
                                      after = lines_with_breaks(after_text);
  auto common = common_subsequence(before.size(), after.size(), [&](std::size_t one, std::size_t other) {
    return before[one] == after[other];
  });
  common.emplace_back(before.size(), after.size());
  std::vector<DiffLine> lines;
  std::size_t one = 0, other = 0;
  for (const auto& [next_one, next_other] : common) {
    for (; one < next_one; ++one) lines.push_back({'-', before[one], one, other});
    for (; other < next_other; ++other) lines.push_back({'+', after[other], one, other});
    if (one < before.size()) lines.push_back({' ', before[one], one, other});
    ++one;
    ++other;
  }
  return lines;
}

std::string hunk_range(std::size_t preceding, std::size_t count) {
  return std::to_string(preceding + (count > 0 ? 1 : 0)) + "," + std::to_string(count);
}

}  // namespace

std::string diff_hunks(std::string_view before, std::string_view after) {
  const std::vector<DiffLine> lines = compared_lines(before, after);
  const auto is_changed = [&lines](std::size_t at) { return at < lines.size() && lines[at].sign != ' '; };
  const auto is_shown = [&](std::size_t at) {
    return at < lines.size() && (is_changed(at) || is_changed(at + 1) || (at > 0 && is_changed(at - 1)));
  };
  std::string text;
  for (std::size_t at = 0; at < lines.size(); ++at) {
    if (!is_shown(at)) continue;
    const DiffLine& first = lines[at];
    std::string body;
    std::size_t removed = 0, added = 0;
    for (; is_shown(at); ++at) {
      removed += lines[at].sign != '+' ? 1U : 0U;
      added += lines[at].sign != '-' ? 1U : 0U;
      body.append(1, lines[at].sign).append(lines[at].text);
      if (!body.ends_with('\n')) body += "\n\\ No newline at end of file\n";
    }
    text.append("@@ -").append(hunk_range(first.before, removed));
    text.append(" +").append(hunk_range(first.after, added)).append(" @@\n").append(body);
  }
  return text;
}

}  // namespace ackboard
