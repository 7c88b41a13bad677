// What small workers did on real systems, as `ackboard try --all` recorded it.
#pragma once

#include <string>

namespace ackboard::real_workers {

// tests/data/real-workers.json as a part of docs/fidelity.md.
std::string markdown();

}  // namespace ackboard::real_workers
