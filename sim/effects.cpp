#include "sim/effects.hpp"

#include "sim/simulation.hpp"

namespace ackboard {

void apply_effect(Simulation& simulation, const BoardStep& step, PartId part, std::uint32_t attempt,
                  std::uint32_t delivery, EntryId& entry) {
  State& state = simulation.state();
  const JobId job = state.messages[index(state.deliveries[delivery].message)].job;
  EffectRow& applied = simulation.effect_row(job, step.effect);
  if (step.sets && applied.effects > 0) {
    entry = simulation.note_of(What::unchanged, part, delivery, entry, step.effect);
    return;
  }
  ++state.counters.effects;
  const bool first = ++applied.effects == 1;
  applied.entry = entry =
      simulation.note_of(first ? What::applied : What::applied_again, part, delivery, entry, step.effect);
  AttemptRow& row = state.attempts[attempt];
  const bool still_runs = row.is_active() && row.delivery == delivery;
  if (still_runs) row.has_effect = true;
  if (!first) return;
  if (still_runs) row.applied_first = true;
  applied.first = state.now;
  JobRow& job_row = state.jobs[index(job)];
  if (--job_row.missing != 0) return;
  // The job is complete. Jobs keep their order if they complete in the order of their first publish.
  if (job_row.place < state.counters.last_applied_place) state.counters.order_kept = false;
  state.counters.last_applied_place = job_row.place;
}

}  // namespace ackboard
