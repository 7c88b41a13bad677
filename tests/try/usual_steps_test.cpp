// The steps that only a first payment takes, and the turns of a lockstep run.
#include "try/core/plan/usual_steps.hpp"

#include "tests/support/catch.hpp"
#include "try/core/turns.hpp"
#include "try/core/waits.hpp"

namespace ackboard::trial::usual_steps_test {

Sight query_named(char name) { return {MomentKind::queried, std::string(1, name), "", Durability::read}; }

std::string names_of(const std::vector<Sight>& steps) {
  std::string names;
  for (const Sight& step : steps) names += step.operation;
  return names;
}

// Each letter is a query.
struct FirstRuns {
  FirstRuns(const std::string& first_of_trial, const std::string& first_of_process,
            const std::string& later) {
    options.settings["webhook"] = "/";
    add_run({first_of_trial, later});
    add_run({first_of_process, later, later});
    history.fault_free_runs = 2;
    history.baseline.usual_run = run_with_usual_steps(options, history);
  }

  void add_run(const std::vector<std::string>& payments) {
    Run& run = history.runs.emplace_back();
    for (const std::string& queries : payments) {
      Job& job = run.jobs.emplace_back();
      job.number = static_cast<std::uint32_t>(run.jobs.size());
      job.is_settled = true;
      for (const char name : queries) {
        job.sights.push_back(query_named(name));
        run.moments.push_back({MomentKind::queried, job.number, ++job.seen[MomentKind::queried]});
      }
    }
  }

  [[nodiscard]] std::string left_out(const std::string& taken, char next) const {
    Job job;
    for (const char name : taken) job.sights.push_back(query_named(name));
    return names_of(WarmUpSteps(history).left_out_before(job, query_named(next)));
  }

  TrialOptions options;
  History history;
};

TEST_CASE("usual steps: the planner numbers the steps of a later payment") {
  CHECK(FirstRuns("abc", "abc", "abc").history.baseline.usual_run == nullptr);
  const FirstRuns lazy("axybc", "azbc", "azbc");
  CHECK(names_of(lazy.history.usual_run().jobs.front().sights) == "azbc");
  CHECK(lazy.history.usual_run().moments.size() == 8);
  CHECK_FALSE(WarmUpSteps(lazy.history).exist());
}

TEST_CASE("usual steps: a reused process keeps the numbers of a new one") {
  const FirstRuns cached("axybcb", "axybcb", "abc");
  CHECK(cached.left_out("a", 'b') == "xy");
  CHECK(cached.left_out("a", 'x').empty());
  CHECK(cached.left_out("z", 'b').empty());
  std::string marks;
  for (std::uint32_t count = 1; count <= 6; ++count)
    marks += WarmUpSteps(cached.history).need_new_process({MomentKind::queried, 1, count}) ? 'x' : '-';
  CHECK(marks == "-xxx-x");
  CHECK(may_depend_on_process_age(cached.history));
  CHECK_FALSE(may_age_after_warm_up(cached.history));
  CHECK(may_age_after_warm_up(FirstRuns("axc", "axc", "abc").history));
}

TEST_CASE("lockstep: the payment that is behind catches up") {
  Turns turns({query_named('a'), query_named('b'), query_named('c')});
  Turns::Ticket first = turns.arrive(1, query_named('a'));
  CHECK_FALSE(turns.is_due(first));
  turns.note_blocked(2);
  for (const char next : {'b', 'c'}) {
    REQUIRE(turns.is_due(first));
    turns.leave(first);
    first = turns.arrive(1, query_named(next));
  }
  for (const char next : {'a', 'b'}) {
    const Turns::Ticket second = turns.arrive(2, query_named(next));
    CHECK((turns.is_due(second) && !turns.is_due(first)));
    turns.leave(second);
  }
  const Turns::Ticket second = turns.arrive(2, query_named('c'));
  CHECK((turns.is_due(first) && !turns.is_due(second)));
}

TEST_CASE("lockstep: the payment that is behind catches up before a read that names no payment") {
  const Sight setting{MomentKind::unnamed_read, "s"};
  Turns turns({query_named('a'), setting, query_named('b')});
  turns.leave(turns.arrive(1, query_named('a')));
  const Turns::Ticket ahead = turns.arrive(1, setting), behind = turns.arrive(2, query_named('a'));
  CHECK((turns.is_due(behind) && !turns.is_due(ahead)));
}

TEST_CASE("lockstep: a payment that polls for a lock does not starve its holder") {
  Turns turns({query_named('a'), query_named('b')});
  turns.leave(turns.arrive(1, query_named('a')));
  const Turns::Ticket holder = turns.arrive(1, query_named('b'));
  int polls = 0;
  for (; polls < 100 && !turns.is_due(holder); ++polls) turns.leave(turns.arrive(2, query_named('a')));
  CHECK(polls == 5);
}

TEST_CASE("lockstep: the turns go on after a lock, and after steps in another order") {
  const Sight setting{MomentKind::unnamed_read, "s"};
  Turns turns({query_named('a'), query_named('b'), setting, query_named('c')});
  for (const char next : {'b', 'a'}) turns.leave(turns.arrive(1, query_named(next)));
  const Turns::Ticket first = turns.arrive(1, query_named('c'));
  CHECK(first.position == 3);
  turns.note_blocked(2);
  REQUIRE(turns.is_due(first));
  CHECK(turns.is_due(turns.arrive(2, setting)));
  CHECK_FALSE(turns.is_due(first));
}

TEST_CASE("waits: only a rejection that Ackboard did not cause shows a lease") {
  const Millis first(900), last(600);
  CHECK(lease_shown_by({2, 1, first, last}) == Millis(0));
  CHECK(lease_shown_by({3, 2, first, last}) == Millis(0));
  CHECK(lease_shown_by({4, 2, first, last}) == last);
  CHECK(lease_shown_by({3, 0, first, last}) == first);
  CHECK(lease_shown_by({3, 1, first, last, true}) == Millis(0));
}

TEST_CASE("waits: each one gives its reason") {
  CHECK(reason_to_redeliver({.is_over = true, .has_attempts = true}) == std::nullopt);
  CHECK(reason_to_redeliver({.may_be_starting = true, .may_have_lease = true}) == RedeliveryReason::start);
  CHECK(reason_to_redeliver({.may_have_lease = true}) == RedeliveryReason::lease);
  CHECK(reason_to_await_commits({.may_have_relay = true}) == RelayReason::unseen_queue);
  CHECK(reason_to_await_commits({true, true, false}) == std::nullopt);
  CHECK(reason_to_await_commits({true, true, true}) == RelayReason::new_job);
  CHECK(reason_to_await_poll({true, true}) == PollReason::fault_at_relay);
  CHECK(reason_to_await_poll({.has_own_relay = true}) == std::nullopt);
  CHECK(reason_to_await_poll({.awaits_fault = true}) == std::nullopt);
}

TEST_CASE("waits: earlier losses shorten the wait for missing work, unless the trial has a baseline") {
  CHECK(reason_to_await_work({}) == WorkReason::unknown_relay);
  CHECK(reason_to_await_work({.suggests_relay = true}) == WorkReason::likely_relay);

  MissingWork relay{.has_relay = true, .is_hopeless = true, .failed_waits = 3};
  CHECK(reason_to_await_work(relay) == WorkReason::relay);
  relay.relay_has_failed = true;
  CHECK(reason_to_await_work(relay) == WorkReason::unknown_relay);
  relay.has_baseline = true;
  CHECK(reason_to_await_work(relay) == WorkReason::relay);

  CHECK(reason_to_await_work({.is_hopeless = true, .failed_waits = 3}) == std::nullopt);
  CHECK(reason_to_await_work({.is_hopeless = true, .failed_waits = 2}) == WorkReason::unknown_relay);
  CHECK(reason_to_await_work({.failed_waits = 3}) == WorkReason::unknown_relay);
  CHECK(reason_to_await_work({.is_hopeless = true, .failed_waits = 3, .has_baseline = true}) ==
        WorkReason::unknown_relay);
}

}  // namespace ackboard::trial::usual_steps_test
