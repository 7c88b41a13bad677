#include "gui/logic/handler_edit.hpp"

#include <algorithm>
#include <utility>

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

// A step of which nothing but its name is stated is written as that.
Node with_key(const Node& step, std::string_view key) {
  Node with = empty_node(Node::Kind::object);
  with.members.push_back({std::string(kStepMember), {}, string_node(step_name(step))});
  for (const Member& member : step.members) {
    if (member.name != kStepMember && member.name != kKeyMember) with.members.push_back(member);
  }
  if (key != usual_key(step)) with.members.push_back({std::string(kKeyMember), {}, string_node(key)});
  return with.members.size() == 1 ? string_node(step_name(step)) : with;
}

// As they would be written one by one.
std::vector<Node> steps_of(const HandlerPreset& preset) {
  std::vector<Node> steps;
  for (const std::string_view name : preset.steps) {
    const Node step = string_node(name);
    const bool has_own_key = preset.call_key && find_step_kind(name)->role == StepRole::calls;
    const auto key = static_cast<std::size_t>(preset.call_key.value_or(KeyOf::none));
    steps.push_back(has_own_key ? with_key(step, key_names()[key]) : step);
  }
  return steps;
}

bool says_the_same(const Node& one, const Node& other) {
  return one.members.size() == other.members.size() && step_words(one) == step_words(other);
}

}  // namespace

Node usual_handler() { return string_node("every_delivery_runs_the_effect"); }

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
    if (member.name != kStepMember) words += " · " + member.value.text;
  }
  return words;
}

Node handler_of(std::vector<Node> steps) {
  for (const HandlerPreset& preset : handler_presets()) {
    const std::vector<Node> usual = steps_of(preset);
    if (std::equal(steps.begin(), steps.end(), usual.begin(), usual.end(), says_the_same))
      return string_node(preset.name);
  }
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

Node with_step_key(const Node& handler, std::size_t step, std::string_view key) {
  std::vector<Node> steps = handler_steps(handler);
  if (step >= steps.size()) return handler;
  steps[step] = with_key(steps[step], key);
  return handler_of(std::move(steps));
}

}  // namespace ackboard
