// The containers for the rows of a State.
#pragma once

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/inlining.hpp"

namespace ackboard {

// A search copies the state for each schedule. Most of its tables are empty or have one row, and need no
// call.
template <class Row>
struct RowVector : std::vector<Row> {
  using std::vector<Row>::vector;
  RowVector(const RowVector&) = default;
  RowVector(RowVector&&) noexcept = default;
  RowVector& operator=(RowVector&&) noexcept = default;
  ~RowVector() = default;

  ACKBOARD_INLINE RowVector& operator=(const RowVector& other) {
    if (other.empty()) {
      this->clear();
    } else if (other.size() > this->size()) {
      std::vector<Row>::operator=(other);
    } else if (other.size() == 1) {
      this->front() = other.front();
      this->erase(this->begin() + 1, this->end());
    } else {
      this->erase(std::copy(other.begin(), other.end(), this->begin()), this->end());
    }
    return *this;
  }
};

// A table that can drop its oldest rows. The others keep their indexes, and size() counts the dropped ones
// too.
template <class Row>
class RowLog {
 public:
  Row& operator[](std::size_t at) { return rows_[place_of(at)]; }
  const Row& operator[](std::size_t at) const { return rows_[place_of(at)]; }
  ACKBOARD_INLINE Row& emplace_back() { return rows_.emplace_back(); }
  void reserve(std::size_t rows) { rows_.reserve(rows); }

  [[nodiscard]] std::uint32_t first() const { return first_; }
  [[nodiscard]] std::size_t size() const { return first_ + rows_.size(); }
  [[nodiscard]] auto begin() const { return rows_.begin(); }
  [[nodiscard]] auto end() const { return rows_.end(); }

  void drop_before(std::uint32_t at) {
    rows_.erase(begin(), begin() + static_cast<std::ptrdiff_t>(place_of(at)));
    first_ = at;
  }

 private:
  // In a release build, the index of a dropped row wraps to an address far beyond the table.
  [[nodiscard]] std::uint32_t place_of(std::size_t at) const {
    assert(at >= first_);
    return static_cast<std::uint32_t>(at) - first_;
  }

  RowVector<Row> rows_;
  std::uint32_t first_ = 0;
};

}  // namespace ackboard
