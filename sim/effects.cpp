#include "sim/effects.hpp"

#include "sim/entities.hpp"
#include "sim/simulation.hpp"

namespace ackboard {
namespace {

inline void count_effect(Simulation& simulation, const BoardStep& step, PartId part, std::uint32_t attempt,
                         std::uint32_t delivery, EntryId& entry) {
  State& state = simulation.state();
  const JobId job = state.messages[index(state.deliveries[delivery].message)].job;
  EffectRow& applied = simulation.effect_row(job, step.effect);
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

// Only the first write of a job counts, even if it is skipped. A repeat can still change the entity's value.
[[gnu::noinline]] void set_value(Simulation& simulation, const BoardStep& step, PartId part,
                                 std::uint32_t attempt, std::uint32_t delivery, EntryId& entry) {
  const State& state = simulation.state();
  const JobId job = state.messages[index(state.deliveries[delivery].message)].job;
  const auto note = [&](What what) { entry = simulation.note_of(what, part, delivery, entry, step.effect); };
  const EntityWrite write =
      simulation.board().has_entities ? write_entity(simulation, step, job) : EntityWrite::same;
  if (simulation.effect_row(job, step.effect).effects == 0) {
    count_effect(simulation, step, part, attempt, delivery, entry);
  } else {
    note(write == EntityWrite::newer || write == EntityWrite::overwrote ? What::rewritten : What::unchanged);
  }
  if (write == EntityWrite::overwrote) note(What::overwrote);
  if (write == EntityWrite::skipped) note(What::kept_newer);
}

}  // namespace

void apply_effect(Simulation& simulation, const BoardStep& step, PartId part, std::uint32_t attempt,
                  std::uint32_t delivery, EntryId& entry) {
  if (step.sets) return set_value(simulation, step, part, attempt, delivery, entry);
  count_effect(simulation, step, part, attempt, delivery, entry);
}

}  // namespace ackboard
