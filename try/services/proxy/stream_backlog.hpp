// Which entries of a Redis stream its consumer groups still have to acknowledge.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace ackboard::trial {

struct StreamGroup {
  std::string name, last_delivered;
};
// Reads the reply to XINFO GROUPS.
std::vector<StreamGroup> stream_groups_in(std::string_view reply);

class StreamBacklog {
 public:
  // `pending` is the group's reply to XPENDING with a range.
  void add(const StreamGroup& group, std::string_view pending);
  // The value for kStreamStateColumn. It is empty if every group has acknowledged the entry.
  [[nodiscard]] std::string state_of(const std::string& id) const;

 private:
  using Position = std::pair<std::uint64_t, std::uint64_t>;
  static Position position_of(const std::string& id);

  std::optional<Position> delivered_;  // to all groups
  std::set<std::string> pending_;
};

}  // namespace ackboard::trial
