#include "try/core/guess/first_effects.hpp"

#include "try/core/guess/names.hpp"

namespace ackboard::trial {

std::set<StorePlace> changed_places(const History& history, const Owners& owners) {
  std::set<StorePlace> places;
  for (const RowChange& row : history.fault_free().stores.rows) {
    if (owners.contains(row.owner) && row.before != row.after) places.insert(row.place);
  }
  return places;
}

bool seems_unfinished(const History& history, const Job& job) {
  const Job& first = history.fault_free().jobs.front();
  if (!job.charges.empty() || job.mails > 0) return false;
  if (&job != &first) {
    return !first.charges.empty() || first.mails > 0 || job.messages.size() < first.messages.size() ||
           changed_places(history, {job.id}).size() < changed_places(history, {first.id}).size();
  }
  const bool is_pending = std::ranges::any_of(history.fault_free().stores.rows, [&](const RowChange& row) {
    return row.owner == job.id &&
           (has_word(row.place.name, " outbox queue job task ") ||
            std::ranges::any_of(row.after, [](const auto& column) { return means_pending(column.second); }));
  });
  return job.messages.empty() && (is_pending || changed_places(history, {job.id, 0}).empty());
}

}  // namespace ackboard::trial
