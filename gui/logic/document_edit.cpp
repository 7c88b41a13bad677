#include "gui/logic/document_edit.hpp"

#include <utility>

#include "io/document/node_edit.hpp"
#include "io/document/patch.hpp"
#include "io/scenario/variants.hpp"

namespace ackboard {
namespace {

constexpr std::string_view kVariants = "variants";
constexpr std::string_view kFaults = "faults";

}  // namespace

std::vector<std::string> variant_names(const Node& document) {
  std::vector<std::string> names;
  for (const Member& member : node_at(document, kVariants).members) names.push_back(member.name);
  return names;
}

Node seen_by(const Node& document, std::string_view variant) {
  Node seen = document;
  set_member(seen, kVariants, {});
  const Node* patch = node_at(document, kVariants).find(variant);
  if (patch == nullptr) return seen;
  Node changes = empty_node(Node::Kind::object);
  for (const Member& member : patch->members) {
    if (is_one_of(variable_members(), member.name)) changes.members.push_back(member);
  }
  return merge_patch(std::move(seen), changes);
}

Node with_value(Node document, std::string_view variant, const std::vector<std::string>& path, Node value) {
  const bool in_patch = !variant_names(document).empty();
  Node* at = in_patch ? &object_at(object_at(document, kVariants), variant) : &document;
  for (std::size_t step = 0; step + 1 < path.size(); ++step) at = &object_at(*at, path[step]);
  // In a patch a null takes the member of the file away; elsewhere the member itself goes.
  if (value.kind == Node::Kind::null && !in_patch) {
    set_member(*at, path.back(), {});
  } else {
    object_at(*at, path.back()) = std::move(value);
  }
  return document;
}

Node faults_of(const Node& document, std::string_view variant) {
  const Node seen = seen_by(document, variant);
  const Node* faults = seen.find(kFaults);
  return faults != nullptr && faults->kind == Node::Kind::array ? *faults : empty_node(Node::Kind::array);
}

Node with_faults(Node document, std::string_view variant, Node faults, bool alone) {
  if (alone || node_at(node_at(document, kVariants), variant).find(kFaults) != nullptr)
    return with_value(std::move(document), variant, {std::string(kFaults)}, std::move(faults));
  object_at(document, std::string(kFaults)) = std::move(faults);
  return document;
}

Node without_fault(const Node& document, std::string_view variant, std::size_t fault) {
  Node faults = faults_of(document, variant);
  std::vector<Node>& items = faults.items.own();
  if (fault < items.size()) items.erase(items.begin() + static_cast<std::ptrdiff_t>(fault));
  return with_faults(document, variant, std::move(faults));
}

}  // namespace ackboard
