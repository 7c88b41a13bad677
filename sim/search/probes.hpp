// The faults whose timing a search varies. One job is much like another, so it takes them from only a few
// jobs.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "sim/search/run_judge.hpp"

namespace ackboard {

struct Probe {
  Injection fault;           // with its assumed duration, or for a repeat its usual delay
  Time at{};                 // when it hits
  bool is_searched = false;  // the search of single faults has judged exactly this
};

// Runs the board with the faults in `before`, and returns the faults that the options allow after them at
// these jobs: those at injection points, pauses before steps, and crashes, disconnects and freezes between
// any two events. With `seen`, it leaves out the situations (state_hasher.hpp) in that set, and adds the
// others.
std::vector<Probe> probes_at(const Board& board, const SearchOptions& options, const std::vector<JobId>& jobs,
                             std::span<const Injection> before = {}, Situations* seen = nullptr);
// Returns the same faults at one job, and shares the run before `from` between calls. Precondition: `before`
// is not empty, and its faults are at injection points that come no earlier.
std::vector<Probe> probes_from(const Board& board, const SearchOptions& options, JobId job,
                               std::span<const Injection> before, Checkpoints& shared, Time from);

// Each schedule has a fault that leaves a dead letter, and then a redrive whose `amount` is its delay. The
// fault is a single one, or a handler step that fails at every delivery of a job until its message is
// dead-lettered.
std::vector<Schedule> redrive_probes(const Board& board, const SearchOptions& options);

// Returns the schedule with another duration for its last fault.
Schedule with_duration(Schedule schedule, Duration duration);

// How many jobs the producer needs for `count` of each case, or all that it has.
std::uint32_t first_jobs_of(const Part& producer, std::uint32_t count);
// The first `count` jobs of each producer and case.
std::vector<JobId> first_jobs(const Board& board, std::uint32_t count);

// The goals that still count when the search has chosen a delay, which says nothing about speed or traffic.
MissedGoals goals_on_harm(const std::vector<Goal>& goals, Ending ending);

}  // namespace ackboard
