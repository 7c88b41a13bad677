#include "sim/stores/store_kind.hpp"

#include "sim/parts/consumer.hpp"
#include "sim/stores/load.hpp"

namespace ackboard {
namespace {

// A worker serves some steps in its own memory. Such a request has the link to the worker's broker.
bool is_in_worker(const Simulation& simulation, const CallRow& call) {
  return simulation.board().links[index(call.link)].talk == Talk::consuming;
}

Time key_clock(const State& state) { return later(state.now, state.skipped); }

}  // namespace

ACKBOARD_INLINE void Request::answer(Answer what) const {
  CallRow& row = call();
  if (is_in_worker(simulation, row)) {
    return void(simulation.schedule(Duration::zero(), {.part = part,
                                                       .signal = Signal::answer_arrives,
                                                       .aux = static_cast<std::uint8_t>(what),
                                                       .subject = id,
                                                       .cause = row.entry}));
  }
  if (!is_connected(simulation, row.link, row.session)) return;
  const Event event{.signal = Signal::answer_arrives,
                    .aux = static_cast<std::uint8_t>(what),
                    .link = row.link,
                    .session = row.session,
                    .subject = id};
  simulation.send(Crossing::answer, event, row.entry, [&] { return simulation.passage_of(row); });
}

ACKBOARD_INLINE FaultPoint Request::point(Question question) const {
  const Passage whose = simulation.passage_of(call());
  return {question,      0,           false,     whose.step, static_cast<std::uint16_t>(part),
          whose.request, whose.queue, whose.job, whose.copy, whose.number,
          whose.route};
}

ACKBOARD_INLINE Duration Request::time_of_work(Duration usual) const {
  if (simulation.asks(Question::working, part) && !call().rolls_back)
    usual = simulation.time_of_work(point(Question::working), usual, call().delivery, call().entry);
  return time_under_load(*this, usual);
}

void Request::expire_after(Duration ttl) const {
  store_row().expires = later(key_clock(simulation.state()), ttl);
}

Duration Request::time_to_live() const {
  const Time expires = store_row().expires;
  return expires == kNever ? kEndless : expires - key_clock(simulation.state());
}

Duration Request::time_until_timeout() const {
  if (!std::any_cast<const ConsumerParams&>(client().params).timeout) return kEndless;
  Duration left{};
  if (simulation.state().attempts[call().attempt].call != id) return left;  // the invocation has ended
  simulation.state().queue.for_each([&](Time at, std::uint64_t, const Event& event) {
    if (event.signal == Signal::invocation_overdue && event.subject == call().attempt)
      left = at - simulation.now();
  });
  return left;
}

StoreRow& Request::store_row() const {
  std::vector<StoreRow>& rows = simulation.state().store_rows;
  const std::uint64_t key = call().key;
  const auto at =
      std::partition_point(rows.begin(), rows.end(), [key](const auto& row) { return row.key < key; });
  return at != rows.end() && at->key == key ? *at : *rows.insert(at, {.key = key, .store = part});
}

void Request::wake_waiters() const {
  State& state = simulation.state();
  std::erase_if(state.waiting, [&](const WaitingRow& row) {
    return row.key == call().key && !is_in_worker(simulation, state.calls[row.call]) &&
           !is_connected(simulation, state.calls[row.call].link, state.calls[row.call].session);
  });
  ackboard::wake_waiters(simulation, part, call().key);
}

ACKBOARD_INLINE bool is_current(const Simulation& simulation, const Event& event) {
  if (event.signal != Signal::work_done) return is_connected(simulation, event.link, event.session);
  return event.session == static_cast<std::uint16_t>(simulation.state().parts[index(event.part)].crashes);
}

void forget_waiting(State& state, std::uint32_t attempt, std::uint32_t delivery) {
  std::erase_if(state.waiting, [&](const WaitingRow& row) {
    const bool is_of_other =
        delivery != kNone && row.call != kNone && state.calls[row.call].delivery != delivery;
    return row.attempt == attempt && !is_of_other;
  });
}

void wake_waiters(Simulation& simulation, PartId keeper, std::uint64_t key) {
  State& state = simulation.state();
  for (const WaitingRow& row : state.waiting) {
    if (row.key != key) continue;
    if (row.call == kNone) {
      state.attempts[row.attempt].event = simulation.schedule(
          Duration::zero(), {.part = keeper, .signal = Signal::step_done, .subject = row.attempt});
    } else {
      simulation.schedule_work(keeper, Duration::zero(), row.call);
    }
  }
  std::erase_if(state.waiting, [key](const WaitingRow& row) { return row.key == key; });
}

bool is_ready_to_serve(const Request& request, const Event& event) {
  if (!is_current(request.simulation, event)) return false;
  CallRow& call = request.call();
  if (call.rolls_back) {
    forget_waiting(request.simulation.state(), call.attempt, call.delivery);
    return false;
  }
  if (event.signal != Signal::request_arrives) return true;
  call.entry = event.cause;
  if (is_throttled(request)) return false;
  const Duration takes = request.time_of_work(call.takes);
  if (takes > Duration::zero()) request.simulation.schedule_work(request.part, takes, request.id);
  return takes == Duration::zero();
}

void serve_custom_step(Simulation& simulation, PartId /*part*/, const Event& event) {
  Request request(simulation, event);
  if (event.signal == Signal::store_timer) return request.step().kind->on_timer(request);
  if (is_ready_to_serve(request, event)) request.step().kind->serve(request);
}

void erase_rows(Simulation& simulation, PartId store, EntryId /*cause*/) {
  std::erase_if(simulation.state().store_rows, [store](const StoreRow& row) { return row.store == store; });
}

void check_is_used(const Board& board, PartId id, std::vector<PartKind::Complaint>& complaints) {
  if (board.parts[index(id)].links.empty())
    complaints.push_back({"", "is not used: add a link from a worker to it"});
}

}  // namespace ackboard
