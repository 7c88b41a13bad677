// Infers a handler from the calls, commits and acknowledgments that a trial observed. It adds no write that
// was not observed. The results of the faults decide whether a commit holds the effect or a deduplication
// record.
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

// Returns nothing if too little was tried, or if no handler has the observed steps.
std::optional<Design> design_of(const TrialAnswer& answer);

// "call with the key business_id, ack".
std::string design_text(const Design& design);

// Stands in a scenario that nobody has written by hand.
inline constexpr std::string_view kSeenByTrial = "A consumer as `ackboard try` saw it";

// A whole scenario with this worker, ready to be run and searched.
Json scenario_of(const Design& design, const TrialAnswer& answer, const TrialOptions& options);

}  // namespace ackboard::trial
