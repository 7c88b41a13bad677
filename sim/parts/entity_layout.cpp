#include "sim/parts/entity_layout.hpp"

#include <algorithm>
#include <expected>
#include <string>

#include "sim/parts/effect_layout.hpp"
#include "sim/parts/users.hpp"
#include "sim/parts/waiver_layout.hpp"

namespace ackboard {
namespace {

void join_group(Board& board, PartId id, std::size_t place) {
  EntityGroup& group = board.entity_groups[place];
  group.producers.push_back(id);
  const auto& owner = board.params<UsersParams>(group.producers.front());
  Part& part = board.parts[index(id)];
  part.entity_group = static_cast<std::uint16_t>(place);
  part.entities = std::min(part.jobs, static_cast<std::uint32_t>(owner.entities.value_or(0)));
  part.opening = owner.opening.value_or(0);
  part.minimum = owner.minimum;
  group.entities = std::max(group.entities, part.entities);
  board.has_entities = true;
  board.has_minimum = board.has_minimum || owner.minimum.has_value();
  board.shares_entities = board.shares_entities || group.is_shared();
}

Sentence why_not_an_owner(const Board& board, PartId sharer, const std::string& name) {
  const std::optional<PartId> named = board.find_part(name);
  if (!named) return {"is not a part of this board: `{1}`", {name}};
  if (named == sharer)
    return "names its own producer; state the number of entities, or name another producer";
  if (board.parts[index(*named)].role != Role::publisher)
    return {"is `{1}`, which is not a producer", {name}};
  return {R"(is `{1}`, which does not state a number of "entities")", {name}};
}

// A producer may repeat the opening and the minimum of the one that it names.
void share_entities(Board& board, PartId id, const std::string& name, std::vector<BoardProblem>& problems) {
  const Part& part = board.parts[index(id)];
  const std::string path = "board." + part.drafted;
  std::vector<std::string> owners;
  owners.reserve(board.entity_groups.size());
  for (const EntityGroup& group : board.entity_groups)
    owners.push_back(board.parts[index(group.producers.front())].drafted);
  const auto owner = std::find(owners.begin(), owners.end(), name);
  if (owner == owners.end())
    return problems.push_back({path + ".entities", why_not_an_owner(board, id, name), name, owners});
  join_group(board, id, static_cast<std::size_t>(owner - owners.begin()));
  const auto& own = board.params<UsersParams>(id);
  const Sentence differs{
      "differs from that of `{1}`, whose entities this producer shares; state it only there", {name}};
  if (own.opening && own.opening != part.opening) problems.push_back({path + ".opening", differs});
  if (own.minimum && own.minimum != part.minimum) problems.push_back({path + ".minimum", differs});
}

Effect& written_effect(Board& board, EntityColumn::Writer writer) {
  return board.groups[index(board.parts[index(writer.producer)].group)].effects[writer.effect];
}

// Producers that share entities meet at the effects with the same name in the same store.
void add_columns_of(Board& board, EntityGroup& group, PartId producer, std::size_t& cells) {
  Part& users = board.parts[index(producer)];
  for (const Effect& effect : board.effects_of_source(users)) {
    auto column = std::find_if(group.columns.begin(), group.columns.end(), [&](const EntityColumn& each) {
      const Effect& other = written_effect(board, each.writers.front());
      return group.is_shared() && other.name == effect.name && other.holder == effect.holder;
    });
    if (column == group.columns.end()) {
      column = group.columns.insert(column, {cells, {}});
      cells += group.entities;
    }
    column->writers.push_back({producer, static_cast<std::uint8_t>(users.first_cells.size())});
    users.first_cells.push_back(column->first_cell);
  }
}

// `newer` reports the result of a conditional write before the commit, so the row must not change until then.
void lock_conditional_writes(Board& board, const BoardHandler& consumer) {
  for (const BoardStep& step : consumer.steps) {
    if (step.only_if_newer && step.is_inside)
      board.groups[index(consumer.group)].effects[step.effect].is_row = true;
  }
}

void share_row_lock(Board& board, const EntityColumn& column) {
  const auto is_row = [&board](EntityColumn::Writer writer) { return written_effect(board, writer).is_row; };
  if (std::none_of(column.writers.begin(), column.writers.end(), is_row)) return;
  for (const EntityColumn::Writer writer : column.writers) written_effect(board, writer).is_row = true;
}

bool uses_result_of(const BoardStep& step, const BoardStep& earlier) {
  if (step.sets) return earlier.role == StepRole::fetches;
  const bool uses_total = step.adds_to_read || step.condition.on == Condition::On::enough;
  return uses_total && earlier.role == StepRole::reads && earlier.effect == step.effect;
}

void lay_out_reads(Board& board, BoardHandler& consumer) {
  std::uint8_t last = 0;
  for (BoardStep& step : consumer.steps) {
    if (step.role == StepRole::reads || step.role == StepRole::fetches) step.read_column = ++last;
    if (step.role == StepRole::fetches && board.has_entities) board.tracks_arrivals = true;
    for (const BoardStep* earlier = consumer.steps.data(); earlier != &step; ++earlier) {
      if (uses_result_of(step, *earlier)) step.read_column = earlier->read_column;
    }
  }
  const auto has_entity_key = [](const BoardStep& step) { return step.key == KeyOf::entity; };
  const auto fetches = [](const BoardStep& step) { return step.role == StepRole::fetches; };
  if (std::any_of(std::find_if(consumer.steps.begin(), consumer.steps.end(), has_entity_key),
                  consumer.steps.end(), fetches))
    board.merges_jobs = true;
  if (last > 0 || board.tests_newer) board.read_columns = std::max(board.read_columns, last + 1U);
}

// Fails if the step needs a version or an entity that it does not have.
std::expected<void, Sentence> check_entity_of_step(const Board& board, const BoardHandler& consumer,
                                                   const BoardStep& step) {
  const auto is_conditional = [](const BoardStep& each) { return each.only_if_newer; };
  if (step.condition.on == Condition::On::newer && std::none_of(consumer.steps.data(), &step, is_conditional))
    return std::unexpected(R"(tests `newer`, which needs a write with "only_if": "newer" before it)");
  if (step.key != KeyOf::entity || !step.kind->follows.empty()) return {};
  for (const Part& users : board.parts) {
    if (users.jobs > 0 && users.entities == 0 && users.group == consumer.group)
      return std::unexpected(Sentence{
          R"(has the key `entity`, but the jobs of `{1}` have none; set "entities" on that producer)",
          {users.drafted}});
  }
  return {};
}

void check_entity_steps(const Board& board, const BoardHandler& consumer,
                        std::vector<BoardProblem>& problems) {
  for (const BoardStep& step : consumer.steps) {
    auto checked = check_entity_of_step(board, consumer, step);
    if (checked) continue;
    problems.push_back({path_of_step(board, consumer, step), std::move(checked.error())});
  }
}

}  // namespace

void group_entities(Board& board, std::vector<BoardProblem>& problems) {
  for (const bool are_owners : {true, false}) {
    for (std::size_t at = 0; at < board.parts.size(); ++at) {
      const auto* params = std::any_cast<UsersParams>(&board.parts[at].params);
      const PartId id{static_cast<std::uint16_t>(at)};
      if (params == nullptr) continue;
      if (!are_owners && params->entities_of) share_entities(board, id, *params->entities_of, problems);
      if (!are_owners || !params->entities) continue;
      board.entity_groups.emplace_back();
      join_group(board, id, board.entity_groups.size() - 1);
    }
  }
  for (EntityGroup& group : board.entity_groups) {
    group.first_entity = board.entities;
    board.entities += group.entities;
  }
}

void lay_out_cells(Board& board) {
  for (const BoardHandler& handler : board.handlers) {
    if (board.tests_newer) lock_conditional_writes(board, handler);
  }
  std::size_t cells = 0;
  for (EntityGroup& group : board.entity_groups) {
    for (const PartId producer : group.producers) add_columns_of(board, group, producer, cells);
    for (const EntityColumn& column : group.columns) share_row_lock(board, column);
  }
  board.values_at = board.record_rows;
  board.record_rows += cells;
  if (std::any_of(board.parts.begin(), board.parts.end(), [](const Part& part) { return part.amount != 0; }))
    board.total_rows = cells;
}

void lay_out_entity_steps(Board& board, std::vector<BoardProblem>& problems) {
  board.tracks_arrivals = board.shares_entities && board.has_versions;
  for (BoardHandler& handler : board.handlers) {
    lay_out_reads(board, handler);
    if (is_first_replica(board, handler)) check_entity_steps(board, handler, problems);
  }
  board.arrivals_at = board.record_rows;
  if (board.tracks_arrivals) board.record_rows += std::size_t{board.entities} + board.jobs;
  board.merges_at = board.record_rows;
  if (board.merges_jobs) board.record_rows += std::size_t{board.jobs} * board.most_effects;
  if (board.tests_newer) lay_out_waivers(board);
}

}  // namespace ackboard
