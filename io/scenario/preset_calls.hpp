// What a preset means on its board: its `effect` is a `call` if the worker is linked to a provider or
// service.
//
// `document` is a scenario as one variant sees it. It need not be valid.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "io/document/document.hpp"
#include "sim/part_kind.hpp"

namespace ackboard {

// Null if the board has no such part.
const PartKind* kind_of_part(const Node& document, std::string_view part);

// Returns `handler` as this worker runs it. A list of steps is returned unchanged.
Handler with_preset_call(const Node& document, std::string_view worker, Handler handler);

// The worker's handler as it runs. Nothing if the part is no consumer, or its handler is invalid or "open".
std::optional<Handler> running_handler(const Node& document, std::string_view worker);

// The value of "handler" for these steps: the preset that means them on this worker, or else a list.
Node written_handler(const Node& document, std::string_view worker, const std::vector<HandlerStep>& steps);

// The member in which a fault names a step of this worker: "before", "after" or "step". Null if it has none.
const Member* step_of_fault(const Node& document, const Node& fault, std::string_view worker);

// Returns the list of faults with `call` wherever one names the `effect` of a preset that calls.
Node faults_at_preset_calls(const Node& document, Node faults);
// Moves the `handling_time` of a worker whose preset calls to the called part, unless that part has its own
// time or another caller.
Node with_times_at_preset_calls(const Node& document);
// Applies both, so that what the document says about a preset's `effect` survives an edit of the steps.
void move_settings_to_preset_calls(Node& document);

// Why a pass would be inconclusive: a preset has several parts to call, or its time could not be moved.
std::vector<std::string> doubts_about_presets(const Node& document);

}  // namespace ackboard
