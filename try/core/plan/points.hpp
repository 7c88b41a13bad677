// The injection points that a run reached, identified by what the consumer did there.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// A step that one delivery repeats more often gets faults only at some of its rounds.
inline constexpr std::size_t kMostUnsampledRepeats = 20;

struct Point {
  Moment moment;
  std::string operation{};  // a path, a command, or SQL without values
  // Equal for the same step in another payment, delivery or run. A step without an operation, such as a
  // commit, is identified by the steps that lead to it.
  std::string identity{};
  Durability durability = Durability::lasting;
  bool is_of_start = false;
  std::optional<ServiceId> service{};  // see Sight
  const Sight* sight = nullptr;        // in its run
  std::size_t round = 1, rounds = 1;   // among the points of its delivery that have this identity
};

// One point for each of the run's moments.
std::vector<Point> points_of(const Run& run);
// One statement may read many different settings, so each round needs its faults, except in a long loop.
bool is_in_long_loop(const Point& point);
// Whether only the trial's very first payment reached the point, as when it creates a shared row.
bool is_one_time_point(const History& history, const Moment& moment);
// Whether a default trial leaves the fault out because it would only test a queue library. A library's
// requests get crashes and errors where the job is taken, finished or handed on.
bool is_left_to_library(const History& history, const TrialFault& fault);
// Whether a service has executed a request at this point, and the consumer does not know that yet.
bool follows_write(const InjectionPoint& point);
// After a first fault at a charge: the job's next request for the same operation, if it has the same key.
std::optional<Moment> retry_with_same_key(const Run& run);

// Equal for the requests that go to one database, server or API.
std::pair<Party, std::string> dependency_of(const Sight& request);

}  // namespace ackboard::trial
