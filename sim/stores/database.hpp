// Keys, transactions and effects: inside a part that runs a handler, or in a database that handlers ask over
// a link.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/param.hpp"
#include "sim/stores/store_kind.hpp"

namespace ackboard {

// Values of keys: 1 + the attempt that holds the key in an open transaction (or asked for a charge that still
// runs), or one of these.
inline constexpr std::uint32_t kNoRow = 0;
inline constexpr std::uint32_t kCommitted = 0xFFFFFFFF;
inline constexpr std::uint32_t kWithoutResult = 0xFFFFFF00;  // committed, and the result is still to come
// Of a called part: how the first request ended, and which amount it named.
constexpr std::uint32_t answered(std::uint8_t amount, bool with_error) {
  return kCommitted - (2U * (amount % 100U) + std::uint32_t{with_error});
}
constexpr bool is_answered(std::uint32_t value) { return value > kWithoutResult; }

enum class Isolation : std::uint8_t { read_committed, serializable };

struct StoreParams {
  bool unique_record = true;
  Duration record_kept_for = kEndless;
  Isolation isolation = Isolation::read_committed;
};

// The declarations of all that a store states.
template <class Params>
void add_store_params(std::vector<ParamSpec>& specs, Sentence (*in_vain)(const Board&, std::size_t)) {
  static constexpr std::string_view kIsolations[] = {"read_committed", "serializable"};
  specs.push_back(param<Params, &Params::unique_record>(
      {.name = "unique_record",
       .type = ParamType::boolean,
       .standard = true,
       .meaning = "If true, the deduplication table has a unique index. If false, two transactions can "
                  "insert the same key.",
       .source = "PostgreSQL: a unique index makes the second insert wait",
       .in_vain = in_vain}));
  specs.push_back(param<Params, &Params::record_kept_for>(
      {.name = "record_kept_for",
       .type = ParamType::duration,
       .standard = kEndless,
       .least = Duration{1ms},
       .most = kLongestDuration,
       .meaning = "How long the deduplication table keeps a key. A later duplicate is not detected.",
       .source = "rows stay until you delete them",
       .endless = "for ever",
       .in_vain = in_vain}));
  specs.push_back(param<Params, &Params::isolation>(
      {.name = "isolation",
       .type = ParamType::choice,
       .standard = std::int64_t{0},
       .meaning = "Transaction isolation level. Under serializable, a transaction that found a key absent "
                  "cannot commit after another records that key.",
       .source = "PostgreSQL's default; its repeatable read allows the same duplicates",
       .choices = kIsolations,
       .in_vain = in_vain}));
}

// What a cache or a worker still knows after a crash.
enum class Survives : std::uint8_t { everything, nothing };
ParamSpec outlives_crash_spec(decltype(ParamSpec::in_vain) in_vain = nullptr);
// Erases the part's deduplication table and its rows of State::store_rows. Effects stay counted.
void erase_keys(Simulation& simulation, PartId keeper, EntryId cause);

// What is done, by whom, and for which delivery. `entry`: the last one on this way; the next follows from it.
struct Errand {
  PartId part{};
  std::uint32_t attempt = 0;  // whose handler asked for it
  std::uint32_t delivery = kNone;
  const BoardStep* steps = nullptr;  // of that handler
  EntryId* entry = nullptr;
  std::uint32_t call = kNone;           // the request that it came with; kNone: asked from inside the part
  std::uint32_t transaction = attempt;  // a row of State::transactions
};

// Whoever keeps keys for a time forgets them when somebody looks. Returns how many it forgot.
std::uint32_t forget_old_keys(Simulation& simulation, PartId keeper, Duration kept_for, bool is_unique);
void keep_key(Simulation& simulation, PartId keeper, std::uint64_t key, std::uint32_t delivery,
              EntryId entry);

// Calls `visit` with the value of each key that the part holds.
template <class Visit>
void for_each_key(Simulation& simulation, PartId keeper, Visit visit) {
  State& state = simulation.state();
  const std::vector<KeySpace>& spaces = simulation.board().key_spaces;
  for (const KeySpace& space : spaces) {
    if (space.keeper != keeper || space.record_at == KeySpace::kNoRecord) continue;
    for (std::size_t job = 0; job < state.jobs.size(); ++job) visit(state.record[space.record_at + job]);
  }
  for (KeyRow& row : state.keys) {
    if (spaces[space_of(row.key)].keeper == keeper) visit(row.value);
  }
}

enum class StepResult : std::uint8_t {
  go_on,   // to the next step
  wait,    // another attempt holds the key; this step is done again when that one lets go
  repeat,  // the key is there: the attempt is over
  refuse,  // the transaction could not be committed, and is rolled back
  skip,    // a condition is not met
};

class Store {
 public:
  // `part`: whose keys these are.
  Store(Simulation& simulation, PartId part, const StoreParams& params)
      : simulation_(simulation), state_(simulation.state()), part_id_(part), params_(params) {}

  // Steps that open, close, look up, record, save or apply. `place`: of the step in its handler. After `wait`
  // the step is done again when whoever holds the key lets go of it.
  StepResult run(const Errand& errand, const BoardStep& step, std::size_t place, std::uint64_t key);
  StepResult commit(const Errand& errand);
  void roll_back(const Errand& errand);

 private:
  StepResult look_up(const Errand& errand, const BoardStep& step, std::uint64_t key);
  StepResult record(const Errand& errand, const BoardStep& step, std::uint64_t key);
  StepResult save_result(const Errand& errand, const BoardStep& step, std::uint64_t key);
  void commit_key(const Errand& errand, std::uint64_t key, bool awaits_result, bool was_there);
  StepResult run_on_rows(const Errand& errand, const BoardStep& step, std::size_t place);
  void apply(const Errand& errand, const BoardStep& step, std::size_t place);
  void commit_custom_step(const Errand& errand, std::size_t step);
  void put_in_outbox(const Errand& errand, const BoardStep& step);
  void forget_old_rows() {
    if (params_.record_kept_for == kEndless) return;
    const std::uint32_t forgotten =
        forget_old_keys(simulation_, part_id_, params_.record_kept_for, params_.unique_record);
    state_.counters.record_rows -= forgotten;
    state_.parts[index(part_id_)].record_rows -= forgotten;
  }
  void note(What what, const Errand& errand, std::uint8_t detail = 0) {
    if (!simulation_.keeps_entries()) return;
    *errand.entry = simulation_.note_of(what, errand.part, errand.delivery, *errand.entry, detail);
  }
  TransactionRow& transaction(const Errand& errand) { return state_.transactions[errand.transaction]; }

  Simulation& simulation_;
  State& state_;
  PartId part_id_;
  const StoreParams& params_;
};

}  // namespace ackboard
