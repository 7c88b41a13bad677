// The queries of the fault-free run that found no row or failed. They explain many first runs that go wrong.
#pragma once

#include <string>
#include <vector>

namespace ackboard::trial {

class MissingData {
 public:
  // Call this for each statement of a delivery, before its result.
  void add_statement(const std::string& sql);
  void add_empty_result(const std::string& sql, bool names_job);
  // An error is the better explanation, so it replaces the earlier queries without a row.
  void add_error(const std::string& message);

  // Sentences that each start with a space. Empty if there is nothing to report.
  [[nodiscard]] std::string hint() const;

 private:
  std::vector<std::string> naming_, others_;  // the latest ones, by whether they name a payment
  std::string error_;
  bool awaits_rows_ = false;  // the latest statement is a read that has not turned out empty
};

}  // namespace ackboard::trial
