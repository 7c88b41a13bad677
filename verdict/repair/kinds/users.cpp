// Candidate changes to the way a producer publishes. The traffic itself is never changed.
#include "sim/parts/users.hpp"

#include "io/text/say.hpp"
#include "verdict/repair/kinds/all.hpp"

namespace ackboard {

void propose_for_users(Proposals& proposals) {
  static constexpr Tuning kTunings[] = {
      {"confirms", "true", kUnapplied,
       later("wait for <confirms>, so that a message that did not arrive is published again.")},
      {"persistent", "true", kUnapplied,
       later("publish messages as persistent, so that they survive a crash of the broker.")},
      {"mandatory", "true", kUnapplied,
       later("publish with the mandatory flag, so that an unroutable message is returned and not dropped.")},
      {"publishes", "3", kUnapplied, later("allow {1} publish attempts, so that a publish outlasts a fault."),
       "1"},
      {"publishes", kHigher, kUnapplied,
       later("allow {1} publish attempts, so that a publish outlasts a fault.")},
      {"confirm_timeout", "5 s", kUnapplied,
       later("publish again after {1} without a confirmation, so that a lost message is noticed."), "never"},
      {"confirm_timeout", kHigher, kUnapplied,
       later("wait {1} for a confirmation, so that a slow broker does not use up every publish attempt.")},
      {"confirm_timeout", kLower, kTooSlow,
       later("publish again after {1} without a confirmation, so that a lost message is noticed.")},
  };
  static constexpr Tuning kOfRequests[] = {
      {"publishes", kHigher, kUnapplied,
       later("send a request up to {1} times, so that it outlasts a fault.")},
      {"confirm_timeout", kLower, kTooSlow,
       later("repeat a request after {1}, so that a failed one succeeds sooner.")},
  };
  if (proposals.server_of(proposals.part().links.front()).sends_requests()) {
    // Without a stated limit, a request is repeated until it succeeds.
    const bool is_limited = std::any_cast<const UsersParams&>(proposals.part().params).states_publishes;
    return proposals.tune(std::span(kOfRequests).subspan(is_limited ? 0 : 1));
  }
  // The events of a webhook sender come from its own system.
  if (!proposals.server_of(proposals.part().links.front()).queue_kind->is_sender) proposals.tune(kTunings);
}

}  // namespace ackboard
