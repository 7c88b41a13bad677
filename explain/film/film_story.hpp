// The story of the job that a film follows: a few steps with a title and a sentence each, and what became of
// each delivery.
#pragma once

#include <span>

#include "explain/film/board_film.hpp"

namespace ackboard {

// Fills `story` and `deliveries`; the rest of the film is there.
void tell_film(BoardFilm& film, const Board& board, std::span<const Entry> trace);

}  // namespace ackboard
