// The requests behind a run, and their lines in the consumer's code, as text and JSON.
#pragma once

#include "io/json/json.hpp"
#include "try/trial.hpp"

namespace ackboard {

// "app.py:31".
std::string line_text(const trial::CodeLine& line);
// "Repeated at app.py:31 (called from app.py:50): /v1/charges", for each place of the run.
std::vector<std::string> place_lines(const trial::TrialRow& row);
// The line that an annotation points to. Returns nullptr if none is known.
const trial::CodeLine* main_line(const trial::TrialRow& row);

// Adds "request", "file", "line" and "callers", as far as they are known.
void add_place_members(Json& object, const std::string& request, const trial::CodeLocation& location);
Json places_json(const trial::TrialRow& row);

}  // namespace ackboard
