// Tests the excuses for unfinished work: leases under any name, and runs that could not test their fault.
#include "try/core/judge/progress.hpp"

#include "tests/try/sqlite_shop.hpp"

namespace ackboard::trial::progress_test {

using end_state_test::Shop;

constexpr const char *kPast = "datetime('now', '-50 seconds')", *kSoon = "datetime('now', '+5 minutes')";

struct Names {
  std::string table, status, time, count, open, done;

  [[nodiscard]] std::string row(const std::string& state, const std::string& at, int attempts = 1) const {
    return "insert into " + table + " values ('{id}', '" + state + "', " + at + ", " +
           std::to_string(attempts) + ")";
  }
  [[nodiscard]] Shop::Design design() const {
    return {"create table " + table + "(id, " + status + ", " + time + ", " + count + ")", row(done, kSoon)};
  }
};

TEST_CASE("with a contract, no name decides what is a lease or a finished row", "[state]") {
  const Names names = GENERATE(Names{"outbox", "status", "locked_until", "attempts", "sending", "sent"},
                               Names{"audit_log", "state", "last_seen", "units", "dead", "pending"},
                               Names{"t", "worker", "b", "c", "x", "y"});
  INFO(names.table);
  Shop shop(names.design());
  History& history = shop.history;
  history.has_contract = true;
  const auto waits = [&](const std::string& time) {
    const Outcome outcome = shop.after_waiting(names.row(names.open, time)).outcome;
    history.runs.back().jobs.front().is_settled = false;
    CHECK(leaves_expiring_state(history, history.runs.back()) == (outcome != Outcome::lost));
    return outcome == Outcome::inconclusive;
  };
  SECTION("without visible SQL") {
    CHECK(waits(kSoon));
    CHECK_FALSE(waits(kPast));
    CHECK_FALSE(waits("datetime('now', '+30 days')"));
    CHECK(shop.after_waiting(names.row(names.done, kSoon)).outcome == Outcome::lost);
  }
  SECTION("with visible SQL") {
    history.traits.sees_commits = true;
    CHECK_FALSE(waits(kSoon));
    history.traits.aged_columns = {names.time};
    CHECK(waits(kPast));
    history.traits.deadline_columns = {names.time};
    CHECK(waits(kSoon));
    CHECK_FALSE(waits(kPast));
  }
  SECTION("a key") {
    shop.after_waiting("");
    Run& run = history.runs.back();
    RowChange& key = run.stores.rows.emplace_back(
        RowChange{{"redis", names.table + ":*"}, {}, Values{{"value", "1"}}, run.jobs.front().id});
    CHECK(relay_delay(history, run.jobs.front()).empty());
    key.after = Values{{"value", "1"}, {kExpiryColumn, "yes"}};
    CHECK_FALSE(relay_delay(history, run.jobs.front()).empty());
  }
  SECTION("a retry") {
    for (const std::string& state : {names.open, names.done}) {
      shop.after_waiting(names.row(state, kSoon, 2));
      for (Job& job : history.runs.back().jobs) job.sights.push_back({MomentKind::committed});
      CHECK(has_finished_rows(history, history.runs.back()) == (state == names.done));
    }
  }
}

TEST_CASE("the worst finding of a run wins", "[state]") {
  Shop shop({"create table credits(id, amount)", "insert into credits values ('{id}', 999)"});
  shop.after_repeat();
  History& history = shop.history;
  Run& run = history.runs.back();
  const auto result = [&](Harm harm, bool is_date = false) -> std::optional<Outcome> {
    TrialRow row;
    row.outcome = harm == Harm::duplicate_charge ? Outcome::twice : Outcome::lost;
    row.harms = {harm};
    row.found = "2026-12-31 instead of 2026-12-30";  // the sentence must not matter
    row.differs_only_in_dates = is_date;
    report_finding(judge_progress(history, run, source_of(shop.options), finding_in(row)), row);
    const std::optional<TrialRow> reported = reported_row(shop.options, history, run, row);
    return reported ? std::optional(reported->outcome) : std::nullopt;
  };
  SECTION("a pending retry excuses only what is missing") {
    run.awaits_retry = true;
    run.jobs.front().put_aside = {"retries"};
    CHECK(result(Harm::missing_charge) == Outcome::inconclusive);
    CHECK(result(Harm::wrong_charge) == Outcome::lost);
  }
  SECTION("a fault that did not hit excuses no duplicate") {
    run.hits = 0;
    CHECK(result(Harm::missing_charge) == Outcome::inconclusive);
    CHECK(result(Harm::duplicate_charge) == Outcome::twice);
  }
  SECTION("a relay on the next day hides no failure") {
    run.is_next_day = true;
    CHECK(result(Harm::wrong_state) == Outcome::lost);
    history.traits.has_relay = true;
    CHECK(result(Harm::missing_charge) == Outcome::inconclusive);
    CHECK(result(Harm::wrong_state) == Outcome::lost);
    CHECK_FALSE(result(Harm::wrong_state, true));
  }
}

}  // namespace ackboard::trial::progress_test
