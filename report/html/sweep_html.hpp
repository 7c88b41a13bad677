// The result of a sweep as a page with plots.
#pragma once

#include <string>

#include "verdict/sweep/sweep.hpp"

namespace ackboard {

std::string sweep_html(const SweepResult& sweep);

}  // namespace ackboard
