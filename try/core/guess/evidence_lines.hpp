// Writes the rows and requests of a run as lines of evidence, without secrets.
#pragma once

#include "try/core/compare/damage.hpp"

namespace ackboard::trial {

inline constexpr std::size_t kMostRequestsShown = 4;

// Whether the differing place belongs to several payments.
bool is_shared_difference(const Difference& difference);

class EvidenceLines {
 public:
  EvidenceLines(const TrialOptions& options, const History& history, const Run& run, TrialRow& row);

  // The first job that went wrong, or else the one that the fault hit.
  [[nodiscard]] const Job& job() const { return job_; }
  // The places that show_differences() was given.
  [[nodiscard]] const std::set<StorePlace>& differing() const { return differing_; }
  [[nodiscard]] std::string row_text(const RowChange& row, const std::string& first = "") const;

  void show(const std::string& line);
  void show_request(const Request& request, const std::string& when = "", const Job* other = nullptr);
  void show_differences(const Differences& differences);
  void list_last_requests();

 private:
  [[nodiscard]] std::string shortened(const std::string& text, std::size_t limit) const;
  void show_row(const RowChange& row, const std::string& first);
  void show_columns(const Difference& first, const Differences& all);
  void show_difference(const Difference& difference, const Differences& all);

  const TrialOptions& options_;
  const History& history_;
  const Run& run_;
  TrialRow& row_;
  const Job& job_;
  std::set<StorePlace> differing_;
  std::set<const Request*> shown_;  // one request can write to several places
};

}  // namespace ackboard::trial
