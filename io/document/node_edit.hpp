// Reads and changes the members of a JSON object that may lack them.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "io/document/document.hpp"

namespace ackboard {

// Returns a null node if the member is missing.
const Node& node_at(const Node& object, std::string_view name);
// Returns an empty text if the member is missing or is no string.
std::string text_at(const Node& object, std::string_view name);

// These two return an empty list if the member is missing.
std::span<Node> items_at(Node& object, std::string_view name);
std::span<Member> members_at(Node& object, std::string_view name);

// Adds the member as an empty object if it is missing.
Node& object_at(Node& object, std::string_view name);
// A null value removes the member.
void set_member(Node& object, std::string_view name, Node value);

// Removes the items of an array that match, and the array too if that empties it.
template <class Matches>
void erase_items(Node& object, std::string_view name, Matches matches) {
  Node* list = object.find(name);
  if (list != nullptr && std::erase_if(list->items.own(), matches) > 0 && list->items.empty())
    set_member(object, name, {});
}

}  // namespace ackboard
