// Every option of every step changes a run, or else gets a note or an error.
#include <nlohmann/json.hpp>
#include <string>

#include "io/values/value_parts.hpp"
#include "sim/step_kind.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::step_options_test {
namespace {

using Json = nlohmann::ordered_json;

// Copies of a job overlap, fail and overtake each other here, and a second subscriber shares the database.
constexpr const char* kBusyBoard = R"({"version": 1, "name": "busy",
  "board": {
    "users": {"kind": "users", "jobs": 20, "entities": 2, "arrivals": "every 100 ms"},
    "queue": {"kind": "broker"}, "next": {"kind": "broker"}, "db": {"kind": "database"},
    "bank": {"kind": "payment_provider"}, "last": {"kind": "worker"},
    "w": {"kind": "worker", "workers": 20, "timeout": "2 s", "requeue_after": "300 ms"},
    "other": {"kind": "worker", "handling_time": "1 s", "workers": 20, "handler": [
      {"step": "record", "subscriber": false}, {"step": "effect", "name": "order", "does": "set"}, "ack"]}},
  "links": [
    {"from": "users", "to": "queue", "protocol": "amqp"},
    {"from": "queue", "to": "w", "protocol": "amqp", "queue": "a"},
    {"from": "queue", "to": "other", "protocol": "amqp", "queue": "b"},
    {"from": "w", "to": "db", "protocol": "sql"}, {"from": "other", "to": "db", "protocol": "sql"},
    {"from": "w", "to": "bank", "protocol": "http1"}, {"from": "w", "to": "next", "protocol": "amqp"},
    {"from": "next", "to": "last", "protocol": "amqp"}],
  "faults": [
    {"kind": "repeat", "job": 1, "after": "20 ms"}, {"kind": "repeat", "job": 2, "after": "5 s"},
    {"kind": "repeat", "job": 3, "new_amount": true}, {"kind": "fail", "part": "bank", "job": 4},
    {"kind": "fail", "part": "w", "step": "effect", "job": 5},
    {"kind": "lose", "what": "answer", "link": "w->bank", "job": 6}],
  "goals": {"duplicates": "none"}})";

// Each option has a value other than its default, and the options that it depends on.
constexpr const char* kChanges = R"({
  "name": {"name": "charge"}, "takes": {"takes": "77 ms"}, "does": {"does": "set"}, "to": {"to": "last"},
  "key": {"key": "message_id"}, "subscriber": {"subscriber": false}, "requests": {"requests": 1},
  "timeout": {"timeout": "50 ms"}, "on_error": {"on_error": "ack"},
  "on_409": {"on_409": "ack", "key": "business_id"}, "on_422": {"on_422": "ack", "key": "business_id"},
  "only_if": {"only_if": "newer", "does": "set"}, "requires": {"requires": "order"},
  "if_missing": {"if_missing": "ack", "requires": "order"}, "if": {"if": "order"}, "unless": {"unless": "redelivered"}, "undoes": {"undoes": "order"}, "lock": {"lock": true},
  "topic": {"topic": "taken"}, "delay": {"delay": "50 ms"}, "ttl": {"ttl": "5 ms"}, "from": {"from": "new"}, "becomes": {"becomes": "new", "from": "new"},
  "on_busy": {"on_busy": "wait"}, "release": {"release": "on_failure"},
  "until_timeout": {"until_timeout": true, "on_busy": "wait"}})";

// The first handler that contains a step is the one that tests it.
constexpr const char* kHandlers = R"([
  ["effect", "call", "publish", "ack"],
  ["begin", "record", "effect", "call", "save_result", "commit", "publish", "ack"],
  ["effect", "check", "call", "record", "publish", "ack"],
  ["begin", "read", "effect", {"step": "effect", "name": "fee"}, "call", "commit", "publish", "ack"],
  ["begin", "store_offset", "effect", "call", "commit", "publish", "ack"],
  ["fetch", {"step": "effect", "does": "set"}, "call", "publish", "ack"],
  ["status", "effect", "call", "publish", "ack"],
  ["claim", "effect", "call", "complete", "publish", "ack"]])";

Json handler_with(const Json& step) {
  for (Json handler : Json::parse(kHandlers)) {
    for (Json& each : handler) {
      if (each != step.at("step")) continue;
      each = step;
      if (step.at("step") == "status") each.emplace("becomes", "paid");
      return handler;
    }
  }
  FAIL("Add the step to kHandlers.");
  return {};
}

Answer run_with(const Json& step, bool auto_ack = false) {
  Json scenario = Json::parse(kBusyBoard);
  scenario["board"]["w"]["handler"] = handler_with(step);
  scenario["board"]["w"]["auto_ack"] = auto_ack;
  if (step.contains("topic")) {  // only "taken" reaches a handler, to which `other` always publishes
    scenario["board"]["last"]["handlers"]["taken"] = {"effect", "ack"};
    scenario["board"]["other"]["handler"][2] = {{"step", "publish"}, {"topic", "taken"}};
    scenario["board"]["other"]["handler"].push_back("ack");
    scenario["links"].push_back({{"from", "other"}, {"to", "next"}, {"protocol", "amqp"}});
  }
  if (step.at("step") == "read") scenario["board"]["users"]["amount"] = 1;
  if (step.at("step") == "store_offset") scenario["board"]["queue"]["redelivery"] = "offset";
  if (step.at("step") == "read" || step.at("step") == "store_offset") scenario["until"] = "1 min";
  return ackboard_says({"run", "-", "--format", "json"}, scenario.dump());
}

Json fingerprint_in(const Answer& answer) {
  return Json::parse(answer.out).at("files").at(0).at("variants").at(0).at("fingerprint");
}

}  // namespace

TEST_CASE("every option of every step has an effect, or gets a note or an error", "[large]") {
  const Json changes = Json::parse(kChanges);
  for (const StepKind* kind : written_step_kinds()) {
    for (const ParamSpec& spec : step_params(*kind)) {
      const std::string option(spec.name);
      INFO(kind->name << ": " << option);
      Json step = changes.at(option);
      step["step"] = kind->name;
      if (kind->name == "call" && option == "name") step[option] = "effect";  // merges the two effects
      if (kind->name == "read" && option == "name") step[option] = "fee";
      const Answer with = run_with(step);
      step.erase(option);
      if (option == "topic") step[option] = "other";  // a broker with topics takes no message without one
      const Answer without = run_with(step);
      INFO(with.error << without.error);
      REQUIRE(without.status != 2);
      if (with.status == 2) {
        CHECK((option == "to" || (option == "key" && kind->name == "complete")));
      } else if (!says(with.error, "ignores \"" + option + '"')) {
        CHECK(fingerprint_in(with) != fingerprint_in(without));
      }
    }
  }
}

TEST_CASE("an option that another setting disables gets a note") {
  CHECK(says(run_with({{"step", "call"}, {"on_422", "ack"}}).error, "on a `call` without"));
  CHECK(says(run_with({{"step", "ack"}, {"takes", "1 s"}}, true).error, "`auto_ack` replaces that step"));
}

}  // namespace ackboard::testing::step_options_test
