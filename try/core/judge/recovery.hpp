// What skipped time shows: how long work took to come back, and what time alone does to a consumer.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// "45 s", "60 min", "2 h".
std::string recovery_text(Millis time);
// "After a crash, the job ran again 60 min later." Empty if no run had to wait long.
std::string recovery_sentences(const History& history, const SourceKind& source);

// `control` is a run without faults that has skipped time. Where it changed shared rows and no payment does,
// those changes leave every run.
void leave_out_periodic_changes(History& history, const Run& control);
// What is wrong with that run, or an empty string.
std::string damage_of_time(const History& history, const Run& control);
// Whether that time has added to the effects of its payment. A purge and a heartbeat are no such work.
bool shows_timer_work(const History& history, const Run& control);

}  // namespace ackboard::trial
