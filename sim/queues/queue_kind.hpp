// What a kind of queue is: when the messages of a broker come back, and what an acknowledgment does. Nothing
// outside of this folder asks which kind it is.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "sim/ids.hpp"
#include "sim/part_kind.hpp"

namespace ackboard {

class Broker;
struct Event;
struct MessageRow;

struct QueueKind {
  std::string_view name;        // as in a scenario: lease
  std::string_view no_lease{};  // why a lease that somebody states is in vain here; empty: it is not
  // Its consumers ask for messages when they have room. Else the broker pushes.
  bool is_read = false;
  // One acknowledgment can be lost alone. Else to lose it is to lose the connection that carried it.
  bool loses_one_alone = false;
  // Its consumers form groups, which divide partitions among them and commit positions; so no message is
  // given back by itself, and none has a last try.
  bool has_positions = false;
  // A publish that no queue takes is confirmed all the same. Else whoever publishes is told.
  bool confirms_unrouted = false;
  // What waited for too long goes to the dead-letter queue, if there is one.
  bool keeps_expired = false;
  // It sends a message even if no consumer is connected, and any failure leads to a retry.
  bool is_sender = false;
  // A delivery that is not settled in its time comes back.
  [[nodiscard]] bool is_timed() const { return no_lease.empty(); }
  // It comes back when its connection ends, and only then: so heartbeats count.
  [[nodiscard]] bool lives_by_connections() const { return !is_timed() && !has_positions && !is_sender; }

  // The kind's own parameters of a broker, what it refuses on a board, and what it derives from them.
  void (*add_params)(std::vector<ParamSpec>&) = do_nothing;
  void (*check)(const Board&, PartId, std::vector<PartKind::Complaint>&) = do_nothing;
  void (*lay_out)(Board&, PartId) = do_nothing;

  // The run begins; nullptr: nothing does with it.
  void (*start)(Broker&) = nullptr;
  // In which partition of its queue a message is stored, and who reads that one; nullptr: there is only one,
  // read by whoever has room.
  std::uint32_t (*partition_of)(Broker&, const MessageRow&) = nullptr;
  LinkId (*reader_of)(Broker&, QueueId, std::uint32_t partition) = nullptr;

  // A message was handed to a consumer; nullptr: nothing begins with that.
  void (*on_sent)(Broker&, DeliveryId) = nullptr;
  void (*on_acknowledgment)(Broker&, DeliveryId, EntryId cause);
  // A consumer needs more time; nullptr: it has all that it wants.
  void (*on_renewal)(Broker&, DeliveryId, EntryId cause) = nullptr;
  // A handler failed, and gives its delivery back; nullptr: that message alone is delivered again.
  void (*on_given_back)(Broker&, DeliveryId, EntryId cause) = nullptr;
  // The same, where the broker keeps it for `returns_after`; nullptr: no clock runs for a message.
  void (*on_delayed)(Broker&, DeliveryId) = nullptr;
  // What it had scheduled itself, or its consumers tell it alone; nullptr: there is nothing like that.
  void (*on_event)(Broker&, const Event&) = nullptr;
  // The broker learns that the connection of a consumer was lost, or is there again; and that it was down
  // itself.
  void (*on_client)(Broker&, const Event&, bool up, EntryId cause);
  void (*on_restart)(Broker&, EntryId cause);
};

// In the order in which people meet them; the first is that of a broker which says nothing.
std::span<const QueueKind* const> queue_kinds();
std::span<const std::string_view> queue_kind_names();

}  // namespace ackboard
