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
  std::int64_t needed = std::any_of(variant.goals.begin(), variant.goals.end(), is_order_goal) ? 2 : 1;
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
    needed = std::max(
        {needed, consumer.batch, consumer.ack_every, board.has_tag_keys || shares_offset ? second : 1});
  }
  // An overflow would be the added jobs' own doing.
  for (const Part& part : board.parts) {
    if (const auto* broker = std::any_cast<BrokerParams>(&part.params))
      needed = std::min(needed, broker->length_limit.value_or(needed));
  }
  return static_cast<std::uint32_t>(std::clamp<std::int64_t>(needed, 1, kMostAddedJobs));
}

void set_member(Node& object, const std::string& name, const std::string& text) {
  std::erase_if(object.members.own(), [&name](const Member& each) { return each.name == name; });
  object.members.own().push_back({name, {}, value_from_text(text)});
}

// Keeps the goals on harm and order. A goal on `applied` that allows fewer than all jobs becomes "any".
void keep_goals_on_outcomes(const Variant& variant, Node& goals) {
  for (const Goal& goal : variant.goals) {
    if (goal.is_implied || goal.is_any() || counts_harm(*goal.measure) || is_order_goal(goal)) continue;
    const std::string name(goal.measure->name);
    std::erase_if(goals.members.own(), [&name](const Member& each) { return each.name == name; });
    if (name.starts_with("effects") && goal.most) set_member(goals, "duplicates" + name.substr(7), "none");
    if (name == "applied" && goal.met_by(variant.board.jobs - 1)) set_member(goals, name, "any");
  }
}

}  // namespace

std::optional<Variant> with_enough_jobs(const Variant& variant, std::uint64_t seed) {
  const std::uint32_t needed = jobs_needed_at_once(variant);
  if (needed == 1 || !variant.board.faults.empty()) return std::nullopt;
  Simulation simulation(variant.board);
  if (simulation.run({.seed = seed}).counters.held_peak >= needed * variant.board.queues.size())
    return std::nullopt;
  Variant burst = variant;
  Node* parts = burst.document.find("board");
  for (const Part& part : variant.board.parts) {
    Node* users = part.role == Role::publisher && parts != nullptr ? parts->find(part.drafted) : nullptr;
    if (users == nullptr) continue;
    set_member(*users, "jobs", std::to_string(needed));
    set_member(*users, "arrivals", "at once");
  }
  if (Node* goals = burst.document.find("goals")) keep_goals_on_outcomes(variant, *goals);
  std::erase_if(burst.document.members.own(), [](const Member& each) { return each.name == "until"; });
  return reread(std::move(burst));
}

}  // namespace ackboard
