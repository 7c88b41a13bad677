#include "sim/stores/database.hpp"

#include <algorithm>

namespace ackboard {

StepResult Store::run(const Errand& errand, const BoardStep& step, std::size_t place, std::uint64_t key) {
  TransactionRow& open = transaction(errand);
  switch (step.role) {
    case StepRole::opens:
      open.delivery = errand.delivery;
      open.looked_up = 0;  // all else was left clean by the transaction before
      open.is_open = true;
      note(What::transaction_begun, errand);
      return StepResult::go_on;
    case StepRole::looks_up:
      return look_up(errand, key);
    case StepRole::records:
      return record(errand, step, key);
    case StepRole::saves:
      save_result(errand, step, key);
      return StepResult::go_on;
    case StepRole::publishes:
      if (step.is_inside) {
        open.pending_effects |= 1U << place;
      } else {
        put_in_outbox(errand);
      }
      return StepResult::go_on;
    case StepRole::applies:
      if (step.is_inside) {
        open.pending_effects |= 1U << place;
        note(What::effect_done, errand, step.effect);
      } else {
        simulation_.apply(step, errand.part, errand.attempt, errand.delivery, *errand.entry);
      }
      return StepResult::go_on;
    case StepRole::closes:
      return commit(errand);
    case StepRole::acknowledges:
    case StepRole::calls:
      break;  // these ask somebody else
  }
  return StepResult::go_on;
}

StepResult Store::look_up(const Errand& errand, std::uint64_t key) {
  forget_old_rows();
  if (simulation_.key_row(key) == kCommitted) return StepResult::repeat;
  transaction(errand).looked_up = key;
  note(What::key_not_found, errand);
  return StepResult::go_on;
}

// As PostgreSQL does it: a second insert of a key waits for the first transaction. If that commits, it is a
// repeat; if that rolls back or its client dies, the second goes on.
StepResult Store::record(const Errand& errand, const BoardStep& step, std::uint64_t key) {
  forget_old_rows();
  std::uint32_t& row = simulation_.key_row(key);
  if (params_.unique_record) {
    if (row == kCommitted) return StepResult::repeat;
    if (row != kNoRow && row != kWithoutResult) {
      state_.waiting.push_back({key, errand.attempt, errand.call});
      note(What::waiting_for_key, errand);
      return StepResult::wait;
    }
  }
  note(row == kWithoutResult ? What::key_taken_up : What::key_recorded, errand);
  TransactionRow& open = transaction(errand);
  if (!step.is_inside) {
    commit_key(errand, key, step.awaits_result, row == kWithoutResult);
    return StepResult::go_on;
  }
  open.has_key = true;
  open.was_there = row == kWithoutResult;
  open.awaits_result = step.awaits_result;
  open.key = key;
  if (params_.unique_record) row = errand.attempt + 1;
  return StepResult::go_on;
}

// Where the record is committed already, the result makes it whole.
void Store::save_result(const Errand& errand, const BoardStep& step, std::uint64_t key) {
  TransactionRow& open = transaction(errand);
  note(What::result_saved, errand);
  if (step.is_inside && open.has_key) {
    open.awaits_result = false;
  } else if (std::uint32_t& row = simulation_.key_row(key); row == kWithoutResult) {
    row = kCommitted;
  }
}

// `was_there`: as a row without a result.
void Store::commit_key(const Errand& errand, std::uint64_t key, bool awaits_result, bool was_there) {
  Counters& counters = state_.counters;
  simulation_.key_row(key) = awaits_result ? kWithoutResult : kCommitted;
  if (was_there) return;
  if (++counters.record_rows > counters.record_peak) counters.record_peak = counters.record_rows;
  if (params_.record_kept_for != kEndless)
    keep_key(simulation_, part_id_, key, errand.delivery, *errand.entry);
}

// The open transaction ends: its effects count now, and its key is there for all to see.
StepResult Store::commit(const Errand& errand) {
  TransactionRow& closed = transaction(errand);
  closed.is_committing = false;
  const bool was_recorded = params_.isolation == Isolation::serializable && closed.looked_up != 0 &&
                            simulation_.key_row(closed.looked_up) == kCommitted;
  if (was_recorded) {
    note(What::commit_refused, errand);
    return StepResult::refuse;
  }
  closed.is_open = false;
  note(What::transaction_committed, errand);
  for (std::size_t step = 0; closed.pending_effects != 0; ++step, closed.pending_effects >>= 1U) {
    if ((closed.pending_effects & 1U) == 0) continue;
    if (errand.steps[step].role == StepRole::publishes) {
      put_in_outbox(errand);
      continue;
    }
    simulation_.apply(errand.steps[step], errand.part, errand.attempt, errand.delivery, *errand.entry);
  }
  if (!closed.has_key) return StepResult::go_on;
  closed.has_key = false;
  commit_key(errand, closed.key, closed.awaits_result, closed.was_there);
  if (!state_.waiting.empty()) wake_waiters(closed.key);
  return StepResult::go_on;
}

// It is of the same job, and names the same payment, as the message that was handled.
void Store::put_in_outbox(const Errand& errand) {
  const MessageRow& handled = state_.messages[index(state_.deliveries[errand.delivery].message)];
  note(What::put_in_outbox, errand);
  state_.outbox.push_back({simulation_.submit_again(handled, *errand.entry), part_id_});
  for (const LinkId link : simulation_.board().parts[index(part_id_)].links) {
    const Link& each = simulation_.board().links[index(link)];
    if (each.talk == Talk::relaying)
      simulation_.schedule(Duration::zero(), {.part = each.client, .signal = Signal::outbox_filled});
  }
}

void Store::roll_back(const Errand& errand) {
  TransactionRow& closed = transaction(errand);
  closed.is_open = closed.is_committing = false;
  closed.pending_effects = 0;
  note(What::rolled_back, errand);
  if (!closed.has_key) return;
  closed.has_key = false;
  std::uint32_t& row = simulation_.key_row(closed.key);
  if (row != errand.attempt + 1) return;  // without a unique key nobody waits for it
  row = closed.was_there ? kWithoutResult : kNoRow;
  if (!state_.waiting.empty()) wake_waiters(closed.key);
}

// All who wait for the key try again, in the order in which they came: after a commit they are duplicates,
// after a rollback the first of them goes on and the others wait for it. Not from within: other code is
// running.
void Store::wake_waiters(std::uint64_t key) {
  for (const WaitingRow& row : state_.waiting) {
    if (row.key != key) continue;
    if (row.call == kNone) {
      state_.attempts[row.attempt].event = simulation_.schedule(
          Duration::zero(), {.part = part_id_, .signal = Signal::step_done, .subject = row.attempt});
    } else {
      simulation_.schedule_work(part_id_, Duration::zero(), row.call);
    }
  }
  std::erase_if(state_.waiting, [key](const WaitingRow& row) { return row.key == key; });
}

void Store::forget_waiting(std::uint32_t attempt, std::uint32_t delivery) {
  std::erase_if(state_.waiting, [&](const WaitingRow& row) {
    const bool is_of_other =
        delivery != kNone && row.call != kNone && state_.calls[row.call].delivery != delivery;
    return row.attempt == attempt && !is_of_other;
  });
}

// ---- keys that are kept for a time: as long for each, so the oldest goes first

void keep_key(Simulation& simulation, PartId keeper, std::uint64_t key, std::uint32_t delivery,
              EntryId entry) {
  State& state = simulation.state();
  PartRow& part = state.parts[index(keeper)];
  const auto id = static_cast<std::uint32_t>(state.kept.size());
  (part.newest_key == kNone ? part.oldest_key : state.kept[part.newest_key].next) = id;
  part.newest_key = id;
  state.kept.push_back({key, state.now, kNone, delivery, entry});
}

std::uint32_t forget_old_keys(Simulation& simulation, PartId keeper, Duration kept_for, bool is_unique) {
  State& state = simulation.state();
  PartRow& part = state.parts[index(keeper)];
  std::uint32_t forgotten = 0;
  for (; part.oldest_key != kNone; ++forgotten) {
    const KeptRow& oldest = state.kept[part.oldest_key];
    if (state.now < later(oldest.at, kept_for)) return forgotten;
    const bool is_there_again =
        !is_unique && std::any_of(state.kept.begin() + part.oldest_key + 1, state.kept.end(),
                                  [&oldest](const KeptRow& row) { return row.key == oldest.key; });
    if (!is_there_again) simulation.key_row(oldest.key) = kNoRow;
    simulation.note_of(What::key_forgotten, keeper, oldest.delivery, oldest.entry);
    part.oldest_key = oldest.next;
    if (part.oldest_key == kNone) part.newest_key = kNone;
  }
  return forgotten;
}

}  // namespace ackboard
