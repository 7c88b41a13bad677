// A board under the faults of a trial: its worker is killed, cut off or given a job twice where the guest
// was.
#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "sim/board.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

using Json = nlohmann::ordered_json;

struct BoardUnderTrial {
  Json scenario;     // without variants; its own faults are left out
  std::string part;  // that the guest stands for
};

// What each fault leads to on the board. Nothing: the board has no such moment, or cannot say such a fault.
// Counted is what the trial counted.
std::vector<std::optional<Outcome>> simulate_faults(const BoardUnderTrial& board, const TrialAnswer& answer);

// Without any fault. Where it does not, faults show nothing.
bool does_each_job_once(const BoardUnderTrial& board, const TrialAnswer& answer);

// How the payment provider of the board treats keys; the usual rules if it has none.
ProviderRules provider_rules_of(const Board& board);

// The part that runs a handler, if there is only one.
std::string only_consumer(const Board& board);

}  // namespace ackboard::trial
