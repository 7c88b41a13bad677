// The coordinator of consumer groups. Ackboard plays this part itself, so that partitions move at once and
// the groups on a team's broker stay untouched. The members of a dead or retired process count as expired.
#pragma once

#include "try/core/net/loop.hpp"
#include "try/process/consumer.hpp"
#include "try/sources/kafka/kafka_wire.hpp"

namespace ackboard::trial::kafka {

struct TopicInfo {
  std::string id;
  std::int64_t partitions = 0;
};

class Coordinator {
 public:
  explicit Coordinator(Loop& loop) : loop_(loop) {}

  // The requests of the classic protocol.
  Task<Fields> join(Fields request, ConnectionPointer connection);
  Task<Fields> sync(Fields request);
  Fields leave(const Fields& request);
  int heartbeat(const Fields& request);
  // The one request of group.protocol=consumer. It is in consumer_protocol.cpp.
  Task<Fields> group_heartbeat(Fields request, ConnectionPointer connection);
  // Returns the error for an offset commit, inside or outside a transaction, or 0.
  int check_commit(Fields request);

  // Rebalances all groups because of another member, which is slow to join until admit().
  void disturb(Ownership ownership);
  void admit();
  // Returns the partitions that disturb() has revoked.
  void give_back();

  // How far a member has come in its group's latest rebalance.
  enum class Phase : std::uint8_t { unaware, told, joining, joined, assigned };
  // Whether there are members, and all of them have come so far.
  bool have_all_reached(Phase phase);

  std::map<std::string, TopicInfo> topics;  // by name; the proxy fills it from the broker's metadata

 private:
  struct GroupMember {
    ConsumerPointer process;
    Fields join;  // its latest request with a subscription
    Elapsed seen_at{0};
    Phase phase = Phase::joining;
    // The rest is for group.protocol=consumer. Each partition has the epoch in which it was assigned.
    std::string rank{};
    std::int64_t epoch = 0, previous_epoch = 0;
    std::map<PartitionName, std::int64_t> assigned{}, revoking{};
  };
  struct Group {
    std::map<std::string, GroupMember> members;
    std::int64_t generation = 0;
    bool is_classic = true, is_rebalancing = false;
    Fields election, assignments;  // the leader's JoinGroup response, and what it assigned
  };

  Group& group_of(const Fields& request);
  void expire_members(Group& group);
  void begin_rebalance(Group& group);
  void elect_if_complete(Group& group);
  std::string new_member_id(const Group& group, const ConsumerPointer& process);

  [[nodiscard]] std::set<PartitionName> target_of(const Group& group, const GroupMember& member) const;
  [[nodiscard]] bool owns_revoked(const GroupMember& member, const Fields& owned) const;
  void reconcile(Group& group, GroupMember& member, const Fields& owned);
  [[nodiscard]] Fields assignment_of(const GroupMember& member) const;
  static int check_epoch(const GroupMember& member, Fields& commit);

  Loop& loop_;
  std::map<std::string, Group> groups_;
  std::size_t member_count_ = 0;
  bool awaits_other_member_ = false, withholds_partitions_ = false;
};

}  // namespace ackboard::trial::kafka
