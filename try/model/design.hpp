// What a guest does with a job, as steps of a handler: what was seen of it, and of what was not seen (its
// records, its own rows) that which explains best how it took the faults.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "try/model/simulated.hpp"

namespace ackboard::trial {

struct Design {
  Json steps;                  // as a scenario writes a handler
  bool auto_ack = false;       // what it is handed counts as acknowledged
  bool acks_failures = false;  // a handler that fails acknowledges all the same
  bool has_database = false;   // it has rows of its own
  std::size_t agrees = 0;      // of so many faults that a board can say
  std::size_t compared = 0;
  std::string
      unshown{};  // the name of a fault that broke the guest, where none that was compared breaks the board
};

// Nothing: too little was tried.
std::optional<Design> design_of(const TrialAnswer& answer);

// "call with the key business_id, ack".
std::string design_text(const Design& design);

// Stands in a scenario that nobody has written by hand.
inline constexpr std::string_view kSeenByTrial = "A consumer as `ackboard try` saw it";

// A whole scenario with this worker, ready to be run and searched.
Json scenario_of(const Design& design, const TrialAnswer& answer, const TrialOptions& options);

}  // namespace ackboard::trial
