// Short checksums of the options that decide what a trial sends and observes, so that a baseline notices a
// change without storing a command or a payload.
#pragma once

#include "try/trial.hpp"

namespace ackboard::trial {

// It takes valid options as they were before expand_shorthands(), and reads response files, and the .sql and
// .sh files that a command names. Credentials, the address in a URL, the folders of absolute paths and
// spacing do not count, because machines differ in them.
Fingerprints fingerprints_of(const TrialOptions& options);

}  // namespace ackboard::trial
