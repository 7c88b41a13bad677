// The phrases about a search that every front end uses.
#pragma once

#include <cstdint>
#include <string>

#include "verdict/search/scenario_search.hpp"

namespace ackboard {

// "single faults", "pair", "sets of 3 faults".
std::string noun_words(std::uint64_t count, std::size_t faults);

// "131 single faults", "1 pair", "40 sets of 3 faults".
std::string schedules_text(std::uint64_t count, std::size_t faults);

// "all 131 single faults and all 11,650 pairs", "131 single faults and 40 of 11,650 pairs". Empty if no fault
// was tried.
std::string tried_schedules_text(const SearchResult& result);
// "all 1,408 single faults that were tried". After "passes", "1,408 of 44,000" would read as if the others
// had failed.
std::string all_tried_text(const SearchResult& result);

// "41,200 timed pairs and 2,667 races and other timings". Empty if there were none.
std::string tried_timings_text(const SearchResult& result);

// "single faults at 9 of 2,000 jobs; races and pairs at the first 8; timed pairs with 1 job." For a pass.
std::string coverage_words(const JudgedSearch& search, const Board& file);

// "passes all 131 single faults and all 11,650 pairs", "fails under a single fault".
std::string verdict_words(const VariantSearch& search, const ScenarioSearch& whole);

// "Duplicates (goal: none)".
std::string goal_words(const BrokenGoal& broken);

// "Duplicates: 1 (goal: none) after one fault:"; the faults are to follow.
std::string missed_words(const BrokenGoal& broken, const Board& board, const ScenarioSearch& whole);

// "a fault", or "an added fault" if the file's own faults are injected too.
std::string no_more_faults(const ScenarioSearch& whole);

// The size of the smallest counterexample. Precondition: there is one.
std::size_t fewest_faults(const VariantSearch& search);

}  // namespace ackboard
