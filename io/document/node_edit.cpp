#include "io/document/node_edit.hpp"

#include <utility>

namespace ackboard {

const Node& node_at(const Node& object, std::string_view name) {
  static const Node kMissing;
  const Node* found = object.find(name);
  return found != nullptr ? *found : kMissing;
}

std::string text_at(const Node& object, std::string_view name) {
  const Node& node = node_at(object, name);
  return node.kind == Node::Kind::string ? node.text : std::string();
}

std::span<Node> items_at(Node& object, std::string_view name) {
  Node* list = object.find(name);
  return list != nullptr ? std::span(list->items.own()) : std::span<Node>();
}

std::span<Member> members_at(Node& object, std::string_view name) {
  Node* list = object.find(name);
  return list != nullptr ? std::span(list->members.own()) : std::span<Member>();
}

Node& object_at(Node& object, std::string_view name) {
  if (Node* found = object.find(name)) return *found;
  if (object.kind != Node::Kind::object) object = empty_node(Node::Kind::object);
  return object.members.own()
      .emplace_back(Member{std::string(name), {}, empty_node(Node::Kind::object)})
      .value;
}

void set_member(Node& object, std::string_view name, Node value) {
  if (value.kind == Node::Kind::null) {
    std::erase_if(object.members.own(), [name](const Member& member) { return member.name == name; });
  } else {
    object_at(object, name) = std::move(value);
  }
}

}  // namespace ackboard
