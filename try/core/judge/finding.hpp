// Each check of a run returns a finding, and the worst one is the run's result.
#pragma once

#include "try/trial.hpp"

namespace ackboard::trial {

// The default is a pass.
struct RunFinding {
  Outcome outcome = Outcome::holds;
  std::string found{};
  std::set<Harm> harms{};
  std::vector<std::uint32_t> jobs{};
  Doubt doubt = Doubt::not_hit;
};

// A reason why a run that looks wrong or unfinished may be right.
struct Excuse {
  Doubt doubt;
  std::string found;
};

// An excuse makes a finding inconclusive, and never a pass.
inline RunFinding doubted(const RunFinding& finding, const std::optional<Excuse>& excuse) {
  if (!excuse) return finding;
  return {Outcome::inconclusive, excuse->found, finding.harms, finding.jobs, excuse->doubt};
}

// The first of several equally bad findings wins.
inline RunFinding worst_of(std::initializer_list<RunFinding> findings) {
  constexpr std::array kWorstFirst{Outcome::twice, Outcome::lost, Outcome::inconclusive, Outcome::holds};
  return *std::ranges::min_element(
      findings, {}, [&](const RunFinding& each) { return std::ranges::find(kWorstFirst, each.outcome); });
}

inline RunFinding finding_in(const TrialRow& row) {
  return {row.outcome, row.found, row.harms, row.broken_jobs, row.doubt};
}

inline void report_finding(RunFinding finding, TrialRow& row) {
  row.outcome = finding.outcome;
  row.found = std::move(finding.found);
  row.harms = std::move(finding.harms);
  row.broken_jobs = std::move(finding.jobs);
  row.doubt = finding.doubt;
}

}  // namespace ackboard::trial
