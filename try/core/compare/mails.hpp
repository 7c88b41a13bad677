// No consumer can send a mail and record that in one step, so a fault in between repeats the mail. A consumer
// can keep that gap small: it records each mail, or acknowledges the message, before its next call or mail.
// A lock keeps a concurrent copy out of it. The same holds for an API whose effect is "once unless
// interrupted".
//
// A lease excuses a repeated mail if the copy was first rejected or kept polling, if it began later than a
// measured lease, or if the queue took the message from the paused worker. A relay may also repeat a mail
// during a pause.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// Begins the line of a story after which a paused run may have lost its lock.
inline constexpr const char* kLongPauseLine = "The first run stays paused for ";
inline bool is_long_pause(const StoryLine& line) { return line.text.starts_with(kLongPauseLine); }

// Whether a response file excuses the job's repeats of this operation.
bool may_repeat_request(const History& history, const Job& job, const std::string& operation);
// Whether the job repeated one of its usual mails, although no fault hit that gap.
bool repeats_mail_avoidably(const History& history, const Job& job);

}  // namespace ackboard::trial
