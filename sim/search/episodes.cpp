#include "sim/search/episodes.hpp"

#include <algorithm>

namespace ackboard {
namespace {

Injection shifted(Injection fault, std::uint32_t jobs) {
  if (fault.point.job != kNoJob) fault.point.job = JobId{static_cast<std::uint32_t>(fault.point.job) + jobs};
  return fault;
}

}  // namespace

Episodes::Episodes(const Board& board, const JobCycle& cycle, const SearchOptions& options, bool only_lists)
    : board_(board),
      cycle_(cycle),
      options_(options),
      only_lists_(only_lists),
      singles_(cycle.phases().size()) {
  std::size_t phase = 0;
  std::uint64_t events = 0;
  for (std::uint32_t job = 0; job < board.jobs; ++job) {
    phase_of_job_.push_back(phase);
    events_before_job_.push_back(events);
    events += cycle.phases()[phase].events;
    phase = cycle.phases()[phase].next;
  }
}

// Null if the search was stopped, or the episode of `faults` is too long.
const EpisodeTable* Episodes::table_in(Slot& slot, std::size_t phase, std::span<const Injection> faults,
                                       RunJudge& judge) {
  const std::scoped_lock lock(slot.mutex);
  if (slot.table == nullptr) {
    slot.table = std::make_unique<EpisodeTable>(
        simulate_episodes(board_, cycle_, options_, phase, faults, judge, only_lists_));
    if (faults.empty()) slot.pairs = std::vector<Slot>(slot.table->faults.size());
    if (slot.table->is_complete) simulated_.at(faults.size()) += slot.table->simulated;
    judge.report_fault(slot.table->engine_fault);
  }
  return slot.table->is_complete ? slot.table.get() : nullptr;
}

bool Episodes::for_each_fault(std::span<const Injection> faults, std::uint64_t event, RunJudge& judge,
                              const Visit& visit) {
  for (std::size_t phase = 0; phase < singles_.size(); ++phase) {
    if (table_in(singles_[phase], phase, {}, judge) == nullptr) return false;
  }
  if (!faults.empty()) return visit_pairs(faults.front(), event, judge, visit);
  visit_from(0, 0, {}, options_.kinds, visit);
  return true;
}

// The single faults of every job from `job` on, which finds the board idle in that phase.
void Episodes::visit_from(std::uint32_t job, std::size_t phase, const JobCycle::Damage& before,
                          const std::vector<const FaultKind*>& kinds, const Visit& visit) const {
  const bool is_unharmed = before == JobCycle::Damage{};
  for (; job < board_.jobs; ++job, phase = cycle_.phases()[phase].next) {
    const EpisodeTable& table = *singles_[phase].table;
    const std::uint32_t shift = job - cycle_.phases()[phase].job;
    for (const EpisodeTable::Fault& each : table.faults) {
      if (std::find(kinds.begin(), kinds.end(), each.kind) == kinds.end()) continue;
      Found found{shifted(each.injection, shift), each.telling, events_before_job_[job] + each.event, {}};
      if (const EpisodeTable::Outcome* outcome = table.outcome_of(each, board_.jobs - shift)) {
        JobCycle::Damage sum = outcome->damage;
        for (std::size_t at = 0; !is_unharmed && at < sum.size(); ++at) sum.at(at) += before.at(at);
        found.missed = is_unharmed ? outcome->missed : cycle_.missed(sum);
      }
      if (!visit(found)) return;
    }
  }
}

bool Episodes::visit_pairs(const Injection& first, std::uint64_t event, RunJudge& judge, const Visit& visit) {
  const auto later_job = std::upper_bound(events_before_job_.begin(), events_before_job_.end(), event);
  const auto job = static_cast<std::uint32_t>(later_job - events_before_job_.begin() - 1);
  const std::size_t phase = phase_of_job_[job];
  const std::uint32_t shift = job - cycle_.phases()[phase].job, jobs = board_.jobs - shift;
  const std::vector<EpisodeTable::Fault>& singles = singles_[phase].table->faults;
  const auto same = std::find_if(singles.begin(), singles.end(), [&](const EpisodeTable::Fault& each) {
    return shifted(each.injection, shift).point == first.point && each.injection.amount == first.amount;
  });
  if (same == singles.end()) return false;
  Slot& slot = singles_[phase].pairs[static_cast<std::size_t>(same - singles.begin())];
  const EpisodeTable* table = table_in(slot, phase, {&same->injection, 1}, judge);
  if (table == nullptr) return false;
  const auto visit_all = [&](std::span<const EpisodeTable::Fault> faults) {
    return std::all_of(faults.begin(), faults.end(), [&](const EpisodeTable::Fault& each) {
      const EpisodeTable::Outcome* outcome = table->outcome_of(each, jobs);
      return visit({shifted(each.injection, shift), each.telling, 0,
                    outcome == nullptr ? std::nullopt : std::optional(outcome->missed)});
    });
  };
  const auto end =
      std::partition_point(table->faults.begin(), table->faults.end(),
                           [jobs](const EpisodeTable::Fault& each) { return each.arrived <= jobs; });
  if (!visit_all({table->faults.data(), static_cast<std::size_t>(end - table->faults.begin())})) return true;
  if (table->idle && table->idle->arrived <= jobs) {
    visit_from(table->idle->arrived + shift, table->idle->phase, table->idle->damage,
               options_.kinds_after(board_, {&first, 1}), visit);
  } else if (const auto last = table->after_last_arrival.find(jobs);
             last != table->after_last_arrival.end()) {
    visit_all(last->second);
  }
  return true;
}

}  // namespace ackboard
