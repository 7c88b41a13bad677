// A process that runs a handler. Three types share the work, and each lives for one event:
//
//   Consumer      receives the events, and assigns deliveries and batches to its workers
//   Attempt       runs the handler's steps for one delivery (attempt.hpp)
//   Subscription  buffers deliveries and settles them with the broker (subscription.hpp)
#pragma once

#include <cstdint>
#include <optional>
#include <span>

#include "sim/parts/machine.hpp"
#include "sim/queues/partitions.hpp"
#include "sim/stores/called.hpp"

namespace ackboard {

enum class OnConnectionLoss : std::uint8_t {
  stop,            // drops what it holds
  finish,          // goes on working on what it holds, and its acknowledgments settle nothing
  finish_running,  // drops its buffer, and finishes the handlers and batches that have begun
};

// What becomes of a delivery whose handler failed.
enum class OnFailure : std::uint8_t {
  requeue,  // given back, to be delivered again
  refuse,   // given back for good: to the dead-letter queue, or dropped
  ack,      // acknowledged all the same
  leave,    // neither: it comes back when its lease ends, or its connection
  crash,    // the process dies with it
};

// What a handler with a partial batch response does with the messages after a failed one.
enum class RestOfBatch : std::uint8_t { handle, report, omit };

// Whose leases a consumer renews.
enum class Renews : std::uint8_t {
  held,     // of all that it holds, waiting or running
  running,  // only of what its handler works on
};

// Which offset a consumer commits when a handler acknowledges.
enum class Commits : std::uint8_t {
  own_offset,   // that of the delivery, which covers all earlier ones
  lowest_open,  // none beyond a message that is still in progress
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
  Handler handler, on_giving_up;
  OnConnectionLoss on_connection_loss = OnConnectionLoss::finish_running;
  bool resubscribes = false;  // after the broker has cancelled its subscription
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
  std::optional<Duration> max_renewal;  // not set: as the clients of its broker's product have it
  Commits commits = Commits::own_offset;
  std::optional<std::int64_t> runtime;  // a worker's `product`
  std::optional<Duration> timeout;
  Survives outlives_crash = Survives::everything;
  bool states_batch = false;
  bool states_workers = false;
  bool puts_back = false;  // its broker has `deletes_at_read`
  std::optional<std::int64_t> stated_rest_of_batch;
  RestOfBatch rest_of_batch = RestOfBatch::handle;  // set by adapt_consumer()
  std::optional<bool> acks_on_crash;                // not set: the default of its broker's product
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
  void hash(StateHasher& to) const {
    to.add(kept, gives_up, to.history(last_sent - kStart));
    to.add_delivery(kept > 0 ? last_kept : kNone);
  }
};
static_assert(sizeof(ConsumerState) == 40);

// The rows and parameters of one consumer.
class ConsumerContext {
 public:
  ConsumerContext(Simulation& simulation, PartId part)
      : simulation_(simulation),
        part_(*simulation.view(part).part),
        part_id_(part),
        link_id_(simulation.view(part).first_link_id),
        asked_(simulation.asked_at(part)),
        link_(*simulation.view(part).first_link),
        params_(simulation.params<ConsumerParams>(part)),
        state_(simulation.part_state<ConsumerState>(part)) {}
  // The default copy reads 16 bytes at once, which stalls the processor because the fields were just written.
  // NOLINTNEXTLINE(modernize-use-equals-default)
  ConsumerContext(const ConsumerContext& other)
      : simulation_(other.simulation_),
        part_(other.part_),
        part_id_(other.part_id_),
        link_id_(other.link_id_),
        asked_(other.asked_),
        link_(other.link_),
        params_(other.params_),
        state_(other.state_) {}

 protected:
  EntryId note(What what, AttemptRow& row, std::uint8_t detail = 0, EntryId kept_by = kNoEntry) {
    return row.entry = simulation_.note_of(what, part_id_, row.delivery, row.entry, detail, kept_by);
  }
  AttemptRow& row_at(std::uint32_t attempt) { return simulation_.state().attempts[attempt]; }
  std::span<AttemptRow> workers() { return {&row_at(part_.first_worker), part_.workers}; }
  DeliveryRow& delivery_row(std::uint32_t delivery) { return simulation_.state().deliveries[delivery]; }
  MessageRow& message_of(std::uint32_t delivery) {
    return simulation_.state().messages[index(delivery_row(delivery).message)];
  }
  LinkRow& link_row(LinkId link) { return simulation_.state().links[index(link)]; }
  [[nodiscard]] bool takes_batches() const { return params_.batch > 1; }
  // True if the broker has closed the connection for missed heartbeats, and the client does not know yet.
  bool is_given_up(LinkId link) {
    const LinkRow& row = link_row(link);
    return params_.blocks_connection && row.client_up && !row.server_up &&
           row.client_session == row.server_session;
  }

  Simulation& simulation_;
  const Part& part_;
  const PartId part_id_;
  const LinkId link_id_;   // to the broker that it consumes from
  const Questions asked_;  // the fault hooks that are active at this part
  const Link& link_;
  const ConsumerParams& params_;
  ConsumerState& state_;
};

class Consumer : public ConsumerContext {
 public:
  using ConsumerContext::ConsumerContext;

  void start();
  void on_event(const Event& event);
  static void handle(Simulation& simulation, PartId part, const Event& event);  // PartKind::on_event
  void on_connection(LinkId link, bool up, EntryId cause);
  void on_crash(EntryId cause);
  // Deliveries that it holds, waiting or running.
  [[nodiscard]] std::uint32_t held();

  // An Attempt calls this after it has ended. It frees the worker and starts the next deliveries.
  void on_attempt_ended(std::uint32_t attempt, bool fails_batch);

 private:
  void on_delivery(const Event& event);
  void start_attempts();
  void on_timeout(std::uint32_t attempt);
  void take_batch(std::uint32_t attempt);
  void go_on_with_batch(std::uint32_t attempt);
  void end_batch(std::uint32_t attempt, bool has_failed);
  void drop_what_it_holds(EntryId cause);
  void drop_all_but_running(EntryId cause);
  void drop_buffer(EntryId cause);
  void free_worker(std::uint32_t attempt);
  void fall_silent(std::uint32_t attempt);
  void on_heartbeats_overdue(const Event& event);
  void listen_again();

  bool is_starting_ = false;
};

}  // namespace ackboard
