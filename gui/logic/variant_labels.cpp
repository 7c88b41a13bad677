#include "gui/logic/variant_labels.hpp"

#include <vector>

#include "gui/logic/document_edit.hpp"
#include "io/document/node_edit.hpp"
#include "io/switches/switches.hpp"
#include "io/text/say.hpp"

namespace ackboard {
namespace {

// The switches of a label that has only their positions, such as "ID check on, Idempotency key off".
std::vector<Switch> switches_named_by(std::string_view label) {
  std::vector<Switch> named;
  for (const Switch which : kSwitches) {
    for (const char* position : {" on (not atomic)", " partly on", " off", " on"}) {
      const std::string words = std::string(switch_title(which)) + position;
      if (!label.starts_with(words)) continue;
      named.push_back(which);
      label.remove_prefix(words.size());
      if (label.starts_with(", ")) label.remove_prefix(2);
      break;
    }
  }
  return label.empty() ? named : std::vector<Switch>();
}

std::string written_label(const Node& document, std::string_view variant) {
  return text_at(node_at(node_at(document, "variants"), variant), "label");
}

}  // namespace

std::string variant_label(const Node& document, std::string_view variant) {
  const std::string written = written_label(document, variant);
  const std::vector<Switch> named = switches_named_by(written);
  if (named.empty() && !written.empty()) return say(written);
  std::string label;
  for (const Switch which : named) {
    const SwitchState state = switch_state(seen_by(document, variant), which);
    if (state != SwitchState::absent) label.append(label.empty() ? "" : ", ") += position_words(which, state);
  }
  return label.empty() ? std::string(variant) : label;
}

Node with_true_labels(Node document, const Node& original) {
  for (const std::string& variant : variant_names(document)) {
    const std::string first = written_label(original, variant), written = written_label(document, variant);
    if (first.empty() || written.empty()) continue;
    const Node now = seen_by(document, variant), before = seen_by(original, variant);
    std::string label;
    for (const Switch which : kSwitches) {
      const SwitchState state = switch_state(now, which), old = switch_state(before, which);
      if (state == old || state == SwitchState::absent || old == SwitchState::absent) continue;
      label.append(label.empty() ? "" : ", ").append(switch_title(which)) += is_on(state) ? " on" : " off";
    }
    if (label.empty()) label = first;
    if (label != written)
      set_member(object_at(object_at(document, "variants"), variant), "label", string_node(label));
  }
  return document;
}

}  // namespace ackboard
