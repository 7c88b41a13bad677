// The schema of scenario files: with it an editor completes and checks them, and shows what each parameter
// means. Written to docs/scenario.schema.json by `ackboard catalog --schema`.
#pragma once

#include "io/json/json.hpp"

namespace ackboard {

Json scenario_schema();

// Of the member "level".
Json level_schema();

// Of the member "try".
Json try_schema();

}  // namespace ackboard
