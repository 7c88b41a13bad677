#pragma once

#include "try/core/plan/choices.hpp"

namespace ackboard::trial {

// The first stage of faults for a RabbitMQ worker whose fault-free run has these events.
inline std::vector<TrialFault> faults_at(const std::vector<Moment>& moments) {
  TrialOptions options;
  options.settings["queue"] = "payments";
  History history;
  history.runs.emplace_back().moments = moments;
  history.runs.back().jobs.resize(options.jobs);
  std::vector<TrialFault> faults;
  for (const Candidate& each : single_faults(Choices(options, history), Stage::singles))
    faults.push_back(each.schedule.faults.front());
  return faults;
}

}  // namespace ackboard::trial
