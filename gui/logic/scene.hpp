// What stands on the stage of a level at a moment of a run: what the queue keeps, where each worker is in its
// steps, which numbers are written down, and whose money was taken. Told entry by entry from the trace.
//
// Pencil and ink: what an open transaction did is in pencil and can still be erased; all else is in ink, for
// good.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "explain/story/totals.hpp"
#include "sim/board.hpp"
#include "sim/entry.hpp"

namespace ackboard {

enum class Writing : std::uint8_t { pencil, ink, erased };

// Which attempt: one delivery of one message.
struct AttemptKey {
  MessageId message = kNoMessage;
  std::uint32_t delivery = 0;
  friend bool operator==(const AttemptKey&, const AttemptKey&) = default;
};

// One effect that a customer has: $20 taken, a row in the ledger.
struct Taken {
  std::uint8_t effect = 0;  // which, as in Part::effects of the queue
  Writing ink = Writing::ink;
  bool again = false;  // beyond the first
  AttemptKey by{};
  bool undoes = false;  // a refund
};

struct Customer {
  std::vector<Taken> taken;
  bool told_failed = false;  // although it may have been charged
  bool is_lost = false;      // nothing holds the payment any more, and it was not charged
  bool set_aside = false;
  bool overwrote = false;   // its write replaced a newer version or total
  bool kept_newer = false;  // its conditional write was skipped
  Standing standing;

  // How often that effect stands there in ink.
  [[nodiscard]] std::size_t times(std::uint8_t effect) const;
};

// A copy that the queue keeps until it hears "done".
struct Kept {
  JobId job = kNoJob;
  MessageId message = kNoMessage;
  PartId broker = kNoPart;
  std::uint32_t deliveries = 0;  // so far
  Time leased{};                 // when it was last sent, or its lease renewed
  bool is_out = false;           // handed to a worker, which has not answered
};

// A delivery that a worker holds.
struct Held {
  JobId job = kNoJob;
  AttemptKey key{};
  PartId part = kNoPart;
  bool runs = false;      // else it waits in the worker's buffer
  std::size_t seat = 0;   // the thread of its replica, from 0
  int done = -1;          // the last step that was done; -1: none
  int opened = -1;        // the step that opened the transaction that is open
  bool waits = false;     // for another that has written the same number down and has not committed
  bool is_known = false;  // the number was there: it skips to the end
  bool asks = false;      // somebody else's system, and has no answer
  bool failed = false;
  bool is_late = false;                // its lease has ended, so another worker may get the message
  std::size_t end = 0;                 // one past the last step that it can reach; giving up extends this
  std::optional<std::int64_t> read{};  // the total that it has read
};

struct Note {
  PartId keeper = kNoPart;
  JobId job = kNoJob;
  Writing ink = Writing::ink;
  AttemptKey by{};
  bool is_claim = false;  // started, and not completed
};

// Where a worker died: it shows until that worker is up again.
struct Broken {
  PartId part = kNoPart;
  int after = -1;  // the step after which it happened; -1: before the first
  JobId job = kNoJob;
  int opened = -1;  // the step that had opened what is erased now
};

class Scene {
 public:
  explicit Scene(const Board& board);

  // The next entry of the trace.
  void take(const Entry& entry);

  std::vector<Kept> queue;  // in the order of the queue
  std::vector<Held> held;   // in the order of arrival
  std::vector<Note> notes;
  std::vector<Customer> customers;  // by job
  std::vector<Broken> broken;
  std::vector<JobId> set_aside;
  std::vector<JobId> outbox;    // committed rows that no relay has published
  std::vector<JobId> relayed;   // published by a relay, and not yet stored
  std::vector<JobId> versions;  // for each entity, the job whose value it has; kNoJob: none yet
  std::vector<JobId> selected;  // by scans, in the order of time

  // The balance of the first entity, if the money has a total.
  [[nodiscard]] std::optional<std::int64_t> balance() const;

  [[nodiscard]] const Held* attempt(AttemptKey key) const;
  // The attempt that started last at this replica; by default, at any replica of the worker on the stage.
  [[nodiscard]] const Held* latest(PartId replica = kNoPart) const;
  // Whether a step after the one at which the attempt stands has the charge, or has another effect.
  [[nodiscard]] bool has_ahead(const Held& held, bool charge) const;
  // The step at which an attempt stands: the one that takes its time now, else the last that was done.
  [[nodiscard]] int standing(const Held& held) const;
  // The steps that have a row on the stage: the handler and the compensation, without their conditions.
  [[nodiscard]] const std::vector<BoardStep>& steps_of(PartId worker) const;

 private:
  void take_of_queue(const Entry& entry);
  void take_of_attempt(const Entry& entry);
  void take_effect(const Entry& entry);
  void take_claim(const Entry& entry);
  void take_undo(const Entry& entry);
  void take_version(const Entry& entry);
  void erase(AttemptKey key);
  void advance(Held& held, StepRole role, std::uint8_t effect = 0xFF);
  void find_known(Held& attempt);
  void forget_erased();
  [[nodiscard]] std::size_t free_seat(PartId replica) const;
  Kept* kept(MessageId message);
  Held* held_by(const Entry& entry);

  const Board* board_;
  std::shared_ptr<const std::vector<std::vector<BoardStep>>> rows_;  // by part; views copy scenes often
  TotalReplay totals_;
  bool follows_waiver_ = false;  // the next entry only counts a skipped step as applied
  std::uint32_t entries_ = 0;
  JobId replaced_ = kNoJob;  // the version that the latest write would replace
};

// The row on the stage for a place in Part::steps. A condition has the row of the step that it guards.
int row_of_step(const Part& worker, std::size_t place);
// Which of the jobs' effects is the money: the charge, or the first.
std::uint8_t money_of(const Board& board);
// The place of the first step of that role; -1: none.
template <class Step>
int step_with(const std::vector<Step>& steps, StepRole role) {
  for (std::size_t at = 0; at < steps.size(); ++at) {
    if (steps[at].role == role) return static_cast<int>(at);
  }
  return -1;
}
// Whether the step reads or writes a deduplication key in the worker's own table or cache.
constexpr bool deduplicates(StepRole role) { return has_key(role) && !has_effect(role); }
// The worker on the stage: the part that broker links deliver to.
PartId worker_of(const Board& board);
// Whether the part is a replica of that worker.
bool is_on_stage(const Board& board, PartId part);
// Which replica of its component the part is, from 0.
std::size_t replica_index(const Board& board, PartId part);
// The broker that delivers to that worker.
PartId broker_of(const Board& board);
// How long that broker waits for the acknowledgment of this delivery, from 1. Zero if it has no such limit.
Duration lease_of(const Board& board, std::uint32_t delivery);
// The first relay, which publishes an outbox to another broker; kNoPart if there is none.
PartId relay_of(const Board& board);
// Whether the event ends a handler early because a deduplication table or a cache has the key.
bool finds_key(What what);
// Whether the customers' money is at somebody else's, where no rollback reaches.
bool is_elsewhere(const Board& board);

}  // namespace ackboard
