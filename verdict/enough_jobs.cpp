#include "verdict/enough_jobs.hpp"

#include <algorithm>

#include "sim/parts/broker.hpp"
#include "sim/parts/consumer.hpp"
#include "sim/parts/users.hpp"
#include "verdict/search/chosen_jobs.hpp"

namespace ackboard {
namespace {

bool is_order_goal(const Goal& goal) {
  return goal.measure->told_by == ToldBy::out_of_order && !goal.is_any();
}

// An overflow would be the added jobs' own doing. A scope has that many jobs of each case.
std::uint32_t within_length_limits(const Board& board, std::int64_t jobs) {
  std::int64_t cases = 1;
  for (const Part& part : board.parts) cases = std::max<std::int64_t>(cases, std::ssize(part.cases));
  for (const Part& part : board.parts) {
    if (const auto* broker = std::any_cast<BrokerParams>(&part.params))
      jobs = std::min(jobs, broker->length_limit.value_or(jobs * cases) / cases);
  }
  return static_cast<std::uint32_t>(std::clamp<std::int64_t>(jobs, 1, kMostAddedJobs));
}

std::int64_t jobs_needed_for(const Board& board, const Link& link) {
  const BrokerQueue& queue = board.queues[index(link.queue)];
  // With this many, some consumer or partition gets a second message.
  const auto second =
      static_cast<std::int64_t>(link.has_positions ? queue.partitions : queue.consumers.size()) + 1;
  const bool shares_offset = link.has_positions && (board.parts[index(link.client)].workers > 1 ||
                                                    !link.settings.handler_commits() || board.stores_offsets);
  // The consumers of a queue take turns, so each must get a batch.
  const std::int64_t batches =
      link.settings.batch > 1 ? link.settings.batch * std::ssize(queue.consumers) : 1;
  const bool needs_second =
      board.has_tag_keys || shares_offset || board.params<BrokerParams>(link.server).ack_covers_earlier;
  return std::max({batches, link.settings.ack_every, needs_second ? second : 1});
}

std::uint32_t jobs_needed_at_once(const Variant& variant) {
  const Board& board = variant.board;
  std::int64_t needed =
      std::any_of(variant.goals.begin(), variant.goals.end(), is_order_goal) || board.has_entities
          ? jobs_of_one_entity(board)
          : 1;
  for (std::size_t at = 0; at < board.parts.size(); ++at) {
    const Part& part = board.parts[at];
    const PartId id{static_cast<std::uint16_t>(at)};
    if (part.role == Role::publisher && board.params<UsersParams>(id).content == Content::alike)
      needed = std::max<std::int64_t>(needed, 2);
    for (const LinkId input : part.input_links())
      needed = std::max(needed, jobs_needed_for(board, board.links[index(input)]));
  }
  return within_length_limits(board, needed);
}

// Whether the variant's own traffic has that many jobs in the broker at once, fills a batch of each consumer,
// and publishes two events of one entity at the same time.
bool has_enough_jobs(const Board& board, std::uint64_t seed, std::uint32_t needed) {
  // The peak counts delayed messages and those of other topics too, so it shows nothing about one queue.
  if (board.has_services) return false;
  std::vector<PartId> unfilled;
  for (std::size_t at = 0; at < board.parts.size(); ++at) {
    const Part& part = board.parts[at];
    const PartId id{static_cast<std::uint16_t>(at)};
    if (part.role == Role::consumer && board.params<ConsumerParams>(id).batch > 1) unfilled.push_back(id);
    if (part.entities > 0 && (part.entities > 1 || part.minimum || part.jobs < 2 ||
                              board.params<UsersParams>(id).arrivals.shape != Arrivals::Shape::at_once))
      return false;
  }
  Simulation simulation(board);
  simulation.reset({.seed = seed});
  const State& state = simulation.state();
  const auto has_full_batch = [&](PartId id) {
    const auto size = static_cast<std::size_t>(board.params<ConsumerParams>(id).batch);
    const auto first = state.attempts.begin() + board.parts[index(id)].first_worker;
    return std::any_of(first, first + board.parts[index(id)].workers, [&](const AttemptRow& row) {
      return row.batch == row.delivery && batch_size(state, row) >= size;
    });
  };
  while (simulation.step()) std::erase_if(unfilled, has_full_batch);
  return unfilled.empty() && state.counters.held_peak >= needed * board.queues.size();
}

bool is_burst_of(const Board& board, const Part& part, std::uint32_t jobs) {
  const auto* users = std::any_cast<UsersParams>(&part.params);
  const bool is_shared = part.entities > 0 && board.entity_groups[part.entity_group].is_shared();
  if (is_shared && part.opening != opening_of_burst(board, board.entity_groups[part.entity_group],
                                                    {Scope::Traffic::at_once, jobs}))
    return false;
  if (!is_shared && part.minimum && part.amount < 0 &&
      (part.opening - *part.minimum) / -part.amount != std::int64_t{jobs} - 1)
    return false;
  return users == nullptr || part.follows != kNoPart ||
         (part.jobs == jobs * part.case_count() && part.entities <= 1 &&
          users->arrivals.shape == Arrivals::Shape::at_once);
}

}  // namespace

std::optional<Scope> scope_with_enough_jobs(const Variant& variant, std::uint64_t seed) {
  const std::uint32_t needed = jobs_needed_at_once(variant);
  if (needed == 1 || !variant.board.faults.empty()) return std::nullopt;
  const std::vector<Part>& all = variant.board.parts;
  if (std::all_of(all.begin(), all.end(),
                  [&](const Part& part) { return is_burst_of(variant.board, part, needed); }) ||
      has_enough_jobs(variant.board, seed, needed))
    return std::nullopt;
  return Scope{Scope::Traffic::at_once, needed};
}

std::optional<Scope> scope_of_two_jobs(const Variant& variant) {
  const Board& board = variant.board;
  if (!board.faults.empty() || (jobs_needed_at_once(variant) == 1 && board.positions == 0))
    return std::nullopt;
  std::size_t lanes = 1;  // that take turns
  for (const BrokerQueue& queue : board.queues) {
    const bool is_topic = board.parts[index(queue.broker)].queue_kind->has_positions;
    if (!board.has_entities)
      lanes = std::max<std::size_t>(lanes, is_topic ? queue.partitions : queue.consumers.size());
  }
  return Scope{Scope::Traffic::at_once, within_length_limits(board, static_cast<std::int64_t>(lanes) + 1)};
}

}  // namespace ackboard
