#include "io/text/subsequence.hpp"

#include <algorithm>

namespace ackboard {

std::vector<std::pair<std::size_t, std::size_t>> common_subsequence(
    std::size_t first, std::size_t second, const std::function<bool(std::size_t, std::size_t)>& equal) {
  // reached[edits][removed] is the furthest index in the first sequence after that many edits, of which
  // `removed` drop an element of the first sequence and the others add one of the second.
  std::vector<std::vector<std::size_t>> reached;
  const auto came_by_adding = [&reached](std::size_t edits, std::size_t removed) {
    return removed == 0 || (removed < edits && reached[edits - 1][removed - 1] < reached[edits - 1][removed]);
  };
  const auto start_of = [&](std::size_t edits, std::size_t removed) -> std::size_t {
    if (edits == 0) return 0;
    return came_by_adding(edits, removed) ? reached[edits - 1][removed] : reached[edits - 1][removed - 1] + 1;
  };
  std::size_t edits = 0, removed = 0;
  for (reached.emplace_back();; ++removed) {
    if (removed > edits) {
      reached.emplace_back();
      ++edits;
      removed = 0;
    }
    std::size_t x = start_of(edits, removed), y = x + edits - 2 * removed;
    for (; x < first && y < second && equal(x, y); ++y) ++x;
    reached.back().push_back(x);
    if (x >= first && y >= second) break;
  }
  std::vector<std::pair<std::size_t, std::size_t>> common;
  for (;; --edits) {
    for (std::size_t x = reached[edits][removed]; x-- > start_of(edits, removed);)
      common.emplace_back(x, x + edits - 2 * removed);
    if (edits == 0) break;
    if (!came_by_adding(edits, removed)) --removed;
  }
  std::reverse(common.begin(), common.end());
  return common;
}

}  // namespace ackboard
