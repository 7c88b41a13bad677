#include "sim/courses.hpp"

#include "sim/simulation.hpp"

namespace ackboard {
namespace {

// A job's row has bit 0 for a recovery, and then one bit for each follower.
void set_course_bit(Simulation& simulation, JobId job, std::size_t bit) {
  simulation.state().record[simulation.board().courses_at + index(job)] |= 1U << bit;
}

bool has_course_bit(const Simulation& simulation, JobId job, std::size_t bit) {
  return simulation.board().has_services &&
         (simulation.state().record[simulation.board().courses_at + index(job)] >> bit & 1U) != 0;
}

}  // namespace

// Where no verdict can depend on it, the bit would only keep a search from merging equal states.
void note_recovery(Simulation& simulation, JobId job) {
  if (simulation.board().has_services && simulation.board().judges_each_write)
    set_course_bit(simulation, job, 0);
}

bool has_had_recovery(const Simulation& simulation, JobId job) { return has_course_bit(simulation, job, 0); }

void note_failed_follower(Simulation& simulation, JobId job, std::size_t follower) {
  set_course_bit(simulation, job, follower + 1);
}

bool has_failed_follower(const Simulation& simulation, JobId job, std::size_t follower) {
  return has_course_bit(simulation, job, follower + 1);
}

}  // namespace ackboard
