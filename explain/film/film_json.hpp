// A film for programs and pages.
#pragma once

#include <cstdint>
#include <nlohmann/json.hpp>

#include "explain/film/board_film.hpp"

namespace ackboard {

// Times are in milliseconds of the simulation, jobs count from 1. What lasts to the end has no "to".
//
// {"jobs": {"first", "shown", "others", "noun"}, "followed": 4, "sentence": "Job 4 was charged at ...",
//  "delivered": "Delivered twice", "done": "charged twice",
//  "parts": [{"name", "title", "kind", "size"}], "links": [{"from", "to", "protocol"}],
//  "stays": [{"job", "part", "is", "from", "to"}], "trips": [{"job", "link", "what", "from", "to", "lost"}],
//  "outages": [...], "story": [{"at", "title", "text"}], "deliveries": [{"number", "at", "is", "words"}]}
nlohmann::ordered_json film_json(const Variant& variant, std::uint64_t seed);

}  // namespace ackboard
