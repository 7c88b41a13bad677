// One complete run of a variant with its trace. Unlike a Playback it keeps no snapshots, so it cannot seek
// and needs little more memory than the run itself.
#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <vector>

#include "explain/playback/request_log.hpp"
#include "explain/time/replay.hpp"
#include "io/scenario/scenario.hpp"
#include "sim/entry.hpp"
#include "sim/report.hpp"
#include "sim/simulation.hpp"

namespace ackboard {

// A page has less room than a program: web/CMakeLists.txt says how much.
#ifndef ACKBOARD_MOST_SHOWN_JOBS
#define ACKBOARD_MOST_SHOWN_JOBS 200'000
#define ACKBOARD_MOST_SHOWN_EVENTS 2'000'000
#endif

// A board with more jobs is not shown: its trace would not fit into memory.
inline constexpr std::uint32_t kMostShownJobs = ACKBOARD_MOST_SHOWN_JOBS;
// A run that never settles is shown up to this many events, and 100 more for each job.
inline constexpr std::uint64_t kMostShownEvents = ACKBOARD_MOST_SHOWN_EVENTS;

// The options of a run that is shown, which include that limit on events.
RunOptions shown_run_options(const Board& board, std::uint64_t seed, Keep keep);

class Recording {
 public:
  // Is called before the first event and after each event.
  using Observer = std::function<void(const Simulation&)>;

  // Runs the variant to its end and keeps a reference to it. Precondition: at most kMostShownJobs jobs.
  Recording(const Variant& variant, std::uint64_t seed, const Observer& observer = {});
  Recording(const Recording&) = delete;
  Recording& operator=(const Recording&) = delete;

  [[nodiscard]] const Board& board() const { return simulation_.board(); }
  // For simulating this run again.
  [[nodiscard]] RunRecipe recipe() const;
  [[nodiscard]] const RunReport& report() const { return report_; }
  [[nodiscard]] std::span<const Entry> trace() const { return simulation_.trace(); }
  [[nodiscard]] const Entry& entry(EntryId id) const { return trace()[index(id) - 1]; }
  // The requests and responses, in the order in which they were sent.
  [[nodiscard]] std::span<const RequestCrossing> requests() const { return requests_; }
  // The state after the last event. It has the messages and deliveries of the whole run.
  [[nodiscard]] const State& last_state() const { return simulation_.state(); }
  // The time of the last event.
  [[nodiscard]] Time end() const { return end_; }

 private:
  Simulation simulation_;
  std::uint64_t seed_;
  std::vector<RequestCrossing> requests_;
  RunReport report_;
  Time end_ = kStart;
};

}  // namespace ackboard
