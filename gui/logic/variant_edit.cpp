#include "gui/logic/variant_edit.hpp"

#include <utility>

#include "gui/logic/document_edit.hpp"
#include "io/document/node_edit.hpp"
#include "io/scenario/variants.hpp"

namespace ackboard {
namespace {

// Returns the JSON merge patch (RFC 7396) that turns `base` into `wanted`.
Node patch_between(const Node& base, const Node& wanted) {
  if (base.kind != Node::Kind::object || wanted.kind != Node::Kind::object) return wanted;
  Node patch = empty_node(Node::Kind::object);
  for (const Member& member : base.members) {
    if (wanted.find(member.name) == nullptr) patch.members.push_back({member.name, {}, {}});
  }
  for (const Member& member : wanted.members) {
    const Node& before = node_at(base, member.name);
    if (document_text(before) != document_text(member.value))
      patch.members.push_back({member.name, {}, patch_between(before, member.value)});
  }
  return patch;
}

Node& patch_of(Node& document, std::string_view variant) {
  return object_at(object_at(document, "variants"), variant);
}

}  // namespace

Node scenario_of(const Node& document, std::string_view variant) {
  Node scenario = seen_by(document, variant);
  set_member(scenario, "more_faults",
             node_at(node_at(node_at(document, "variants"), variant), "more_faults"));
  return scenario;
}

Node with_scenario(Node document, std::string_view variant, const Node& scenario) {
  const std::size_t variants = node_at(document, "variants").members.size();
  if (variants < 2) {
    for (const std::string_view name : variable_members())
      set_member(document, name, node_at(scenario, name));
  }
  return variants == 0 ? document : with_variant_patch(std::move(document), variant, scenario);
}

Node with_variant_patch(Node document, std::string_view variant, const Node& scenario) {
  const Node changes = patch_between(without_others(document, variable_members()),
                                     without_others(scenario, variable_members()));
  Node& patch = patch_of(document, variant);
  for (const std::string_view name : variable_members()) {
    if (const Node* change = changes.find(name)) {
      object_at(patch, name) = *change;  // a null stays, because it removes the file's member
    } else {
      set_member(patch, name, {});
    }
  }
  set_member(patch, "more_faults", node_at(scenario, "more_faults"));
  return document;
}

Node with_variant_copied(Node document, std::string_view variant) {
  Node copy = patch_of(document, variant.empty() ? "original" : variant);
  set_member(copy, "label", {});
  set_member(copy, "expect", {});
  Node& variants = object_at(document, "variants");
  std::string name;
  for (std::size_t number = variants.members.size() + 1; name.empty() || variants.find(name) != nullptr;
       ++number)
    name = "variant-" + std::to_string(number);
  set_member(variants, name, std::move(copy));
  return document;
}

Node without_variant(Node document, std::string_view variant) {
  if (node_at(document, "variants").members.size() < 2)
    return with_only_variant(std::move(document), variant);
  set_member(object_at(document, "variants"), variant, {});
  return document;
}

Node with_only_variant(Node document, std::string_view variant) {
  document = scenario_of(document, variant);
  add_more_faults(document);
  return document;
}

Node with_variant_renamed(Node document, std::string_view variant, const std::string& name) {
  for (Member& member : members_at(document, "variants")) {
    if (member.name != variant) continue;
    member.name = name;
    set_member(member.value, "label", {});
  }
  return document;
}

Node with_expected_failure(Node document, std::string_view variant, bool is_expected) {
  set_member(patch_of(document, variant), "expect", is_expected ? string_node("fail") : Node{});
  return document;
}

Node with_goal(Node document, std::string_view variant, std::string_view measure, const Node& goal) {
  const bool removes = goal.kind == Node::Kind::null;
  for (Member& member : members_at(document, "variants")) {
    Node* own = member.value.find("goals");
    if (own == nullptr || (!removes && member.name != variant)) continue;
    if (!removes && node_at(*own, measure).kind != Node::Kind::null) {
      set_member(*own, measure, goal);
      return document;
    }
    set_member(*own, measure, {});
    if (own->members.empty()) set_member(member.value, "goals", {});
  }
  set_member(object_at(document, "goals"), measure, goal);
  return document;
}

}  // namespace ackboard
