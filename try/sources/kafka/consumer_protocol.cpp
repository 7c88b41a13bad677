// The coordinator's side of group.protocol=consumer (KIP-848). The coordinator assigns the partitions, and a
// member gets one only after its previous owner has confirmed the revocation.
#include <algorithm>

#include "try/sources/kafka/coordinator.hpp"

namespace ackboard::trial::kafka {

// The subscribers of a topic take its partitions in turn.
std::set<PartitionName> Coordinator::target_of(const Group& group, const GroupMember& member) const {
  std::set<PartitionName> target;
  for (const Fields& topic : field_at(member.join, "topics")) {
    const auto known = topics.find(text_at(topic, "name"));
    if (known == topics.end() || withholds_partitions_) continue;
    std::int64_t subscribers = 0, index = 0;
    for (const auto& [id, other] : group.members) {
      const Fields& wanted = field_at(other.join, "topics");
      if (std::find(wanted.begin(), wanted.end(), topic) == wanted.end()) continue;
      ++subscribers;
      if (other.rank < member.rank) ++index;
    }
    for (; index < known->second.partitions; index += subscribers) target.emplace(known->first, index);
  }
  return target;
}

// A heartbeat leaves out the partitions that its member owns unless they have changed.
bool Coordinator::owns_revoked(const GroupMember& member, const Fields& owned) const {
  std::set<PartitionName> by_id;
  for (const Fields& topic : owned) {
    for (const Fields& each : topic.at("partitions"))
      by_id.emplace(text_at(topic, "id"), number_at(each, "index"));
  }
  return std::ranges::any_of(member.revoking, [&](const auto& each) {
    return owned.is_null() || by_id.contains({topics.at(each.first.first).id, each.first.second});
  });
}

void Coordinator::reconcile(Group& group, GroupMember& member, const Fields& owned) {
  member.phase = Phase::told;
  if (owns_revoked(member, owned)) return;
  const std::set<PartitionName> target = target_of(group, member);
  member.revoking = member.assigned;
  std::erase_if(member.revoking, [&](const auto& each) { return target.contains(each.first); });
  std::erase_if(member.assigned, [&](const auto& each) { return !target.contains(each.first); });
  if (owns_revoked(member, owned)) return;
  member.revoking.clear();
  if (member.epoch != group.generation) member.previous_epoch = std::exchange(member.epoch, group.generation);
  for (const PartitionName& name : target) {
    const auto has_it = [&](const auto& each) {
      return each.second.assigned.contains(name) || each.second.revoking.contains(name);
    };
    if (std::ranges::none_of(group.members, has_it)) member.assigned[name] = member.epoch;
  }
  member.phase = member.assigned.size() == target.size() ? Phase::assigned : Phase::joined;
}

Fields Coordinator::assignment_of(const GroupMember& member) const {
  std::map<std::string, Fields> by_id;
  for (const auto& [name, epoch] : member.assigned)
    by_id[topics.at(name.first).id].push_back(object_with("index", name.second));
  Fields assignment = Fields::object();
  for (const auto& [id, partitions] : by_id)
    assignment["topics"].push_back({{"id", id}, {"partitions", partitions}});
  return assignment;
}

Task<Fields> Coordinator::group_heartbeat(Fields request, ConnectionPointer connection) {
  constexpr Millis kUsualInterval{2'000}, kIntervalInRebalance{250};
  const ConsumerPointer process = connection->consumer;
  const std::int64_t epoch = number_at(request, "generation");  // 0 to join, and negative to leave
  while (epoch == 0 && process->is_retired && !connection->has_hung_up()) co_await loop_.changed();
  Group& group = group_of(request);
  std::string id = text_at(request, "member");
  if (epoch == 0 && !process->is_retired) {
    group.members.erase(id);
    const std::string rank = new_member_id(group, process);
    if (id.empty()) id = rank;
    group.members[id].process = process;
    group.members[id].rank = rank;
    group.is_classic = false;
  }
  if (!group.members.contains(id)) co_return object_with("error", kUnknownMember);
  Fields response = object_with("member", id);
  response["generation"] = epoch;
  if (epoch < 0) {
    leave(request);
    co_return response;
  }
  GroupMember& member = group.members.at(id);
  if (epoch != member.epoch && epoch != member.previous_epoch) co_return object_with("error", kFencedMember);
  const bool has_subscription = !request["topics"].is_null();
  if (has_subscription && request["topics"] != field_at(member.join, "topics")) {
    member.join = request;
    begin_rebalance(group);
  }
  const auto before = member.assigned;
  reconcile(group, member, request["owned"]);
  member.seen_at = loop_.now();
  // A member repeats its subscription after an error, which may have cost it a response.
  if (has_subscription || member.assigned != before) response["assignment"] = assignment_of(member);
  response["generation"] = member.epoch;
  response["interval"] = (member.phase == Phase::assigned ? kUsualInterval : kIntervalInRebalance).count();
  loop_.notify();
  co_return response;
}

// An earlier epoch is still valid for the partitions that the member has had since then.
int Coordinator::check_epoch(const GroupMember& member, Fields& commit) {
  const std::int64_t epoch = number_at(commit, "generation");
  auto held = member.assigned;
  held.insert(member.revoking.begin(), member.revoking.end());
  const auto was_held = [&](const PartitionFields& each) {
    return held.contains(each.name) && held.at(each.name) <= epoch;
  };
  if (epoch == member.epoch || (epoch < member.epoch && std::ranges::all_of(partitions_in(commit), was_held)))
    return 0;
  return commit.contains("transaction") ? kIllegalGeneration : kStaleMember;
}

}  // namespace ackboard::trial::kafka
