// The switches and the presets' calls, on chosen handlers, and on the bundled boards with random changes.
#include "io/switches/switches.hpp"

#include <algorithm>
#include <filesystem>
#include <set>

#include "io/document/node_edit.hpp"
#include "io/document/patch.hpp"
#include "io/edit/text_edit.hpp"
#include "io/scenario/board_reader.hpp"
#include "io/scenario/preset_calls.hpp"
#include "io/scenario/scenario.hpp"
#include "io/values/value_parts.hpp"
#include "sim/parts/consumer.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/dice.hpp"
#include "tests/support/source_files.hpp"

namespace ackboard::testing::switches_test {
namespace {

// The worker is linked to one part of each of these kinds, which is named after its kind.
Node shop(const std::string& handler,
          const std::vector<std::string>& kinds = {"database", "payment_provider"}) {
  Node document = value_from_text(R"({"board": {"worker": {"kind": "worker", "handler": )" + handler +
                                  R"(}}, "links": []})");
  for (const std::string& kind : kinds) {
    set_member(object_at(object_at(document, "board"), kind), "kind", string_node(kind));
    document.find("links")->items.push_back(value_from_text(R"({"from": "worker", "to": ")" + kind + "\"}"));
  }
  return document;
}

Node with(Node document, const char* path, const char* value) {
  REQUIRE(set_text(document, path, value));
  return document;
}

std::string steps_of(const Node& document) {
  const Handler handler = running_handler(document, "worker").value_or(Handler{});
  std::string text;
  for (const HandlerStep& step : handler.steps)
    text.append(text.empty() ? "" : " ")
        .append(step.kind->name)
        .append(step.to.empty() ? "" : ">")
        .append(step.to);
  return text;
}

TEST_CASE("a preset calls the provider or service that no other step explains", "[switches]") {
  CHECK(steps_of(shop(R"("id_check")")) == "begin record call commit ack");
  CHECK(steps_of(shop(R"("id_check")", {"database"})) == "begin record effect commit ack");
  CHECK(steps_of(shop(R"("ack_first")", {"service"})) == "ack call");
  CHECK(steps_of(shop(R"("ack_first")", {"service", "payment_provider"})) == "ack call>payment_provider");
  CHECK(steps_of(shop(R"(["effect", "ack"])")) == "effect ack");
  const std::string compensating = R"("ack_first", "on_giving_up": ["call"])";
  CHECK(steps_of(shop(compensating)) == "ack call");
  CHECK(steps_of(shop(compensating, {"service"})) == "ack effect");
  CHECK(steps_of(with(shop(compensating), "links.0", R"({"from": "other", "to": "payment_provider"})")) ==
        "ack effect");
  const Node two =
      with(shop(R"("ack_first")", {"service", "payment_provider"}), "board.service.kind", "payment_provider");
  CHECK(steps_of(two) == "ack effect");
  CHECK(doubts_about_presets(two).size() == 1);
}

TEST_CASE("the ID check goes around the work, and leaves a transaction that the work needs", "[switches]") {
  const auto after = [](const Node& document, bool on) {
    return steps_of(switched(document, Switch::id_check, on));
  };
  CHECK(after(shop(R"(["effect", "ack"])"), true) == "begin record effect commit ack");
  CHECK(after(shop(R"("ack_first")"), true) == "ack begin record call commit");
  CHECK(after(shop(R"(["call", "ack", "effect"])"), true) == "begin record call ack effect commit");
  CHECK(after(shop(R"(["effect", "ack"])", {"cache"}), true) == "check>cache effect record>cache ack");
  CHECK(after(shop(R"("check_then_act")"), true) == "check call record ack");
  CHECK(after(shop(R"(["call", "begin", "effect", "commit", "ack", "call"])"), true) ==
        "begin record call effect commit ack call");
  CHECK(after(shop(R"("provider_key")"), false) == "call ack");
  CHECK(after(shop(R"("outbox")", {"database"}), false) == "begin effect publish commit ack");
}

TEST_CASE("a check is atomic only if a unique key commits with the writes", "[switches]") {
  const auto state = [](const Node& document) { return switch_state(document, Switch::id_check); };
  CHECK(state(shop(R"("id_check")")) == SwitchState::on);
  CHECK(state(shop(R"(["check", "effect", "ack"])")) == SwitchState::off);
  CHECK(state(shop(R"("powertools")")) == SwitchState::not_atomic);
  CHECK(state(with(shop(R"("id_check")"), "board.database.unique_record", "false")) ==
        SwitchState::not_atomic);
  for (const char* handler :
       {R"("check_then_act")", R"("record_first")", R"(["begin", "record", "commit", "call"])",
        R"(["effect", "begin", "record", "commit"])",
        R"(["begin", {"step": "record", "to": "cache"}, "effect", "commit"])"}) {
    CAPTURE(handler);
    CHECK(state(shop(handler, {"database", "cache", "service"})) == SwitchState::not_atomic);
  }
}

TEST_CASE("a second press restores the handler and its faults, and keeps other edits", "[switches]") {
  const Node start = with(shop(R"("record_first")"), "faults",
                          R"([{"kind": "crash", "part": "worker", "after": "record"}])");
  SwitchPanel panel;
  const Node off = panel.press(start, Switch::id_check);
  CHECK(text_at(node_at(off, "faults").items[0], "before") == "call");
  CHECK(is_same_value(panel.press(with(off, "board.worker.prefetch", "7"), Switch::id_check),
                      with(start, "board.worker.prefetch", "7")));
  CHECK(steps_of(panel.press(with(off, "board.worker.handler", "ack_first"), Switch::id_check)) ==
        "ack begin record call commit");
}

std::vector<Node> bundled_boards() {
  std::set<std::string> files;
  for (const char* folder : {"scenarios", "levels/data"}) {
    for (const auto& entry : std::filesystem::recursive_directory_iterator(source_path(folder))) {
      if (entry.path().extension() == ".json") files.insert(entry.path().string());
    }
  }
  std::vector<Node> boards;
  for (const std::string& file : files) {
    const Scenario scenario = read_scenario(file_text(file), {}).value_or(Scenario{});
    for (const Variant& variant : scenario.variants) boards.push_back(variant.document);
  }
  return boards;
}

Node with_random_handlers(const Node& document, Dice& dice) {
  Node changed = document;
  for (Member& part : members_at(changed, "board")) {
    if (part.value.find("handler") == nullptr) continue;
    std::vector<HandlerStep> steps = running_handler(document, part.name).value_or(Handler{}).steps;
    if (steps.empty()) continue;
    if (dice.one_in(2))
      steps.push_back({find_step_kind(dice.one_of({"check", "record", "effect", "call"})), std::nullopt});
    HandlerStep& step = steps[dice.below(steps.size())];
    if (has_key(step.kind->role))
      step.key = dice.one_of({KeyOf::message_id, KeyOf::fresh, KeyOf::business_id});
    if (dice.one_in(4)) step.takes = fixed_delay(3ms);
    std::swap(step, steps[dice.below(steps.size())]);
    set_member(part.value, "handler",
               dice.one_in(4) ? string_node(handler_presets()[dice.below(handler_presets().size())].name)
                              : value_from_text(handler_text({{}, steps})));
  }
  return changed;
}

// The steps that the engine runs, without the check and the keys. Empty if the board is invalid.
std::string work_of(const Node& document) {
  static const std::set<std::string_view> kOfCheck{"begin",       "commit", "check",   "record",
                                                   "save_result", "claim",  "complete"};
  std::vector<Problem> problems;
  const Board board = read_board(Spot{document, {}, problems}).value_or(Board{});
  std::string work;
  for (const Part& part : board.parts) {
    if (part.role != Role::consumer) continue;
    for (HandlerStep step : std::any_cast<const ConsumerParams&>(part.params).handler.steps) {
      const bool is_lock =
          step.kind->name == "claim" && handler_step_text(step).find("entity") != std::string::npos;
      step.key.reset();
      if (is_lock || !kOfCheck.contains(step.kind->name)) work += part.name + handler_step_text(step);
    }
  }
  return work;
}

void check_presses(const Node& start, const std::string& work, Dice& dice) {
  INFO(document_text(start));
  SwitchPanel panel;
  Node now = start;
  std::vector<Switch> presses{Switch::id_check, Switch::id_check, Switch::call_key, Switch::call_key};
  while (!presses.empty()) {
    std::swap(presses[dice.below(presses.size())], presses.back());
    const Switch which = presses.back();
    presses.pop_back();
    const SwitchState before = switch_state(now, which);
    SwitchPanel twice = panel;
    REQUIRE(document_text(twice.press(twice.press(now, which), which)) == document_text(now));
    now = panel.press(now, which);
    REQUIRE(work_of(now) == work);
    REQUIRE((before == SwitchState::absent ? !why_no_switch(now, which).empty()
                                           : is_on(switch_state(now, which)) != is_on(before)));
  }
  REQUIRE(document_text(now) == document_text(start));
}

TEST_CASE("two presses change nothing, and no press changes a call, a write or the acknowledgment",
          "[switches][slow]") {
  const std::vector<Node> boards = bundled_boards();
  Dice dice(1);
  std::size_t checked = 0;
  for (std::size_t at = 0; at < boards.size(); at += kOneIn) {
    for (int round = 0; round < 6; ++round) {
      const Node board = round == 0 ? boards[at] : with_random_handlers(boards[at], dice);
      const std::string work = work_of(board);
      if (work.empty()) continue;
      check_presses(board, work, dice);
      ++checked;
    }
  }
  CHECK(checked > 1000 / kOneIn);
}

}  // namespace
}  // namespace ackboard::testing::switches_test
