// How much a search has to try: said before it begins, and how far it is while it goes on.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include "cli/console.hpp"
#include "verdict/search/scenario_search.hpp"

namespace ackboard {

// Of how many schedules there are. One fault: exact. More at a time: as if no fault changed what comes after
// it, so it is an estimate, and too low where faults make work.
double expected_schedules(const SingleFaults& single_faults, std::uint32_t most_faults);

// "Searching id-check: 131 single faults and about 8,500 pairs." `name` is printable.
std::string announced_text(const std::string& name, const SingleFaults& single_faults,
                           std::uint32_t most_faults);

struct SearchProgress {
  std::uint64_t schedules = 0;
  std::chrono::milliseconds passed{0};
  std::optional<Duration> budget{};
  double expected = 0;  // schedules; 0: not known
  std::size_t variant = 1, variants = 1;
};

// "[###.................] 1,234,567 of about 9,800,000 schedules, 412,000/s, 3 s, variant 1 of 2". The bar is
// that of the budget, if there is one.
std::string search_progress_text(const SearchProgress& progress);

// Says on standard error how much there is to try, and then calls `run` with a context that shows progress.
void search_with_progress(const ScenarioSearch& search, const Context& context, const Console& console,
                          const std::function<void(const Context&)>& run);

}  // namespace ackboard
