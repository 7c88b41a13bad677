// Which kills and pauses stand for others, in a handler that is given as a list of statements.
#include "try/core/plan/equivalents.hpp"

#include "tests/support/catch.hpp"
#include "try/core/plan/lockstep_cover.hpp"
#include "try/core/plan/pauses.hpp"

namespace ackboard::trial::equivalents_test {

struct Handler {
  Handler() {
    options.settings["webhook"] = "/";
    history.traits.watches_files = history.traits.further.overtakes = true;
    history.runs.emplace_back().jobs.emplace_back();
    for (const char* const table : {"plans", "inbox", "wallets"})
      history.stores.places[{"PostgreSQL", table}];
    add({MomentKind::delivered});
  }

  void add(const Sight& sight) {
    Run& run = history.runs.front();
    run.jobs.front().sights.push_back(sight);
    run.moments.push_back({sight.kind, 1, ++run.jobs.front().seen[sight.kind]});
  }
  void read(const std::string& table, int times = 1) {
    while (times-- > 0)
      add({.kind = MomentKind::queried,
           .operation = "select * from " + table,
           .durability = Durability::read,
           .unlocked_reads = {table},
           .continues_transaction = true});
  }
  void lock(const std::string& table, bool continues_transaction = true) {
    add({.kind = MomentKind::queried,
         .operation = "select * from " + table + " for update",
         .durability = Durability::uncommitted,
         .continues_transaction = continues_transaction});
  }
  void write(const std::string& table, Durability durability = Durability::uncommitted) {
    add({MomentKind::queried, "update " + table + " set n = ?", "", durability});
    add({MomentKind::committing});
    add({MomentKind::committed});
  }

  // Adds a lockstep run. Each digit names the payment that sends its next statement.
  void take_turns(const std::string& order) {
    std::vector<Sight> steps = history.runs.front().jobs.front().sights;
    std::erase_if(steps, [](const Sight& each) { return each.kind != MomentKind::queried; });
    Run& run = history.runs.emplace_back();
    run.faults = {{FaultAction::lockstep, {MomentKind::delivered}}};
    run.jobs.resize(2);
    for (const char digit : order) {
      const auto payment = static_cast<std::uint32_t>(digit - '0');
      Job& job = run.jobs.at(payment - 1);
      const Sight& step = job.sights.emplace_back(steps.at(job.sights.size()));
      run.moments.push_back({step.kind, payment, ++job.seen[step.kind]});
    }
    history.finished = {1};
  }

  // For each point of this kind, "x" if the fault runs there and "-" if another one stands for it.
  std::string runs(FaultAction action, MomentKind kind) {
    if (!history.fault_free().jobs.front().seen.contains(MomentKind::settled)) add({MomentKind::settled});
    const Choices choices(options, history);
    std::string marks;
    for (const Moment& moment : history.fault_free().moments) {
      if (moment.kind == kind) marks += Equivalents(choices).substitute_for({action, moment}) ? '-' : 'x';
    }
    return marks;
  }

  TrialOptions options;
  History history;
};

TEST_CASE_METHOD(Handler, "a pause follows only the reads that another message can change") {
  read("plans", 3);
  read("inbox");
  read("wallets");
  read("plans", 2);
  read("a_view");
  read("plans");
  write("inbox");
  write("wallets");
  history.traits.further.has_replica = history.traits.further.sends_rivals = true;
  for (const FaultAction action : {FaultAction::race, FaultAction::cross_race, FaultAction::replica}) {
    CHECK(runs(action, MomentKind::queried) == "----xx--x--");
    CHECK(runs(action, MomentKind::committing) == "xx");
    CHECK(runs(action, MomentKind::committed) == "xx");
  }
  CHECK(runs(FaultAction::fail, MomentKind::queried) == "xxxxxxxxxxx");
  CHECK(runs(FaultAction::twin, MomentKind::queried) == "xxxxxxxxxxx");
  SECTION("a file") { history.traits.has_unwatched_state = true; }
  SECTION("--exhaustive") { options.settings["exhaustive"] = "true"; }
  SECTION("no lockstep run") { options.settings["skip"] = "lockstep"; }
  SECTION("a mail without an ID") { history.traits.charges_name_jobs = false; }
  CHECK(runs(FaultAction::race, MomentKind::queried) == "xxxxxxxxxxx");
}

TEST_CASE_METHOD(Handler, "the lockstep run covers the steps at which it held both payments") {
  const auto [order, expected] = GENERATE(table<std::string, std::string>({
      {"1212121212", "====="},
      {"1221211221", "====="},
      {"1111122222", "....."},  // one payment at a time
      {"1211122221", "=xx=="},  // payment 2 waits for a lock, and then catches up
      {"1121212122", "xxxx="},  // one round apart
      {"12121211", "xxxx="},    // payment 2 takes two unknown rounds from a cache
      {"11111", "xxxxx"},
  }));
  read("plans", 5);
  take_turns(order);
  const LockstepCover cover = lockstep_cover(Choices(options, history), points_of(history.fault_free()));
  std::string marks;
  for (std::uint32_t count = 1; count <= 5; ++count) {
    const Moment query{MomentKind::queried, 1, count};
    marks += cover.in_step.contains(query) ? '=' : cover.out_of_step.contains(query) ? 'x' : '.';
  }
  CHECK(marks == expected);
}

TEST_CASE_METHOD(Handler, "only a long handler leaves races to the lockstep run") {
  const int more = GENERATE(0, 1);
  read("plans", 20);
  read("inbox", 2 + more);
  std::string order = "121122";  // the second read is out of step
  for (int step = 3; step < 22 + more; ++step) order += "12";
  take_turns(order);
  CHECK(runs(FaultAction::race, MomentKind::queried) ==
        (more > 0 ? "xx" + std::string(21, '-') : std::string(22, 'x')));
  CHECK(races_left_to_lockstep(Choices(options, history)) == (more > 0 ? 21U : 0U));
}

TEST_CASE_METHOD(Handler, "a relay beside a server with one thread adds no pause to its handler") {
  read("plans", 3);
  add({MomentKind::settled});
  lock("inbox");
  const std::string before = runs(FaultAction::race, MomentKind::queried);
  take_turns("11122122");
  CHECK(before.substr(0, 3) == "---");
  CHECK(runs(FaultAction::race, MomentKind::queried).substr(0, 3) == "---");
}

TEST_CASE_METHOD(Handler, "a read with a lock is a conflict only when its transaction ends") {
  lock("inbox", false);
  lock("wallets");
  read("plans");
  lock("wallets", false);
  read("plans");
  CHECK(runs(FaultAction::race, MomentKind::queried) == "---x-");
}

TEST_CASE_METHOD(Handler, "a table that only a trigger writes is no constant") {
  read("plans", 2);
  write("inbox");
  REQUIRE(runs(FaultAction::race, MomentKind::queried) == "---");
  history.runs.front().stores.rows.push_back({{"PostgreSQL", "plans"}, {}, {}});
  CHECK(runs(FaultAction::race, MomentKind::queried) == "-xx");
}

TEST_CASE_METHOD(Handler, "a kill before a commit equals the last one, unless something may have lasted") {
  write("inbox");
  write("wallets");
  write("wallets", Durability::lasting);
  REQUIRE(runs(FaultAction::kill, MomentKind::committing) == "x-x");
  CHECK(runs(FaultAction::kill, MomentKind::committed) == "xxx");
  SECTION("a file") { history.traits.has_unwatched_state = true; }
  SECTION("a server without a proxy") { history.traits.other_servers = {"127.0.0.1:6379"}; }
  SECTION("a relay") { history.traits.has_relay = true; }
  SECTION("--exhaustive") { options.settings["exhaustive"] = "true"; }
  SECTION("--skip of the other kill") { options.settings["skip"] = "kill after"; }
  CHECK(runs(FaultAction::kill, MomentKind::committing) == "xxx");
}

}  // namespace ackboard::trial::equivalents_test
