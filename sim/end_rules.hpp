// Which effects a job may end with. parts/end_rule_layout.hpp derives these rules from a board, and
// job_end.hpp applies them.
#pragma once

#include <bitset>
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "sim/ids.hpp"

namespace ackboard {

inline constexpr std::size_t kMostEffectsOfJob = 200, kMostOutcomes = 64;

// Bit i is the effect at place i of Part::effects.
using EffectSet = std::bitset<kMostEffectsOfJob>;

// One member of a scenario's "outcomes".
struct AllowedOutcome {
  std::string name;
  std::vector<std::string> effects;
  friend bool operator==(const AllowedOutcome&, const AllowedOutcome&) = default;
};

inline constexpr std::size_t kMostTransitions = 32;

// The handlers of jobs that have a status, reduced to what decides which effects a job is owed.
struct StatusRules {
  // A status that the handler or the `on_giving_up` of one queue writes.
  struct Transition {
    QueueId queue{};
    std::uint8_t status = 0;
    bool is_giving_up = false;
    friend bool operator==(const Transition&, const Transition&) = default;
  };
  struct Step {
    std::optional<std::uint8_t> effect{}, transition{};
    bool undoes = false;
    EffectSet from{};               // the statuses that a transition's guard matches
    EffectSet needs{}, excludes{};  // by its `if` and `unless`
    std::optional<bool> needs_enough{};
    std::vector<QueueId> feeds{};
  };
  // A handler or an `on_giving_up`. A guard stands before the writes that it would roll back.
  struct Flow {
    QueueId queue{};
    bool is_handler = true;
    std::vector<Step> steps{};
  };

  EffectSet all;           // empty if these jobs have no status
  std::uint8_t first = 0;  // kFirstStatus
  std::vector<Transition> transitions;
  std::vector<Flow> flows;
  std::vector<QueueId> entries;  // the queues that the producers feed
};

// The rules for the jobs that enter the board at one broker.
struct EndRules {
  struct Allowed {
    std::size_t outcome = 0;  // in Board::outcomes
    EffectSet effects;
  };
  // Once the scheduled handler of this queue has changed one of a job's effects, it owes the job the rest.
  struct Obligation {
    QueueId queue{};
    EffectSet may_apply, may_undo;    // by any of its steps
    EffectSet must_apply, must_undo;  // by its unconditional steps, and by those downstream
  };
  // The two branches of one test of `enough`.
  struct Exclusion {
    EffectSet if_enough, unless_enough;
  };

  EffectSet required;                   // see Effect::is_required
  EffectSet listed;                     // by some outcome
  EffectSet unconditional;              // reached from the producers without a condition
  std::vector<Allowed> allowed;         // empty if no outcome is about these jobs
  std::vector<Obligation> obligations;  // only without outcomes
  std::vector<Exclusion> exclusions;
  StatusRules statuses;

  // Whether a job that has all required effects is always right.
  [[nodiscard]] bool is_plain() const {
    return allowed.empty() && obligations.empty() && exclusions.empty() && statuses.all.none();
  }
};

}  // namespace ackboard
