#include "verdict/enough_jobs.hpp"

#include <algorithm>

#include "io/counterexample/counterexample.hpp"
#include "io/document/patch.hpp"
#include "sim/parts/broker.hpp"
#include "sim/parts/consumer.hpp"
#include "sim/parts/users.hpp"
#include "sim/search/search.hpp"

namespace ackboard {
namespace {

bool is_order_goal(const Goal& goal) {
  return goal.measure->told_by == ToldBy::out_of_order && !goal.is_any();
}

std::uint32_t jobs_needed_at_once(const Variant& variant) {
  const Board& board = variant.board;
  std::int64_t needed =
      std::any_of(variant.goals.begin(), variant.goals.end(), is_order_goal) || board.has_entities ? 2 : 1;
  for (std::size_t at = 0; at < board.parts.size(); ++at) {
    const Part& part = board.parts[at];
    const PartId id{static_cast<std::uint16_t>(at)};
    if (part.role == Role::publisher && board.params<UsersParams>(id).content == Content::alike)
      needed = std::max<std::int64_t>(needed, 2);
    if (part.role != Role::consumer) continue;
    const auto& consumer = board.params<ConsumerParams>(id);
    const Link& link = board.links[index(part.links.front())];
    const BrokerQueue& queue = board.queues[index(link.queue)];
    // With this many, some consumer or partition gets a second message.
    const auto second =
        static_cast<std::int64_t>(link.has_positions ? queue.partitions : queue.consumers.size()) + 1;
    const bool shares_offset = link.has_positions && (part.workers > 1 || !consumer.handler_commits());
    // The consumers of a queue take turns, so each must get a batch.
    const auto batches = consumer.batch > 1 ? consumer.batch * std::ssize(queue.consumers) : 1;
    needed =
        std::max({needed, batches, consumer.ack_every, board.has_tag_keys || shares_offset ? second : 1});
  }
  // An overflow would be the added jobs' own doing.
  for (const Part& part : board.parts) {
    if (const auto* broker = std::any_cast<BrokerParams>(&part.params))
      needed = std::min(needed, broker->length_limit.value_or(needed));
  }
  return static_cast<std::uint32_t>(std::clamp<std::int64_t>(needed, 1, kMostAddedJobs));
}

std::size_t batch_size(const State& state, const AttemptRow& row) {
  std::size_t size = 0;
  for (std::uint32_t at = row.batch; at != kNone; at = state.deliveries[at].next_buffered) ++size;
  return size;
}

// Whether the variant's own traffic has that many jobs in the broker at once, fills a batch of each consumer,
// and publishes two events of one entity at the same time.
bool has_enough_jobs(const Board& board, std::uint64_t seed, std::uint32_t needed) {
  std::vector<PartId> unfilled;
  for (std::size_t at = 0; at < board.parts.size(); ++at) {
    const Part& part = board.parts[at];
    const PartId id{static_cast<std::uint16_t>(at)};
    if (part.role == Role::consumer && board.params<ConsumerParams>(id).batch > 1) unfilled.push_back(id);
    if (part.entities > 0 && (part.entities > 1 || part.jobs < 2 ||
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

bool is_burst_of(const Part& part, std::uint32_t jobs) {
  const auto* users = std::any_cast<UsersParams>(&part.params);
  return users == nullptr ||
         (part.jobs == jobs && part.entities <= 1 && users->arrivals.shape == Arrivals::Shape::at_once);
}

void append_member(Node& object, const std::string& name, const std::string& text) {
  std::erase_if(object.members.own(), [&name](const Member& each) { return each.name == name; });
  object.members.own().push_back({name, {}, value_from_text(text)});
}

// Keeps the goals on harm and order. A goal on `applied` that allows fewer than all jobs becomes "any".
void keep_goals_on_outcomes(const Variant& variant, Node& goals) {
  for (const Goal& goal : variant.goals) {
    if (goal.is_implied || goal.is_any() || counts_harm(*goal.measure) || is_order_goal(goal)) continue;
    const std::string name(goal.measure->name);
    std::erase_if(goals.members.own(), [&name](const Member& each) { return each.name == name; });
    if (name.starts_with("effects") && goal.most) append_member(goals, "duplicates" + name.substr(7), "none");
    if (name == "applied" && goal.met_by(variant.board.jobs - 1)) append_member(goals, name, "any");
  }
}

}  // namespace

std::optional<Variant> with_enough_jobs(const Variant& variant, std::uint64_t seed) {
  const std::uint32_t needed = jobs_needed_at_once(variant);
  if (needed == 1 || !variant.board.faults.empty()) return std::nullopt;
  const std::vector<Part>& all = variant.board.parts;
  if (std::all_of(all.begin(), all.end(), [needed](const Part& part) { return is_burst_of(part, needed); }) ||
      has_enough_jobs(variant.board, seed, needed))
    return std::nullopt;
  Variant burst = variant;
  Node* parts = burst.document.find("board");
  for (const Part& part : variant.board.parts) {
    Node* users = part.role == Role::publisher && parts != nullptr ? parts->find(part.drafted) : nullptr;
    if (users == nullptr) continue;
    append_member(*users, "jobs", std::to_string(needed));
    append_member(*users, "arrivals", "at once");
    if (part.entities > 0) append_member(*users, "entities", "1");
  }
  if (Node* goals = burst.document.find("goals")) keep_goals_on_outcomes(variant, *goals);
  std::erase_if(burst.document.members.own(), [](const Member& each) { return each.name == "until"; });
  return reread(std::move(burst));
}

}  // namespace ackboard
