#include "sim/search/conflicts.hpp"

#include <algorithm>

#include "sim/parts/scheduler.hpp"

namespace ackboard {
namespace {

struct StepAccess {
  EffectSet reads, writes;
  std::vector<std::uint16_t> key_spaces;

  void add(const StepAccess& more) {
    reads |= more.reads;
    writes |= more.writes;
    key_spaces.insert(key_spaces.end(), more.key_spaces.begin(), more.key_spaces.end());
  }
  [[nodiscard]] bool conflicts_with(const StepAccess& other) const {
    return (writes & (other.reads | other.writes)).any() || (reads & other.writes).any() ||
           std::find_first_of(key_spaces.begin(), key_spaces.end(), other.key_spaces.begin(),
                              other.key_spaces.end()) != key_spaces.end();
  }
};

// All statuses share one row, and effects of one name at one holder may share a cell.
EffectSet row_of_effect(const std::vector<Effect>& all, std::uint8_t effect) {
  EffectSet row;
  for (std::size_t at = 0; effect < all.size() && at < all.size(); ++at)
    row[at] = all[effect].is_status
                  ? all[at].is_status
                  : all[at].name == all[effect].name && all[at].holder == all[effect].holder;
  return row;
}

StepAccess access_of_scan(const Board& board, PartId scheduler) {
  const auto& scan = board.params<SchedulerParams>(scheduler);
  const std::vector<Effect>& effects = board.effects_of_source(board.parts[index(scheduler)]);
  return {row_of_effect(effects, scan.needed) | row_of_effect(effects, scan.excluded), {}, {}};
}

// Returns one for each step.
std::vector<StepAccess> accesses_of(const Board& board, const BoardHandler& handler) {
  const std::vector<Effect>& effects = board.effects_of(handler);
  std::vector<StepAccess> all;
  StepAccess transaction;
  for (const BoardStep& step : handler.steps) {
    StepAccess& own = all.emplace_back();
    own.reads = row_of_effect(effects, step.required);
    if (has_effect(step.role)) own.writes = row_of_effect(effects, step.effect);
    if (step.role == StepRole::reads ||
        (step.role == StepRole::tests && step.condition.on == Condition::On::effect))
      own.reads |= row_of_effect(effects, step.effect);
    if (step.key != KeyOf::none) own.key_spaces = {step.key_space};
    if (step.is_inside) transaction.add(own);
    if (step.role == StepRole::closes) own.add(std::exchange(transaction, {}));
  }
  return all;
}

std::uint32_t conflicting_steps(const std::vector<StepAccess>& own, const std::vector<StepAccess>& others) {
  StepAccess all;
  for (const StepAccess& each : others) all.add(each);
  std::uint32_t steps = 0;
  for (std::size_t at = 0; at < own.size(); ++at) steps |= std::uint32_t{own[at].conflicts_with(all)} << at;
  return steps;
}

}  // namespace

Conflicts::Conflicts(const Board& board) : board_(board) {
  std::vector<const BoardHandler*> handlers;
  std::vector<std::vector<StepAccess>> accesses;
  for (const BoardHandler& handler : board.handlers) {
    const BoardHandler& first = board.first_replica_of(handler);
    rows_.push_back(&first != &handler ? row_of(first) : handlers.size());
    if (&first != &handler) continue;
    handlers.push_back(&handler);
    accesses.push_back(accesses_of(board, handler));
  }
  columns_ = handlers.size() + board.schedulers.size();
  for (std::size_t one = 0; one < handlers.size(); ++one) {
    for (std::size_t other = 0; other < handlers.size(); ++other) {
      const bool meet = handlers[one]->group == handlers[other]->group;
      steps_.push_back(meet ? conflicting_steps(accesses[one], accesses[other]) : 0);
      has_rivals_ =
          has_rivals_ || (steps_.back() != 0 && handlers[one]->subscriber != handlers[other]->subscriber);
    }
    for (const PartId scheduler : board.schedulers) {
      const bool meet = handlers[one]->group == board.parts[index(scheduler)].group;
      steps_.push_back(meet ? conflicting_steps(accesses[one], {access_of_scan(board, scheduler)}) : 0);
    }
  }
}

std::uint32_t Conflicts::steps(const BoardHandler& handler, PartId scheduler) const {
  const auto from_end = board_.schedulers.end() - std::ranges::find(board_.schedulers, scheduler);
  return steps_[(row_of(handler) + 1) * columns_ - static_cast<std::size_t>(from_end)];
}

}  // namespace ackboard
