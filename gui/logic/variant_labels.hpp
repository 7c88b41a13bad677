// The label of a variant never contradicts its switches, whatever was edited, shared or reloaded.
#pragma once

#include <string>
#include <string_view>

#include "io/document/document.hpp"

namespace ackboard {

// The translated label, or the name if there is none. A label such as "ID check off" is computed from the
// board.
std::string variant_label(const Node& document, std::string_view variant);

// Labels each variant whose switches differ from those in `original` by these switches, and gives the others
// their original label back. The document then stays true when it is saved or shared.
Node with_true_labels(Node document, const Node& original);

}  // namespace ackboard
