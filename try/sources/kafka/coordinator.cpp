#include "try/sources/kafka/coordinator.hpp"

#include <algorithm>

namespace ackboard::trial::kafka {
namespace {

// The assignor's own data stays in the assignment.
std::string without_partitions(std::string_view assignment) {
  constexpr std::string_view kLayout = "version:2 topics:[ name:s partitions:( index:4 ] ]";
  if (assignment.empty()) return "";
  Fields fields = decode(kLayout, 0, assignment);
  fields.erase("topics");
  return encode(kLayout, 0, fields).append(assignment);
}

}  // namespace

Coordinator::Group& Coordinator::group_of(const Fields& request) {
  Group& group = groups_[text_at(request, "group")];
  expire_members(group);
  return group;
}

// A silent member of a running process expires only if it holds up a rebalance.
void Coordinator::expire_members(Group& group) {
  const auto has_expired = [&](const auto& each) {
    const GroupMember& member = each.second;
    return member.process->is_dead || member.process->is_retired ||
           (member.phase < Phase::joining && loop_.since(member.seen_at) > Timeouts::kResponse);
  };
  if (std::erase_if(group.members, has_expired) > 0) begin_rebalance(group);
}

void Coordinator::begin_rebalance(Group& group) {
  group.is_rebalancing = group.is_classic;
  if (!group.is_classic) ++group.generation;
  for (auto& [id, member] : group.members) {
    if (member.phase <= Phase::joining) continue;
    member.phase = Phase::unaware;
    member.seen_at = loop_.now();
  }
  loop_.notify();
}

void Coordinator::disturb(Ownership ownership) {
  awaits_other_member_ = true;
  withholds_partitions_ = ownership == Ownership::revoked;
  for (auto& [name, group] : groups_) {
    if (ownership == Ownership::lost) group.members.clear();
    begin_rebalance(group);
  }
}

void Coordinator::admit() {
  awaits_other_member_ = false;
  loop_.notify();
}

void Coordinator::give_back() {
  if (!std::exchange(withholds_partitions_, false)) return;
  for (auto& [name, group] : groups_) begin_rebalance(group);
}

bool Coordinator::have_all_reached(Phase phase) {
  std::set<Phase> phases;
  for (auto& [name, group] : groups_) {
    expire_members(group);
    for (const auto& [id, member] : group.members) phases.insert(member.phase);
  }
  return !phases.empty() && *phases.begin() >= phase;
}

// All members run the same program, so they prefer the same assignment protocol.
void Coordinator::elect_if_complete(Group& group) {
  const auto is_joining = [](const auto& each) { return each.second.phase == Phase::joining; };
  if (awaits_other_member_ || !std::ranges::all_of(group.members, is_joining)) return;
  group.is_rebalancing = false;
  group.assignments = nullptr;
  group.election = {{"generation", ++group.generation}, {"leader", group.members.begin()->first}};
  for (auto& [id, member] : group.members) {
    Fields& protocol = member.join["protocols"][0];
    group.election["protocol"] = protocol["name"];
    group.election["members"].push_back(
        {{"member", id}, {"instance", member.join["instance"]}, {"metadata", protocol["metadata"]}});
    member.phase = Phase::joined;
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
  group.is_classic = true;
  begin_rebalance(group);
  // Like group.initial.rebalance.delay.ms, this saves two processes that start together a second rebalance.
  const Elapsed alone_until =
      loop_.now() +
      (process->run->has_two_processes && !process->is_subscribed ? Timeouts::kGrace : Millis(0));
  while (group_of(request).members.contains(id)) {
    const auto is_of_other_process = [&](const auto& each) { return each.second.process != process; };
    if (std::ranges::any_of(group.members, is_of_other_process) || loop_.now() >= alone_until)
      elect_if_complete(group);
    if (group.members.at(id).phase != Phase::joining) {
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
  if (error == 0) group.members.at(id).phase = Phase::assigned;
  for (const Fields& each : group.assignments) {
    if (error != 0 || text_at(each, "member") != id) continue;
    const std::string assignment = text_at(each, "assignment");
    co_return object_with("assignment", withholds_partitions_ ? without_partitions(assignment) : assignment);
  }
  co_return object_with("error", error);
}

Fields Coordinator::leave(const Fields& request) {
  Group& group = group_of(request);
  if (group.members.erase(text_at(request, "member")) == 0) return object_with("error", kUnknownMember);
  begin_rebalance(group);
  return Fields::object();
}

int Coordinator::heartbeat(const Fields& request) {
  Group& group = group_of(request);
  const auto member = group.members.find(text_at(request, "member"));
  if (member == group.members.end()) return kUnknownMember;
  if (number_at(request, "generation") != group.generation) return kIllegalGeneration;
  member->second.seen_at = loop_.now();
  member->second.phase = std::max(member->second.phase, Phase::told);
  return group.is_rebalancing ? kRebalancing : 0;
}

// A consumer that assigns its own partitions has no generation, and a transaction need not name a member. A
// member may commit before it joins again, but not between the join and the assignment.
int Coordinator::check_commit(Fields request) {
  Group& group = group_of(request);
  const bool is_in_transaction = request.contains("transaction");
  const bool has_generation = request.value("generation", -1) >= 0;
  const std::string id = text_at(request, "member");
  if (!has_generation && (group.members.empty() || (is_in_transaction && id.empty()))) return 0;
  if (!group.members.contains(id)) return kUnknownMember;
  GroupMember& member = group.members.at(id);
  if (!group.is_classic) return check_epoch(member, request);
  if (number_at(request, "generation") != group.generation) return kIllegalGeneration;
  member.seen_at = loop_.now();
  return !is_in_transaction && !group.is_rebalancing && group.assignments.is_null() ? kRebalancing : 0;
}

}  // namespace ackboard::trial::kafka
