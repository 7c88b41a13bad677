// Tells whether a second worker has begun the handler of a frozen worker's job. It may then be blocked by the
// frozen one, which must not wait for it any longer.
#pragma once

#include <optional>

#include "try/core/history.hpp"

namespace ackboard::trial {

class CopyProgress {
 public:
  explicit CopyProgress(const Job& usual)
      : may_queue_in_sqlite_(usual.sights.empty() || is_sqlite_write(usual.sights.front().kind)) {}

  // A write to SQLite names no payment. It belongs to the handler only after a claim in another store.
  bool is_at_work(const Job& job) {
    const auto& seen = job.seen_of_copy;
    const std::uint32_t writes = count_of(seen, MomentKind::writing);
    if (!writes_at_claim_ && (seen.contains(MomentKind::committed) || seen.contains(MomentKind::called)))
      writes_at_claim_ = writes;
    return seen.contains(MomentKind::requested) || seen.contains(MomentKind::queried) ||
           (!may_queue_in_sqlite_ && writes > writes_at_claim_.value_or(writes));
  }

 private:
  bool may_queue_in_sqlite_;
  std::optional<std::uint32_t> writes_at_claim_;
};

}  // namespace ackboard::trial
