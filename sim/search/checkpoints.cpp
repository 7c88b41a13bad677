#include "sim/search/checkpoints.hpp"

#include <algorithm>

namespace ackboard {

void run_until(Simulation& simulation, Time at) {
  if (at > kStart) simulation.step_until(at - 1ns);
}

void Checkpoints::start(Simulation& simulation, RunOptions options, std::span<const Injection> faults,
                        Fork fork) {
  for (const Injection& fault : faults) options.has_long_faults |= fault.amount > kLongFault;
  if (fork.at > kStart) {
    const std::span<const Injection> earlier = faults.first(fork.faults);
    Checkpoint& last = latest_.at(options.has_long_faults ? 1 : 0);
    const bool resumes = last.at <= fork.at && last.before.state.counters.events > 0 &&
                         std::equal(earlier.begin(), earlier.end(), last.faults.begin(), last.faults.end());
    if (!resumes || simulation.has_long_faults() != options.has_long_faults) simulation.reset(options);
    if (resumes) simulation.restore(last.before);
    simulation.set_event_limit(options.event_limit);
    if (!resumes || last.at < fork.at) {
      last.faults.assign(earlier.begin(), earlier.end());
      last.at = fork.at;
      simulation.inject(earlier);
      run_until(simulation, fork.at);
      simulation.drop_many_requests();  // each run from here would copy them
      simulation.save(last.before);
    }
    if (last.before.state.counters.events > 0) {
      simulation.inject(faults);
      return simulation.schedule_injected_moments(earlier.size());
    }
  }
  simulation.reset(options);
  simulation.inject(faults);
}

}  // namespace ackboard
