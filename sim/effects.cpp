#include "sim/effects.hpp"

#include "sim/job_end.hpp"
#include "sim/merged_jobs.hpp"
#include "sim/parts/scheduler.hpp"
#include "sim/simulation.hpp"
#include "sim/versions.hpp"
#include "sim/waivers.hpp"

namespace ackboard {
namespace {

// Jobs keep their order if they complete in the order of their first publish.
inline void count_required(State& state, JobId job) {
  JobRow& row = state.jobs[index(job)];
  if (--row.missing != 0) return;
  if (row.place < state.counters.last_applied_place) state.counters.order_kept = false;
  state.counters.last_applied_place = static_cast<std::uint32_t>(row.place);
}

// What a job is owed can depend on its status and its case, so it is judged again after each write.
void recount_missing(Simulation& simulation, JobId job) {
  std::uint8_t& missing = simulation.state().jobs[index(job)].missing;
  const bool is_applied = end_of(simulation, job).is_applied;
  if (is_applied && missing == 0) return;
  missing = 1;
  if (is_applied) count_required(simulation.state(), job);
}

// Must be called when the effect has begun or ceased to stand.
void count_change(Simulation& simulation, JobId job, const Effect& effect, bool stands) {
  if (simulation.board().judges_each_write) {
    recount_missing(simulation, job);
  } else if (effect.is_required) {
    stands ? count_required(simulation.state(), job) : void(++simulation.state().jobs[index(job)].missing);
  }
  tell_schedulers(simulation, job);
}

// One step's write to one effect of a job.
struct EffectWrite {
  Simulation& simulation;
  const BoardStep& step;
  PartId part;
  std::uint32_t attempt, delivery;
  EntryId& entry;
  State& state = simulation.state();
  JobId job = state.messages[index(state.deliveries[delivery].message)].job;

  void note(What what) const { entry = simulation.note_of(what, part, delivery, entry, step.effect); }
  [[nodiscard]] const Effect& effect() const { return simulation.board().effects_of(job)[step.effect]; }
  [[nodiscard]] UndoRow& undo_row() const { return state.undos[simulation.effect_place(job, step.effect)]; }
  [[nodiscard]] SubscriberId recovery() const {
    const BoardHandler& handler = simulation.handler_of(state.deliveries[delivery]);
    return simulation.board().subscriber_of(handler).is_for_recovery ? handler.subscriber
                                                                     : UndoRow::kUnscheduled;
  }

  [[gnu::always_inline]] void count(EffectRow& applied, bool is_first) const {
    ++state.counters.effects;
    ++applied.effects;
    applied.entry = entry = simulation.note_of(is_first ? What::applied : What::applied_again, part, delivery,
                                               entry, step.effect);
    AttemptRow& row = state.attempts[attempt];
    if (row.is_active() && row.delivery == delivery) {
      row.has_effect = true;
      row.applied_first = row.applied_first || is_first;
    }
    if (is_first) applied.first = state.now;
  }

  // Only the first `set` of a job counts, even if it is skipped. A repeat can still change the entity's
  // value.
  void apply(bool stood) const {
    if (step.is_waiver) return count(simulation.effect_row(job, step.effect), true);
    const EntityWrite write = step.sets && simulation.board().has_entities
                                  ? write_entity(simulation, step, delivery)
                                  : EntityWrite::same;
    if (end_waiver(simulation, job, step.effect)) {
      note(What::applied_late);
      change_total();
    } else if (step.sets && stood) {
      note(write == EntityWrite::newer || write == EntityWrite::overwrote ? What::rewritten
                                                                          : What::unchanged);
    } else {
      count(simulation.effect_row(job, step.effect), !stood);
      change_total();
    }
    if (write == EntityWrite::overwrote) note(What::overwrote);
    if (write == EntityWrite::skipped) note(What::kept_newer);
    if (write == EntityWrite::newer && simulation.board().merges_jobs)
      merge_skipped_jobs(simulation, job, step, entry);
  }

  // Only the first write of each status counts, so a repeat is no duplicate.
  void set_status(bool stood) const {
    const std::uint32_t transitions = transitions_of(simulation, job);
    commit_status(simulation, job, step);
    EffectRow& row = simulation.effect_row(job, step.effect);
    stood ? note(What::unchanged) : row.effects > 0 ? note(What::rewritten) : count(row, true);
    if (!stood || transitions != transitions_of(simulation, job))
      count_change(simulation, job, effect(), true);
  }

  void undo(bool stood) const {
    if (step.sets && !stood) return note(What::unchanged);
    ++(stood ? undo_row().cancelled : undo_row().surplus);
    if (stood) undo_row().last = state.now;
    note(stood ? What::undone : What::undone_again);
    change_total();
  }

  void change_total() const {
    if (!has_total(simulation.board(), job, step.effect)) return;
    const TotalWrite write = write_total(simulation, step, delivery);
    if (write.loses_update) note(What::update_lost);
    if (write.is_below_minimum) note(What::overdrawn);
  }
};

[[gnu::noinline]] void write_effect(Simulation& simulation, const BoardStep& step, PartId part,
                                    std::uint32_t attempt, std::uint32_t delivery, EntryId& entry) {
  const EffectWrite write{simulation, step, part, attempt, delivery, entry};
  const bool stood = simulation.stands(write.job, step.effect);
  if (!step.is_waiver && step.kind->sets_status) return write.set_status(stood);
  step.undoes ? write.undo(stood && !is_waived(simulation, write.job, step.effect)) : write.apply(stood);
  if (simulation.stands(write.job, step.effect) == stood) return;
  if (!write.state.undos.empty()) {
    UndoRow& row = write.undo_row();
    row.stands = !stood;
    row.is_declined = false;
    if (simulation.board().has_obligations) row.changed_by = write.recovery();
    if (row.stands && row.cancelled > 0) ++row.redone;
  }
  count_change(simulation, write.job, write.effect(), !stood);
}

}  // namespace

void apply_effect(Simulation& simulation, const BoardStep& step, PartId part, std::uint32_t attempt,
                  std::uint32_t delivery, EntryId& entry) {
  if (!step.only_counts) return write_effect(simulation, step, part, attempt, delivery, entry);
  const EffectWrite write{simulation, step, part, attempt, delivery, entry};
  EffectRow& row = simulation.effect_row(write.job, step.effect);
  const bool is_first = row.effects == 0;
  write.count(row, is_first);
  if (is_first) count_required(write.state, write.job);
}

void count_as_applied(Simulation& simulation, MessageId message, std::uint8_t effect, EntryId cause) {
  State& state = simulation.state();
  const JobId job = state.messages[index(message)].job;
  const Effect& covered = simulation.board().effects_of(job)[effect];
  const auto note = [&](What what, EntryId after) {
    return simulation.note(what, covered.holder, job, message, state.messages[index(message)].deliveries,
                           after, effect);
  };
  EffectRow& row = simulation.effect_row(job, effect);
  row = {state.now, note(What::applied, cause), 1};
  note(What::kept_newer, row.entry);
  ++state.counters.effects;
  if (!state.undos.empty()) state.undos[simulation.effect_place(job, effect)].stands = true;
  count_change(simulation, job, covered, true);
}

std::uint8_t missing_at_first(const std::vector<Effect>& effects) {
  const auto required =
      std::count_if(effects.begin(), effects.end(), [](const Effect& each) { return each.is_required; });
  return static_cast<std::uint8_t>(std::max<std::ptrdiff_t>(required, 1));
}

}  // namespace ackboard
