#include "io/scenario/overridden.hpp"

#include <algorithm>
#include <set>

namespace ackboard {
namespace {

// Values are matched by place, because the reader replaces aliases with their stored names.
void add_value_places(const Node& node, std::set<Place>& places) {
  places.insert(node.place);
  for (const Member& member : node.members) add_value_places(member.value, places);
}

void add_overridden(const Member& member, const std::set<Place>& used, std::vector<Place>& overridden) {
  if (member.value.kind != Node::Kind::object && !used.contains(member.value.place))
    overridden.push_back(member.place);
  for (const Member& inner : member.value.members) add_overridden(inner, used, overridden);
}

}  // namespace

std::vector<Place> overridden_members(std::string_view text, const Variant& variant) {
  constexpr std::string_view kDesign[] = {"board", "links", "faults", "goals"};
  const ParsedDocument file = parse_document(text);
  if (!file.root) return {};
  std::set<Place> used;
  add_value_places(variant.document, used);
  std::vector<Place> overridden;
  for (const Member& member : file.root->members) {
    if (std::find(std::begin(kDesign), std::end(kDesign), member.name) != std::end(kDesign))
      add_overridden(member, used, overridden);
  }
  return overridden;
}

}  // namespace ackboard
