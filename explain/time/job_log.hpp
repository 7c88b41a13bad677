// What a pass over a run keeps of its trace, to find the critical path of one job.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

#include "explain/time/replay.hpp"

namespace ackboard {

struct NumberedEntry : Entry {
  EntryId id = kNoEntry;
};

struct FaultHit {
  EntryId entry = kNoEntry;
  JobId job = kNoJob;
  PartId part = kNoPart;
};

struct JobLog {
  JobId job = kNoJob;
  Time arrival{}, end{};
  std::vector<NumberedEntry> entries{};  // of the job
  // By fault of the board: its first hit on the job, or else its last before `end`.
  std::map<std::size_t, FaultHit> hits{};
  std::vector<std::uint32_t> hit_counts{};

  // Call this after each event of the pass, up to `end`.
  void follow(const RunPass& pass);
};

}  // namespace ackboard
