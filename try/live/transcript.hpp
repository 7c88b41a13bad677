// Records what the consumer sends in the first run, with each answer.
#pragma once

#include "try/live/recorder.hpp"

namespace ackboard::trial {

using TranscriptEntry = std::shared_ptr<TranscriptLine>;

inline constexpr const char* kNoAnswer = "no answer";

// Ask this before you build a line, because later runs record none.
inline bool is_transcribed(const History& history) { return history.runs.size() == 1; }

// The caller may fill in the result later. The entry is never null, even if it is not recorded.
TranscriptEntry transcribe(const TrialContext& context, TranscriptLine line);

// Sets a result such as "2 rows". A query with several statements gets one for each.
void add_result(TranscriptLine& line, const std::string& result, TranscriptLine::Mark mark);

}  // namespace ackboard::trial
