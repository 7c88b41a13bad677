// Which trace events belong in a summary of a run, such as the story on a page or a level's commentary.
#pragma once

#include "sim/entry.hpp"

namespace ackboard {

// True for warnings, losses and damage. A summary that has no wording of its own for such an event uses the
// sentence in the event's row.
inline bool is_highlight(What what) {
  switch (what) {
    // Summaries show what follows from these: a redelivery, a dead letter, a duplicate or a lost write.
    case What::failed:
    case What::key_forgotten:
    case What::skipped:
    case What::reopened:
    case What::ignored:
    case What::overflowed:
    case What::expired:
    case What::unrouted:
    case What::redriven:
      return false;
    default:
      const EventCategory category = event_kind(what).category;
      return category != EventCategory::routine && category != EventCategory::connection;
  }
}

}  // namespace ackboard
