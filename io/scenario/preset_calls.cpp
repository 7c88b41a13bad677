#include "io/scenario/preset_calls.hpp"

#include <algorithm>
#include <utility>

#include "io/document/node_edit.hpp"
#include "io/document/patch.hpp"
#include "io/scenario/stated_links.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"
#include "io/values/value_parts.hpp"
#include "sim/parts/consumer.hpp"
#include "sim/step_kind.hpp"

namespace ackboard {
namespace {

constexpr std::string_view kHandlingTime = "handling_time";

std::vector<std::string> callable_parts(const Node& document, std::string_view worker) {
  std::vector<std::string> parts;
  for (const StatedLink& link : stated_links(document)) {
    if (link.from != worker) continue;
    const PartKind* kind = kind_of_part(document, link.to);
    if (kind != nullptr && (kind->can_be_called || kind->role == Role::called)) parts.push_back(link.to);
  }
  return parts;
}

bool calls_any_linked_part(const Handler& handler) {
  return std::any_of(
      handler_presets().begin(), handler_presets().end(),
      [&handler](const HandlerPreset& each) { return each.name == handler.preset && each.calls_if_linked; });
}

bool is_local_write(const HandlerStep& step) { return step.kind->role == StepRole::applies; }

bool has_call_to(const Node& list, const std::string& part) {
  const SharedList<Node>& steps = list.items;
  return std::any_of(steps.begin(), steps.end(), [&part](const Node& step) {
    const StepKind* kind =
        find_step_kind(step.kind == Node::Kind::string ? step.text : text_at(step, "step"));
    return kind != nullptr && asks_service(kind->role) &&
           (step.find("to") == nullptr || text_at(step, "to") == part);
  });
}

bool has_several_callers(const Node& document, const std::string& part) {
  return std::ranges::count(stated_links(document), part, &StatedLink::to) > 1;
}

// A preset among `handlers` calls no part that another of them calls by a step of its own.
bool is_called_by_a_handler(const Node& worker, const std::string& part) {
  return std::ranges::any_of(node_at(worker, "handlers").members, [&part](const Member& member) {
    return has_call_to(member.value, part) || has_call_to(node_at(member.value, "handler"), part) ||
           has_call_to(node_at(member.value, "on_giving_up"), part);
  });
}

// The parts to which a preset's work could go; a provider is preferred to a service. A link can be there only
// for `on_giving_up`, to alert a service or to refund what another worker has charged.
std::vector<std::string> preset_callees(const Node& document, std::string_view worker,
                                        const Handler& handler) {
  if (handler.preset.empty() || std::none_of(handler.steps.begin(), handler.steps.end(), is_local_write))
    return {};
  std::vector<std::string> parts = callable_parts(document, worker);
  const auto is_service = [&](const std::string& part) {
    return !kind_of_part(document, part)->can_be_called;
  };
  std::erase_if(parts, [&](const std::string& part) {
    const Node& stated = node_at(node_at(document, "board"), worker);
    if (calls_any_linked_part(handler)) return false;
    return is_called_by_a_handler(stated, part) ||
           ((is_service(part) || has_several_callers(document, part)) &&
            has_call_to(node_at(stated, "on_giving_up"), part));
  });
  if (!std::all_of(parts.begin(), parts.end(), is_service)) std::erase_if(parts, is_service);
  return parts;
}

// Whether a goal, an outcome or a condition at or below `node` refers to this effect.
bool refers_to_effect(const Node& node, const std::string& effect, bool holds_effects = false) {
  static constexpr std::string_view kReferences[] = {"outcomes", "requires", "if",
                                                     "unless",   "undoes",   "effect"};
  const auto in_item = [&](const Node& item) { return refers_to_effect(item, effect, holds_effects); };
  const auto in_member = [&](const Member& member) {
    const bool is_reference = std::count(std::begin(kReferences), std::end(kReferences), member.name) > 0;
    return member.name.ends_with(" of " + effect) ||
           (member.name != "variants" &&
            refers_to_effect(member.value, effect, holds_effects || is_reference));
  };
  return (holds_effects && node.text == effect) ||
         std::any_of(node.items.begin(), node.items.end(), in_item) ||
         std::any_of(node.members.begin(), node.members.end(), in_member);
}

std::optional<Handler> stated_handler(const Node& document, std::string_view worker) {
  const PartKind* kind = kind_of_part(document, worker);
  if (kind == nullptr || kind->role != Role::consumer) return std::nullopt;
  const Node* stated = node_at(node_at(document, "board"), worker).find("handler");
  if (stated == nullptr) return std::any_cast<ConsumerParams>(kind->defaults()).handler;
  std::vector<Problem> ignored;
  return read_handler(Spot{*stated, {}, ignored});
}

std::vector<std::string> callees_of_worker(const Node& document, const Member& worker) {
  if (worker.value.find("handler") == nullptr || node_at(worker.value, "handler").kind == Node::Kind::array ||
      callable_parts(document, worker.name).empty())
    return {};
  return preset_callees(document, worker.name, stated_handler(document, worker.name).value_or(Handler{}));
}

// The part that a preset calls, if the worker states how long the preset's `effect` takes. Otherwise empty.
std::string timed_callee(const Node& document, const Member& worker) {
  if (worker.value.find(kHandlingTime) == nullptr) return {};
  const std::vector<std::string> callees = callees_of_worker(document, worker);
  if (callees.size() != 1 || calls_any_linked_part(stated_handler(document, worker.name).value_or(Handler{})))
    return {};
  return callees.front();
}

}  // namespace

const PartKind* kind_of_part(const Node& document, std::string_view part) {
  return find_part_kind(node_at(node_at(node_at(document, "board"), part), "kind").text);
}

Handler with_preset_call(const Node& document, std::string_view worker, Handler handler) {
  const std::vector<std::string> callees = preset_callees(document, worker, handler);
  if (callees.size() != 1) return handler;
  HandlerStep& step = *std::find_if(handler.steps.begin(), handler.steps.end(), is_local_write);
  step.kind = find_step_kind("call");
  if (callable_parts(document, worker).size() > 1) step.to = callees.front();
  // A file that knows the preset's work as `effect`, and not as `charge`, keeps that name for it.
  const std::string own(EffectWords{}.noun), theirs(kind_of_part(document, callees.front())->effect.noun);
  if (!calls_any_linked_part(handler) && refers_to_effect(document, own) &&
      !refers_to_effect(document, theirs))
    step.name = own;
  return handler;
}

std::optional<Handler> running_handler(const Node& document, std::string_view worker) {
  std::optional<Handler> handler = stated_handler(document, worker);
  if (!handler || node_at(node_at(document, "board"), worker).find("handler") == nullptr) return handler;
  return with_preset_call(document, worker, std::move(*handler));
}

Node written_handler(const Node& document, std::string_view worker, const std::vector<HandlerStep>& steps) {
  for (const HandlerPreset& preset : handler_presets()) {
    const Handler named = handler_preset(preset.name).value_or(Handler{});
    if (preset_callees(document, worker, named).size() <= 1 &&
        with_preset_call(document, worker, named).steps == steps)
      return string_node(preset.name);
  }
  return value_from_text(handler_text({{}, steps}));
}

const Member* step_of_fault(const Node& document, const Node& fault, std::string_view worker) {
  std::string_view part = node_at(fault, "part").text;
  if (kind_of_part(document, part) == nullptr) part = part.substr(0, part.rfind(' '));  // a replica's number
  if (part != worker) return nullptr;
  for (const Member& member : fault.members) {
    if (member.name == "before" || member.name == "after" || member.name == "step") return &member;
  }
  return nullptr;
}

Node faults_at_preset_calls(const Node& document, Node faults) {
  for (const Member& worker : node_at(document, "board").members) {
    if (callees_of_worker(document, worker).size() != 1) continue;
    for (Node& fault : faults.items.own()) {
      const Member* step = step_of_fault(document, fault, worker.name);
      if (step != nullptr && step->value.text == "effect") fault.find(std::string(step->name))->text = "call";
    }
  }
  return faults;
}

Node with_times_at_preset_calls(const Node& document) {
  Node moved = document;
  for (const Member& worker : node_at(document, "board").members) {
    const std::string callee = timed_callee(document, worker);
    if (callee.empty() || has_several_callers(document, callee)) continue;
    Node& board = object_at(moved, "board");
    if (node_at(board, callee).find(kHandlingTime) != nullptr) continue;
    set_member(object_at(board, callee), kHandlingTime, node_at(worker.value, kHandlingTime));
    set_member(object_at(board, worker.name), kHandlingTime, {});
  }
  return moved;
}

void move_settings_to_preset_calls(Node& document) {
  document = with_times_at_preset_calls(document);
  const Node& faults = node_at(document, "faults");
  const auto names_effect_step = [](const Node& fault) {
    return std::any_of(fault.members.begin(), fault.members.end(),
                       [](const Member& member) { return member.value.text == "effect"; });
  };
  if (std::any_of(faults.items.begin(), faults.items.end(), names_effect_step))
    set_member(document, "faults", faults_at_preset_calls(document, faults));
}

std::vector<std::string> doubts_about_presets(const Node& document) {
  std::vector<std::string> doubts;
  for (const Member& worker : node_at(document, "board").members) {
    if (const std::string callee = timed_callee(document, worker); !callee.empty())
      doubts.push_back("the preset of " + in_quotes(worker.name) + " calls " + in_quotes(callee) +
                       R"(, so no step takes the worker's "handling_time"; state it only on )" +
                       in_quotes(callee) + ", or list the handler's steps");
    std::vector<std::string> callees = callees_of_worker(document, worker);
    if (callees.size() < 2) continue;
    for (std::string& callee : callees) callee = in_quotes(callee);
    doubts.push_back("the preset of " + in_quotes(worker.name) +
                     " calls nothing, because it cannot choose between " + listed(callees) +
                     R"(; list the handler's steps, with a "to" on each `call`)");
  }
  return doubts;
}

}  // namespace ackboard
