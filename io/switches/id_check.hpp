// The ID check of one worker: the steps with which its handler recognizes a job that it has done.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "io/switches/switches.hpp"
#include "sim/handler.hpp"

namespace ackboard {

struct WorkerSteps {
  const Node& document;
  std::string name;
  std::vector<HandlerStep> steps;  // as they run; empty if the handler cannot be read
};

SwitchState id_check_state(const WorkerSteps& worker);

std::vector<HandlerStep> with_id_check(const WorkerSteps& worker);
std::vector<HandlerStep> without_id_check(const WorkerSteps& worker);

}  // namespace ackboard
