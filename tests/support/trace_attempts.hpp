// Attempts as the trace shows them: each entry of a delivery between the start of its handler and its end
// belongs to one run of it.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <tuple>
#include <vector>

#include "sim/board.hpp"
#include "sim/entry.hpp"

namespace ackboard {

struct TraceAttempt {
  PartId part{};
  JobId job{};
  MessageId message{};
  std::uint32_t delivery = 0;
  std::uint32_t number = 0;        // of the job's attempts, from 1
  std::vector<EntryId> made;       // its entries, from attempt_started to the one with which it was over
  bool ended = false;              // came to the end of its handler, was a repeat, or failed
  bool stopped = false;            // with its connection or its process
  bool repeat = false;             // the record stopped it
  bool threw = false;              // a step of it ended in an error
  bool stopped_by_itself = false;  // its own acknowledgment or its own crash took the connection down
};

// In the order in which they started.
std::vector<TraceAttempt> attempts_of(std::span<const Entry> trace);

inline const Entry& entry_of(std::span<const Entry> trace, EntryId id) {
  return trace[static_cast<std::size_t>(id) - 1];
}

// Whether all that a part does it does by itself: it has no database and calls nobody.
bool asks_nobody(const BoardHandler& handler);
const BoardHandler& handler_of(std::span<const Entry> trace, const Board& board, const TraceAttempt& attempt);

// Of an attempt at a part that asks nobody: for each step of the handler that it has done, in order, the
// entry that says so.
std::vector<EntryId> steps_done(std::span<const Entry> trace, const TraceAttempt& attempt);

// How many effect steps such an attempt has begun, done or not.
std::size_t effects_begun(std::span<const Entry> trace, const Board& board, const TraceAttempt& attempt);

// How long each handling took that was drawn or fixed by its consumer, if that asks nobody: by part, job and
// number of the attempt.
using HandlingKey = std::tuple<PartId, JobId, std::uint32_t>;
std::map<HandlingKey, Duration> handling_times(std::span<const Entry> trace, const Board& board);

// When each job was published first.
std::map<JobId, Time> first_publishes(std::span<const Entry> trace);

}  // namespace ackboard
