// The switches and the edits of a worker with `handlers`.
#include <string>

#include "io/document/node_edit.hpp"
#include "io/document/patch.hpp"
#include "io/edit/stated_handlers.hpp"
#include "io/edit/text_edit.hpp"
#include "io/scenario/scenario.hpp"
#include "io/switches/switched_variants.hpp"
#include "io/switches/switches.hpp"
#include "sim/step_kind.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/source_files.hpp"

namespace ackboard::testing::service_switches_test {
namespace {

Node service(const std::string& handlers, const std::string& faults = "[]") {
  return value_from_text(R"({"board": {"worker": {"kind": "worker", "handlers": )" + handlers + R"(},
      "db": {"kind": "database"}, "bank": {"kind": "payment_provider"}},
      "links": [{"from": "worker", "to": ["db", "bank"]}], "faults": )" +
                         faults + "}");
}

std::string steps_of(const Node& document, const std::string& name, const std::string& worker = "worker") {
  std::string text;
  for (const HandlerStep& step : running_steps(document, {worker, name}))
    text.append(text.empty() ? "" : " ").append(step.kind->name).append(step.key ? "+key" : "");
  return text;
}

}  // namespace

TEST_CASE("the ID check covers each handler that has an effect, a status or a call", "[switches]") {
  const Node off = service(R"({"a.b": ["effect", "ack"], "pay": {"topic": "due", "handler": ["call", "ack"]},
      "mark": [{"step": "status", "becomes": "paid"}, "ack"], "pass": [{"step": "publish", "topic": "due"}, "ack"]})");
  const Node on = switched(off, Switch::id_check, true);
  CHECK(steps_of(on, "a.b") == "begin record effect commit ack");
  CHECK(steps_of(on, "pay") == "begin record call commit ack");
  CHECK(steps_of(on, "mark") == "begin record status commit ack");
  CHECK(steps_of(on, "pass") == "publish ack");
  CHECK(switch_state(on, Switch::id_check) == SwitchState::on);
  const Node back = switched(on, Switch::id_check, false);
  for (const char* name : {"a.b", "pay", "mark", "pass"}) CHECK(steps_of(back, name) == steps_of(off, name));

  SwitchPanel panel;
  CHECK(is_same_value(panel.press(panel.press(off, Switch::id_check), Switch::id_check), off));
  const Node forwarder = service(R"({"a": ["publish", "ack"], "b": ["publish", "ack"]})");
  CHECK(switch_state(forwarder, Switch::id_check) == SwitchState::absent);
  CHECK(why_no_switch(forwarder, Switch::id_check).size() == 1);
}

TEST_CASE("a preset keeps its call when another handler becomes a list", "[switches]") {
  const Node presets = service(R"({"a": "ack_first", "b": "id_check"})");
  REQUIRE(steps_of(presets, "b") == "begin record call commit ack");
  CHECK(switch_state(presets, Switch::id_check) == SwitchState::partial);
  const Node checked = switched(presets, Switch::id_check, true);
  CHECK(steps_of(checked, "a") == "ack begin record call commit");
  CHECK(steps_of(checked, "b") == "begin record call commit ack");
  const Node keyed = switched(presets, Switch::call_key, true);
  CHECK(steps_of(keyed, "a") == "ack call+key");
  CHECK(steps_of(keyed, "b") == "begin record call+key commit ack");
}

TEST_CASE("a fault at a removed step moves on within its own handler", "[switches]") {
  const Node document = service(
      R"({"a": ["begin", "record", "call", "commit", "ack"], "b": ["begin", "record", "effect", "commit", "ack"]})",
      R"([{"kind": "crash", "part": "worker", "handler": "b", "after": "record"}])");
  CHECK(text_at(node_at(switched(document, Switch::id_check, false), "faults").items[0], "before") ==
        "effect");
}

TEST_CASE("both switches give valid boards of the published services", "[switches]") {
  for (const std::string name : {"credit-saga", "shop", "retry-topics", "shipping-join", "notifications"}) {
    INFO(name);
    const Variant broken = read_scenario(file_text(source_path("tests/data/services/" + name + ".json")), {})
                               .value()
                               .variants.front();
    const SwitchedVariants all = switched_variants(broken, true, {{SwitchChoice::both, SwitchChoice::both}});
    CHECK(all.problems.empty());
    CHECK(all.variants.size() == (name == "credit-saga" ? 2 : 4));
    CHECK(is_on(switch_state(all.variants.back().document, Switch::id_check)));
  }
}

TEST_CASE("a list that gains on_giving_up becomes an object, and keeps its lines and comments") {
  const std::string text = R"({"board": {"worker": {"handlers": {
  "a.b": ["call",  // the charge
    "ack"],
  "c": "id_check"}}}})";
  const Node before = parse_document(text).root.value();
  Node after = before;
  write_steps(after, {"worker", "a.b", true}, value_from_text(R"(["publish"])"));
  CHECK(edited_text(text, before, after) == R"({"board": {"worker": {"handlers": {
  "a.b": {"handler": ["call",  // the charge
    "ack"],
          "on_giving_up": ["publish"]},
  "c": "id_check"}}}})");
}

}  // namespace ackboard::testing::service_switches_test
