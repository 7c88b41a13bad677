// An entry of a trace for programs. What people count from 1 is counted so here, and null stands for none.
#pragma once

#include "explain/diagram/sequence.hpp"
#include "io/json/json.hpp"
#include "sim/board.hpp"
#include "sim/entry.hpp"

namespace ackboard {

Json seconds_json(Time at);
Json job_json(JobId job);
Json message_json(MessageId message);

// {"entry", "at", "what", "part", "job", "message", "delivery"}, and "topic" and "handler" if the entry has
// them.
Json entry_json(const Board& board, const Entry& entry, EntryId id);

// {"headline", "steps"}, or null if nothing explains the failure.
Json summary_json(const Sequence& sequence);

}  // namespace ackboard
