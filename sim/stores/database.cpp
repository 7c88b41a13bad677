#include "sim/stores/database.hpp"

#include <algorithm>
#include <bit>
#include <utility>

#include "sim/parts/machine.hpp"
#include "sim/stores/load.hpp"
#include "sim/stores/rows.hpp"
#include "sim/waivers.hpp"

namespace ackboard {

ACKBOARD_INLINE StepResult Store::run(const Errand& errand, const BoardStep& step, std::size_t place,
                                      std::uint64_t key) {
  TransactionRow& open = transaction(errand);
  switch (step.role) {
    case StepRole::opens:
      simulation_.require(!open.is_open, "a transaction began inside another");
      open.delivery = errand.delivery;
      open.looked_up = 0;  // all else was left clean by the transaction before
      open.is_open = true;
      note(What::transaction_begun, errand);
      return StepResult::go_on;
    case StepRole::looks_up:
      return look_up(errand, step, key);
    case StepRole::records:
      return record(errand, step, key);
    case StepRole::saves:
      return save_result(errand, step, key);
    case StepRole::publishes:
      if (step.is_inside) {
        open.pending_effects |= 1U << place;
      } else {
        put_in_outbox(errand, step);
      }
      return StepResult::go_on;
    case StepRole::applies:
      if (step.uses_rows) return run_on_rows(errand, step, place);
      apply(errand, step, place);
      return StepResult::go_on;
    case StepRole::reads:
    case StepRole::stores_offset:
    case StepRole::tests:
      return run_on_rows(errand, step, place);
    case StepRole::closes:
      return commit(errand);
    case StepRole::custom:  // one that has joined the transaction, which now locks its row
      open.locked = key;
      open.pending_effects |= 1U << place;
      return StepResult::go_on;
    case StepRole::acknowledges:
    case StepRole::calls:
    case StepRole::fetches:
      break;  // these ask somebody else
  }
  return StepResult::go_on;
}

inline void Store::apply(const Errand& errand, const BoardStep& step, std::size_t place) {
  if (!step.is_inside)
    return apply_effect(simulation_, step, errand.part, errand.attempt, errand.delivery, *errand.entry);
  transaction(errand).pending_effects |= 1U << place;
  note(What::effect_done, errand, step.effect);
}

[[gnu::noinline]] StepResult Store::run_on_rows(const Errand& errand, const BoardStep& step,
                                                std::size_t place) {
  const StepResult result = Rows(simulation_, errand, params_).run(place);
  if (result == StepResult::go_on && step.role == StepRole::applies) apply(errand, step, place);
  return result;
}

// Outside a transaction, the worker's row may still be that of an earlier commit that has not landed.
StepResult Store::look_up(const Errand& errand, const BoardStep& step, std::uint64_t key) {
  forget_old_rows();
  if (simulation_.key_row(key) == kCommitted) return StepResult::repeat;
  if (step.is_inside) {
    TransactionRow& open = transaction(errand);
    if (open.has_key && open.key == key && !open.awaits_result) return StepResult::repeat;
    open.looked_up = key;
  }
  note(What::key_not_found, errand);
  return StepResult::go_on;
}

// As PostgreSQL does it: a second insert of a key waits for the first transaction. If that commits, it is a
// repeat; if that rolls back or its client dies, the second goes on.
ACKBOARD_INLINE StepResult Store::record(const Errand& errand, const BoardStep& step, std::uint64_t key) {
  forget_old_rows();
  std::uint32_t& row = simulation_.key_row(key);
  if (params_.unique_record) {
    if (row == kCommitted) return StepResult::repeat;
    if (row != kNoRow && row != kWithoutResult)
      return Rows(simulation_, errand, params_).wait_for_key(step, key);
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

// The result completes the record. Like an UPDATE, it waits for the row's lock, and holds it until the
// commit.
StepResult Store::save_result(const Errand& errand, const BoardStep& step, std::uint64_t key) {
  TransactionRow& open = transaction(errand);
  if (step.is_inside && open.has_key) {
    open.awaits_result = false;
  } else if (std::uint32_t& row = simulation_.key_row(key); row == kWithoutResult && step.is_inside) {
    open.has_key = open.was_there = true;
    open.awaits_result = false;
    open.key = key;
    if (params_.unique_record) row = errand.attempt + 1;
  } else if (row == kWithoutResult) {
    row = kCommitted;
  } else if (row != kNoRow && row != kCommitted) {
    if (step.is_inside && open.looked_up == 0)
      open.looked_up = key;  // `serializable` refuses a second writer
    return Rows(simulation_, errand, params_).wait_for_key(step, key);
  }
  note(What::result_saved, errand);
  return StepResult::go_on;
}

// `was_there`: as a row without a result.
ACKBOARD_INLINE void Store::commit_key(const Errand& errand, std::uint64_t key, bool awaits_result,
                                       bool was_there) {
  Counters& counters = state_.counters;
  std::uint32_t& row = simulation_.key_row(key);
  if (was_there && row != kWithoutResult && row != errand.attempt + 1)
    return;  // it has expired, or has a result
  row = awaits_result ? kWithoutResult : kCommitted;
  if (was_there) return;
  ++state_.parts[index(part_id_)].record_rows;
  if (++counters.record_rows > counters.record_peak) counters.record_peak = counters.record_rows;
  if (params_.record_kept_for != kEndless)
    keep_key(simulation_, part_id_, key, errand.delivery, *errand.entry);
}

// The open transaction ends: its effects count now, and its key is there for all to see.
StepResult Store::commit(const Errand& errand) {
  TransactionRow& closed = transaction(errand);
  simulation_.require(closed.is_open, "a transaction committed that was not open");
  closed.is_committing = false;
  const bool was_recorded = params_.isolation == Isolation::serializable && closed.looked_up != 0 &&
                            simulation_.key_row(closed.looked_up) == kCommitted;
  if (was_recorded) {
    note(What::commit_refused, errand);
    return StepResult::refuse;
  }
  if (simulation_.board().has_rows && !Rows(simulation_, errand, params_).commit()) return StepResult::refuse;
  closed.is_open = false;
  note(What::transaction_committed, errand);
  for (; closed.pending_effects != 0; closed.pending_effects &= closed.pending_effects - 1) {
    const auto step = static_cast<std::size_t>(std::countr_zero(closed.pending_effects));
    if (errand.steps[step].role == StepRole::publishes) {
      put_in_outbox(errand, errand.steps[step]);
      continue;
    }
    if (errand.steps[step].role == StepRole::custom) [[unlikely]] {
      commit_custom_step(errand, step);
      continue;
    }
    apply_effect(simulation_, errand.steps[step], errand.part, errand.attempt, errand.delivery,
                 *errand.entry);
  }
  if (simulation_.board().tests_newer) commit_waivers(simulation_, errand);
  if (!closed.has_key) return StepResult::go_on;
  closed.has_key = false;
  commit_key(errand, closed.key, closed.awaits_result, closed.was_there);
  if (!state_.waiting.empty()) wake_waiters(simulation_, part_id_, closed.key);
  return StepResult::go_on;
}

// Repeats the step's request, which came shortly before the commit's.
void Store::commit_custom_step(const Errand& errand, std::size_t step) {
  transaction(errand).locked = 0;
  std::uint32_t id = errand.call;
  while (state_.calls[id].delivery != errand.delivery || state_.calls[id].step != step ||
         state_.calls[id].rolls_back)
    --id;
  Request request(simulation_, {.part = part_id_, .subject = id});
  request.call().entry = *errand.entry;
  request.step().kind->on_commit(request);
  *errand.entry = request.call().entry;
}

// It is of the same job, and names the same payment, as the message that was handled.
void Store::put_in_outbox(const Errand& errand, const BoardStep& step) {
  const MessageRow& handled = state_.messages[index(state_.deliveries[errand.delivery].message)];
  note(What::put_in_outbox, errand,
       static_cast<std::uint8_t>(simulation_.board().destinations[index(step.destination)].route));
  const SubmissionId submission = simulation_.submit_again(handled, step.destination, *errand.entry);
  state_.outbox.push_back({submission, part_id_});
  state_.submissions[index(submission)].last_published = state_.now;
  for (const LinkId link : simulation_.board().parts[index(part_id_)].links) {
    const Link& each = simulation_.board().links[index(link)];
    if (each.talk == Talk::relaying)
      simulation_.schedule(Duration::zero(), {.part = each.client, .signal = Signal::outbox_filled});
  }
}

void Store::roll_back(const Errand& errand) {
  TransactionRow& closed = transaction(errand);
  if (simulation_.board().has_rows) Rows(simulation_, errand, params_).release();
  if (simulation_.board().tests_newer) roll_back_waivers(simulation_, errand);
  closed.is_open = closed.is_committing = false;
  closed.pending_effects = 0;
  note(What::rolled_back, errand);
  if (closed.locked != 0) wake_waiters(simulation_, part_id_, std::exchange(closed.locked, 0));
  if (!closed.has_key) return;
  closed.has_key = false;
  std::uint32_t& row = simulation_.key_row(closed.key);
  if (row == errand.attempt + 1) row = closed.was_there ? kWithoutResult : kNoRow;
  if (!state_.waiting.empty()) wake_waiters(simulation_, part_id_, closed.key);
}

// ---- keys that are kept for a time: as long for each, so the oldest goes first

void keep_key(Simulation& simulation, PartId keeper, std::uint64_t key, std::uint32_t delivery,
              EntryId entry) {
  State& state = simulation.state();
  PartRow& part = state.parts[index(keeper)];
  const auto id = static_cast<std::uint32_t>(state.kept.size());
  (part.newest_key == kNone ? part.oldest_key : state.kept[part.newest_key].next) = id;
  part.newest_key = id;
  const DeliveryRow& row = state.deliveries[delivery];
  state.kept.push_back({key, later(state.now, state.skipped), kNone, simulation.job_of(delivery), row.message,
                        row.number, entry});
}

std::uint32_t forget_old_keys(Simulation& simulation, PartId keeper, Duration kept_for, bool is_unique) {
  State& state = simulation.state();
  PartRow& part = state.parts[index(keeper)];
  std::uint32_t forgotten = 0;
  for (; part.oldest_key != kNone; ++forgotten) {
    const KeptRow& oldest = state.kept[part.oldest_key];
    if (later(state.now, state.skipped) < later(oldest.at, kept_for)) return forgotten;
    const bool is_there_again =
        !is_unique && std::any_of(state.kept.begin() + part.oldest_key + 1, state.kept.end(),
                                  [&oldest](const KeptRow& row) { return row.key == oldest.key; });
    if (!is_there_again) simulation.key_row(oldest.key) = kNoRow;
    simulation.note(What::key_forgotten, keeper, oldest.job, oldest.message, oldest.number, oldest.entry);
    part.oldest_key = oldest.next;
    if (part.oldest_key == kNone) part.newest_key = kNone;
  }
  return forgotten;
}

ParamSpec outlives_crash_spec(decltype(ParamSpec::in_vain) in_vain) {
  static constexpr std::string_view kSurvivors[] = {"everything", "nothing"};
  return {.name = "survives_crash",
          .type = ParamType::choice,
          .standard = std::int64_t{0},
          .meaning =
              "Whether the records and claims that this part holds survive its crash. Effects stay counted "
              "either way.",
          .source = "nothing for Redis without appendonly (measured), and for a set of IDs in memory",
          .choices = kSurvivors,
          .in_vain = in_vain};
}

void erase_keys(Simulation& simulation, PartId keeper, EntryId cause) {
  State& state = simulation.state();
  state.counters.record_rows -= std::exchange(state.parts[index(keeper)].record_rows, 0);
  for_each_key(simulation, keeper, [](std::uint32_t& value) { value = kNoRow; });
  state.parts[index(keeper)].oldest_key = state.parts[index(keeper)].newest_key = kNone;
  erase_rows(simulation, keeper, cause);
  simulation.note(What::keys_erased, keeper, kNoJob, kNoMessage, 0, cause);
}

// ---- a database that workers reach over links

namespace {

struct DatabaseParams : Machine, StoreParams, LoadLimits {};

class Database {
 public:
  Database(Simulation& simulation, PartId part)
      : simulation_(simulation), state_(simulation.state()), part_id_(part) {}

  void on_event(const Event& event) {
    if (event.signal == Signal::outbox_asked)
      return is_current(simulation_, event) ? show_outbox(event) : void();
    const Request request(simulation_, event);
    if (!request.call().rolls_back && request.step().role == StepRole::custom && !request.step().is_inside)
      return on_custom_step(event);
    if (!is_current(simulation_, event)) return;
    if (event.signal != Signal::request_arrives || on_request(request, event.cause)) work(request);
  }

  // Rolls back the transactions of a client that has gone. A commit that had arrived still completes.
  void on_client(const Event& event, bool up, EntryId cause) {
    if (!up) end_transactions({&event.link, 1}, cause, false);
  }

  void on_crash(EntryId cause) {
    end_transactions(simulation_.board().parts[index(part_id_)].links, cause, true);
    forget_left_behind();
    forget_load(simulation_, part_id_);
  }

 private:
  Store store() { return {simulation_, part_id_, simulation_.params<DatabaseParams>(part_id_)}; }

  [[nodiscard]] const Part& client_of(LinkId link) const {
    return simulation_.board().parts[index(simulation_.board().links[index(link)].client)];
  }

  void on_custom_step(const Event& event) {
    if (event.signal == Signal::store_timer) return serve_custom_step(simulation_, part_id_, event);
    Request request(simulation_, event);
    if (is_ready_to_serve(request, event) && !waits_for_lock(request)) request.step().kind->serve(request);
  }

  // As in PostgreSQL, a write waits for the open transaction that has written the same row.
  bool waits_for_lock(const Request& request) {
    const CallRow& call = request.call();
    const auto locks = [&call](const TransactionRow& row) {
      return row.locked == call.key && row.delivery != call.delivery;
    };
    if (std::none_of(state_.transactions.begin(), state_.transactions.end(), locks)) return false;
    request.note(What::waiting_for_key);
    request.wait();
    return true;
  }

  // Waiting requests go first. Otherwise a rollback would wake a transaction that is about to end too.
  void end_transactions(std::span<const LinkId> links, EntryId cause, bool commits_too) {
    std::erase_if(state_.waiting, [&](const WaitingRow& row) {
      return row.call != kNone &&
             std::find(links.begin(), links.end(), state_.calls[row.call].link) != links.end();
    });
    for (const LinkId link : links) roll_back(link, cause, commits_too);
  }

  void roll_back(LinkId link, EntryId cause, bool commits_too) {
    const Part& client = client_of(link);
    for (std::uint32_t at = 0; at < state_.transactions.size(); ++at) {
      const TransactionRow& row = state_.transactions[at];
      const std::uint32_t worker = row.left_by == kNone ? at : row.left_by;
      const bool is_of_client =
          worker >= client.first_worker && worker < client.first_worker + client.workers;
      EntryId entry = cause;
      if (!is_of_client || !row.is_open || (!commits_too && row.is_committing)) continue;
      store().roll_back({part_id_, worker, row.delivery, steps_of(row), &entry, kNone, at});
    }
  }

  [[nodiscard]] const BoardStep* steps_of(const TransactionRow& row) const {
    return simulation_.handler_of(state_.deliveries[row.delivery]).steps.data();
  }

  // Marks as sent what lies before the row that the relay is at, and tells it how many there are.
  void show_outbox(const Event& event) {
    std::uint32_t& sent = state_.parts[index(part_id_)].sent;
    if (event.subject != kNone) sent = event.subject;
    const Event answer{.signal = Signal::outbox_read,
                       .link = event.link,
                       .session = event.session,
                       .subject = sent,
                       .number = static_cast<std::uint32_t>(state_.outbox.size())};
    EntryId entry = event.cause;
    simulation_.send(Crossing::answer, answer, entry, [] { return Passage{}; });
  }

  // Returns whether the work is due at once.
  bool on_request(const Request& request, EntryId cause) {
    CallRow& call = request.call();
    call.entry = cause;
    if (is_throttled(request)) return false;
    const Duration takes = request.time_of_work(call.takes);
    if (takes == Duration::zero()) return true;
    const bool commits = !call.rolls_back && request.step().role == StepRole::closes;
    if (commits && is_open(call)) state_.transactions[transaction_of(call)].is_committing = true;
    simulation_.schedule_work(part_id_, takes, request.id);
    return false;
  }

  // That of its worker, unless it was left behind.
  [[nodiscard]] std::uint32_t transaction_of(const CallRow& call) const {
    for (std::uint32_t at = simulation_.board().workers; at < state_.transactions.size(); ++at) {
      if (state_.transactions[at].delivery == call.delivery) return at;
    }
    return call.attempt;
  }

  // Whether that transaction is one for the delivery that the request is about.
  [[nodiscard]] bool is_open(const CallRow& call) const {
    const TransactionRow& row = state_.transactions[transaction_of(call)];
    return row.is_open && row.delivery == call.delivery;
  }

  ACKBOARD_INLINE void work(const Request& request) {
    CallRow& call = request.call();
    const BoardStep* steps = request.steps();
    const Errand errand{part_id_,    call.attempt, call.delivery,       steps,
                        &call.entry, request.id,   transaction_of(call)};
    if (call.rolls_back) {
      forget_waiting(state_, call.attempt, call.delivery);
      if (is_open(call) && !state_.transactions[errand.transaction].is_committing) store().roll_back(errand);
      return;
    }
    // Its transaction was rolled back while this was on its way or still ran, so it comes to nothing.
    const AttemptRow& asker = state_.attempts[call.attempt];
    const bool is_awaited = asker.is_active() && asker.call == request.id;
    const bool opens = steps[call.step].role == StepRole::opens;
    if ((steps[call.step].is_inside && !is_open(call)) || (opens && !is_awaited))
      return is_awaited ? request.answer(Answer::error) : void();
    if (opens) end_earlier(call);
    if (steps[call.step].role == StepRole::custom && waits_for_lock(request)) return;
    const StepResult result = store().run(errand, steps[call.step], call.step, call.key);
    if (result == StepResult::wait) return;  // it answers when the key is free
    if (result == StepResult::refuse && !is_awaited) store().roll_back(errand);  // nobody else will
    forget_left_behind();
    request.answer(result == StepResult::go_on    ? Answer::done
                   : result == StepResult::repeat ? Answer::repeat
                   : result == StepResult::skip   ? Answer::skip
                                                  : Answer::error);
  }

  // What the worker left open when it went on to its next delivery. A commit takes its time all the same: the
  // new transaction has another connection, and that a backend of its own.
  void end_earlier(CallRow& call) {
    const TransactionRow row = state_.transactions[call.attempt];
    if (!row.is_open) return;
    if (!row.is_committing)
      return store().roll_back({part_id_, call.attempt, row.delivery, steps_of(row), &call.entry});
    state_.transactions[call.attempt] = {};
    state_.transactions.push_back(row);
    state_.transactions.back().left_by = call.attempt;
  }

  void forget_left_behind() {
    std::vector<TransactionRow>& all = state_.transactions;
    const auto first = all.begin() + simulation_.board().workers;
    if (first == all.end()) return;
    all.erase(std::remove_if(first, all.end(), [](const TransactionRow& row) { return !row.is_open; }),
              all.end());
  }

  Simulation& simulation_;
  State& state_;
  PartId part_id_;
};

std::span<const ParamSpec> database_params() {
  static const std::vector<ParamSpec> specs = [] {
    std::vector<ParamSpec> all;
    add_store_params<DatabaseParams>(all, nullptr);
    add_load_params<DatabaseParams>(all);
    add_machine_params<DatabaseParams>(all, 1000, 1'000'000'000);
    return all;
  }();
  return specs;
}

// A worker without a database runs these steps on a table of its own.
constexpr StepKind kDatabaseSteps[] = {
    {.name = "begin",
     .meaning = "Opens a database transaction; writes inside it count only when it commits.",
     .number = 0,
     .role = StepRole::opens,
     .joins_transaction = true},
    {.name = "check",
     .meaning = "Looks for the key in the deduplication table; if it is committed, or recorded by this "
                "transaction, the delivery is a duplicate.",
     .number = 1,
     .role = StepRole::looks_up,
     .joins_transaction = true},
    {.name = "record",
     .meaning = "Inserts the key into the deduplication table; with a unique index, it waits for any open "
                "transaction that has the key; a committed key makes the delivery a duplicate.",
     .number = 2,
     .role = StepRole::records,
     .joins_transaction = true,
     .if_repeated = "{1} appears twice; a handler records one key per delivery"},
    {.name = "effect",
     .meaning =
         "Applies a local effect, such as a ledger row; inside a transaction, it counts at the commit.",
     .number = 3,
     .role = StepRole::applies,
     .takes_handling_time = true,
     .joins_transaction = true},
    {.name = "commit",
     .meaning = "Commits the transaction: its key, effects and outbox messages become permanent.",
     .number = 4,
     .role = StepRole::closes,
     .joins_transaction = true},
    {.name = "save_result",
     .meaning = "Stores the call's result with the recorded key; a redelivery that finds the key without a "
                "result calls again.",
     .number = 7,
     .role = StepRole::saves,
     .joins_transaction = true,
     .follows = "record",
     .if_first = "{1} needs a `record` step before it"},
    {.name = "read",
     .meaning = "Reads a total such as a balance, with the writes of its own transaction, for a later "
                "`add_to_read` or `enough`.",
     .number = 11,
     .role = StepRole::reads,
     .joins_transaction = true},
    {.name = "store_offset",
     .meaning = "Stores the message's offset for its partition in the open transaction; a message at or "
                "below the committed offset is a duplicate.",
     .number = 12,
     .role = StepRole::stores_offset,
     .joins_transaction = true,
     .if_repeated = "{1} appears twice; a delivery has one offset"},
    {.name = "condition",
     .meaning = "Tests the `if` or `unless` of the next step.",
     .number = 13,
     .role = StepRole::tests,
     .joins_transaction = true},
    {.name = "status",
     .meaning = "Changes the job's status, which starts as `new`, and locks it until the transaction ends; "
                "if `from` does not match, the delivery is skipped like a duplicate.",
     .number = 15,
     .role = StepRole::applies,
     .joins_transaction = true,
     .sets_status = true},
};

}  // namespace

extern const StoreKind database_store;
const StoreKind database_store{
    part_kind<DatabaseParams>({
        .name = "database",
        .meaning = "A transactional database shared by the workers linked to it; it stores their effects, "
                   "deduplication "
                   "table and outbox.",
        .role = Role::store,
        .is_transactional = true,
        .params = database_params,
        .defaults = [] { return std::any(DatabaseParams{}); },
        .check = check_is_used,
        .lay_out = lay_out_load_of<DatabaseParams>,
        .on_event = call_method<Database, &Database::on_event>,
        .on_client = call_method<Database, &Database::on_client>,
        .on_crash = call_method<Database, &Database::on_crash>,
    }),
    kDatabaseSteps};

}  // namespace ackboard
