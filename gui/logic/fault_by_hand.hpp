// A fault that a person makes by a click: this message is lost, this part crashes now.
#pragma once

#include "explain/playback/flights.hpp"
#include "explain/playback/playback.hpp"
#include "io/document/document.hpp"

namespace ackboard {

// The fault of a scenario that loses exactly this message of this run.
Node loss_of(const Playback& playback, const Lane& lane, const Flight& flight);

// The fault of a scenario that hits exactly this point of this run.
Node fault_at(const Playback& playback, const FaultPoint& point);

// The fault that crashes the part at that time, or at the first moment after it if something has happened at
// that time already. Precondition: the part can crash.
Node crash_of(const Playback& playback, PartId part, Time now);

}  // namespace ackboard
