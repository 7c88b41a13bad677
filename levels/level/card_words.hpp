// A level's cards say "ID", "queue", "charge" and "visibility timeout". Its explanations use the same words.
#pragma once

#include "explain/diagram/sequence.hpp"

namespace ackboard {

// Rewords the headline, the steps and the rows. A level does not show the full story, which stays as it is.
Sequence in_card_words(Sequence sequence, const Board& board);

}  // namespace ackboard
