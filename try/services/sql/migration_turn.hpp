// The copies of --parallel share the user's files, which a migration tool may rewrite, such as db/schema.rb.
#pragma once

#include "try/trial.hpp"

namespace ackboard::trial {

// If --migrate is a shell command in a copy, this calls `migrate` while no other copy does, and returns when
// all copies have migrated. After `must_stop`, it waits no longer.
void in_turn_with_copies(const TrialOptions& options, const std::function<bool()>& must_stop,
                         const std::function<void()>& migrate);

}  // namespace ackboard::trial
