// The settings of a consumer's client library. Their defaults depend on the broker, so a worker that reads
// several brokers has a set of them for each link.
#pragma once

#include <cstdint>
#include <optional>

#include "sim/time.hpp"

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

// Which offset a consumer commits when a handler acknowledges.
enum class Commits : std::uint8_t {
  own_offset,   // that of the delivery, which covers all earlier ones
  lowest_open,  // none beyond a message that is still in progress
};

struct ClientSettings {
  std::int64_t batch = 1, ack_every = 1;
  // Not set: unlimited on a connection broker, and as much as its workers take on a lease broker.
  std::optional<std::int64_t> prefetch;
  bool lists_failures = false;
  bool auto_ack = false;
  bool puts_back = false;  // its broker has `deletes_at_read`
  OnConnectionLoss on_connection_loss = OnConnectionLoss::finish_running;
  OnFailure on_failure = OnFailure::requeue;
  RestOfBatch rest_of_batch = RestOfBatch::handle;
  Commits commits = Commits::own_offset;
  std::optional<bool> acks_on_crash;  // not set: the default of its broker's product
  Duration requeue_after{};
  std::optional<Duration> commit_every;  // not set: the handler commits
  std::optional<Duration> renew_every;   // not set: never
  std::optional<Duration> max_renewal;   // not set: the default of its broker's product

  // Whether the step `ack` commits offsets. Otherwise the library does, whatever becomes of the handler.
  [[nodiscard]] bool handler_commits() const { return !commit_every && !auto_ack; }
};

}  // namespace ackboard
