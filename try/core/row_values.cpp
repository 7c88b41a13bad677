#include "try/core/row_values.hpp"

#include <algorithm>

namespace ackboard::trial {

RowValues::RowValues(Values values) {
  const auto own = std::make_shared<const Values>(std::move(values));
  cells_.reserve(own->size());
  for (const Cell& cell : *own) cells_.push_back(&cell);
  owner_ = own;
}

void RowValues::share(const std::shared_ptr<Pool>& pool) {
  for (const Cell*& cell : cells_) cell = &*pool->insert(*cell).first;
  owner_ = pool;
}

RowValues::Iterator RowValues::find(std::string_view column) const {
  const auto found = std::partition_point(cells_.begin(), cells_.end(),
                                          [column](const Cell* cell) { return cell->first < column; });
  return found != cells_.end() && (*found)->first == column ? found : cells_.end();
}

const std::string& RowValues::at(std::string_view column) const {
  return cells_.at(static_cast<std::size_t>(find(column) - begin()))->second;
}

bool RowValues::operator==(const RowValues& other) const {
  return std::equal(begin(), end(), other.begin(), other.end());
}

}  // namespace ackboard::trial
