// The transaction coordinator. The broker stores a transaction's records as plain ones, and the proxy hides
// them from a read_committed consumer unless the transaction has committed.
#pragma once

#include "try/sources/kafka/run_log.hpp"

namespace ackboard::trial::kafka {

using Offsets = std::map<Cursor*, Fields>;  // each with "offset" and "metadata"

// A record that the consumer has produced for a job.
struct Produced {
  Job* job;
  const Partition* partition;
  std::string topic, value;
};

struct Transaction {
  enum class State : std::uint8_t { open, committed, aborted };
  State state = State::open;
  Elapsed began_at{0};
  Offsets offsets{};
  std::vector<Produced> records{};
};

// A `request` needs the fields "producer" and "epoch".
class Transactions : private TrialContext {
 public:
  explicit Transactions(const TrialContext& context) : TrialContext(context) {}

  // Responds to InitProducerId, which aborts and fences the earlier producer with that transactional.id.
  Fields init(const Fields& request, const ConsumerPointer& process);
  // Opens a transaction unless one is open. Returns an error code, or 0. `fenced` is the code for a fenced
  // producer, which depends on the request's version.
  int begin(const Fields& request, int fenced);
  // The producer's latest transaction if that has this state. Otherwise, and for a fenced producer, null.
  [[nodiscard]] std::shared_ptr<Transaction> latest(
      const Fields& request, Transaction::State state = Transaction::State::open) const;
  // The error code for a request for which latest() has found nothing.
  [[nodiscard]] int why_none(const Fields& request, int fenced = kInvalidEpoch) const;

  // Whether a reader must wait for the transaction. One of a dead or paused process times out instead.
  bool must_await(const Transaction& transaction);
  bool has_pending_offset(Cursor& cursor);
  [[nodiscard]] bool is_any_open() const;

 private:
  struct Producer {
    std::string name;
    ConsumerPointer process{};
    Millis timeout{0};
    std::int64_t epoch = -1;
    std::shared_ptr<Transaction> transaction{};

    [[nodiscard]] bool is_open() const {
      return transaction && transaction->state == Transaction::State::open;
    }
    [[nodiscard]] bool is_abandoned() const { return process->is_dead || process->is_retired; }
    // A retired process is paused until its duplicate has run, and may commit after that.
    [[nodiscard]] bool cannot_go_on() const {
      return process->is_dead || (process->is_retired && process->run->is_duplicating);
    }
  };

  [[nodiscard]] int check(const Fields& request, int fenced = kInvalidEpoch) const;
  void fence(Producer& producer);

  std::map<std::int64_t, Producer> producers_;  // by producer ID
};

}  // namespace ackboard::trial::kafka
