// A search derives smaller boards from the file's. A *scope* says which traffic such a board has.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "io/scenario/scenario.hpp"
#include "sim/search/search.hpp"

namespace ackboard {

// A search tries every schedule on the file's traffic if there are at most this many.
inline constexpr std::uint64_t kMostSchedulesInFull = 1'000'000;

struct Scope {
  enum class Traffic : std::uint8_t { file, first_jobs, at_once };
  Traffic traffic = Traffic::file;
  std::uint32_t jobs = 0;  // of each producer and case
  // If `first` is set, only these producers have their jobs at once. Each other one has one job, much later.
  PartId first = kNoPart, second = kNoPart;
  Duration lead{};            // by which the jobs of `first` arrive before those of `second`
  bool needs_credit = false;  // of those two, the debit has enough only after the credit
  // A phase (phases.hpp), for one job of each producer. The other arrivals and `until` move with the first.
  std::optional<Duration> arrival{};

  [[nodiscard]] bool is_file() const { return traffic == Traffic::file; }
  friend bool operator==(const Scope&, const Scope&) = default;
};

// The variant with that traffic, and only with the goals that do not depend on the number of jobs. Jobs at
// once are about one entity. Nothing if that is no valid scenario.
std::optional<Variant> variant_in(const Variant& variant, Scope scope);

// Whether a step has the condition `enough`.
bool tests_enough(const Board& board);

// The opening of the group's totals in a scope with jobs at once.
std::int64_t opening_of_burst(const Board& board, const EntityGroup& group, Scope scope);

// The file's scope if no producer has more jobs of a case than that.
Scope scope_of_first(const Board& board, std::uint32_t jobs);

struct SearchSize {
  std::uint64_t single_faults = 0;
  std::uint64_t events = 0;   // of the run without injected faults
  bool is_endless = false;    // that run never finishes, so the numbers are estimates
  bool is_large = false;      // the search starts with `first`, and ends at a counterexample there
  bool chooses_jobs = false;  // it tries the file's traffic only at some jobs
  Scope first{};              // as many first jobs as can have all their pairs tried quickly
};
SearchSize size_of_search(const Variant& variant, SearchOptions options);

// "the first 3 jobs", "10 jobs at once". `board` has that scope.
std::string scope_words(Scope scope, const Board& board);

}  // namespace ackboard
