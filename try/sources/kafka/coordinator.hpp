// The coordinator of Kafka's classic group protocol. Ackboard plays this part itself, so that partitions move
// at once and the groups on a team's broker stay untouched. The members of a dead or retired process count as
// expired.
#pragma once

#include "try/core/net/loop.hpp"
#include "try/process/consumer.hpp"
#include "try/sources/kafka/kafka_wire.hpp"

namespace ackboard::trial::kafka {

class Coordinator {
 public:
  explicit Coordinator(Loop& loop) : loop_(loop) {}

  Task<Fields> join(Fields request, ConnectionPointer connection);
  Task<Fields> sync(Fields request);
  Fields leave(const Fields& request);
  // These return an error code, or 0.
  int heartbeat(const Fields& request);
  int check_commit(const Fields& request);

 private:
  struct GroupMember {
    ConsumerPointer process;
    Fields join;  // its latest request
    Elapsed seen_at{0};
    bool is_joining = true;
  };
  struct Group {
    std::map<std::string, GroupMember> members;
    std::int64_t generation = 0;
    bool is_rebalancing = false;
    Fields election, assignments;  // the leader's JoinGroup response, and what it assigned
  };

  Group& group_of(const Fields& request);
  void elect_if_complete(Group& group);
  std::string new_member_id(const Group& group, const ConsumerPointer& process);

  Loop& loop_;
  std::map<std::string, Group> groups_;
  std::size_t member_count_ = 0;
};

}  // namespace ackboard::trial::kafka
