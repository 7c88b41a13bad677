// The sequence diagram of a failure as Mermaid text, which GitHub and GitLab render in comments.
#pragma once

#include <string>

#include "explain/diagram/sequence.hpp"

namespace ackboard {

std::string sequence_mermaid(const Sequence& sequence);

}  // namespace ackboard
