#include "io/edit/stated_handlers.hpp"

#include <utility>

#include "io/document/node_edit.hpp"
#include "io/document/patch.hpp"
#include "io/scenario/preset_calls.hpp"
#include "io/values/value_parts.hpp"

namespace ackboard {
namespace {

const char* key_of_list(const HandlerPlace& place) { return place.is_giving_up ? "on_giving_up" : "handler"; }

void replace_list(Node& document, const HandlerPlace& place, Node steps) {
  Node& worker = object_at(object_at(document, "board"), place.worker);
  if (place.name.empty()) return set_member(worker, key_of_list(place), std::move(steps));
  Node& member = object_at(object_at(worker, "handlers"), place.name);
  if (member.kind != Node::Kind::object && !place.is_giving_up) {
    member = std::move(steps);
    return;
  }
  if (member.kind != Node::Kind::object) {
    Node handler = std::exchange(member, empty_node(Node::Kind::object));
    set_member(member, "handler", std::move(handler));
  }
  set_member(member, key_of_list(place), std::move(steps));
}

}  // namespace

std::vector<HandlerPlace> handler_places(const Node& document, const std::string& worker) {
  std::vector<HandlerPlace> places;
  for (const Member& member : node_at(node_at(node_at(document, "board"), worker), "handlers").members)
    places.push_back({worker, member.name});
  if (places.empty()) places.push_back({worker});
  return places;
}

const Node& written_steps(const Node& document, const HandlerPlace& place) {
  const Node& worker = node_at(node_at(document, "board"), place.worker);
  const Node& owner = place.name.empty() ? worker : node_at(node_at(worker, "handlers"), place.name);
  return owner.kind == Node::Kind::object || place.is_giving_up ? node_at(owner, key_of_list(place)) : owner;
}

std::vector<HandlerStep> running_steps(const Node& document, const HandlerPlace& place) {
  if (place.name.empty()) return running_handler(document, place.worker).value_or(Handler{}).steps;
  std::vector<Problem> ignored;
  const Handler stated = read_handler(Spot{written_steps(document, place), {}, ignored}).value_or(Handler{});
  return with_preset_call(document, place.worker, stated).steps;
}

void write_steps(Node& document, const HandlerPlace& place, Node steps) {
  std::vector<std::pair<HandlerPlace, std::vector<HandlerStep>>> presets;
  for (const HandlerPlace& other : handler_places(document, place.worker)) {
    if (!other.name.empty() && other != place && written_steps(document, other).kind == Node::Kind::string)
      presets.emplace_back(other, running_steps(document, other));
  }
  replace_list(document, place, std::move(steps));
  for (const auto& [other, meaning] : presets) {
    if (running_steps(document, other) != meaning)
      replace_list(document, other, value_from_text(handler_text({{}, meaning})));
  }
}

}  // namespace ackboard
