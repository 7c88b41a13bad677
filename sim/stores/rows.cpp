#include "sim/stores/rows.hpp"

#include <algorithm>
#include <bit>

#include "sim/entities.hpp"
#include "sim/job_end.hpp"
#include "sim/stores/store_kind.hpp"
#include "sim/versions.hpp"
#include "sim/waivers.hpp"

namespace ackboard {
namespace {

// Rows are named like keys, in key spaces that no step has.
constexpr std::uint16_t kTotalSpace = 0xFFFF, kOffsetSpace = 0xFFFE, kEffectSpace = 0xFFFD;

bool writes_row(const BoardStep& step) {
  return step.role == StepRole::applies || step.role == StepRole::stores_offset;
}

template <class Visit>
void for_each_bit(std::uint32_t bits, Visit visit) {
  for (; bits != 0; bits &= bits - 1) visit(static_cast<std::size_t>(std::countr_zero(bits)));
}

// A transaction sees its own writes. This visits those that change the effect which `reader` looks up.
template <class Visit>
void for_each_own_write(const State& state, const Errand& errand, const BoardStep& reader, Visit visit) {
  for_each_bit(reader.is_inside ? state.transactions[errand.transaction].pending_effects : 0,
               [&](std::size_t at) {
                 const BoardStep& step = errand.steps[at];
                 if (step.role == StepRole::applies && step.effect == reader.effect) visit(step);
               });
}

// The applications of one effect that are not undone, as a transaction sees them.
class Applications {
 public:
  Applications(const Simulation& simulation, JobId job, std::size_t effect) {
    const State& state = simulation.state();
    const std::size_t at = simulation.effect_place(job, effect);
    count_ = state.effects[at].effects - (state.undos.empty() ? 0 : state.undos[at].cancelled);
    if (is_waived(simulation, job, effect)) count_ = 0;
  }

  [[nodiscard]] bool stands() const { return count_ > 0; }

  // Returns false if the write is idempotent and changes nothing.
  bool add(const BoardStep& write) {
    if (write.sets && stands() != write.undoes) return false;
    count_ = write.undoes ? std::max(count_, 1U) - 1 : count_ + 1;
    return true;
  }

 private:
  std::uint32_t count_;
};

// The committed status, unless the reader's own transaction has written another.
std::uint8_t status_seen_by(const Simulation& simulation, const Errand& errand, const BoardStep& reader) {
  std::uint8_t status = status_of(simulation, simulation.job_of(errand.delivery));
  for_each_bit(reader.is_inside ? simulation.state().transactions[errand.transaction].pending_effects : 0,
               [&](std::size_t at) {
                 if (errand.steps[at].kind->sets_status) status = errand.steps[at].effect;
               });
  return status;
}

// Must be called before the job's status changes. A transaction takes its snapshot at its first statement.
void keep_status_in_snapshot(const Simulation& simulation, TransactionRow& open) {
  if (open.old_status == 0 && (open.pending_effects != 0 || open.has_key || open.looked_up != 0))
    open.old_status = static_cast<std::uint8_t>(status_of(simulation, simulation.job_of(open.delivery)) + 1);
}

bool finds_effect(const Simulation& simulation, const Errand& errand, const BoardStep& condition) {
  if (simulation.board().has_statuses &&
      is_status(simulation.board(), simulation.job_of(errand.delivery), condition.effect))
    return status_seen_by(simulation, errand, condition) == condition.effect;
  Applications seen(simulation, simulation.job_of(errand.delivery), condition.effect);
  for_each_own_write(simulation.state(), errand, condition,
                     [&seen](const BoardStep& write) { seen.add(write); });
  return seen.stands();
}

void read_total(Simulation& simulation, const Errand& errand, const BoardStep& read) {
  const JobId job = simulation.job_of(errand.delivery);
  std::int64_t change = simulation.state().totals[cell_of(simulation.board(), job, read.effect)].change;
  Applications seen(simulation, job, read.effect);
  for_each_own_write(simulation.state(), errand, read, [&](const BoardStep& write) {
    if (seen.add(write)) change = change_after(simulation, write, errand.delivery, change);
  });
  read_by(simulation, errand.delivery, read.read_column) = change;
}

// A conditional write cannot be outdated once its own transaction has overwritten the stored version.
bool follows_own_overwrite(const State& state, const Errand& errand, const BoardStep& step) {
  bool follows = false;
  for_each_own_write(state, errand, step, [&follows](const BoardStep& write) {
    follows = follows || (write.sets && !write.undoes && !write.only_if_newer);
  });
  return follows;
}

}  // namespace

[[gnu::noinline]] bool stands_in_transaction(Simulation& simulation, const Errand& errand,
                                             std::uint8_t effect) {
  BoardStep reader;
  reader.is_inside = true;
  reader.effect = effect;
  return finds_effect(simulation, errand, reader) ||
         (simulation.board().tests_newer && sees_waiver(simulation, errand, effect));
}

bool meets_condition(Simulation& simulation, const Errand& errand, std::size_t place) {
  using On = Condition::On;
  State& state = simulation.state();
  const BoardStep& step = errand.steps[place];
  const DeliveryRow& delivery = state.deliveries[errand.delivery];
  const JobId job = state.messages[index(delivery.message)].job;
  const auto note = [&](What what, std::size_t detail) {
    *errand.entry = simulation.note_of(what, errand.part, errand.delivery, *errand.entry,
                                       static_cast<std::uint8_t>(detail));
  };
  bool is_true = delivery.number > 1;
  if (step.condition.on == On::effect) is_true = finds_effect(simulation, errand, step);
  if (step.condition.on == On::enough) is_true = is_enough(simulation, step, errand.delivery);
  if (step.condition.on == On::job_case) is_true = simulation.board().has_case(job, step.condition.job_case);
  if (step.condition.on == On::newer) is_true = is_newer(simulation, errand.delivery);
  note(is_true == step.condition.wants ? What::condition_met : What::step_skipped,
       condition_detail(place, step.condition.guards));
  if (!step.waives.empty() && is_true != step.condition.wants &&
      (step.condition.on == On::newer || sees_waiver(simulation, errand, step.effect)))
    waive_step(simulation, errand, place);
  if (step.condition.on == On::enough && step.condition.wants) {
    UndoRow& row = state.undos[simulation.effect_place(job, step.effect)];
    // A redelivery that finds too little after the job's own debit does not decline the job.
    if (!is_true && !row.is_declined && !simulation.stands(job, step.effect)) {
      row.last = state.now;
      row.is_declined = true;
      note(What::declined, step.effect);
    }
  }
  return is_true == step.condition.wants;
}

StepResult Rows::run(std::size_t place) {
  const BoardStep& step = errand_.steps[place];
  const MessageRow& message = message_of(errand_.delivery);
  // A guard that matches no row waits for no lock. A serializable transaction tests its snapshot, and fails
  // in lock() if that matches but is outdated.
  if (!step.from.empty() && (!is_outdated(place) || own().old_status != 0)) {
    const std::uint8_t found = is_outdated(place) ? static_cast<std::uint8_t>(own().old_status - 1)
                                                  : status_seen_by(simulation_, errand_, step);
    if (std::find(step.from.begin(), step.from.end(), found) == step.from.end())
      return note(What::status_unmatched, StepResult::repeat, found);
  }
  if (const StepResult result = step.locks ? lock(place) : StepResult::go_on; result != StepResult::go_on)
    return result;
  if (step.role == StepRole::stores_offset && message.place < state_.record[offset_place(errand_.delivery)])
    return StepResult::repeat;
  if (step.is_inside) own().pending_effects |= 1U << place;
  if (step.is_inside && step.only_if_newer && step.locks && !follows_own_overwrite(state_, errand_, step))
    prepare_write(simulation_, step, errand_.delivery);
  if (!step.is_inside && writes_row(step)) outdate_others(step);
  if (step.role == StepRole::stores_offset) return note(What::offset_stored, StepResult::go_on);
  if (step.role == StepRole::tests && !meets_condition(simulation_, errand_, place)) return StepResult::skip;
  if (step.role != StepRole::reads) return StepResult::go_on;
  read_total(simulation_, errand_, step);
  return note(What::total_read, StepResult::go_on, step.effect);
}

// Of two serializable transactions that update one row, the first to commit wins.
StepResult Rows::lock(std::size_t place) {
  const BoardStep& step = errand_.steps[place];
  if (is_outdated(place)) return note(What::conflict, StepResult::refuse);
  const std::uint64_t row = row_of(step, errand_.delivery);
  const std::uint32_t holder = holder_of(row);
  if (holder == kNone || state_.transactions[holder].delivery == errand_.delivery) return StepResult::go_on;
  if (step.is_inside && waits_for_this(holder)) return note(What::deadlock, StepResult::refuse);
  state_.waiting.push_back({row, errand_.attempt, errand_.call});
  return note(What::waiting_for_row, StepResult::wait);
}

[[gnu::noinline]] StepResult Rows::wait_for_key(const BoardStep& step, std::uint64_t key) {
  const std::uint32_t holder = step.is_inside && simulation_.board().has_rows ? holder_of(key) : kNone;
  if (holder != kNone && holder != errand_.transaction && waits_for_this(holder))
    return note(What::deadlock, StepResult::refuse);
  state_.waiting.push_back({key, errand_.attempt, errand_.call});
  return note(What::waiting_for_key, StepResult::wait);
}

// A transaction has no serial order if others have both overtaken one of its reads and missed one of its
// writes.
bool Rows::commit() {
  bool has_old_read = false, has_late_write = false;
  for_each_bit(own().pending_effects, [&](std::size_t at) {
    const bool writes = writes_row(errand_.steps[at]);
    has_old_read = has_old_read || (is_outdated(at) && !writes);
    has_late_write = has_late_write || (writes && (is_outdated(at) || own().was_missed));
  });
  if (has_old_read && has_late_write) {
    note(What::conflict, StepResult::refuse);
    return false;
  }
  release();
  for_each_bit(own().pending_effects, [this](std::size_t at) {
    const BoardStep& step = errand_.steps[at];
    if (!step.uses_rows) return;
    outdate_others(step);
    if (step.role == StepRole::stores_offset)
      state_.record[offset_place(errand_.delivery)] = message_of(errand_.delivery).place + 1;
    if (step.role != StepRole::applies) own().pending_effects &= ~(1U << at);
  });
  return true;
}

void Rows::release() {
  own().outdated = 0;
  own().old_status = 0;
  own().was_missed = false;
  for_each_bit(state_.waiting.empty() ? 0 : own().pending_effects, [this](std::size_t at) {
    if (errand_.steps[at].locks)
      wake_waiters(simulation_, errand_.part, row_of(errand_.steps[at], errand_.delivery));
  });
}

void Rows::outdate_others(const BoardStep& step) {
  if (!is_serializable_) return;
  const std::uint64_t row = row_of(step, errand_.delivery);
  for (TransactionRow& other : state_.transactions) {
    if (!other.is_open || other.delivery == errand_.delivery) continue;
    // An effect's row belongs to one job.
    if (space_of(row) == kEffectSpace &&
        simulation_.job_of(other.delivery) != simulation_.job_of(errand_.delivery))
      continue;
    if (step.kind->sets_status) keep_status_in_snapshot(simulation_, other);
    const std::vector<BoardStep>& steps = steps_of(other.delivery);
    for (std::size_t at = 0; at < steps.size(); ++at) {
      const BoardStep& theirs = steps[at];
      if (!is_here(theirs, other.delivery) || row_of(theirs, other.delivery) != row) continue;
      if (!writes_row(step) && writes_row(theirs)) other.was_missed = true;
      if (writes_row(step)) other.outdated |= 1U << at;
    }
  }
}

// Returns a row of State::transactions, or kNone. `row` may also be a key of the deduplication table.
std::uint32_t Rows::holder_of(std::uint64_t row) const {
  for (std::uint32_t id = 0; id < state_.transactions.size(); ++id) {
    const TransactionRow& each = state_.transactions[id];
    bool holds = each.has_key && each.key == row;
    for_each_bit(each.pending_effects, [&](std::size_t at) {
      const BoardStep& step = steps_of(each.delivery)[at];
      holds = holds || (step.locks && is_here(step, each.delivery) && row_of(step, each.delivery) == row);
    });
    if (holds) return id;
  }
  return kNone;
}

bool Rows::waits_for_this(std::uint32_t transaction) const {
  for (std::size_t hops = 0; hops < state_.waiting.size() && transaction != errand_.transaction; ++hops) {
    const auto waiting =
        std::find_if(state_.waiting.begin(), state_.waiting.end(),
                     [transaction](const WaitingRow& row) { return row.attempt == transaction; });
    if (waiting == state_.waiting.end()) return false;
    transaction = holder_of(waiting->key);
  }
  return transaction == errand_.transaction;
}

std::uint64_t Rows::row_of(const BoardStep& step, std::uint32_t delivery) const {
  if (step.role == StepRole::stores_offset)
    return key_named(KeyOf::none, kOffsetSpace, offset_place(delivery));
  const Board& board = simulation_.board();
  const JobId job = message_of(delivery).job;
  if (board.has_statuses && is_status(board, job, step.effect))
    return key_named(KeyOf::none, kEffectSpace,
                     simulation_.effect_place(job, end_rules_of(board, job).statuses.first));
  return board.effects_of(job)[step.effect].is_row && board.users_of(job).entities > 0
             ? key_named(KeyOf::none, kTotalSpace, cell_of(board, job, step.effect))
             : key_named(KeyOf::none, kEffectSpace, simulation_.effect_place(job, step.effect));
}

std::size_t Rows::offset_place(std::uint32_t delivery) const {
  const MessageRow& message = message_of(delivery);
  const Board& board = simulation_.board();
  return board.offsets_at + board.queues[index(message.queue)].first_partition + message.partition;
}

bool Rows::is_here(const BoardStep& step, std::uint32_t delivery) const {
  const std::vector<Link>& links = simulation_.board().links;
  return step.uses_rows &&
         errand_.part == (step.link == kNoLink ? links[index(state_.deliveries[delivery].link)].client
                                               : links[index(step.link)].server);
}

const MessageRow& Rows::message_of(std::uint32_t delivery) const {
  return state_.messages[index(state_.deliveries[delivery].message)];
}

const std::vector<BoardStep>& Rows::steps_of(std::uint32_t delivery) const {
  return simulation_.handler_of(state_.deliveries[delivery]).steps;
}

StepResult Rows::note(What what, StepResult result, std::uint8_t detail) {
  *errand_.entry = simulation_.note_of(what, errand_.part, errand_.delivery, *errand_.entry, detail);
  return result;
}

}  // namespace ackboard
