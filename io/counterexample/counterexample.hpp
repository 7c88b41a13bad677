// A schedule of faults as a scenario file that replays it.
#pragma once

#include <string>
#include <vector>

#include "io/document/document.hpp"
#include "io/scenario/scenario.hpp"
#include "sim/search/search.hpp"

namespace ackboard {

// Takes the faults off the variant's board and document.
void remove_faults(Variant& variant);

// The members of a fault that hits exactly this point of the run that `schedule` makes.
Node exact_fault(const Board& board, const SearchOptions& options, const std::vector<Injection>& schedule,
                 std::size_t which);

// A file with the variant as its only one.
Node variant_file(const Variant& variant, const std::string& name, const std::string& summary,
                  std::uint64_t seed);

// Rebuilds the board and the goals from the variant's document. Nothing if that is no longer a valid
// scenario.
std::optional<Variant> reread(Variant variant);

// Adds the schedule to the faults of the variant's file.
void add_schedule(Node& file, const Variant& variant, const SearchOptions& options,
                  const std::vector<Injection>& schedule);

}  // namespace ackboard
