// The columns of a recorded row. Most values of a row recur in every run, so a history keeps each one once.
#pragma once

#include <boost/iterator/indirect_iterator.hpp>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace ackboard::trial {

// The columns of a row, or the terms of a provider request. A null is left out. Each member of a JSON object
// is a column of its own, such as "details.plan".
using Values = std::map<std::string, std::string>;

// Reads like a constant Values.
class RowValues {
 public:
  using Cell = Values::value_type;
  using Pool = std::set<Cell>;
  using Iterator = boost::indirect_iterator<std::vector<const Cell*>::const_iterator>;

  RowValues() = default;
  RowValues(Values values);

  // Replaces the row's own cells with those of the pool, which gets the ones that it lacks.
  void share(const std::shared_ptr<Pool>& pool);
  [[nodiscard]] Values copy() const { return {begin(), end()}; }

  [[nodiscard]] Iterator begin() const { return cells_.begin(); }
  [[nodiscard]] Iterator end() const { return cells_.end(); }
  [[nodiscard]] bool empty() const { return cells_.empty(); }
  [[nodiscard]] std::size_t size() const { return cells_.size(); }
  [[nodiscard]] Iterator find(std::string_view column) const;
  [[nodiscard]] bool contains(std::string_view column) const { return find(column) != end(); }
  [[nodiscard]] const std::string& at(std::string_view column) const;
  bool operator==(const RowValues& other) const;

 private:
  std::vector<const Cell*> cells_;  // sorted by column
  std::shared_ptr<const void> owner_;
};

}  // namespace ackboard::trial
