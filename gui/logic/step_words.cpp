#include "gui/logic/step_words.hpp"

#include <algorithm>

#include "gui/logic/handler_edit.hpp"
#include "gui/logic/texts.hpp"
#include "io/text/quoted_text.hpp"
#include "sim/part_kind.hpp"

namespace ackboard {
namespace {

StepLine line_with(std::string does, std::string means, std::string tag = {}) {
  StepLine line;
  line.tag = tag.empty() ? does : std::move(tag);
  line.does = std::move(does);
  line.means = std::move(means);
  return line;
}

std::string member_text(const Node& step, std::string_view member) {
  const Node* found = step.find(member);
  return found != nullptr ? found->text : std::string();
}

// What names the payment, to a record or to somebody who is called.
std::string number_words(const std::string& key) {
  if (key == "business_id") return say("payment’s number");
  if (key == "message_id") return say("message’s number");
  if (key == "delivery_tag") return say("delivery’s number");
  if (key == "fresh") return say("new number each time");
  if (key == "per_call") return say("a number for this try");
  return say("no number");
}

StepLine effect_line(const Node& step) {
  const std::string name = member_text(step, "name"), what = with_words(name);
  if (name.empty() || name == "charge")
    return line_with(say("take $20"),
                     say("Take $20 from the customer’s account, which is in our own books."));
  if (step.find("only_if") != nullptr)
    return line_with(say("set if newer: {1}", {what}),
                     say("Set {1}, unless a newer version is there.", {what}));
  if (member_text(step, "does") == "set")
    return line_with(say("set: {1}", {what}),
                     say("Set it in our own books: {1}. A second time changes nothing.", {what}));
  return line_with(say("add: {1}", {what}), say("Add a row to our own books: {1}.", {what}));
}

StepLine call_line(const Node& step) {
  const std::string name = member_text(step, "name"), key = step_key(step);
  const std::string timeout = member_text(step, "timeout");
  const std::string what = name.empty() || name == "charge" ? say("charge the card") : with_words(name);
  std::string stated, means = say("Ask the other company: {1}.", {what});
  const auto state = [&](const std::string& words) { stated += (stated.empty() ? "" : " · ") + words; };
  if (key != "none") {
    state(number_words(key));
    means += " " + say("With it goes: {1}.", {number_words(key)});
  }
  if (!timeout.empty()) {
    state(say("waits {1}", {timeout}));
    means += " " + say("Wait {1} for the answer.", {timeout});
  }
  return line_with(stated.empty() ? what : what + " · " + stated, means, stated);
}

StepLine record_line(const Node& step, StepRole role) {
  const std::string key = step_key(step);
  const bool is_usual = key == "business_id", looks = role == StepRole::looks_up;
  const std::string number = is_usual ? say("number") : number_words(key);
  return line_with(looks ? say("look for the {1}", {number}) : say("write the {1} down", {number}),
                   looks ? say("Look for the {1}. If it is there, skip to “done”.", {number})
                         : say("Write the {1} down. If it is there, skip to “done”.", {number}));
}

StepLine line_of(const Node& step, const StepKind& kind) {
  switch (kind.role) {
    case StepRole::opens:
      return line_with(say("from here on: in pencil"),
                       say("What follows is in pencil: it can still be erased."), say("pencil from here"));
    case StepRole::closes:
      return line_with(say("ink it: now it counts"), say("What was in pencil is inked, all at once."));
    case StepRole::looks_up:
    case StepRole::records:
      return record_line(step, kind.role);
    case StepRole::applies:
      return effect_line(step);
    case StepRole::calls:
      return call_line(step);
    case StepRole::acknowledges:
      return line_with(say("tell the queue “done”"),
                       say("Tell the queue “done”. It then forgets the payment."), say("say “done”"));
    case StepRole::publishes:
      return line_with(say("put a note in the out tray"),
                       say("Put a note for others in the out tray. Somebody else takes it from there."),
                       say("out tray"));
    case StepRole::saves:
      return line_with(say("keep the answer"), say("Write the answer down beside the number."));
    case StepRole::custom:
      return line_with(with_words(kind.name), say(kind.meaning));
  }
  return {};
}

// Precondition: the document has a board.
bool can_call(const Node& document, std::string_view part) {
  const Node* links = document.find("links");
  return links != nullptr && std::any_of(links->items.begin(), links->items.end(), [&](const Node& link) {
           const Node* other = document.find("board")->find(member_text(link, "to"));
           const PartKind* kind = other != nullptr ? find_part_kind(member_text(*other, "kind")) : nullptr;
           return member_text(link, "from") == part && kind != nullptr && kind->can_be_called;
         });
}

}  // namespace

std::string with_words(std::string_view name) { return say(name_as_words(name)); }

StepLine step_line(const Node& step) {
  const StepKind* kind = find_step_kind(step_name(step));
  StepLine line = kind != nullptr ? line_of(step, *kind) : StepLine{};
  if (kind == nullptr) line.name = step_name(step);
  if (kind == nullptr) return line;
  line.name = kind->name;
  line.role = kind->role;
  if (const std::string required = member_text(step, "requires"); !required.empty())
    line.means += " " + say("It needs {1} first.", {with_words(required)});
  return line;
}

Node handler_in(const Node& document, std::string_view part) {
  const Node* board = document.find("board");
  const Node* found = board != nullptr ? board->find(part) : nullptr;
  const Node* handler = found != nullptr ? found->find("handler") : nullptr;
  return handler != nullptr ? as_it_runs(*handler, can_call(document, part)) : usual_handler();
}

std::vector<StepLine> lines_in(const Node& document, std::string_view part) {
  std::vector<StepLine> lines;
  for (const Node& step : handler_steps(handler_in(document, part))) lines.push_back(step_line(step));
  return lines;
}

}  // namespace ackboard
