// Options of `ackboard try` whose JSON is in a file: --payload @event.json.
#pragma once

#include <expected>

#include "cli/console.hpp"
#include "try/trial.hpp"

namespace ackboard {

// Replaces each file name with the file's text. `to_save` keeps the names of regular files, and gets the
// text of a pipe, which cannot be read again.
std::expected<void, std::string> read_option_files(trial::TrialOptions& options, trial::TrialOptions& to_save,
                                                   Console& console);

}  // namespace ackboard
