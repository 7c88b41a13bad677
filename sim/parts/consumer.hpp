// What every part that runs a handler has in common: workers, a buffer, the steps of its handler, whom it
// asks, and how it behaves when its connection is lost.
#pragma once

#include <cstdint>
#include <optional>
#include <span>

#include "sim/board.hpp"
#include "sim/stores/called.hpp"
#include "sim/parts/machine.hpp"
#include "sim/stores/database.hpp"
#include "sim/queues/partitions.hpp"
#include "sim/simulation.hpp"

namespace ackboard {

enum class OnConnectionLoss : std::uint8_t {
  stop,    // drops what it holds
  finish,  // goes on working on what it holds, and its acknowledgments settle nothing
};

// What becomes of a delivery whose handler failed.
enum class OnFailure : std::uint8_t {
  requeue,  // given back, to be delivered again
  refuse,   // given back for good: to the dead-letter queue, or dropped
  ack,      // acknowledged all the same
  leave,    // neither: it comes back when its lease ends, or its connection
  crash,    // the process dies with it
};

// Whose leases a consumer renews.
enum class Renews : std::uint8_t {
  held,     // of all that it holds, waiting or running
  running,  // only of what its handler works on
};

struct ConsumerParams : Machine, StoreParams, CalledParams {
  std::int64_t replicas = 1;
  std::int64_t workers = 1;
  bool blocks_connection = false;
  std::optional<std::int64_t> gives_up_after;  // not set: never
  std::optional<std::int64_t>
      prefetch;  // not set: unlimited on a connection broker, as much as its workers take on a lease broker
  std::int64_t batch = 1;
  bool lists_failures = false;
  Handler handler;
  OnConnectionLoss on_connection_loss = OnConnectionLoss::stop;
  std::int64_t reconnect_round_trips = 6;
  OnFailure on_failure = OnFailure::requeue;
  bool states_on_failure = false;  // else the clients of its broker's product may have another one
  Duration requeue_after{};
  std::int64_t ack_every = 1;
  // Positions, with its step `ack`. Else the client library does so, whatever becomes of the handler.
  [[nodiscard]] bool handler_commits() const { return !commit_every && !auto_ack; }
  std::optional<Duration> commit_every;  // not set: the handler commits
  bool auto_ack = false;
  Duration poll_timeout = 5min;
  std::optional<Duration> renew_every;  // not set: never
  Renews renews = Renews::held;
  Duration retry_pause = 500ms;
};

// What an acknowledgment event means to the broker.
enum class AcknowledgmentAux : std::uint8_t {
  settles,      // it arrived, and the handler is done
  lost,         // it did not, but worker and place are free as if it had (lease boards)
  frees_place,  // the handler ended without, or had acknowledged before (lease boards)
  keeps_place,  // it arrived, and the handler goes on: nothing is read in its place yet (lease boards)
  gives_back,   // the handler failed: the message is to be delivered again
  refuses,      // the handler failed: it is not
  renews,       // the handler needs more time: its lease begins anew
  settles_all,  // it arrived, and stands for all that its connection was handed before
};

struct ConsumerState {
  std::uint32_t first_buffered, last_buffered;  // deliveries
  std::uint32_t first_free;                     // attempt rows
  bool batch_pending;                           // what comes at this instant is still coming
  bool renewal_pending;
  Time last_sent;  // where a handler blocks its connections
  // Acknowledged since an acknowledgment or a position was last sent, where one stands for several, and the
  // last.
  std::uint32_t kept, last_kept;
  // In a group:
  bool commit_pending;
  bool settles_batch;  // one position stands for all of it
  bool gives_up;       // what changes hands, as soon as nothing runs
  EntryId gives_up_for;
};

class Consumer {
 public:
  Consumer(Simulation& simulation, PartId part);

  void start();
  void on_event(const Event& event);
  void on_connection_lost(LinkId link, EntryId cause);
  void on_connection_up(LinkId link);
  void on_crash(EntryId cause);
  // Deliveries that it holds, waiting or running.
  [[nodiscard]] std::uint32_t held();

 private:
  // Deliveries, workers and batches (consumer.cpp).
  void on_delivery(const Event& event);
  void on_step_done(std::uint32_t attempt);
  void start_attempts();
  void take_batch(std::uint32_t attempt);
  void start_attempt(std::uint32_t attempt, DeliveryId delivery);
  void end_attempt(AttemptRow& row);
  void go_on_with_batch(AttemptRow& row);
  void settle_batch(AttemptRow& row, bool has_failed);
  void stop_attempt(AttemptRow& row, EntryId cause);
  void drop_what_it_holds(EntryId cause);
  [[nodiscard]] bool may_fall_silent() const { return params_.blocks_connection; }
  void fall_silent(std::uint32_t attempt);
  void on_heartbeats_overdue(const Event& event);
  bool is_given_up(LinkId link);
  void listen_again();
  void buffer(std::uint32_t delivery);
  void drop(std::uint32_t delivery, EntryId cause);
  void drop_buffered(std::uint32_t first, EntryId cause);
  void free_worker(AttemptRow& row);
  void count_waste(const AttemptRow& row);

  // Steps (consumer_steps.cpp). Those that return bool say whether the attempt goes on now.
  void advance(std::uint32_t attempt);
  bool is_hit_before(std::uint32_t attempt);
  Duration time_of_step(AttemptRow& row, const BoardStep& step);
  bool complete_step(AttemptRow& row, const BoardStep& step, const Errand& errand);
  bool finish_step(AttemptRow& row, const BoardStep& step, StepResult result);
  static void know_of_transaction(AttemptRow& row, const BoardStep& step) {
    if (step.role == StepRole::opens) row.open = true;
    if (step.role == StepRole::closes) row.open = false;
  }
  static bool go_on_after(AttemptRow& row, const BoardStep& step) {
    ++row.step;
    if (step.link == kNoLink) return true;
    row.requests = 0;
    row.first_call = kNone;
    return true;
  }
  bool crashes_at(std::uint32_t attempt, bool after) {
    return (asked_ & only(Question::step_boundary)) != 0 && ask_for_crash(attempt, after);
  }
  bool ask_for_crash(std::uint32_t attempt, bool after);
  FaultPoint point_at(Question question, const AttemptRow& row);
  void suppress(AttemptRow& row);
  void roll_back(AttemptRow& row);
  void fail(AttemptRow& row) { fail(row, params_.on_failure); }
  void fail(AttemptRow& row, OnFailure then);
  void end_failed(AttemptRow& row);
  void settle_failed(AttemptRow& row, OnFailure then);
  [[nodiscard]] Duration time_of(const BoardStep& step, const AttemptRow& row);
  [[nodiscard]] std::uint64_t name_of_message(const AttemptRow& row) const;
  [[nodiscard]] std::uint64_t key_of(const AttemptRow& row, std::uint32_t call = kNone);
  Store store() { return {simulation_, part_id_, params_}; }
  Errand errand_of(AttemptRow& row) {
    return {part_id_, row_index(row), row.delivery, part_.steps.data(), &row.entry};
  }

  // Asking others (consumer_asking.cpp).
  void ask(std::uint32_t attempt);
  bool send_request(AttemptRow& row, LinkId over, bool rolls_back);
  [[nodiscard]] bool waits_for_database(const AttemptRow& row) const;
  bool publish(AttemptRow& row, std::uint32_t call);
  void stage(AttemptRow& row, LinkId topic);
  void on_confirm(const Event& event);
  void on_answer(const Event& event);
  void on_refusal(std::uint32_t attempt, Answer answer);
  void ask_again(std::uint32_t attempt);
  void on_pause_over(std::uint32_t attempt);

  // Acknowledgments (consumer_settling.cpp). `ends`: nothing of the handler follows.
  void acknowledge(AttemptRow& row, bool ends);
  Sent send_acknowledgment(std::uint32_t delivery, AcknowledgmentAux aux, EntryId& entry);
  void acknowledge_later(const AttemptRow& row);
  void acknowledge_kept();
  [[nodiscard]] bool is_idle();
  void free_place(AttemptRow& row);
  void give_back(AttemptRow& row, AcknowledgmentAux how);
  void schedule_renewal();
  void on_renewal_due(const Event& event);
  void tell_broker(std::uint32_t delivery, AcknowledgmentAux aux, EntryId cause);
  [[nodiscard]] bool is_connected(const AttemptRow& row);

  // In a group (consumer_group.cpp).
  void begin_poll(std::uint32_t attempt, DeliveryId first);
  PositionRow& position_of(std::uint32_t delivery);
  std::span<PositionRow> positions();
  void keep_position(std::uint32_t delivery, EntryId entry);
  void schedule_commit();
  void await_more();
  void on_commit_due(const Event& event);
  void commit_positions();
  void on_topic_connected();
  void on_partitions_move(const Event& event);
  void give_up_partitions();
  void on_poll_overdue(const Event& event);
  void tell_group(MemberNews news, EntryId cause);
  void seek_back(AttemptRow& row);
  [[nodiscard]] bool is_read_again(std::uint32_t delivery);
  [[nodiscard]] bool is_awaited(std::uint32_t delivery);
  template <class Which>
  void drop_from_buffer(EntryId cause, Which which);
  [[nodiscard]] std::uint32_t process() const { return simulation_.state().parts[index(part_id_)].crashes; }

  EntryId note(What what, AttemptRow& row, std::uint8_t detail = 0, EntryId kept_by = kNoEntry) {
    return row.entry = simulation_.note_of(what, part_id_, row.delivery, row.entry, detail, kept_by);
  }
  AttemptRow& row_at(std::uint32_t attempt) { return simulation_.state().attempts[attempt]; }
  [[nodiscard]] std::uint32_t row_index(const AttemptRow& row) const {
    return static_cast<std::uint32_t>(&row - simulation_.state().attempts.data());
  }
  const BoardStep& step_of(const AttemptRow& row) const { return part_.steps.data()[row.step]; }
  DeliveryRow& delivery_row(std::uint32_t delivery) { return simulation_.state().deliveries[delivery]; }
  MessageRow& message_of(const AttemptRow& row) {
    return simulation_.state().messages[index(delivery_row(row.delivery).message)];
  }
  JobId job_of(const AttemptRow& row) { return message_of(row).job; }
  LinkRow& link_row() { return simulation_.state().links[index(link_id_)]; }
  [[nodiscard]] bool takes_batches() const { return params_.batch > 1; }

  Simulation& simulation_;
  PartId part_id_;
  const Part& part_;
  LinkId link_id_;
  const Link& link_;
  const ConsumerParams& params_;
  ConsumerState& state_;
  const Questions asked_;  // of this part, by whoever wants to be
  bool is_starting_ = false;
};

}  // namespace ackboard
