// The verdict and the advice for given results, without any process.
#include "try/verdict.hpp"

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tests/support/catch.hpp"
#include "try/core/guess/evidence.hpp"
#include "try/kinds.hpp"
#include "try/secrets/secrets.hpp"

namespace ackboard::trial::verdict_test {

TrialRow run_of(FaultAction action, MomentKind kind, Outcome outcome = Outcome::holds,
                std::set<Harm> harms = {}) {
  TrialRow row;
  row.faults = {{action, {kind, 1, 1}}};
  row.name = fault_name(row.faults, Webhook::kKind);
  row.outcome = outcome;
  row.harms = std::move(harms);
  return row;
}

// A trial of two faults that both pass.
TrialAnswer passing_trial() {
  TrialAnswer answer;
  answer.source = &Webhook::kKind;
  answer.rows = {run_of(FaultAction::twin, MomentKind::requested),
                 run_of(FaultAction::kill, MomentKind::charged)};
  answer.faults = 2;
  return answer;
}

TEST_CASE("an inconclusive verdict counts single faults and pairs apart") {
  TrialAnswer answer = passing_trial();
  answer.rows[0].outcome = Outcome::inconclusive;
  answer.pairs = {answer.rows[0], answer.rows[0], answer.rows[1]};
  CHECK(verdict_line(answer) == "INCONCLUSIVE: 1 of 2 single faults and 2 of 3 pairs could not be injected.");
}

TEST_CASE("a failure that may be harmless is not the first one") {
  TrialAnswer answer = passing_trial();
  for (TrialRow& row : answer.rows) {
    row.outcome = Outcome::twice;
    row.is_acceptable = true;
  }
  CHECK(first_failure(answer) == &answer.rows.back());
  answer.rows.back().looks_harmless = true;
  CHECK(first_failure(answer) == &answer.rows.front());
}

TEST_CASE("a duplicate charge comes before a duplicate invoice that needs no crash") {
  TrialAnswer answer = passing_trial();
  answer.rows = {run_of(FaultAction::fail, MomentKind::queried, Outcome::twice, {Harm::duplicate_effect}),
                 run_of(FaultAction::kill, MomentKind::charged, Outcome::twice, {Harm::duplicate_charge})};
  answer.rows.front().damage = {{Stake::overcharge, "invoices", "duplicate"}};
  answer.rows.back().damage = {{Stake::overcharge, "/v1/charges", "duplicate"}};
  CHECK(first_failure(answer) == &answer.rows.back());
}

TEST_CASE("an excerpt of source code loses its passwords, and nothing else") {
  CHECK(without_secret_literals("getenv('DB_PASSWORD', 'hunter2')") == "getenv('DB_PASSWORD', '*******')");
  CHECK(without_secret_literals("post('/v1/charges', key=event['id'])") ==
        "post('/v1/charges', key=event['id'])");
}

TEST_CASE("only a complete trial in which every fault was judged is a PASS") {
  TrialAnswer answer = passing_trial();
  CHECK(verdict_line(answer) == "PASS: 2 single faults caused no duplicate or loss.");
  CHECK(advice_for(answer).empty());
  SECTION("faults remain") {
    answer.end = TrialEnd::budget_ended;
    answer.faults = 12;
    CHECK(verdict_line(answer) == "INCONCLUSIVE: the time budget ran out after 2 of 12 faults.");
  }
  SECTION("only the concurrent runs remain") {
    answer.end = TrialEnd::interrupted;
    CHECK(verdict_line(answer) == "INCONCLUSIVE: the trial was interrupted before the last run finished.");
  }
  SECTION("two handlers shared a transaction") {
    answer.shares_transactions = true;
    CHECK(verdict_line(answer).starts_with("INCONCLUSIVE: "));
    CHECK(advice_for(answer).at(0).starts_with("Give each handler its own connection"));
  }
  SECTION("a run is inconclusive") {
    answer.rows.back().outcome = Outcome::inconclusive;
    for (const Doubt doubt : {Doubt::not_hit, Doubt::put_off, Doubt::still_waits}) {
      answer.rows.back().doubt = doubt;
      CHECK(verdict_line(answer).starts_with("INCONCLUSIVE: "));
      CHECK(decisive_run(answer) == &answer.rows.back());
      CHECK(advice_for(answer).size() == (doubt == Doubt::not_hit ? 0U : 1U));
    }
  }
}

TEST_CASE("a FAIL names each harm, and explains a crash before a race") {
  TrialAnswer answer = passing_trial();
  answer.rows = {run_of(FaultAction::twin, MomentKind::requested, Outcome::twice, {Harm::duplicate_charge}),
                 run_of(FaultAction::kill, MomentKind::charged, Outcome::lost, {Harm::missing_effect})};
  CHECK(verdict_line(answer) == "FAIL: 2 of 2 single faults cause a duplicate charge or a missing effect.");
  CHECK(first_failure(answer) == &answer.rows.back());
}

TEST_CASE("a pair or a concurrent run fails a trial whose single faults pass") {
  TrialAnswer answer = passing_trial();
  TrialRow failed = run_of(FaultAction::twin, MomentKind::requested, Outcome::lost, {Harm::missing_charge});
  answer.crowd = failed;
  CHECK(verdict_line(answer) ==
        "FAIL: many payments at once cause a missing charge, although no single fault did.");
  failed.faults.push_back({FaultAction::kill, failed.faults.front().moment});
  failed.clues[Clue::copy_accepted];
  answer.pairs = {failed};
  CHECK(verdict_line(answer) ==
        "FAIL: 1 of 1 fault pair causes a missing charge, although no single fault did.");
  CHECK(advice_for(answer).at(0).starts_with("Do not accept a duplicate while the first copy"));
}

TEST_CASE("failures are grouped by cause, and the first fix is that of the first failure") {
  TrialAnswer answer = passing_trial();
  answer.uses_celery = true;
  answer.sights = {{MomentKind::acknowledged}, {MomentKind::committed}};
  answer.rows = {run_of(FaultAction::twin, MomentKind::requested, Outcome::twice, {Harm::duplicate_charge}),
                 run_of(FaultAction::kill, MomentKind::settled, Outcome::lost,
                        {Harm::missing_effect, Harm::missing_mail}),
                 run_of(FaultAction::kill, MomentKind::committing, Outcome::lost, {Harm::missing_effect})};
  answer.rows.front().clues[Clue::no_key];
  const std::vector<Cause> causes = causes_of(answer);
  REQUIRE(causes.size() == 2);
  CHECK(causes[1].runs.size() == 2);  // the duplicate needs no crash
  CHECK(advice_for(answer).at(0).starts_with("Send an Idempotency-Key"));
  CHECK(advice_for(answer).at(1).starts_with("In Celery, set acks_late"));
}

TEST_CASE("each harm gets its advice, whatever the text of the finding is") {
  const std::vector<std::pair<Harm, std::string>> expected{
      {Harm::duplicate_charge, "Send an Idempotency-Key"},
      {Harm::duplicate_effect, "Insert the payment ID"},
      {Harm::missing_charge, "Respond with 2xx only"},
      {Harm::missing_effect, "Respond with 2xx only"},
      {Harm::missing_message, "Write the message to an outbox"},
      {Harm::reversed_charge, "Do not refund"},
      {Harm::never_accepted, "Treat a duplicate as a success"}};
  for (const auto& [harm, start] : expected) {
    TrialAnswer answer = passing_trial();
    TrialRow& row = answer.rows.back() =
        run_of(FaultAction::kill, MomentKind::charged, Outcome::lost, {harm});
    row.found = "payment 1 sent to /v1/never 4 times";
    row.clues = {{Clue::no_key, ""}, {Clue::second_copy, ""}, {Clue::rejected, ""}, {Clue::accepted, ""}};
    row.clues[Clue::fault_after_ack];
    row.lacks_only_messages = harm == Harm::missing_message;
    const std::vector<std::string> advice = advice_for(answer);
    INFO(start);
    REQUIRE(advice.size() == 1);
    CHECK(advice.front().starts_with(start));
  }
}

TEST_CASE("a harm without evidence gets the requests in place of advice") {
  for (const Harm harm :
       {Harm::duplicate_charge, Harm::duplicate_effect, Harm::never_accepted, Harm::no_recovery}) {
    TrialRow row = run_of(FaultAction::kill, MomentKind::charged, Outcome::lost, {harm});
    row.requests = {"Delivery 1: select 1"};
    const Cause cause = cause_of_failure(passing_trial(), row);
    CHECK((cause.fixes.empty() && cause.evidence == row.requests));
  }
}

TEST_CASE("a lost update gets no advice if the consumer already updates atomically") {
  TrialAnswer answer = passing_trial();
  TrialRow& row = answer.rows.back() =
      run_of(FaultAction::race, MomentKind::committing, Outcome::lost, {Harm::missing_effect});
  row.clues = {{Clue::changed_place, "wallets.balance"}, {Clue::shared_value, ""}};
  CHECK(advice_for(answer).at(0).starts_with("Change a shared value in one statement"));
  row.clues[Clue::atomic_update];
  CHECK(causes_of(answer).at(0).text == "No known cause fits this evidence.");
  CHECK(advice_for(answer).empty());
}

TEST_CASE("the advice on an unreadable message does not assume a missing catch") {
  TrialRow row =
      run_of(FaultAction::unreadable, MomentKind::delivered, Outcome::lost, {Harm::missing_charge});
  CHECK(cause_of_failure(passing_trial(), row).fixes.empty());
  row.clues[Clue::skipped];
  CHECK(cause_of_failure(passing_trial(), row)
            .fixes.at(0)
            .starts_with("Process each other message of the batch"));
}

TEST_CASE("a fault's name alone does not select a cause") {
  const auto cause = [](FaultAction action, Harm harm, std::map<Clue, std::string> clues) {
    const Outcome outcome = harm == Harm::duplicate_effect ? Outcome::twice : Outcome::lost;
    TrialRow row = run_of(action, MomentKind::requested, outcome, {harm});
    row.clues = std::move(clues);
    return cause_of_failure(passing_trial(), row).ids.at(0);
  };
  for (const FaultAction action : {FaultAction::next_day, FaultAction::second_event, FaultAction::republish})
    CHECK(cause(action, Harm::duplicate_effect, {{Clue::second_copy, ""}}) == "no_deduplication");
  for (const FaultAction action : {FaultAction::outage, FaultAction::busy, FaultAction::batch_fail}) {
    CHECK(cause(action, Harm::missing_charge, {{Clue::accepted, ""}}) == "error_swallowed");
    CHECK(cause(action, Harm::missing_charge, {}) == "unknown");
  }
  CHECK(cause(FaultAction::kill, Harm::missing_charge, {}) == "unknown");
  CHECK(cause(FaultAction::republish, Harm::duplicate_effect, {}) == "unknown");
  CHECK(cause(FaultAction::fail, Harm::missing_charge,
              {{Clue::retried_error, "delivery"}, {Clue::accepted, ""}}) == "retries_run_out");
}

TEST_CASE("a rejected redelivery is not blamed on the 409 that it met") {
  TrialRow row = run_of(FaultAction::kill, MomentKind::charged, Outcome::lost, {Harm::missing_effect});
  row.faults.push_back({FaultAction::busy, {MomentKind::requested, 1, 2}});
  row.clues[Clue::rejected_redelivery];
  CHECK(cause_of_failure(passing_trial(), row)
            .fixes.at(0)
            .starts_with("Requeue a message after a second error"));
}

}  // namespace ackboard::trial::verdict_test
