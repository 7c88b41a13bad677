// The deliveries that the workers hold at one moment of a run, and the step that each handler has reached.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "explain/counts/ledger.hpp"

namespace ackboard {

// A delivery that a worker holds. Its steps are indexes into Attempts::steps_of(), and -1 means none.
struct Held {
  JobId job = kNoJob;
  AttemptKey key{};
  PartId part = kNoPart;
  bool runs = false;      // otherwise it waits in the worker's buffer
  std::size_t seat = 0;   // the thread of its replica, from 0
  int done = -1;          // the last step that was done
  int opened = -1;        // the step that began its open transaction
  bool waits = false;     // for the lock of another transaction
  bool is_known = false;  // it found its key, so it skips to the end
  bool asks = false;      // it waits for the response to a call
  bool failed = false;
  bool is_late = false;  // its lease has ended, so another worker may get the message
  std::size_t end = 0;   // one past the last step that it can reach; giving up extends this
  const BoardHandler* handler = nullptr;
  std::optional<std::int64_t> read{};  // the total that it has read
};

class Attempts {
 public:
  explicit Attempts(const Board& board);  // keeps a reference

  // Takes the next entry of the trace.
  void read(const Entry& entry);

  // Null if no worker holds that delivery.
  [[nodiscard]] const Held* attempt(AttemptKey key) const;
  // Whether a later step of the attempt has the charge or, if `charge` is false, another effect.
  [[nodiscard]] bool has_ahead(const Held& attempt, bool charge) const;
  // The step that takes the attempt's time now, or else the last one that it has done.
  [[nodiscard]] int standing(const Held& attempt) const;
  // The steps of the attempt's handler and its compensation, without their conditions.
  [[nodiscard]] const std::vector<BoardStep>& steps_of(const Held& attempt) const;
  // The same for the worker's first handler, which is the only one in a level. Empty for other parts.
  [[nodiscard]] const std::vector<BoardStep>& steps_of(PartId worker) const;

  std::vector<Held> held;  // in the order of arrival; a delivery moves to the end when its handler starts

 private:
  void start(std::vector<Held>::iterator attempt);
  void read_step(Held& attempt, const Entry& entry);
  void read_write(Held& attempt, const Entry& entry);
  void advance(Held& attempt, StepRole role, std::optional<std::uint8_t> effect = {}) const;
  void find_known(Held& attempt) const;

  const Board* board_;
  std::shared_ptr<const std::vector<std::vector<BoardStep>>>
      rows_;  // by handler; views copy this class often
  TotalReplay totals_;
  bool follows_waiver_ = false;
};

// Converts a place in BoardHandler::steps to an index into Attempts::steps_of(). A condition gets that of its
// step.
int row_of_step(const BoardHandler& handler, std::size_t place);
// Whether the step reads or writes a deduplication key in the worker's own table or cache.
constexpr bool deduplicates(StepRole role) { return has_key(role) && !has_effect(role); }
// Whether the event ends a handler early because a deduplication table or a cache has the key.
bool finds_key(What what);

}  // namespace ackboard
