// The line of a request to a mock in the transcript of the first run.
#pragma once

#include "try/core/transcript_line.hpp"
#include "try/services/mock/api_call.hpp"

namespace ackboard::trial {

TranscriptLine transcript_of(const ApiCall& call, const ProviderAnswer& answer);

}  // namespace ackboard::trial
