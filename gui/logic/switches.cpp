#include "gui/logic/switches.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "gui/logic/handler_edit.hpp"
#include "gui/logic/texts.hpp"
#include "sim/step_kind.hpp"

namespace ackboard {
namespace {

constexpr std::array kWords{
    SwitchWords{
        later("ID check"), later("each payment is remembered"), later("every delivery runs the effect"),
        later("Switch it (I). On: begin and record first, commit before the ack. Off: without these.")},
    SwitchWords{
        later("Idempotency key"), later("a repeated call charges nothing"),
        later("a repeated call charges again"),
        later("Switch it (U). On: the call passes the payment's id as its idempotency key. Off: no key.")},
};

constexpr std::string_view kPaymentId = "business_id";

bool has_role(const Node& step, StepRole role) {
  const StepKind* kind = find_step_kind(step_name(step));
  return kind != nullptr && kind->role == role;
}

bool remembers(const Node& step) {
  return has_role(step, StepRole::records) || has_role(step, StepRole::looks_up);
}

// Without the check no transaction is needed: what is outside of one commits by itself.
Node with_id_check(const Node& handler, bool on) {
  std::vector<Node> steps;
  std::vector<Node> acknowledgments;
  for (Node& step : handler_steps(handler)) {
    if (remembers(step) || has_role(step, StepRole::opens) || has_role(step, StepRole::closes)) continue;
    (has_role(step, StepRole::acknowledges) ? acknowledgments : steps).push_back(std::move(step));
  }
  if (on) {
    steps.insert(steps.begin(), {string_node("begin"), string_node("record")});
    steps.push_back(string_node("commit"));
  }
  steps.insert(steps.end(), acknowledgments.begin(), acknowledgments.end());
  return handler_of(std::move(steps));
}

Node with_call_key(Node handler, bool on) {
  const std::vector<Node> steps = handler_steps(handler);
  for (std::size_t at = 0; at < steps.size(); ++at) {
    if (has_role(steps[at], StepRole::calls)) handler = with_step_key(handler, at, on ? kPaymentId : "none");
  }
  return handler;
}

}  // namespace

const SwitchWords& words_of(Switch which) { return kWords[static_cast<std::size_t>(which)]; }

std::string position_words(Switch which, bool on) {
  return on ? say("{1} on", {say(words_of(which).name)}) : say("{1} off", {say(words_of(which).name)});
}

std::optional<bool> is_on(const Node& handler, Switch which) {
  const std::vector<Node> steps = handler_steps(handler);
  if (which == Switch::id_check) {
    // A handler with a claim deduplicates in a way of its own, which the switch would misdescribe.
    const auto claims = [](const Node& step) { return has_role(step, StepRole::custom); };
    if (std::any_of(steps.begin(), steps.end(), claims)) return std::nullopt;
    return std::any_of(steps.begin(), steps.end(), remembers);
  }
  std::optional<bool> all;
  for (const Node& step : steps) {
    if (has_role(step, StepRole::calls)) all = all.value_or(true) && step_key(step) == kPaymentId;
  }
  return all;
}

Node switched(const Node& handler, Switch which, bool on) {
  return which == Switch::id_check ? with_id_check(handler, on) : with_call_key(handler, on);
}

}  // namespace ackboard
