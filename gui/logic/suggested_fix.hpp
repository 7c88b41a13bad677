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
  std::vector<std::string> unfixed;      // the labels of the goals that stay violated
};

// Blocks for about `time` at most. The result has passed only a screening, so search it before trusting it.
// It changes an external system only if that fixes more goals.
std::optional<SuggestedFix> suggest_fix(const Session& session, std::chrono::seconds time);

}  // namespace ackboard
