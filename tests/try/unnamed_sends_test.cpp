// Messages that name no payment: heartbeats in the first run, and one message for a whole batch.
#include "try/core/unnamed_sends.hpp"

#include "tests/support/catch.hpp"
#include "try/core/compare/batch_messages.hpp"

namespace ackboard::trial::unnamed_sends_test {
namespace {

void take_step(Run& run, Job& job, MomentKind kind, const std::string& operation = "") {
  run.moments.push_back({kind, job.number, ++job.seen[kind]});
  job.sights.push_back({.kind = kind, .operation = operation});
  run.story.emplace_back().moment = run.moments.back();
}

// A letter is a step of the payment whose number follows: Delivered, Committed or Settled. M is a message
// that the broker accepts and that counts for that payment, and E is one that it rejects.
void play(History& history, std::string_view steps) {
  const std::map<char, MomentKind> kinds{{'D', MomentKind::delivered},
                                         {'C', MomentKind::committed},
                                         {'S', MomentKind::settled},
                                         {'M', MomentKind::unnamed_publish},
                                         {'E', MomentKind::unnamed_publish}};
  Run& run = history.runs.back();
  for (std::size_t at = 0; at < steps.size(); at += 3) {
    Job& job = run.jobs.at(static_cast<std::size_t>(steps[at + 1] - '1'));
    take_step(run, job, kinds.at(steps[at]));
    job.is_settled = steps[at] == 'S' || (job.is_settled && steps[at] != 'D');
    if (steps[at] != 'M') continue;
    ++job.messages["invoices"];
    offer_message_to_batch(history, job, "invoices");
  }
}

bool is_one_for_all(std::string_view steps, bool is_batch = true) {
  History history;
  history.traits.further.batches = true;
  history.runs.emplace_back().jobs.emplace_back();
  play(history, "D1 C1 M1 S1");
  Run& run = history.runs.emplace_back();
  run.index = 1;
  run.waves = {Wave{{{1}, {2}, {3}}, is_batch}};
  for (std::uint32_t number = 1; number <= 3; ++number) {
    Job& job = run.jobs.emplace_back();
    job.run = 1;
    job.number = number;
  }
  play(history, "D1 D2 D3 " + std::string(steps));
  return has_batch_message(history, run, "invoices");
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
  run.moments_at_hit = run.moments.size();
  run.wave_ends = {run.moments.size()};
  take_step(run, job, MomentKind::unnamed_publish, "invoices");
  drop_unnamed_messages(run, [](const Sight& each) { return each.operation == "heartbeat"; });
  REQUIRE(run.moments ==
          std::vector<Moment>{{MomentKind::mailing}, {MomentKind::mailed}, {MomentKind::unnamed_publish}});
  CHECK(job.retried.moments_before == 0);
  CHECK(job.accepted_mails.front().moments_before == 1);
  CHECK(run.wave_ends.at(0) == 2);
  CHECK(run.moments_at_hit == 2);
  CHECK(job.seen.at(MomentKind::unnamed_publish) == 1);
  CHECK(job.sights.back().operation == "invoices");
  REQUIRE(run.story.size() == 3);
  CHECK(run.story.back().moment == run.moments.back());
}

TEST_CASE("one message without an ID can stand for a batch") {
  CHECK(is_one_for_all("C3 M3 S1 S2 S3"));
  CHECK(is_one_for_all("C1 C2 C3 M3 S1 S2 S3"));
  CHECK(is_one_for_all("C1 C2 C3 E3 M3 S1 S2 S3"));
  CHECK(is_one_for_all("C1 C2 C3 E3 D1 D2 D3 C1 C2 C3 M3 S1 S2 S3"));
  CHECK(is_one_for_all("C1 C2 M3 S1 S2 C3 M1 S3"));
}

TEST_CASE("a message of a batch does not make up for one that is lost") {
  CHECK_FALSE(is_one_for_all("C3 E3 S1 S2 S3"));
  CHECK_FALSE(is_one_for_all("C1 C2 M3 S1 S2 C3 E1 S3"));
  CHECK_FALSE(is_one_for_all("C1 M3 S1 C2 E1 S2 C3 M1 S3"));
  CHECK_FALSE(is_one_for_all("C1 M3 C2 E1 C3 M1 S1 S2 S3"));
  CHECK_FALSE(is_one_for_all("C1 E3 C2 M3 C3 M1 S1 S2 S3"));
  CHECK_FALSE(is_one_for_all("C3 M3 S1 S2 S3", false));
}

TEST_CASE("a batch with a message for each payment is compared as usual") {
  CHECK_FALSE(is_one_for_all("C1 C2 C3 M3 M1 M2 S1 S2 S3"));
}

}  // namespace ackboard::trial::unnamed_sends_test
