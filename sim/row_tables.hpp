// The containers for the rows of a State.
#pragma once

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <span>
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
  RowLog() = default;
  explicit RowLog(std::uint32_t first) : first_(first) {}

  Row& operator[](std::size_t at) { return rows_[place_of(at)]; }
  const Row& operator[](std::size_t at) const { return rows_[place_of(at)]; }
  ACKBOARD_INLINE Row& emplace_back() { return rows_.emplace_back(); }
  ACKBOARD_INLINE void push_back(const Row& row) { rows_.push_back(row); }
  void reserve(std::size_t rows) { rows_.reserve(rows); }
  void resize(std::size_t rows, const Row& added = {}) { rows_.resize(place_of(rows), added); }

  [[nodiscard]] std::uint32_t first() const { return first_; }
  [[nodiscard]] std::size_t size() const { return first_ + rows_.size(); }
  [[nodiscard]] std::size_t kept() const { return rows_.size(); }
  [[nodiscard]] bool empty() const { return size() == 0; }
  [[nodiscard]] const Row& back() const { return rows_.back(); }
  [[nodiscard]] auto begin() const { return rows_.begin(); }
  [[nodiscard]] auto end() const { return rows_.end(); }

  void drop_before(std::uint32_t at) {
    rows_.erase(begin(), begin() + static_cast<std::ptrdiff_t>(place_of(at)));
    first_ = at;
  }
  void free_spare_rows() { rows_.shrink_to_fit(); }

 private:
  // In a release build, the index of a dropped row wraps to an address far beyond the table.
  [[nodiscard]] std::uint32_t place_of(std::size_t at) const {
    assert(at >= first_);
    return static_cast<std::uint32_t>(at) - first_;
  }

  RowVector<Row> rows_;
  std::uint32_t first_ = 0;
};

// A table whose indexes can be split into ranges, each of which grows and drops its oldest rows by itself.
// New indexes belong to the last range.
template <class Row>
class SplitLog {
 public:
  ACKBOARD_INLINE Row& operator[](std::size_t at) { return (at < split_at_ ? head_ : later_range(at))[at]; }
  ACKBOARD_INLINE const Row& operator[](std::size_t at) const { return range(range_of(at))[at]; }
  Row& emplace_back() { return range(rest_.size()).emplace_back(); }
  void push_back(const Row& row) { emplace_back() = row; }
  [[nodiscard]] std::size_t size() const { return range(rest_.size()).size(); }
  [[nodiscard]] bool has(std::size_t at) const {
    const RowLog<Row>& rows = range(range_of(at));
    return at >= rows.first() && at < rows.size();
  }

  // Starts a new last range. The indexes before `at` that have no row yet remain for the range before it.
  void split(std::uint32_t at) {
    assert(at >= size());
    if (rest_.empty()) split_at_ = at;
    rest_.emplace_back(at);
  }
  [[nodiscard]] std::size_t ranges() const { return rest_.size() + 1; }
  RowLog<Row>& range(std::size_t number) { return number == 0 ? head_ : rest_[number - 1]; }
  [[nodiscard]] const RowLog<Row>& range(std::size_t number) const {
    return number == 0 ? head_ : rest_[number - 1];
  }
  // The result has no meaning for a dropped row, except that its range does not have that row.
  [[nodiscard]] ACKBOARD_INLINE std::size_t range_of(std::size_t at) const {
    std::size_t number = at < split_at_ ? 0 : rest_.size();
    while (number > 0 && at < rest_[number - 1].first()) --number;
    return number;
  }

  // The rows of the last range, from that index on or from the first that it has kept.
  [[nodiscard]] std::span<const Row> rows_from(std::size_t at) const {
    const RowLog<Row>& rows = range(rest_.size());
    const std::size_t from = std::max<std::size_t>(at, rows.first());
    return from < rows.size() ? std::span(&rows[from], rows.size() - from) : std::span<const Row>();
  }
  template <class Test>
  [[nodiscard]] bool any_of(Test test) const {
    const auto has_one = [&test](const RowLog<Row>& rows) {
      return std::any_of(rows.begin(), rows.end(), test);
    };
    return has_one(head_) || std::any_of(rest_.begin(), rest_.end(), has_one);
  }

 private:
  [[gnu::noinline]] RowLog<Row>& later_range(std::size_t at) { return range(range_of(at)); }

  RowLog<Row> head_;
  RowVector<RowLog<Row>> rest_;
  std::size_t split_at_ = SIZE_MAX;  // where `rest_` began
};

}  // namespace ackboard
