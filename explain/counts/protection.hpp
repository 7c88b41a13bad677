// Finds the event that best shows why a run did no harm.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "explain/playback/recording.hpp"

namespace ackboard {

// These are in the order of how much they tell.
enum class Safeguard : std::uint8_t {
  status_guard,
  row_lock,
  refund_condition,
  conditional_write,
  recorded_key,  // in a deduplication table or a cache
  redrive,
  idempotency_key,
  deduplication_window,
  heartbeat,
  dead_letter,
  rollback,
  redelivery,
};

struct Protection {
  Safeguard by{};
  EntryId moment = kNoEntry;
  // The step that found the recorded key. With an idempotency key, it is set only if it then skipped writes.
  std::string_view step{};
  bool won_race = false;  // the duplicate first waited for the transaction that held its key
};

// Returns the first event of the most telling safeguard that protected a job, if any did.
std::optional<Protection> protection_of(const Recording& recording);

}  // namespace ackboard
