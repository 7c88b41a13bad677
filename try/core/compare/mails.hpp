// No consumer can send a mail and record that in one step, so a fault in between repeats the mail. A consumer
// can keep that gap small: it records each mail, or acknowledges the message, before its next call or mail.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// Whether the job repeated one of its usual mails, although no fault hit that gap.
bool repeats_mail_avoidably(const History& history, const Job& job);

}  // namespace ackboard::trial
