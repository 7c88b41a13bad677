// The messages of a queue that wait to be delivered, in their order: one bit for each place.
//
// A message that returns goes back to its old place without a search, and equal sets are equal bytes.
#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/inlining.hpp"

namespace ackboard {

class ReadySet {
 public:
  void clear() {
    words_.clear();
    first_word_ = 0;
    size_ = 0;
  }

  ACKBOARD_INLINE void insert(std::uint32_t place) {
    const std::size_t word = place / 64U;
    if (word >= words_.size()) words_.resize(word + 1, 0);
    words_[word] |= std::uint64_t{1} << (place % 64);
    if (size_ == 0 || word < first_word_) first_word_ = word;
    ++size_;
  }

  // The message must be in the set.
  void erase(std::uint32_t place) {
    words_[place / 64] &= ~(std::uint64_t{1} << (place % 64));
    --size_;
  }

  // Precondition: not empty().
  [[nodiscard]] std::uint32_t first() {
    while (words_[first_word_] == 0) ++first_word_;
    const auto bit = static_cast<std::size_t>(std::countr_zero(words_[first_word_]));
    return static_cast<std::uint32_t>(first_word_ * 64 + bit);
  }

  [[nodiscard]] bool contains(std::uint32_t place) const {
    const std::size_t word = place / 64U;
    return word < words_.size() && ((words_[word] >> (place % 64)) & 1U) != 0;
  }

  [[nodiscard]] bool empty() const { return size_ == 0; }
  [[nodiscard]] std::size_t size() const { return size_; }

 private:
  std::vector<std::uint64_t> words_;
  std::size_t first_word_ = 0;  // no bit is set before it
  std::size_t size_ = 0;
};

}  // namespace ackboard
