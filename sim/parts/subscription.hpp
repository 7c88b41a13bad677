// A consumer's side of the protocol of one queue: its deliveries, acknowledgments, lease renewals and
// offsets.
#pragma once

#include "sim/parts/consumer.hpp"

namespace ackboard {

// Anything that sends can lose the connection, which may stop the attempt whose row was passed.
class Subscription : ConsumerContext {
 public:
  Subscription(const ConsumerContext& consumer, LinkId link)
      : ConsumerContext(consumer), link_id_(link), link_(link_at(link)) {}

  // Buffers the delivery. Returns false if it was dropped instead.
  bool receive(const Event& event);

  // `ends`: no step of the handler follows.
  void acknowledge(AttemptRow& row, bool ends);
  void settle_failed(AttemptRow& row, OnFailure then);
  void settle_batch(AttemptRow& row, bool has_failed);
  void free_place(AttemptRow& row);
  // Settles what `ack_every` has held back, if no work is left.
  void flush_if_idle();
  void on_renewal_due(const Event& event);

  // Consumer groups (subscription_offsets.cpp).
  void begin_poll(std::uint32_t attempt, DeliveryId first);
  void on_commit_due(const Event& event);
  void on_topic_connected();
  // Returns false if the event was meant for a process that has crashed since.
  bool on_partitions_move(const Event& event);
  void give_up_partitions();
  void on_poll_overdue(const Event& event);
  std::span<PositionRow> positions();

 private:
  Sent send_acknowledgment(std::uint32_t delivery, AcknowledgmentAux aux, EntryId& entry);
  void acknowledge_later(const AttemptRow& row);
  void acknowledge_kept();
  void give_back(AttemptRow& row, AcknowledgmentAux how);
  void schedule_renewal();
  bool renew(std::uint32_t delivery, bool is_wanted);
  void tell_broker(std::uint32_t delivery, AcknowledgmentAux aux, EntryId cause);
  [[nodiscard]] bool is_idle();
  [[nodiscard]] bool can_settle(std::uint32_t delivery);

  PositionRow& position_of(std::uint32_t delivery);
  void keep_position(std::uint32_t delivery, EntryId entry);
  void store_position(std::uint32_t delivery, EntryId entry);
  void advance_watermark(std::uint32_t delivery, InBatch outcome);
  void schedule_commit();
  void await_more();
  void commit_positions();
  void tell_group(MemberNews news, EntryId cause);
  void seek_back(AttemptRow& row);
  [[nodiscard]] bool is_read_again(std::uint32_t delivery);
  [[nodiscard]] bool is_awaited(std::uint32_t delivery);
  template <class Which>
  void drop_from_buffer(EntryId cause, Which which);

  LinkRow& connection() { return link_row(link_id_); }
  [[nodiscard]] std::uint32_t process() const { return simulation_.state().parts[index(part_id_)].crashes; }
  [[nodiscard]] const ClientSettings& settings() const { return link_.settings; }
  bool is_own(std::uint32_t delivery) { return delivery_row(delivery).link == link_id_; }
  void begin_to_give_up(EntryId cause);

  const LinkId link_id_;
  const Link& link_;
};

}  // namespace ackboard
