// The steps of `ackboard try`, from its parsed arguments to its exit status.
#pragma once

#include "cli/try_input.hpp"

namespace ackboard {

ExitStatus run_try(const TryArguments& arguments, Console& plain);

}  // namespace ackboard
