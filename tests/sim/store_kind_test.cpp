// Defines a small store kind with the public interface only, and uses it beside a database. `lock` takes a
// key until a timeout or a cleanup releases it, and `unlock` marks the key as finished.
#include "sim/stores/store_kind.hpp"

#include "tests/support/catch.hpp"
#include "tests/support/drafts.hpp"

namespace ackboard::store_kind_test {
namespace {

constexpr What kLocked{200}, kReleased{201};
enum LockOption : std::size_t { ttl, waits, releases };

struct LockRow {
  Time expires{};
  std::uint32_t owner = kNone;  // a delivery
  bool is_finished = false;
  void hash(StateHasher& to) const {
    to.add(is_finished, owner == kNone ? to.now() : expires);
    to.add_delivery(owner);
  }
};

void release(Request& request) {
  auto& row = request.row<LockRow>();
  if (row.owner != request.call().delivery) return;
  row.owner = kNone;
  request.note(kReleased);
  request.wake_waiters();
}

void lock(Request& request) {
  if (request.is_cleanup()) {
    release(request);
    return request.answer(Answer::done);
  }
  auto& row = request.row<LockRow>();
  const auto& options = request.step().options;
  if (row.owner != kNone && options[waits] != 0) return request.wait();
  if (row.owner != kNone || row.is_finished) return request.answer(Answer::repeat);
  row = {later(request.simulation.now(), Duration{options[ttl]}), request.call().delivery};
  request.start_timer(Duration{options[ttl]});
  request.note(kLocked);
  request.answer(Answer::done);
}

void unlock(Request& request) {
  request.row<LockRow>() = {.is_finished = true};
  request.wake_waiters();
  request.answer(Answer::done);
}

std::span<const ParamSpec> lock_options() {
  static const ParamSpec specs[] = {{.name = "ttl", .type = ParamType::duration, .standard = Duration{1min}},
                                    {.name = "waits", .type = ParamType::boolean, .standard = false},
                                    {.name = "releases", .type = ParamType::boolean, .standard = false}};
  return specs;
}

bool is_locker(const Part& part) { return part.kind->name == "locker"; }

constexpr StepKind kSteps[] = {
    {.name = "lock",
     .meaning = "Takes the key.",
     .number = 200,
     .role = StepRole::custom,
     .runs_at = [](const Part& part) { return is_locker(part) || part.kind->is_transactional; },
     .options = lock_options,
     .serve = lock,
     .on_timer = release,
     .runs_on_failure = [](const BoardStep& step) { return step.options[releases] != 0; },
     .hold = [](const Handler&, const BoardStep& step) { return Duration{step.options[ttl]}; }},
    {.name = "unlock",
     .meaning = "Marks the key as finished.",
     .number = 201,
     .role = StepRole::custom,
     .runs_at = [](const Part& part) { return is_locker(part) || part.kind->is_transactional; },
     .follows = "lock",
     .if_first = "{1} needs a `lock` step before it",
     .serve = unlock},
};

struct LockerParams {};
const StoreKind kLocker{store_part<LockerParams>({.name = "locker",
                                                  .meaning = "Holds locks in memory.",
                                                  .params = [] { return std::span<const ParamSpec>(); },
                                                  .on_crash = erase_rows}),
                        kSteps};

struct Design {
  std::string lock_at = "locker";
  bool waits = false, releases = false;
  std::vector<FaultDraft> faults{};
};

// One job, and a worker that runs: begin, lock, effect, commit, unlock, ack.
BoardDraft draft_of(const Design& design) {
  Handler handler = handler_of({"begin", "effect", "commit", "ack"});
  HandlerStep lock_step{&kSteps[0], std::nullopt};
  lock_step.to = design.lock_at;
  lock_step.options = {std::nullopt, design.waits, design.releases};
  handler.steps.insert(handler.steps.begin() + 1, lock_step);
  handler.steps.insert(handler.steps.end() - 1, HandlerStep{&kSteps[1], std::nullopt});
  BoardDraft draft;
  draft.parts = {draft_part("users", "producer"),
                 draft_part("broker", "broker"),
                 draft_part("worker", "worker"),
                 draft_part("db", "database"),
                 {"locker", &kLocker.part, kLocker.part.defaults()}};
  set(draft.parts[0], "jobs", std::int64_t{1});
  set(draft.parts[2], "handler", handler);
  // The locker is far away, so a redelivery would overtake a cleanup that the worker did not wait for.
  draft.links = {draft_link("users", "broker", "amqp", 1ms), draft_link("broker", "worker", "amqp", 1ms),
                 draft_link("worker", "db", "sql", 1ms), draft_link("worker", "locker", "sql", 40ms)};
  draft.faults = design.faults;
  return draft;
}

FaultDraft first_delivery(std::string_view kind, std::string_view where, std::string_view step) {
  FaultDraft fault = draft_fault(kind);
  set(fault, "part", std::string_view("worker"));
  choose(fault, where, step);
  set(fault, "nth", std::int64_t{1});
  return fault;
}

FaultDraft crash_at(std::string_view part, Duration at) {
  FaultDraft fault = draft_fault("crash");
  set(fault, "part", part);
  set(fault, "at", at);
  set(fault, "restart_after", Duration{1ms});
  return fault;
}

Tally tally_of(const Design& design) {
  const Board board = must_make(draft_of(design));
  Simulation simulation(board);
  const Tally& tally = simulation.run({});
  REQUIRE(tally.fault.empty());
  return tally;
}

}  // namespace

TEST_CASE("a worker uses a new kind of store beside its database") {
  const Board board = must_make(draft_of({}));
  const BoardHandler& worker = board.handlers.front();
  CHECK(board.record_keeper(worker).name == "db");
  CHECK(board.links[index(worker.steps[1].link)].name == "worker->locker");
  CHECK(worker.steps[4].link == worker.steps[1].link);
  CHECK_FALSE(worker.steps[1].is_inside);
  CHECK(worker.steps[2].is_inside);
  CHECK(board.longest_hold == 1min);
  Simulation simulation(board);
  CHECK(simulation.run({.keep = Keep::trace}).applied == 1);
  const auto trace = simulation.trace();
  CHECK(std::count_if(trace.begin(), trace.end(), [](const Entry& each) { return each.what == kLocked; }) ==
        1);
}

TEST_CASE("a store's row outlives a rollback and a crash of the worker, until its timer expires") {
  for (const char* store : {"locker", "db"}) {
    const FaultDraft crash = first_delivery("crash", "before", "effect");
    CHECK(tally_of({.lock_at = store, .releases = true, .faults = {crash}}).lost_writes == 1);
    const Tally waited = tally_of({.lock_at = store, .waits = true, .faults = {crash}});
    CHECK(waited.counters.effects == 1);
    CHECK(waited.last_applied_at > kStart + 1min);
  }
}

TEST_CASE("a step that runs on failure completes before the delivery is requeued") {
  const FaultDraft failure = first_delivery("fail", "step", "effect");
  CHECK(tally_of({.faults = {failure}}).lost_writes == 1);
  const Board board = must_make(draft_of({.releases = true, .faults = {failure}}));
  Simulation simulation(board);
  CHECK(simulation.run({.keep = Keep::trace}).counters.effects == 1);
  std::vector<What> order;
  for (const Entry& entry : simulation.trace()) {
    if (entry.what == What::sent || entry.what == kReleased) order.push_back(entry.what);
  }
  CHECK(order == std::vector<What>{What::sent, kReleased, What::sent});
}

TEST_CASE("a crash erases the rows of a store without persistence") {
  const FaultDraft crash = first_delivery("crash", "before", "ack");
  CHECK(tally_of({.faults = {crash}}).duplicates == 0);
  CHECK(tally_of({.faults = {crash, crash_at("locker", 500ms)}}).duplicates == 1);
}

TEST_CASE("losing one store's connection rolls back or cleans up at the other") {
  // At 15 ms the transaction is open, and the request for the lock is on its way.
  for (const char* store : {"locker", "db"}) {
    const Board board = must_make(draft_of({.releases = true, .faults = {crash_at(store, 15ms)}}));
    Simulation simulation(board);
    const Tally& tally = simulation.run({.keep = Keep::trace});
    CHECK(tally.fault.empty());
    CHECK(tally.counters.effects == 1);
    const auto trace = simulation.trace();
    const auto rollback = std::find_if(trace.begin(), trace.end(),
                                       [](const Entry& each) { return each.what == What::rolled_back; });
    REQUIRE(rollback != trace.end());
    CHECK(rollback->at < kStart + 16ms);
  }
}

TEST_CASE("no single loss or crash breaks an invariant of a worker with two stores") {
  const Board board = must_make(
      draft_of({.waits = true, .releases = true, .faults = {first_delivery("fail", "step", "commit")}}));
  Simulation simulation(board);
  std::vector<FaultPoint> points;
  simulation.reset({});
  simulation.watch(&points,
                   only(Question::crossing) | only(Question::step_boundary) | only(Question::event_handled));
  while (simulation.step()) {
  }
  REQUIRE(points.size() > 50);
  for (const FaultPoint& point : points) {
    Injection injection{};
    injection.point = point;
    injection.amount = 1ms;
    simulation.reset({});
    simulation.inject({&injection, 1});
    while (simulation.step()) {
    }
    const Tally& tally = simulation.finish();
    CHECK(tally.fault.empty());
    CHECK(tally.counters.held == 0);
    CHECK(tally.lost_writes == 0);
  }
}

TEST_CASE("both hashes include the rows of a store") {
  const Board board = must_make(draft_of({}));
  Simulation simulation(board);
  simulation.run({});
  std::size_t first_live = 0;
  const auto state = simulation.state_hash();
  const auto recurrence = simulation.recurrence_hash(first_live);
  REQUIRE(simulation.state().store_rows.size() == 1);
  reinterpret_cast<LockRow*>(simulation.state().store_rows[0].bytes.data())->is_finished = false;
  CHECK(!(simulation.state_hash() == state));
  CHECK(!(simulation.recurrence_hash(first_live) == recurrence));
}

TEST_CASE("a step of a store needs exactly one link that can run it") {
  BoardDraft draft = draft_of({.lock_at = ""});
  const auto first_problem = [&draft] {
    return std::string(make_board(draft).error_or({}).at(0).message.english);
  };
  CHECK(first_problem().find("several possible destinations") != std::string::npos);
  draft.parts.resize(3);
  draft.links.resize(2);
  CHECK(first_problem().find("has no store") != std::string::npos);
}

TEST_CASE("the store kinds give their steps and events distinct numbers") {
  for (std::size_t at = 0; at < step_kinds().size(); ++at) {
    REQUIRE(step_kinds()[at] != nullptr);
    CHECK(step_kinds()[at]->options().size() <= kMostStepOptions);
  }
  for (const EventKind& kind : event_kinds()) CHECK(&event_kind(kind.what) == &kind);
}

}  // namespace ackboard::store_kind_test
