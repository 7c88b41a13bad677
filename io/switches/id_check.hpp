// The ID check of one handler: the steps with which it recognizes a job that it has done.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "io/edit/stated_handlers.hpp"
#include "io/switches/switches.hpp"
#include "sim/handler.hpp"

namespace ackboard {

struct WorkerSteps {
  const Node& document;
  HandlerPlace place;
  std::vector<HandlerStep> steps;  // as they run; empty if the handler cannot be read
};

// The member in which the fault names a step that this handler may have. Null if there is none.
const Member* step_of_fault(const WorkerSteps& worker, const Node& fault);

// A member of `handlers` has the switch only if it has an effect, a status or a call.
SwitchState id_check_state(const WorkerSteps& worker);

std::vector<HandlerStep> with_id_check(const WorkerSteps& worker);
std::vector<HandlerStep> without_id_check(const WorkerSteps& worker);

}  // namespace ackboard
