// Candidate changes to a database or a cache, or to a consumer that keeps its own deduplication table.
#include "io/text/say.hpp"
#include "verdict/repair/kinds/all.hpp"

namespace ackboard {

void propose_for_store(Proposals& proposals) {
  static constexpr Tuning kTunings[] = {
      {"survives_crash", "everything", kDuplicated | kUnapplied,
       later("turn on persistence (`appendonly yes` in Redis), so that a crash does not erase the keys.")},
      {"unique_record", "true", kDuplicated,
       later("put a unique constraint on the key of the deduplication table, so that only one of two "
             "concurrent copies can commit.")},
      {"record_kept_for", "for ever", kDuplicated,
       later("keep each deduplication key for as long as a duplicate can arrive, so that a late copy is "
             "skipped.")},
      {"isolation", "serializable", kMiscounted,
       later("use serializable isolation and retry a serialization failure, so that no write is based on an "
             "outdated read.")},
      {"isolation", "serializable", kDuplicated,
       later("use serializable isolation, so that only one of two concurrent copies can commit.")},
  };
  static constexpr Tuning kConnections[] = {
      {"concurrency", kHigher, kTooSlow, later("allow {1} connections, so that fewer requests wait.")},
  };
  static constexpr Tuning kSavings[] = {
      {"memory", kLower, kTooCostly, later("lower the memory to {1}, which costs less.")},
      {"vcpu", kLower, kTooCostly, later("lower the vCPUs to {1}, which costs less.")},
  };
  proposals.tune(kTunings);
  if (proposals.part().role == Role::store) proposals.tune(kConnections);
  proposals.tune(kSavings);
  if (proposals.board().has_conditions)
    proposals.set(
        "isolation", "serializable", kUnapplied,
        later("use serializable isolation, so that a condition is still true when its transaction commits."));
}

}  // namespace ackboard
