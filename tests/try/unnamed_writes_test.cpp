// Which writes belong to a payment although they name none, and which ones no snapshot covers.
#include "try/services/unnamed_writes.hpp"

#include "tests/support/catch.hpp"
#include "try/services/proxy/resp.hpp"
#include "try/services/sql/sql_text.hpp"

namespace ackboard::trial::unnamed_writes_test {

TrialOptions options_with(const std::string& setting) {
  TrialOptions options;
  options.settings[setting] = "true";
  return options;
}

struct FirstRun {
  explicit FirstRun(const std::string& setting) : writes(options_with(setting), traits) {
    run.jobs.resize(2);
  }

  void step(MomentKind kind) {
    if (kind == MomentKind::delivered) ++run.last_delivered;
    Job& job = run.jobs.at(run.last_delivered - 1);
    ++job.seen[kind];
    job.sights.push_back({kind});
    job.last_seen_at = now;
    job.is_settled = job.is_settled || kind == MomentKind::settled;
  }

  bool has_point(const std::string& form, int delay_ms = 1) {
    now += Millis(delay_ms);
    const bool has_job = writes.job_of(run, {.form = form, .may_be_setup = true}, now) != nullptr;
    if (has_job) step(MomentKind::unnamed_calling);
    if (!has_job) writes.record_unnamed(run, form, form, kUnreachedWrite);
    return has_job;
  }

  Traits traits;
  UnnamedWrites writes;
  Run run;
  Elapsed now{0};
};

TEST_CASE("a worker's write gets a point after the response, and a heartbeat cannot prolong the payment") {
  FirstRun first("worker");
  for (const char* const form : {"balance", "heartbeat", "heartbeat"}) CHECK(!first.has_point(form, 600));
  first.step(MomentKind::delivered);
  first.step(MomentKind::settled);
  CHECK(first.has_point("balance"));
  CHECK(!first.has_point("heartbeat"));
  CHECK(first.has_point("new heartbeat", 600));
  CHECK(!first.has_point("new heartbeat", 600));
}

TEST_CASE("a write without a point is recorded if it comes with each payment and is no heartbeat") {
  FirstRun first("queue");
  for (int payment = 0; payment < 2; ++payment) {
    first.step(MomentKind::delivered);
    first.step(MomentKind::settled);
    CHECK(!first.has_point("balance"));
    CHECK(!first.has_point("heartbeat"));
  }
  CHECK(!first.has_point("rare cleanup"));
  first.run.is_watched = true;
  CHECK(!first.has_point("balance"));  // that of the last payment, on a timer
  for (int beat = 0; beat < 3; ++beat) CHECK(!first.has_point("heartbeat"));
  CHECK(first.traits.uncompared == std::map<std::string, std::string>{{"balance", kUnreachedWrite}});
}

TEST_CASE("the tables that a statement writes are found with their schemas") {
  const auto tables = [](const char* sql) {
    std::string text;
    for (const TableName& name : written_tables(statements_of(sql).front()))
      text.append(name.schema).append(".").append(name.table) += ' ';
    return text;
  };
  CHECK(tables("insert ignore into \"Other\".ledger select a, b from third.rates") == "other.ledger ");
  CHECK(tables("update orders o join other.ledger l on f(a, b) set a = 1, b = 2") == ".orders other.ledger ");
  CHECK(tables("with gone as (delete from a.jobs returning *) insert into ledger table gone") ==
        "a.jobs .ledger ");
  CHECK(tables("select * from other.ledger for update").empty());
  CHECK(tables("delete from").empty());
}

TEST_CASE("the databases that a Lua script selects are found") {
  CHECK(databases_selected_in(
            "redis.call( \"SELECT\", '4' ) redis.pcall('select', ARGV[1]) select('#', ...)") ==
        std::vector<std::string>{"4", "?"});
}

}  // namespace ackboard::trial::unnamed_writes_test
