// Chooses the frame of each call stack that a developer would open. This does no I/O.
#pragma once

#include "try/locations/places.hpp"

namespace ackboard::trial {

// Returns the code around a line, or an empty string.
using SourceReader = std::function<std::string(const CodeLine&)>;

bool is_library_frame(const CodeLine& frame);

// Replaces each whole stack with that frame and its callers.
void choose_frames(std::vector<LocatedRun>& runs, const SourceReader& source_at,
                   const std::vector<std::string>& command = {});

}  // namespace ackboard::trial
