#include "try/sources/kafka/coordinator.hpp"

#include <algorithm>

namespace ackboard::trial::kafka {

// A silent member of a running process expires only if it holds up a rebalance.
Coordinator::Group& Coordinator::group_of(const Fields& request) {
  Group& group = groups_[text_at(request, "group")];
  const auto has_expired = [&](const auto& each) {
    const GroupMember& member = each.second;
    return member.process->is_dead || member.process->is_retired ||
           (group.is_rebalancing && !member.is_joining && loop_.since(member.seen_at) > Timeouts::kResponse);
  };
  if (std::erase_if(group.members, has_expired) > 0) group.is_rebalancing = true;
  return group;
}

// All members run the same program, so they prefer the same assignment protocol.
void Coordinator::elect_if_complete(Group& group) {
  if (!std::ranges::all_of(group.members, [](const auto& each) { return each.second.is_joining; })) return;
  group.is_rebalancing = false;
  group.assignments = nullptr;
  group.election = {{"generation", ++group.generation}, {"leader", group.members.begin()->first}};
  for (auto& [id, member] : group.members) {
    Fields& protocol = member.join["protocols"][0];
    group.election["protocol"] = protocol["name"];
    group.election["members"].push_back(
        {{"member", id}, {"instance", member.join["instance"]}, {"metadata", protocol["metadata"]}});
    member.is_joining = false;
    member.seen_at = loop_.now();
  }
  loop_.notify();
}

// Assignors deal out partitions in the order of these IDs. So the first member of each process comes before
// any second one, and two partitions reach two processes however many threads those have.
std::string Coordinator::new_member_id(const Group& group, const ConsumerPointer& process) {
  constexpr std::ptrdiff_t kFirstRank = 1000;  // all ranks have four digits
  const std::ptrdiff_t rank =
      std::ranges::count_if(group.members, [&](const auto& each) { return each.second.process == process; });
  return "member-" + std::to_string(kFirstRank + rank) + "-" + std::to_string(++member_count_);
}

Task<Fields> Coordinator::join(Fields request, ConnectionPointer connection) {
  const ConsumerPointer process = connection->consumer;
  while (process->is_retired && !connection->has_hung_up()) co_await loop_.changed();
  Group& group = group_of(request);
  std::string id = text_at(request, "member");
  if (process->is_retired || (!id.empty() && !group.members.contains(id)))
    co_return object_with("error", kUnknownMember);
  if (id.empty()) id = text_at(request, "instance");
  if (id.empty()) id = new_member_id(group, process);
  group.members[id] = GroupMember{process, request};
  group.is_rebalancing = true;
  // Like group.initial.rebalance.delay.ms, this saves two processes that start together a second rebalance.
  const Elapsed alone_until = loop_.now() + (process->run->has_two_processes ? Timeouts::kGrace : Millis(0));
  while (group_of(request).members.contains(id)) {
    const auto is_of_other_process = [&](const auto& each) { return each.second.process != process; };
    if (std::ranges::any_of(group.members, is_of_other_process) || loop_.now() >= alone_until)
      elect_if_complete(group);
    if (!group.members.at(id).is_joining) {
      Fields response = group.election;
      response["member"] = id;
      if (text_at(response, "leader") != id) response.erase("members");
      co_return response;
    }
    co_await loop_.changed();
  }
  co_return object_with("error", kUnknownMember);
}

Task<Fields> Coordinator::sync(Fields request) {
  Group& group = group_of(request);
  const std::string id = text_at(request, "member");
  if (heartbeat(request) == 0 && text_at(group.election, "leader") == id)
    group.assignments = request["assignments"];
  loop_.notify();
  while (heartbeat(request) == 0 && group.assignments.is_null()) co_await loop_.changed();
  const int error = heartbeat(request);
  for (const Fields& assignment : group.assignments) {
    if (error == 0 && text_at(assignment, "member") == id) co_return assignment;
  }
  co_return object_with("error", error);
}

Fields Coordinator::leave(const Fields& request) {
  Group& group = group_of(request);
  if (group.members.erase(text_at(request, "member")) == 0) return object_with("error", kUnknownMember);
  group.is_rebalancing = true;
  loop_.notify();
  return Fields::object();
}

int Coordinator::heartbeat(const Fields& request) {
  Group& group = group_of(request);
  const auto member = group.members.find(text_at(request, "member"));
  if (member == group.members.end()) return kUnknownMember;
  if (number_at(request, "generation") != group.generation) return kIllegalGeneration;
  member->second.seen_at = loop_.now();
  return group.is_rebalancing ? kRebalancing : 0;
}

// A consumer that assigns its own partitions has no generation. A member may commit before it joins again.
int Coordinator::check_commit(const Fields& request) {
  if (number_at(request, "generation") < 0 && group_of(request).members.empty()) return 0;
  const int error = heartbeat(request);
  return error == kRebalancing ? 0 : error;
}

}  // namespace ackboard::trial::kafka
