// Finds what two sequences have in common, for diffs.
#pragma once

#include <cstddef>
#include <functional>
#include <utility>
#include <vector>

namespace ackboard {

// Returns the indices of a longest common subsequence, in ascending order. `equal` compares an element of the
// first sequence with one of the second. With D differences, it takes O((first + second) * D) comparisons and
// O(D * D) memory (Myers, 1986).
std::vector<std::pair<std::size_t, std::size_t>> common_subsequence(
    std::size_t first, std::size_t second, const std::function<bool(std::size_t, std::size_t)>& equal);

}  // namespace ackboard
