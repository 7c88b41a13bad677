// The story of the job that a film follows: a few steps with a title and a sentence each, and what became of
// each delivery.
#pragma once

#include "explain/film/board_film.hpp"
#include "explain/story/chronicle.hpp"

namespace ackboard {

// Fills in what the film says about the followed job. Its stays, outages and end must be there.
void tell_film(BoardFilm& film, const Chronicle& chronicle);

}  // namespace ackboard
