#include "gui/logic/handler_edit.hpp"

#include <algorithm>
#include <utility>

#include "io/document/patch.hpp"
#include "io/text/quoted_text.hpp"
#include "io/values/value_parts.hpp"
#include "sim/handler.hpp"
#include "sim/step_kind.hpp"

namespace ackboard {
namespace {

constexpr std::string_view kStepMember = "step";
constexpr std::string_view kKeyMember = "key";

// Of a step that states none; empty: it knows no key.
std::string_view usual_key(const Node& step) {
  const StepKind* kind = find_step_kind(step_name(step));
  if (kind == nullptr) return {};
  if (kind->role == StepRole::calls) return "none";
  return has_key(kind->role) && kind->follows.empty() ? "business_id" : "";
}

// Sets one member of a step; an empty text removes it. A step that states only its name is written as that.
Node with_member(const Node& step, std::string_view name, std::string_view text) {
  Node with = empty_node(Node::Kind::object);
  with.members.push_back({std::string(kStepMember), {}, string_node(step_name(step))});
  for (const Member& member : step.members) {
    if (member.name != kStepMember && member.name != name) with.members.push_back(member);
  }
  if (!text.empty()) with.members.push_back({std::string(name), {}, value_from_text(text)});
  return with.members.size() == 1 ? string_node(step_name(step)) : with;
}

// As they would be written one by one.
std::vector<Node> steps_of(const HandlerPreset& preset) {
  std::vector<Node> steps;
  const Handler handler = handler_preset(preset.name).value_or(Handler{});
  for (const HandlerStep& step : handler.steps) steps.push_back(value_from_text(handler_step_text(step)));
  return steps;
}

// A value such as "ack" or "5 min" says little unless it follows the name of its member.
bool needs_its_name(const Node& step, std::string_view member) {
  const StepKind* kind = find_step_kind(step_name(step));
  const bool is_custom = kind != nullptr && kind->role == StepRole::custom;
  return (is_custom && member != "to") || member == "only_if" || member == "requires" ||
         member == "if_missing" || member == "if" || member == "unless" || member == "undoes" ||
         member == "lock" || member == "from" || member == "becomes" || member == "delay";
}

}  // namespace

std::vector<Node> handler_steps(const Node& handler) {
  if (handler.kind == Node::Kind::array) return {handler.items.begin(), handler.items.end()};
  for (const HandlerPreset& preset : handler_presets()) {
    if (preset.name == handler.text) return steps_of(preset);
  }
  return {};
}

std::string step_name(const Node& step) {
  if (const Node* name = step.find(kStepMember)) return name->text;
  return step.text;
}

std::string step_key(const Node& step) {
  const Node* key = step.find(kKeyMember);
  return key != nullptr ? key->text : std::string(usual_key(step));
}

std::string step_words(const Node& step) {
  std::string words = step_name(step);
  for (const Member& member : step.members) {
    if (member.name == kStepMember) continue;
    const Node& value = member.value;
    words += " · " + (needs_its_name(step, member.name) ? name_as_words(member.name) + " " : "");
    words += value.kind == Node::Kind::string ? value.text : without_json_signs(document_text(value));
  }
  return words;
}

std::string without_json_signs(std::string text) {
  std::erase_if(text,
                [](char each) { return std::string_view("{}\":\n").find(each) != std::string_view::npos; });
  text.erase(0, text.find_first_not_of(' '));
  text.erase(
      std::unique(text.begin(), text.end(), [](char one, char next) { return one == ' ' && next == ' '; }),
      text.end());
  return text;
}

std::vector<std::string> names_in(const Node& value) {
  if (value.kind == Node::Kind::string) return {value.text};
  std::vector<std::string> names;
  for (const Node& item : value.items) names.push_back(item.text);
  return names;
}

Node handler_of(std::vector<Node> steps) {
  Node handler = empty_node(Node::Kind::array);
  handler.items = std::move(steps);
  return handler;
}

Node with_step(const Node& handler, std::size_t before, Node step) {
  std::vector<Node> steps = handler_steps(handler);
  const auto at = static_cast<std::ptrdiff_t>(std::min(before, steps.size()));
  steps.insert(steps.begin() + at, std::move(step));
  return handler_of(std::move(steps));
}

Node without_step(const Node& handler, std::size_t step) {
  std::vector<Node> steps = handler_steps(handler);
  if (step < steps.size()) steps.erase(steps.begin() + static_cast<std::ptrdiff_t>(step));
  return handler_of(std::move(steps));
}

Node with_step_moved(const Node& handler, std::size_t from, std::size_t to) {
  std::vector<Node> steps = handler_steps(handler);
  if (from >= steps.size() || to >= steps.size()) return handler;
  Node moved = std::move(steps[from]);
  steps.erase(steps.begin() + static_cast<std::ptrdiff_t>(from));
  steps.insert(steps.begin() + static_cast<std::ptrdiff_t>(to), std::move(moved));
  return handler_of(std::move(steps));
}

Node with_step_member(const Node& handler, std::size_t step, std::string_view name, std::string_view text) {
  std::vector<Node> steps = handler_steps(handler);
  if (step >= steps.size()) return handler;
  steps[step] = with_member(steps[step], name, text);
  return handler_of(std::move(steps));
}

Node with_step_key(const Node& handler, std::size_t step, std::string_view key) {
  const std::vector<Node> steps = handler_steps(handler);
  const bool is_usual = step < steps.size() && key == usual_key(steps[step]);
  return with_step_member(handler, step, kKeyMember, is_usual ? "" : key);
}

}  // namespace ackboard
