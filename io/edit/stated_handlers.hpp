// Reads and replaces the lists of steps in a scenario's document. A worker has `handler` and `on_giving_up`,
// or `handlers`, whose members are lists, presets or objects with those two keys.
//
// `document` is a scenario as one variant sees it. It need not be valid.
#pragma once

#include <compare>
#include <string>
#include <vector>

#include "io/document/document.hpp"
#include "sim/handler.hpp"

namespace ackboard {

// Names one list of steps. It stays valid when an edit turns a member of `handlers` into an object.
struct HandlerPlace {
  std::string worker;
  std::string name{};  // in `handlers`; empty for the worker's own `handler`
  bool is_giving_up = false;
  friend auto operator<=>(const HandlerPlace&, const HandlerPlace&) = default;
};

// One place for each handler of the worker, without those of `on_giving_up`.
std::vector<HandlerPlace> handler_places(const Node& document, const std::string& worker);

// The list or the preset as it is written. Returns a null node if the document does not state it.
const Node& written_steps(const Node& document, const HandlerPlace& place);

// The steps that the handler runs. Empty if the handler is invalid or "open".
// Precondition: `place` is not that of an `on_giving_up`.
std::vector<HandlerStep> running_steps(const Node& document, const HandlerPlace& place);

// Replaces the list, or adds it. What a preset calls depends on the worker's other handlers, so a preset that
// would change its meaning becomes a list too.
void write_steps(Node& document, const HandlerPlace& place, Node steps);

}  // namespace ackboard
