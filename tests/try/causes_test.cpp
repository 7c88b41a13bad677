// The endpoints of tests/try/guests/causes.py: each failure shows its evidence, and gets the fix that fits.
#include <boost/algorithm/string/join.hpp>

#include "tests/try/shared_servers.hpp"
#include "try/core/guess/evidence_order.hpp"
#include "try/diagnosis/steps.hpp"
#include "try/kinds.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial::causes_test {

struct Case {
  std::string design, fault;
  Names says;
  std::string never_says;
};

void check_cause(const TestDatabase& postgres, const Case& each) {
  TrialOptions options;
  options.command = {python_with_pika(), guest_program("causes.py"), each.design};
  options.settings = {{"webhook", "/"}, {"payload", "{id}"}, {"database", postgres.url()}};
  options.jobs = 1;
  options.fault = each.fault + " of job 1";
  const TrialAnswer answer = run_trial(options);
  std::string text = verdict_line(answer);
  for (const Cause& cause : causes_of(answer))
    text.append(boost::join(cause.runs.front()->evidence, "\n"))
        .append(cause.text)
        .append(boost::join(cause.fixes, " "));
  INFO(each.design << ": " << answer.trouble << answer.output << text);
  for (const std::string& part : each.says) CHECK(text.find(part) != text.npos);
  CHECK(text.find(each.never_says) == text.npos);
}

Cause cause_of_lost_job(const std::string& library, const std::vector<Clue>& clues,
                        const TrialFault& fault = {FaultAction::kill, {MomentKind::committed}}) {
  TrialAnswer answer;
  answer.source = &Enqueue::kKind;
  answer.queue_library = library;
  TrialRow row;
  row.faults = {fault};
  if (fault.moment.kind == MomentKind::called) row.request = "BRPOP jobs 1";
  row.outcome = Outcome::lost;
  row.harms = {Harm::missing_effect};
  row.was_redelivered = true;
  for (const Clue clue : clues) row.clues[clue] = "";
  Cause cause = cause_of_failure(answer, row);
  cause.runs.clear();
  return cause;
}

TEST_CASE("a mail is not called unrecorded if a redelivery is recognized") {
  const auto cause_beside = [](Outcome of_redelivery) {
    TrialAnswer answer;
    answer.source = &Webhook::kKind;
    TrialRow& redelivery = answer.rows.emplace_back();
    redelivery.faults = {{FaultAction::cut, {MomentKind::acknowledged}}};
    redelivery.was_redelivered = true;
    redelivery.outcome = of_redelivery;
    TrialRow twin;
    twin.faults = {{FaultAction::twin, {MomentKind::mailing}}};
    twin.outcome = Outcome::twice;
    twin.harms = {Harm::duplicate_mail};
    twin.clues[Clue::second_copy] = "";
    twin.clues[Clue::copy_sends] = "";
    return cause_of_failure(answer, twin).ids.at(0);
  };
  CHECK(cause_beside(Outcome::holds) != "unrecorded_mail");
  CHECK(cause_beside(Outcome::twice) == "unrecorded_mail");
  CHECK(cause_beside(Outcome::holds) != "unrecorded_mail");
}

TEST_CASE("the story shows both charges, however many other damaged steps lie nearer to the fault") {
  TrialRow row;
  row.faults = {{FaultAction::kill, {MomentKind::committed}}};
  const auto add_attempt = [&](bool charges_first) {
    const StoryLine charge{.text = "charge", .moment = Moment{MomentKind::requested}, .has_damage = true};
    if (charges_first) row.story.push_back(charge);
    for (const char* const table : {"invoices", "orders", "receipts"})
      row.story.push_back(
          {.text = table, .moment = Moment{MomentKind::queried}, .request = table, .has_damage = true});
    if (!charges_first) row.story.push_back(charge);
  };
  add_attempt(true);
  row.story.push_back({.text = "kill", .kind = StoryLine::Kind::fault});
  add_attempt(false);
  CHECK(steps_of_run(row) == Names{"charge", "orders", "receipts", "kill", "invoices", "charge"});
}

TEST_CASE("a loss of the second payment has a story although it has no fault") {
  TrialRow row;
  row.outcome = Outcome::lost;
  row.broken_jobs = {2};
  row.story = {{.text = "first", .moment = Moment{MomentKind::delivered, 1}},
               {.text = "second", .moment = Moment{MomentKind::delivered, 2}},
               {.text = "read", .moment = Moment{MomentKind::queried, 2}, .has_damage = true}};
  CHECK(steps_of_run(row) == Names{"second", "read"});
}

TEST_CASE("the story of a concurrent duplicate shows what the second copy read") {
  TrialRow row;
  row.faults = {{FaultAction::twin, {MomentKind::committing}}};
  const auto add = [&](const std::string& text, MomentKind kind, bool has_damage = false) {
    row.story.push_back({.text = text,
                         .moment = Moment{kind},
                         .request = text,
                         .is_read = text.ends_with("read"),
                         .has_damage = has_damage});
  };
  const std::string copy = kSecondCopyPrefix;
  add("mark", MomentKind::queried);
  add("commit", MomentKind::committing);
  row.story.push_back({.text = "pause", .kind = StoryLine::Kind::fault});
  add(copy + "delivery", MomentKind::delivered);
  add(copy + "read", MomentKind::queried);
  add(copy + "stock", MomentKind::queried, true);
  add(copy + "mail", MomentKind::mailing, true);
  add("mail", MomentKind::mailing, true);
  CHECK(steps_of_run(row) == Names{"commit", "pause", copy + "read", copy + "stock", copy + "mail", "mail"});
}

TEST_CASE("a job that should have followed the commit is the cause, and no relay") {
  History history;
  Job& job = history.runs.emplace_back().jobs.emplace_back();
  Sight addition{MomentKind::called};
  addition.queue.stores_job = true;
  history.baseline.sights = {Sight{MomentKind::committed}, addition};
  CHECK_FALSE(omitted_job_addition(history, job).has_value());
  job.sights = {Sight{MomentKind::committed}};
  CHECK(omitted_job_addition(history, job).has_value());
  job.sights.push_back(addition);
  CHECK_FALSE(omitted_job_addition(history, job).has_value());
  CHECK(cause_of_lost_job("", {Clue::unadded_job, Clue::accepted, Clue::pending_row}).ids.at(0) ==
        "job_after_commit");
}

TEST_CASE("a job that RQ has popped gets RQ's remedy") {
  const Cause cause = cause_of_lost_job("RQ", {Clue::unlisted_job});
  CHECK(cause.ids.at(0) == "pop_window");
  CHECK(cause.fixes.at(0).find("one queue") != std::string::npos);
}

TEST_CASE("a late acknowledgment is not offered as the whole fix for a pop that gets no response") {
  const auto fix_of = [](FaultAction action) {
    const Cause cause = cause_of_lost_job("Celery", {Clue::unstored_job}, {action, {MomentKind::called}});
    CHECK(cause.ids.at(0) == "popped_job");
    return cause.fixes.at(0);
  };
  CHECK(fix_of(FaultAction::cut).contains("still loses the job"));
  CHECK_FALSE(fix_of(FaultAction::kill).contains("still loses the job"));
}

TEST_CASE("a cause cites the requests, and asks for nothing that they show", "[real][state]") {
  NEEDS(python_with_pika() + " -c 'import psycopg2'");
  const TestDatabase postgres;
  NEEDS_POSTGRES(postgres);
  const std::vector<Case> cases{
      {"changing_key",
       "kill after the charge",
       {"key changed", "Delivery 1: /v1/charges, amount 499, key {id}:", "Delivery 2: /v1/charges"},
       "Send an Idempotency-Key"},
      {"comments", "kill after the charge", {"/issues/comments is sent again"}, "charge"},
      {"marks_in_finally",
       "fail before the charge",
       {"after the error: insert into seen values ('{id}')", "still writes to seen"},
       "acknowledged"},
      {"credits_after_intent",
       "kill before the answer",
       {"The row in intents shows only that the payment has begun",
        "Keep the row in intents before the charge"},
       "added a row"},
      {"credits_other_amount",
       "kill after the commit",
       {"bonuses.amount: 999 instead of 499"},
       "record in seen"},
      {"parent_then_child",
       "kill after the commit",
       {"finds the record in subscriptions", "in one transaction"},
       "relay"},
      {"credits_outside",
       "kill after the commit",
       {"Delivery 2: insert into credits", "outside the payment's transaction"},
       "unique"}};
  for (const Case& each : cases) check_cause(postgres, each);
}

TEST_CASE("the row that a relay abandons is named", "[long][real][state]") {
  NEEDS(python_with_pika() + " -c 'import psycopg2'");
  const TestDatabase postgres;
  NEEDS_POSTGRES(postgres);
  check_cause(postgres, {"abandons_row",
                         "kill before the charge",
                         {"Left in outbox: id={id}, status=sending", "never sent"},
                         "2xx"});
}

}  // namespace ackboard::trial::causes_test
