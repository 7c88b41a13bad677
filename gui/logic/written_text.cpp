#include "gui/logic/written_text.hpp"

#include <algorithm>

#include "io/edit/text_edit.hpp"
#include "io/scenario/standard_words.hpp"

namespace ackboard {
namespace {

// `standard` is `written` with the standard spelling of each key and word. Both have the same places.
Node respelled(Node edited, const Node& standard, const Node& written) {
  if (is_same_value(edited, standard)) return written;
  if (edited.kind != Node::Kind::object || standard.kind != Node::Kind::object) return edited;
  for (Member& member : edited.members.own()) {
    const auto old = std::find_if(standard.members.begin(), standard.members.end(),
                                  [&](const Member& each) { return each.name == member.name; });
    if (old == standard.members.end()) continue;
    const Member& as_written = *std::find_if(written.members.begin(), written.members.end(),
                                             [&](const Member& each) { return each.place == old->place; });
    member.name = as_written.name;
    member.value = respelled(std::move(member.value), old->value, as_written.value);
  }
  return edited;
}

}  // namespace

std::string with_edits_written(std::string_view source, const Node& edited) {
  const Node written = parse_document(source).root.value_or(Node{});
  const Node standard = parse_scenario_document(source).root.value_or(Node{});
  return edited_text(source, written, respelled(edited, standard, written));
}

}  // namespace ackboard
