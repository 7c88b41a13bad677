#include "sim/parts/entity_notes.hpp"

#include <algorithm>
#include <tuple>

#include "sim/parts/users.hpp"

namespace ackboard {
namespace {

// A total or a value that the jobs of both producers write, with one name in one store; or null.
const Effect* common_effect(const Board& board, const Part& one, const Part& other) {
  for (const Effect& own : board.effects_of_source(one)) {
    for (const Effect& theirs : board.effects_of_source(other)) {
      const bool is_alike = (own.has_total && theirs.has_total) || (own.sets && theirs.sets);
      if (is_alike && own.name == theirs.name && own.holder == theirs.holder) return &own;
    }
  }
  return nullptr;
}

// Of two producers, the one with a minimum or an opening should keep its entities.
bool is_better_owner(const Board& board, const Part& one, const Part& other) {
  const auto rank = [&board](const Part& part) {
    return std::tuple(board.entity_groups[part.entity_group].is_shared(), part.minimum.has_value(),
                      part.opening != 0, -int{part.first_replica});
  };
  return rank(one) > rank(other);
}

Sentence doubt_about_separate_entities(const Board& board, const Part& users) {
  for (const Part& other : board.parts) {
    if (other.entities == 0 || other.entity_group == users.entity_group) continue;
    const Part& owner = board.parts[index(board.entity_groups[other.entity_group].producers.front())];
    const Effect* const effect = common_effect(board, users, other);
    if (effect != nullptr && is_better_owner(board, owner, users))
      return {
          R"(gives these jobs entities of their own, so their `{1}` is separate from that of `{2}`; to share it, write "entities": "{2}")",
          {effect->name, owner.drafted}};
  }
  return {};
}

// One producer adds to a total that another one sets, or writes without an amount.
Sentence doubt_about_mixed_writes(const Board& board, const EntityColumn& column) {
  const auto effect_of = [&board](EntityColumn::Writer writer) -> const Effect& {
    return board.effects_of_source(board.parts[index(writer.producer)])[writer.effect];
  };
  const auto adds = [&](EntityColumn::Writer writer) { return effect_of(writer).has_total; };
  const auto other = std::find_if_not(column.writers.begin(), column.writers.end(), adds);
  if (other == column.writers.end() || std::none_of(column.writers.begin(), column.writers.end(), adds))
    return {};
  return {
      "shares the total `{1}`, but the jobs of `{2}` add no amount to it, so their writes do not change it",
      {effect_of(*other).name, board.parts[index(other->producer)].drafted}};
}

Duration first_arrival_of(const Part& users) {
  const Arrivals& arrivals = std::any_cast<const UsersParams&>(users.params).arrivals;
  return arrivals.shape == Arrivals::Shape::times ? arrivals.times[0] : 0s;
}

Sentence doubt_about_tied_versions(const Board& board, const Part& users, const EntityColumn& column) {
  const auto is_own = [&](EntityColumn::Writer writer) {
    return &board.parts[index(writer.producer)] == &users;
  };
  if (std::none_of(column.writers.begin(), column.writers.end(), is_own)) return {};
  for (const EntityColumn::Writer writer : column.writers) {
    const Part& other = board.parts[index(writer.producer)];
    const Effect& effect = board.effects_of_source(other)[writer.effect];
    if (!is_own(writer) && effect.sets && first_arrival_of(other) == first_arrival_of(users))
      return {
          R"(shares the value `{1}` with `{2}`, and both start at one instant, so the order in the file decides which job is newer; set "arrivals")",
          {effect.name, other.drafted}};
  }
  return {};
}

}  // namespace

Sentence doubt_about_sharing(const Board& board, std::size_t producer) {
  const Part& users = board.parts[producer];
  if (users.entities == 0) return {};
  const EntityGroup& group = board.entity_groups[users.entity_group];
  if (index(group.producers.front()) == producer) return doubt_about_separate_entities(board, users);
  for (const EntityColumn& column : group.columns) {
    if (Sentence doubt = doubt_about_mixed_writes(board, column); !doubt.empty()) return doubt;
    if (Sentence doubt = doubt_about_tied_versions(board, users, column); !doubt.empty()) return doubt;
  }
  const auto meets = [&](PartId other) {
    return index(other) != producer && common_effect(board, users, board.parts[index(other)]) != nullptr;
  };
  if (std::any_of(group.producers.begin(), group.producers.end(), meets)) return {};
  return {"shares no total or value with `{1}`; for that, their effects need the same name in the same store",
          {board.parts[index(group.producers.front())].drafted}};
}

Sentence doubt_about_entity_step(const Board& board, const BoardHandler& consumer, const BoardStep& step) {
  if (step.role == StepRole::calls && step.sets && !step.undoes &&
      board.effects_of(consumer)[step.effect].is_charge())
    return R"(has "does": "set" on a charge, so no second charge counts as a duplicate)";
  if (step.role != StepRole::fetches) return {};
  if (!board.has_entities)
    return R"(fetches no version, because the jobs have none; set "entities" on the producer)";
  const auto uses_it = [&step](const BoardStep& each) {
    return each.sets && each.read_column == step.read_column;
  };
  if (std::any_of(consumer.steps.begin(), consumer.steps.end(), uses_it)) return {};
  return R"(fetches a version that no step writes; put a step with "does": "set" after the `fetch`)";
}

}  // namespace ackboard
