// Which effects a job with a status is owed. A handler owes nothing behind a guard that another transition
// has beaten, and all its remaining steps once its own transition has committed.
#pragma once

#include <cstdint>

#include "sim/job_end.hpp"

namespace ackboard {

struct OwedEffects {
  EffectSet
      to_apply;  // has a status only if its transition has not committed, although nothing has beaten it
  EffectSet to_undo;
};

// What the handlers owe because the job was published.
OwedEffects owed_from_start(const StatusRules& rules, const JobEffects& job);

// What the handlers owe that have committed one of these statuses.
OwedEffects owed_after(const StatusRules& rules, const JobEffects& job, const EffectSet& statuses);

// Each effect and status that follows a transition in its handler or downstream, whatever the conditions say.
EffectSet effects_after_transitions(const StatusRules& rules);

}  // namespace ackboard
