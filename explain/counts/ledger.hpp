// The effects and deduplication keys of each job at one moment of a run, read from its trace entry by entry.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "explain/story/standing.hpp"
#include "explain/story/totals.hpp"
#include "sim/board.hpp"
#include "sim/entry.hpp"

namespace ackboard {

// A write is in pencil while its transaction is open, and then in ink or, after a rollback, erased.
enum class Writing : std::uint8_t { pencil, ink, erased };

// An attempt is one delivery of one message.
struct AttemptKey {
  MessageId message = kNoMessage;
  std::uint32_t delivery = 0;
  friend bool operator==(const AttemptKey&, const AttemptKey&) = default;
};

inline AttemptKey attempt_key(const Entry& entry) { return {entry.message, entry.delivery}; }

// One application of an effect, or one undo.
struct Taken {
  std::uint8_t effect = 0;  // an index into the job's effects
  Writing ink = Writing::ink;
  bool again = false;  // it is a duplicate
  AttemptKey by{};
  bool undoes = false;
};

// What has happened to one job.
struct Customer {
  std::vector<Taken> taken;
  bool told_failed = false;  // although it may have been charged
  bool set_aside = false;    // it is a dead letter
  bool overwrote = false;    // its write replaced a newer version or total
  bool kept_newer = false;   // its conditional write was skipped
  Standing standing;

  // How many committed applications of the effect stand.
  [[nodiscard]] std::size_t times(std::uint8_t effect) const;
};

// A key in a deduplication table or a cache.
struct Note {
  PartId keeper = kNoPart;
  JobId job = kNoJob;
  Writing ink = Writing::ink;
  AttemptKey by{};
  bool is_claim = false;  // started, and not completed
};

class Ledger {
 public:
  explicit Ledger(const Board& board);  // keeps a reference

  // Takes the next entry of the trace. An erased write stays until the next delivery or crash.
  void read(const Entry& entry);

  // The balance of the first entity, if the money has a total.
  [[nodiscard]] std::optional<std::int64_t> balance() const;
  // Whether this attempt has written a key that was not rolled back.
  [[nodiscard]] bool has_key_of(AttemptKey attempt) const;

  std::vector<Customer> customers;  // by job
  std::vector<Note> notes;
  std::vector<JobId> set_aside;  // the dead letters, oldest first
  std::vector<JobId> versions;   // for each entity, the job whose value it has; kNoJob: none yet

 private:
  void read_key(const Entry& entry);
  void read_effect(const Entry& entry);
  void read_mark(const Entry& entry);
  void end_transaction(AttemptKey attempt, Writing result);
  void forget_erased();

  const Board* board_;
  TotalReplay totals_;
  std::vector<AttemptKey> open_;  // the attempts that are in a transaction
  bool follows_waiver_ = false;   // the next entry only counts a skipped step as applied
  std::uint32_t entries_ = 0;
  JobId replaced_ = kNoJob;  // the version that the latest write would replace
};

// Which of the jobs' effects is the money: the charge, or else the first.
std::uint8_t money_of(const Board& board);

}  // namespace ackboard
