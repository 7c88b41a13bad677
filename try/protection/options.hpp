// The options that say what a trial may touch.
#pragma once

#include "try/core/kind.hpp"

namespace ackboard::trial {

inline constexpr std::array kProtectionOptions{
    OptionSpec{
        "view", "FOLDERS", "Add these folders or files to the trial's private view, separated by commas",
        "Folders or files that your consumer changes, separated by commas. Like the project, they join the "
        "trial's private view, so the real ones stay as they are.",
        OptionSpec::Scope::local},
    OptionSpec{"keep-files", "FOLDER", "Copy the files that your consumer wrote to this new folder",
               "A new or empty folder for the files that your consumer and your commands wrote in the view.",
               OptionSpec::Scope::local},
    OptionSpec{"unprotected", "", "Let the trial change your real files, and run what Ackboard cannot watch",
               "Whether the trial may change your real files, and may run a process whose files and "
               "connections Ackboard cannot watch.",
               OptionSpec::Scope::local, OptionSpec::Form::flag}};

}  // namespace ackboard::trial
