// Makes a board's recovery run. One or two short faults rarely use up a message's attempts or last until a
// scan, so the other stages would pass a compensation or a sweeper without having run it.
#pragma once

#include "sim/search/search.hpp"

namespace ackboard {

bool has_recovery(const Board& board);

// Tries these at the first job of each producer, and with two faults also each fault that meets them:
// - a step that fails at every delivery until its message is given up, or until a scan;
// - a step that pauses until a scan has selected its job, and until each event that follows from that.
SearchResult search_recovery(const Board& board, const std::vector<Goal>& goals,
                             const SearchOptions& options);

}  // namespace ackboard
