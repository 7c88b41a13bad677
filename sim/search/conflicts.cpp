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
EffectSet row_of_effect(const Board& board, const Part& part, std::uint8_t effect) {
  const std::vector<Effect>& all = board.effects_of(part);
  EffectSet row;
  for (std::size_t at = 0; effect < all.size() && at < all.size(); ++at)
    row[at] = all[effect].is_status
                  ? all[at].is_status
                  : all[at].name == all[effect].name && all[at].holder == all[effect].holder;
  return row;
}

// One for each step of a consumer, or one for the scan of a scheduler.
std::vector<StepAccess> accesses_of(const Board& board, const Part& part) {
  if (const auto* scan = std::any_cast<SchedulerParams>(&part.params))
    return {{row_of_effect(board, part, scan->needed) | row_of_effect(board, part, scan->excluded), {}, {}}};
  std::vector<StepAccess> all;
  StepAccess transaction;
  for (const BoardStep& step : part.steps) {
    StepAccess& own = all.emplace_back();
    own.reads = row_of_effect(board, part, step.required);
    if (has_effect(step.role)) own.writes = row_of_effect(board, part, step.effect);
    if (step.role == StepRole::reads ||
        (step.role == StepRole::tests && step.condition.on == Condition::On::effect))
      own.reads |= row_of_effect(board, part, step.effect);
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

Conflicts::Conflicts(const Board& board) {
  std::vector<const Part*> parts;
  std::vector<std::vector<StepAccess>> accesses;
  for (const Part& part : board.parts) {
    const bool is_replica = &board.parts[part.first_replica] != &part;
    kinds_.push_back(is_replica ? kinds_[part.first_replica] : count_++);
    if (is_replica) continue;
    parts.push_back(&part);
    accesses.push_back(accesses_of(board, part));
  }
  const auto queue_of = [&](std::size_t at) { return board.links[index(parts[at]->links.front())].queue; };
  steps_.resize(count_ * count_);
  for (std::size_t one = 0; one < count_; ++one) {
    for (std::size_t other = 0; other < count_ && !parts[one]->steps.empty(); ++other) {
      if (accesses[other].empty() || board.origin_of(*parts[one]) != board.origin_of(*parts[other])) continue;
      const std::uint32_t found = steps_[one * count_ + other] =
          conflicting_steps(accesses[one], accesses[other]);
      has_rivals_ = has_rivals_ ||
                    (found != 0 && parts[other]->role == Role::consumer && queue_of(one) != queue_of(other));
    }
  }
}

}  // namespace ackboard
