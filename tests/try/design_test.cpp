// Boards beside trials: the same faults on both, and what a consumer does as steps of a handler.
#include "try/model/design.hpp"

#include "io/scenario/scenario.hpp"
#include "tests/support/catch.hpp"
#include "tests/try/faults_at.hpp"
#include "try/core/guess/evidence.hpp"
#include "try/kinds.hpp"
#include "try/model/handler_place.hpp"

using namespace ackboard::trial;

namespace {

using Outcomes = std::vector<std::optional<Outcome>>;

// What a trial of one payment would have seen.
TrialAnswer answer_with(const std::vector<Sight>& sights) {
  TrialAnswer answer;
  answer.source = &RabbitMq::kKind;
  answer.sights = sights;
  answer.counts_charges = true;
  std::vector<Moment> moments;
  for (const Sight& sight : sights) moments.push_back({sight.kind, 1, 1});
  for (const TrialFault& fault : faults_at(moments)) {
    TrialRow row;
    row.faults = {fault};
    row.name = fault_name({fault}, RabbitMq::kKind);
    answer.rows.push_back(row);
  }
  return answer;
}

std::vector<Sight> charge_and_acknowledge(const std::string& key) {
  return {{MomentKind::delivered},
          {MomentKind::requested, "/v1/charges", key},
          {MomentKind::charged},
          {MomentKind::acknowledged}};
}

Json board_with(const std::string& steps) {
  return Json::parse(R"({
    "board": {"shop": {"kind": "users", "jobs": 9}, "queue": {"kind": "broker"},
              "worker": {"kind": "worker", "handler": )" +
                     steps + R"(}, "bank": {"kind": "payment_provider"}, "books": {"kind": "database"}},
    "links": [{"from": "shop", "to": "queue", "protocol": "amqp"}, {"from": "queue", "to": "worker", "protocol": "amqp"},
              {"from": "worker", "to": "bank", "protocol": "http1"}, {"from": "worker", "to": "books", "protocol": "sql"}]})");
}

void take_outcomes(TrialAnswer& answer, const Outcomes& outcomes) {
  for (std::size_t row = 0; row < outcomes.size(); ++row) answer.rows[row].outcome = outcomes[row].value();
}

}  // namespace

TEST_CASE("a simulated worker takes each fault of a trial as a real one did") {
  // Measured on examples/worker_naive.py with RabbitMQ 3.10.8; the names are those of the rows.
  const TrialAnswer answer = answer_with(charge_and_acknowledge(""));
  REQUIRE(answer.rows.size() == 11);
  const auto holds = Outcome::holds, twice = Outcome::twice;
  CHECK(simulate_faults({board_with(R"([{"step": "call", "requests": 1}, "ack"])"), "worker"}, answer) ==
        Outcomes{holds, holds, holds, holds, holds, twice, twice, twice, twice, twice, twice});
  CHECK(simulate_faults({board_with(R"([{"step": "call", "key": "business_id"}, "ack"])"), "worker"},
                        answer) == Outcomes(11, holds));
}

TEST_CASE("a moment that a board has not is not compared") {
  const TrialAnswer answer =
      answer_with({{MomentKind::delivered}, {MomentKind::published}, {MomentKind::acknowledged}});
  const Outcomes outcomes = simulate_faults({board_with(R"(["call", "ack"])"), "worker"}, answer);
  CHECK(outcomes.front().has_value());
  CHECK_FALSE(outcomes.at(2).has_value());
}

TEST_CASE("what a consumer does is told by what was seen and by how it took the faults") {
  const auto seen_as = [](const std::string& steps, const std::string& key) {
    TrialAnswer answer = answer_with(charge_and_acknowledge(key));
    take_outcomes(answer, simulate_faults({board_with(steps), "worker"}, answer));
    return design_of(answer).value();
  };
  CHECK(design_text(seen_as(R"([{"step": "call", "requests": 1}, "ack"])", "")) == "call, ack");
  CHECK(design_text(seen_as(R"([{"step": "call", "key": "business_id"}, "ack"])", "charge-{id}")) ==
        "call with key business_id, ack");
  // A record that was not observed is not invented, although it would explain the results.
  const Design careful = seen_as(R"(["check", {"step": "call", "requests": 1}, "record", "ack"])", "");
  CHECK(careful.agrees < careful.compared);
  CHECK(design_text(careful) == "call, ack");
}

TEST_CASE("a key that changes with a redelivery is no business ID, even if no fault does harm") {
  TrialAnswer answer = answer_with(charge_and_acknowledge("random"));
  answer.changes_keys = true;
  CHECK_FALSE(design_of(answer).has_value());
}

TEST_CASE("a key that changes with the event is the message's ID, although it contains the payment's") {
  TrialAnswer answer = answer_with(charge_and_acknowledge("evt_{id}"));
  answer.rows.back().clues[Clue::changed_key] = "event";
  CHECK(design_text(design_of(answer).value()) == "call with key message_id, ack");
}

TEST_CASE("a key that names no payment is not guessed unless a kill has shown whether it changes") {
  TrialAnswer answer = answer_with(charge_and_acknowledge("8f14e45f"));
  CHECK(design_text(design_of(answer).value()) == "call with key business_id, ack");
  std::erase_if(answer.rows, [](const TrialRow& row) { return row.name.starts_with("kill"); });
  CHECK_FALSE(design_of(answer).has_value());
}

TEST_CASE("a consumer that only sets a status or sends a mail has no handler") {
  TrialAnswer answer =
      answer_with({{MomentKind::delivered}, {MomentKind::written}, {MomentKind::acknowledged}});
  answer.counts_charges = false;
  CHECK_FALSE(design_of(answer).has_value());
  answer.counts_rows = true;
  CHECK(design_of(answer).has_value());
  answer.compares_states = true;
  CHECK_FALSE(design_of(answer).has_value());
}

TEST_CASE("an effect without an observed commit has no handler") {
  TrialAnswer answer = answer_with({{MomentKind::delivered}, {MomentKind::acknowledged}});
  answer.counts_rows = true;
  CHECK_FALSE(design_of(answer).has_value());
}

TEST_CASE("a consumer that many copies at once break is no board that looks safe") {
  TrialAnswer answer = answer_with(
      {{MomentKind::delivered}, {MomentKind::written}, {MomentKind::acknowledged}, {MomentKind::settled}});
  answer.counts_charges = false;
  answer.counts_rows = true;
  CHECK(design_text(design_of(answer).value()) == "begin, record, effect, commit, ack");
  answer.crowd = TrialRow{
      .faults = {}, .name = {}, .outcome = Outcome::twice, .found = {}, .broken_jobs = {}, .story = {}};
  CHECK(design_text(design_of(answer).value()) == "check, effect, record, ack");
}

TEST_CASE("a board that cannot show what broke its consumer says so") {
  TrialAnswer answer = answer_with(
      {{MomentKind::delivered}, {MomentKind::written}, {MomentKind::acknowledged}, {MomentKind::settled}});
  answer.counts_charges = false;
  answer.counts_rows = true;
  CHECK(design_of(answer).value().unshown.empty());
  answer.pairs.emplace_back().name = "twin, then kill";
  answer.pairs.back().outcome = Outcome::lost;
  const std::string summary = scenario_of(design_of(answer).value(), answer, {}).at("summary");
  CHECK(summary.ends_with("This board does not reproduce the consumer's failure: twin, then kill."));
}

TEST_CASE("a consumer that one fault breaks is no board that looks safe") {
  // It looks and then writes, in one transaction and without a unique column: only a second copy breaks it.
  TrialAnswer answer = answer_with({{MomentKind::delivered},
                                    {MomentKind::committing},
                                    {MomentKind::committed},
                                    {MomentKind::acknowledged},
                                    {MomentKind::settled}});
  answer.counts_charges = false;
  answer.counts_rows = answer.sees_commits = true;
  CHECK(design_text(design_of(answer).value()) == "begin, record, effect, commit, ack");
  for (TrialRow& row : answer.rows) {
    if (row.name == "twin before the commit of job 1") row.outcome = Outcome::twice;
  }
  CHECK(design_text(design_of(answer).value()) == "check, effect, record, ack");
}

TEST_CASE("a consumer that swallows errors is a board that does, with no step that it has not") {
  TrialAnswer answer = answer_with(charge_and_acknowledge("{id}"));
  for (TrialRow& row : answer.rows) {
    if (row.name == "cut before the charge of job 1" || row.name == "fail before the charge of job 1")
      row.outcome = Outcome::lost;
  }
  const Design design = design_of(answer).value();
  CHECK(design_text(design) == "call with key business_id, ack; failed messages are not redelivered");
  CHECK(design.agrees == 11);
  CHECK(with_design(R"({"board": {"w": {}}})", "w", design).value().find(R"("on_failure": "ack")") !=
        std::string::npos);
}

TEST_CASE("another handler is put into a scenario's text, and all else stays as it was") {
  const Design design{.steps = Json::parse(R"(["call", {"step": "effect", "name": "row"}, "ack"])")};
  const Design only_ack{.steps = Json::parse(R"(["ack"])")};
  CHECK(with_design("{\"board\": {  // \"ä\"\n  \"w\": {\"kind\": \"worker\", \"handler\": [\"]\", /* ] */ "
                    "\"ack\"], \"x\": 1}}}",
                    "w", design) ==
        "{\"board\": {  // \"ä\"\n  \"w\": {\"kind\": \"worker\", \"handler\": [\"call\", {\"step\": "
        "\"effect\", \"name\": \"row\"}, "
        "\"ack\"], \"x\": 1}}}");
  CHECK(with_design(R"({"board": {"w": {"handler": "id_check"}}})", "w", only_ack) ==
        R"({"board": {"w": {"handler": ["ack"]}}})");
  CHECK(with_design(R"({"board": {"w": {"kind": "worker"}}})", "w", only_ack) ==
        R"({"board": {"w": {"handler": ["ack"], "kind": "worker"}}})");
  CHECK_FALSE(with_design(R"({"board": {}})", "w", design).has_value());

  const Design automatic{.steps = Json::parse(R"(["call"])"), .auto_ack = true};
  CHECK(with_design(R"({"board": {"w": {"handler": ["ack"]}}})", "w", automatic) ==
        R"({"board": {"w": {"auto_ack": true, "handler": ["call"]}}})");
  CHECK(with_design(R"({"board": {"w": {"auto_ack": true, "handler": ["call"]}}})", "w", only_ack) ==
        R"({"board": {"w": {"auto_ack": false, "handler": ["ack"]}}})");
}
