// What a trial did about a file from before it, which its consumer deleted or changed.
#pragma once

#include <string>

namespace ackboard::trial {

struct FileOutcome {
  std::string path;        // relative, if it is in the working directory
  std::string obstacle{};  // why it was not put back; empty if it was
  std::string copy{};      // the version that is not at `path`; empty for a deleted file that is back
};

}  // namespace ackboard::trial
