// Looks for a change that repairs the board of free play.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "io/document/document.hpp"

namespace ackboard {

class Session;

struct SuggestedFix {
  Node scenario;                         // for Session::change_variant()
  std::vector<std::string> changes;      // a sentence for each, with its reason
  std::vector<std::string> assumptions;  // changes to external systems, which the user may be unable to make
  std::vector<std::string> code{};       // for each changed part, its name and then its lines of code
};

// Runs brief_repair(), and blocks for about `budget` at most. It leaves out the scenario's own
// faults, as a search does, unless they are what the fix is for.
std::optional<SuggestedFix> suggest_fix(const Session& session, bool for_own_faults,
                                        std::uint32_t most_faults, std::chrono::milliseconds budget);

}  // namespace ackboard
