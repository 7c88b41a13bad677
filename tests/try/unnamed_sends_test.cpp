// Messages that name no payment: heartbeats in the first run, and one message for a whole batch.
#include "try/core/unnamed_sends.hpp"

#include "tests/support/catch.hpp"

namespace ackboard::trial::unnamed_sends_test {
namespace {

void take_step(Run& run, Job& job, MomentKind kind, const std::string& operation = "") {
  run.moments.push_back({kind, job.number, ++job.seen[kind]});
  job.sights.push_back({.kind = kind, .operation = operation});
  run.story.emplace_back().moment = run.moments.back();
}

}  // namespace

TEST_CASE("each index into a run's steps keeps its step when heartbeats are dropped") {
  Run run;
  Job& job = run.jobs.emplace_back();
  take_step(run, job, MomentKind::unnamed_publish, "heartbeat");
  job.retried = {409, run.moments.size()};
  take_step(run, job, MomentKind::mailing);
  take_step(run, job, MomentKind::unnamed_publish, "heartbeat");
  job.accepted_mails.push_back({0, run.moments.size()});
  take_step(run, job, MomentKind::mailed);
  run.moments_of_first_wave = run.moments_at_hit = run.moments.size();
  take_step(run, job, MomentKind::unnamed_publish, "invoices");
  drop_unnamed_messages(run, [](const Sight& each) { return each.operation == "heartbeat"; });
  REQUIRE(run.moments ==
          std::vector<Moment>{{MomentKind::mailing}, {MomentKind::mailed}, {MomentKind::unnamed_publish}});
  CHECK(job.retried.moments_before == 0);
  CHECK(job.accepted_mails.front().moments_before == 1);
  CHECK(run.moments_of_first_wave == 2);
  CHECK(run.moments_at_hit == 2);
  CHECK(job.seen.at(MomentKind::unnamed_publish) == 1);
  CHECK(job.sights.back().operation == "invoices");
  REQUIRE(run.story.size() == 3);
  CHECK(run.story.back().moment == run.moments.back());
}

}  // namespace ackboard::trial::unnamed_sends_test
