// The list of all kinds of queues. To add one: its file in this folder, and one line here.
#include <array>

#include "sim/queues/queue_kind.hpp"

#define ACKBOARD_QUEUES(X) \
  X(connection_queue)      \
  X(lease_queue)           \
  X(offset_queue)          \
  X(webhook_queue)

namespace ackboard {

#define DECLARE(kind) extern const QueueKind kind;
ACKBOARD_QUEUES(DECLARE)
#undef DECLARE

std::span<const QueueKind* const> queue_kinds() {
#define ADDRESS(kind) &kind,
  static constexpr const QueueKind* kAll[] = {ACKBOARD_QUEUES(ADDRESS)};
#undef ADDRESS
  return kAll;
}

std::span<const std::string_view> queue_kind_names() {
#define NAME(kind) kind.name,
  static const std::array kNames{ACKBOARD_QUEUES(NAME)};
#undef NAME
  return kNames;
}

}  // namespace ackboard
