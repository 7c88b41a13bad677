// What every run is measured against: the habits of the runs without faults, and the contract.
#pragma once

#include "try/core/compare/deviation.hpp"
#include "try/core/compare/habit.hpp"
#include "try/core/compare/start_rows.hpp"

namespace ackboard::trial {

enum class PlaceRole : std::uint8_t;
using Habits = std::map<StorePlace, Habit>;

struct Standard {
  Contract contract;  // empty if the trial has none
  CompareRule rule;
  Habits own, shared;                        // for the facts that name the payment, and for all other rows
  std::map<StorePlace, StartRows> of_start;  // their shared rows change only before the first delivery
  Deviations vanished;  // what only the first run changed, which alone is watched for long

  // A cache, because each stage judges all runs again: by job, the size of the run and the deviations.
  mutable std::map<JobId, std::pair<std::size_t, Deviations>> judged;
  mutable std::map<StorePlace, PlaceRole> roles;  // a cache of guess/rating.cpp

  // The tables and columns that no measure fits.
  [[nodiscard]] Deviations uneven(const History& history) const;
};

std::shared_ptr<const Standard> standard_of(const TrialOptions& options, const History& history);
// The runs from which habits are learned. A first run can create rows that later ones reuse.
std::vector<std::reference_wrapper<const Run>> sample_runs(const History& history);
// Whether the place's keys can expire during a run.
bool is_short_lived(const History& history, const StorePlace& place);

}  // namespace ackboard::trial
