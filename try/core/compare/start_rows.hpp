// What each start of the consumer writes in a place that no payment changes. A run has any number of starts,
// so those changes are left out. All others in that place are compared.
#pragma once

#include "try/core/compare/fact.hpp"

namespace ackboard::trial {

class StartRows {
 public:
  // The facts of two runs without faults. What only the earlier one has, such as a seed, does not recur.
  StartRows(const std::vector<Fact>& earlier, const std::vector<Fact>& later);

  void remove_from(std::vector<Fact>& facts) const;
  [[nodiscard]] bool empty() const { return added_.empty() && changed_.empty() && !deletes_; }

 private:
  // A row is known by the values that both starts gave it.
  std::set<Values> added_;
  std::map<Values, std::set<std::string>> changed_;  // with the columns
  bool deletes_ = false;
};

}  // namespace ackboard::trial
