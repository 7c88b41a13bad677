// Which effects a job may end with. parts/end_rule_layout.hpp derives these rules from a board, and
// job_end.hpp applies them.
#pragma once

#include <bitset>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/ids.hpp"

namespace ackboard {

inline constexpr std::size_t kMostEffectsOfJob = 200, kMostOutcomes = 64;

// Bit i is the effect at place i of JobGroup::effects.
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
  // A status that the handler or the `on_giving_up` of one subscriber writes.
  struct Transition {
    SubscriberId subscriber{};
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
    std::vector<SubscriberId> feeds{};
  };
  // A handler or an `on_giving_up`. A guard stands before the writes that it would roll back.
  struct Flow {
    SubscriberId subscriber{};
    bool is_handler = true;
    std::vector<Step> steps{};
  };

  EffectSet all;           // empty if these jobs have no status
  std::uint8_t first = 0;  // kFirstStatus
  std::vector<Transition> transitions;
  std::vector<Flow> flows;
  std::vector<SubscriberId> entries;  // those that the producers feed
};

// The rules for the jobs of one case that enter the board at one route.
struct EndRules {
  struct Allowed {
    std::size_t outcome = 0;  // in Board::outcomes
    EffectSet effects;
  };
  // Once this scheduled subscriber has changed one of a job's effects, it owes the job the rest.
  struct Obligation {
    SubscriberId subscriber{};
    EffectSet may_apply, may_undo;    // by any of its steps
    EffectSet must_apply, must_undo;  // by its unconditional steps, and by those downstream
  };
  // The two branches of one test of `enough`.
  struct Exclusion {
    EffectSet if_enough, unless_enough;
  };

  PartId producer{};                    // the first one with these rules
  std::string job_case{};               // empty if the producer has no cases
  std::vector<RouteId> entries;         // of the job's first message, and then of its later ones
  EffectSet reachable;                  // also by a recovery
  EffectSet required;                   // reachable without a recovery, and not spared
  EffectSet listed;                     // by some outcome
  EffectSet unconditional;              // reached from the producers without a condition
  std::vector<Allowed> allowed;         // empty if no outcome is about these jobs
  std::vector<Obligation> obligations;  // only without outcomes
  std::vector<Exclusion> exclusions;
  StatusRules statuses;

  // These come from the walk of one job without faults (parts/case_walk.hpp). Only a board of services has
  // them.
  bool is_walked = false;
  EffectSet end;     // stand after the walk
  EffectSet undone;  // by the walk, if the group has several cases
  EffectSet spared;  // only other cases have them, or this case undoes them

  EffectSet optional;  // only a recovery or a declined job has them

  std::size_t choices = 0;  // the allowed outcomes, of which those that are the ends of cases count as one

  // Whether a job that has all required effects is always right.
  [[nodiscard]] bool is_plain() const {
    return allowed.empty() && obligations.empty() && exclusions.empty() && statuses.all.none() &&
           spared.none();
  }
};

}  // namespace ackboard
