// Which repeats of a mail a consumer could have avoided.
#include "try/core/compare/mails.hpp"

#include "tests/support/catch.hpp"
#include "try/services/smtp/smtp_session.hpp"

namespace ackboard::trial::mails_test {

// A capital is a mail, "c" a call, "l" a lookup and "w" a write. A digit is a request to that HTTP service.
// The fault hits the step before "!".
void add_run(History& history, std::string_view steps, FaultAction action) {
  Run& run = history.runs.emplace_back();
  Job& job = run.jobs.emplace_back();
  job.run = history.runs.size() - 1;
  const auto add = [&](MomentKind kind) { run.moments.push_back({kind, 1, ++job.seen[kind]}); };
  for (const char step : steps) {
    if (step == '!') {
      run.faults.push_back({action, run.moments.back()});
    } else if (step <= '9') {
      add(MomentKind::http_requested);
      job.sights.push_back({MomentKind::http_requested, std::string("POST to ") + step});
    } else if (step >= 'a') {
      add(step == 'c' ? MomentKind::requested : step == 'l' ? MomentKind::looked_up : MomentKind::writing);
    } else {
      add(MomentKind::mailing);
      job.accepted_mails.push_back({static_cast<unsigned char>(step), run.moments.size()});
      add(MomentKind::mailed);
    }
  }
}

bool is_avoidable(std::string_view steps, FaultAction action = FaultAction::kill, bool is_parallel = false) {
  History history;
  add_run(history, "AB", action);
  if (is_parallel) std::swap(history.runs[0].moments[1], history.runs[0].moments[2]);
  add_run(history, steps, action);
  return repeats_mail_avoidably(history, history.runs.back().jobs.front());
}

TEST_CASE("a mail may be repeated only after a fault between it and the next call or mail") {
  for (const char* const steps : {"A!Awc", "Aw!Awc", "AwB!Bw", "Awc!EcEc", "lAc!lAc", "1A1!1A1"}) {
    INFO(steps);
    CHECK(!is_avoidable(steps));
  }
  for (const char* const steps : {"Ac!Acw", "Acw!Acw", "AB!ABw", "w!wAwAw", "1A2!1A2"}) {
    INFO(steps);
    CHECK(is_avoidable(steps));
  }
  CHECK(!is_avoidable("c!AwAw", FaultAction::twin));
  CHECK(!is_avoidable("Aw!AwAw", FaultAction::outage));
  CHECK(is_avoidable("Ac!AcAcw", FaultAction::outage));
}

TEST_CASE("a parallel mail may be repeated after a crash, but not after the error of another call") {
  CHECK(!is_avoidable("AB!ABww", FaultAction::kill, true));
  CHECK(!is_avoidable("ABw!wAw", FaultAction::fail, true));
  CHECK(is_avoidable("ABc!ABcw", FaultAction::fail, true));
}

TEST_CASE("a copy that arrives after the end of a lease may repeat a mail") {
  const auto is_avoidable_with = [](Millis lease, Millis arrival, MomentKind first_step) {
    History history;
    history.traits.further.sends_rivals = true;
    history.traits.longest_lease = lease;
    add_run(history, "wA", FaultAction::replica);
    add_run(history, "w!AA", FaultAction::replica);
    Run& run = history.runs.back();
    run.story = {{Millis(0), ""}, {Millis(0), "", StoryLine::Kind::fault}, {arrival, ""}};
    run.story.front().moment = run.story.back().moment = Moment{first_step};
    run.jobs.front().seen_of_copy = {{MomentKind::delivered, 1}, {MomentKind::mailing, 1}};
    return repeats_mail_avoidably(history, run.jobs.front());
  };
  CHECK(!is_avoidable_with(Millis(1'000), Millis(1'500), MomentKind::written));
  CHECK(is_avoidable_with(Millis(1'000), Millis(20), MomentKind::written));
  CHECK(is_avoidable_with(Millis(40), Millis(300), MomentKind::written));
  CHECK(is_avoidable_with(Millis(0), Millis(1'500), MomentKind::written));
  CHECK(is_avoidable_with(Millis(1'000), Millis(1'500), MomentKind::queried));
}

TEST_CASE("a mail is recognized by its recipients and its subject, without IDs") {
  const auto form = [](const std::string& to, const std::string& subject, const std::string& body) {
    return mail_form("RCPT TO:<" + to + "@example.test>\r\n\r\nSubject: " + subject + "\r\n\r\n" + body);
  };
  CHECK(form("user1", "Receipt 17", "Hello") == form("user2", "Receipt 18", "Subject: other"));
  CHECK(form("buyer", "Receipt", "") != form("seller", "Receipt", ""));
  CHECK(form("buyer", "Receipt", "") != form("buyer", "Welcome", ""));
}

}  // namespace ackboard::trial::mails_test
