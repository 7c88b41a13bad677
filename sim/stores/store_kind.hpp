// Declares a kind of store: a part that handlers send requests to, such as a database or an external service.
//
// One file holds the whole kind. tests/sim/store_kind_test.cpp has a small example.
#pragma once

#include <algorithm>
#include <new>

#include "sim/simulation.hpp"

namespace ackboard {

struct StoreKind {
  PartKind part;  // its parameters, and what a crash does
  std::span<const StepKind> steps{};
  std::span<const ProtocolKind> protocols{};
  std::span<const EventKind> events{};  // with fixed numbers from 128, because fingerprints contain them
  std::vector<HandlerPreset> (*presets)() = nullptr;
};

std::span<const StoreKind* const> store_kinds();

// Returns the rows of a built-in table, followed by those that the store kinds declare.
template <class Row>
std::vector<const Row*> with_rows_of_stores(std::span<const Row> built_in,
                                            std::span<const Row> StoreKind::*rows) {
  std::vector<const Row*> all;
  for (const Row& row : built_in) all.push_back(&row);
  for (const StoreKind* store : store_kinds()) {
    for (const Row& row : store->*rows) all.push_back(&row);
  }
  return all;
}

enum class Answer : std::uint8_t {
  done,
  repeat,       // the key is already recorded, so the worker acknowledges and skips the delivery
  busy,         // 409: the first request with this key is still in progress
  mismatch,     // 422: the key was used with a different amount
  missing_key,  // 400: a key is required
  error,        // 500, 429 or a failed statement. From a store, this and the three above fail the handler.
  skip,         // a condition is not met
};

// A request as the part that received it sees it.
class Request {
 public:
  Request(Simulation& run, const Event& event) : simulation(run), part(event.part), id(event.subject) {}

  [[nodiscard]] CallRow& call() const { return simulation.state().calls[id]; }
  [[nodiscard]] const Part& client() const {
    return simulation.board().parts[index(simulation.board().links[index(call().link)].client)];
  }
  [[nodiscard]] const BoardStep* steps() const { return simulation.handler_of(call()).steps.data(); }
  [[nodiscard]] const BoardStep& step() const { return steps()[call().step]; }
  // The handler has failed or ended, and sends the step again; see StepKind::runs_on_failure.
  [[nodiscard]] bool is_cleanup() const { return call().request == kCleanup; }
  static constexpr std::uint8_t kCleanup = 2;  // a worker never retries a request to a store

  // Sends the response, unless the request's connection has closed. This must be the last action.
  void answer(Answer what) const;
  void note(What what, std::uint8_t detail = 0, EntryId kept_by = kNoEntry) const {
    call().entry = simulation.note_of(what, part, call().delivery, call().entry, detail, kept_by);
  }
  [[nodiscard]] FaultPoint point(Question question) const;
  // How long work that normally takes `usual` takes under the current faults.
  [[nodiscard]] Duration time_of_work(Duration usual) const;

  // Returns the row of the request's key, creating it if needed. Creating another row invalidates the
  // reference.
  template <class Row>
  [[nodiscard]] Row& row() const {
    static_assert(sizeof(Row) <= sizeof(StoreRow::bytes));
    static_assert(alignof(Row) <= alignof(std::uint64_t));
    StoreRow& stored = store_row();
    if (stored.hash_bytes == nullptr) new (stored.bytes.data()) Row{};
    stored.hash_bytes = hash_bytes_as<Row>;
    return *std::launder(reinterpret_cast<Row*>(stored.bytes.data()));
  }
  // Set and return how long the row still lives, or kEndless. The store decides what an expiry means.
  // Precondition: row() was called for this key.
  void expire_after(Duration ttl) const;
  [[nodiscard]] Duration time_to_live() const;
  // How long the client's invocation may still run. kEndless if it has no `timeout`.
  [[nodiscard]] Duration time_until_timeout() const;
  // Leaves the request unanswered. It is served again after wake_waiters() for the same key.
  void wait() const { simulation.state().waiting.push_back({call().key, call().attempt, id}); }
  void wake_waiters() const;
  // Schedules StepKind::on_timer for this request. The timer fires even if the store has crashed since.
  // Returns its slot in the event queue.
  std::uint32_t start_timer(Duration after) const {  // NOLINT(modernize-use-nodiscard): few callers cancel it
    return simulation.schedule(after, {.part = part, .signal = Signal::store_timer, .subject = id});
  }

  Simulation& simulation;
  const PartId part;
  const std::uint32_t id;  // in State::calls

 private:
  [[nodiscard]] StoreRow& store_row() const;
};

// False if the connection has closed since that session began. A server drops what was sent on it.
inline bool is_connected(const Simulation& simulation, LinkId link, std::uint16_t session) {
  const LinkRow& row = simulation.state().links[index(link)];
  return row.server_up && row.server_session == session;
}
// False for a request on a closed connection, and for work that the part began before it crashed.
bool is_current(const Simulation& simulation, const Event& event);
// Drops the attempt's waiting requests; if `delivery` is given, only those for that delivery.
void forget_waiting(State& state, std::uint32_t attempt, std::uint32_t delivery = kNone);
// Schedules everything that waits for the key at `keeper`, in order of arrival.
void wake_waiters(Simulation& simulation, PartId keeper, std::uint64_t key);
// Applies the rate limit and the time of the work. Returns whether the request is to be served now.
bool is_ready_to_serve(const Request& request, const Event& event);
// PartKind::on_event for steps with StepRole::custom.
void serve_custom_step(Simulation& simulation, PartId part, const Event& event);
// PartKind::on_crash of a store without persistence.
void erase_rows(Simulation& simulation, PartId store, EntryId cause);
// PartKind::check of a part that only handlers use.
void check_is_used(const Board& board, PartId id, std::vector<PartKind::Complaint>& complaints);

// Completes the part of a store. By default, all its steps must have StepRole::custom.
template <class Params>
constexpr PartKind store_part(PartKind kind) {
  kind.role = Role::store;
  kind.defaults = [] { return std::any(Params{}); };
  kind.check = check_is_used;
  if (kind.on_event == nullptr) kind.on_event = serve_custom_step;
  return part_kind<Params>(kind);
}

}  // namespace ackboard
