#include "io/switches/switches.hpp"

#include <algorithm>
#include <utility>

#include "io/document/node_edit.hpp"
#include "io/edit/text_edit.hpp"
#include "io/scenario/preset_calls.hpp"
#include "io/scenario/stated_links.hpp"
#include "io/switches/id_check.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/say.hpp"
#include "sim/step_kind.hpp"

namespace ackboard {
namespace {

// A provider runs a handler only if a broker or a producer delivers to it.
bool runs_handler(const Node& document, const std::string& part) {
  const PartKind* kind = kind_of_part(document, part);
  if (kind == nullptr || kind->role != Role::consumer) return false;
  return !kind->can_be_called || std::ranges::any_of(stated_links(document), [&](const StatedLink& link) {
    const PartKind* from = kind_of_part(document, link.from);
    return link.to == part && from != nullptr &&
           (from->role == Role::broker || from->role == Role::publisher);
  });
}

std::vector<WorkerSteps> switched_handlers(const Node& document, std::string_view only) {
  std::vector<WorkerSteps> workers;
  for (const Member& part : node_at(document, "board").members) {
    if ((!only.empty() && part.name != only) || !runs_handler(document, part.name)) continue;
    for (const HandlerPlace& place : handler_places(document, part.name))
      workers.push_back({document, place, running_steps(document, place)});
  }
  return workers;
}

SwitchState combined_state(SwitchState one, SwitchState other) {
  if (one == SwitchState::absent || other == SwitchState::absent || one == other) return std::max(one, other);
  return is_on(one) && is_on(other) ? SwitchState::not_atomic : SwitchState::partial;
}

SwitchState key_state(const HandlerStep& step) {
  if (step.kind->role != StepRole::calls) return SwitchState::absent;
  if (step.key == KeyOf::business_id || step.key == KeyOf::entity) return SwitchState::on;
  return step.key.value_or(KeyOf::none) == KeyOf::none ? SwitchState::off : SwitchState::partial;
}

SwitchState state_of_worker(const WorkerSteps& worker, Switch which) {
  if (which == Switch::id_check) return id_check_state(worker);
  SwitchState state = SwitchState::absent;
  for (const HandlerStep& step : worker.steps) state = combined_state(state, key_state(step));
  return state;
}

bool must_move(SwitchState state, bool on) {
  return state != SwitchState::absent && (on ? !is_on(state) : state != SwitchState::off);
}

std::vector<HandlerStep> switched_steps(const WorkerSteps& worker, Switch which, bool on) {
  if (which == Switch::id_check) return on ? with_id_check(worker) : without_id_check(worker);
  std::vector<HandlerStep> steps = worker.steps;
  for (HandlerStep& step : steps) {
    if (must_move(key_state(step), on)) step.key = on ? std::optional(KeyOf::business_id) : std::nullopt;
  }
  return steps;
}

// Both positions of a switch should meet the same faults. A fault selects its step by kind, so it stays
// behind, and is reported as never triggered, if the next step is not the first of its kind.
void move_fault_to_kept_step(Node& fault, const WorkerSteps& worker, const Node& result) {
  const Member* named = step_of_fault(worker, fault);
  if (named == nullptr) return;
  // A fault without a `handler` stays at a step that another handler of the worker still has.
  for (const WorkerSteps& other : switched_handlers(result, worker.place.worker)) {
    if (step_of_fault(other, fault) != nullptr &&
        std::ranges::contains(other.steps, find_step_kind(named->value.text), &HandlerStep::kind))
      return;
  }
  const std::vector<HandlerStep> kept = running_steps(result, worker.place);
  const auto first_of = [](const std::vector<HandlerStep>& steps, const StepKind* kind) {
    return std::find_if(steps.begin(), steps.end(),
                        [kind](const HandlerStep& step) { return step.kind == kind; });
  };
  const auto old = first_of(worker.steps, find_step_kind(named->value.text));
  const auto next = std::find_if(old, worker.steps.end(), [&](const HandlerStep& step) {
    return first_of(kept, step.kind) != kept.end();
  });
  if (next == old || next == worker.steps.end() || first_of(worker.steps, next->kind) != next) return;
  const char* member = named->name == "step" ? "step" : "before";
  set_member(fault, "after", {});
  set_member(fault, member, string_node(next->kind->name));
}

// Takes back the change from `before` to `after`, wherever `now` still has it.
Node reverted(Node now, const Node& before, const Node& after) {
  if (is_same_value(now, after)) return before;
  if (now.kind != after.kind || before.kind != after.kind) return now;
  for (const Member& member : after.members) {
    const Node& old = node_at(before, member.name);
    if (!is_same_value(old, member.value))
      set_member(now, member.name, reverted(node_at(now, member.name), old, member.value));
  }
  for (const Member& member : before.members) {
    if (after.find(member.name) == nullptr && now.find(member.name) == nullptr)
      set_member(now, member.name, member.value);
  }
  for (std::size_t at = 0; at < std::min({now.items.size(), before.items.size(), after.items.size()}); ++at) {
    if (is_same_value(now.items[at], after.items[at])) now.items.own()[at] = before.items[at];
  }
  return now;
}

bool have_same_handlers(const Node& one, const Node& other) {
  const SharedList<Member>& parts = node_at(one, "board").members;
  return std::all_of(parts.begin(), parts.end(), [&other](const Member& part) {
    const Node& same = node_at(node_at(other, "board"), part.name);
    return is_same_value(node_at(part.value, "handler"), node_at(same, "handler")) &&
           is_same_value(node_at(part.value, "handlers"), node_at(same, "handlers"));
  });
}

}  // namespace

SwitchState switch_state(const Node& document, Switch which, std::string_view worker) {
  SwitchState state = SwitchState::absent;
  for (const WorkerSteps& each : switched_handlers(document, worker))
    state = combined_state(state, state_of_worker(each, which));
  return state;
}

std::vector<std::string> why_no_switch(const Node& document, Switch which, std::string_view worker) {
  const std::vector<WorkerSteps> handlers = switched_handlers(document, worker);
  if (handlers.empty()) return {say("The board has no worker.")};
  std::vector<std::string> reasons;
  std::string_view previous;
  for (const WorkerSteps& each : handlers) {
    if (std::exchange(previous, each.place.worker) == each.place.worker ||
        switch_state(document, which, each.place.worker) != SwitchState::absent)
      continue;
    const std::string name = in_quotes(each.place.worker);
    if (each.steps.empty()) {
      reasons.push_back(say("{1} has no valid handler yet.", {name}));
    } else if (which == Switch::id_check) {
      reasons.push_back(say("{1} has no handler with an effect, a status or a call.", {name}));
    } else {
      reasons.push_back(say("{1} makes no call that could send a key.", {name}));
    }
  }
  return reasons;
}

std::string_view switch_title(Switch which) {
  return which == Switch::id_check ? later("ID check") : later("Idempotency key");
}

std::string position_words(Switch which, SwitchState state) {
  const std::string title = say(switch_title(which));
  if (state == SwitchState::not_atomic) return say("{1} on (not atomic)", {title});
  if (state == SwitchState::partial) return say("{1} partly on", {title});
  return state == SwitchState::on ? say("{1} on", {title}) : say("{1} off", {title});
}

Node switched(Node document, Switch which, bool on, std::string_view worker) {
  if (!must_move(switch_state(document, which, worker), on)) return document;
  move_settings_to_preset_calls(document);
  Node result = document;
  std::vector<WorkerSteps> moved;
  for (const WorkerSteps& each : switched_handlers(document, worker)) {
    if (!must_move(state_of_worker(each, which), on)) continue;
    write_steps(result, each.place,
                written_handler(result, each.place.worker, switched_steps(each, which, on)));
    moved.push_back(each);
  }
  for (const WorkerSteps& each : moved) {
    for (Node& fault : items_at(result, "faults")) move_fault_to_kept_step(fault, each, result);
  }
  return result;
}

Node SwitchPanel::press(const Node& document, Switch which, std::string_view worker) {
  const auto known = std::find_if(history_.rbegin(), history_.rend(), [&document](const Pressed& each) {
    return have_same_handlers(each.result, document);
  });
  Pressed now{document, {}, {}};
  if (known != history_.rend())
    now = {reverted(document, known->original, known->result), known->presses, {}};
  const Press press{which, std::string(worker)};
  const auto last = std::find_if(now.presses.rbegin(), now.presses.rend(), [&press](const Press& each) {
    return each.which == press.which && (each == press || each.worker.empty() || press.worker.empty());
  });
  if (last != now.presses.rend() && *last == press) {
    now.presses.erase(std::next(last).base());
  } else {
    now.presses.push_back(press);
  }
  now.result = now.original;
  for (const Press& each : now.presses) {
    const bool on = !is_on(switch_state(now.result, each.which, each.worker));
    now.result = switched(std::move(now.result), each.which, on, each.worker);
  }
  return history_.emplace_back(std::move(now)).result;
}

}  // namespace ackboard
