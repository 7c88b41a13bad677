// Chooses the lines of the first run's transcript that a person reads.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// The consumer's own tokens are in no option, so only their form or their name shows them.
std::string without_own_tokens(std::string text);

// For --probe: the errors of the start, and everything from the first message on. Repetitions are counted.
std::vector<TranscriptLine> whole_view(std::vector<TranscriptLine> lines);

// For an error: the first delivery of this payment, with its last requests and those that failed or found
// nothing. Only the line that may have stopped the consumer keeps its advice.
std::vector<TranscriptLine> decisive_view(std::vector<TranscriptLine> lines, std::uint32_t payment);

// Names the payments' IDs, masks secrets and shortens long texts.
void make_readable(std::vector<TranscriptLine>& lines, const TrialOptions& options, const Run& run);

// Turns the answer of a trial that ended after its first run into that of --probe, which has no verdict.
void conclude_probe(TrialAnswer& answer);

}  // namespace ackboard::trial
