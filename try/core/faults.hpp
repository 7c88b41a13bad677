// The table of fault names. Each name stands for a workload and the moves that are made at one of its points.
#pragma once

#include <array>
#include <optional>
#include <span>

#include "try/core/kind.hpp"
#include "try/core/workload.hpp"

namespace ackboard::trial {

// What the driver can do while the consumer is paused at an injection point.
enum class Move : std::uint8_t {
  none,
  kill,
  kill_child,  // only the process that does the work ends; the one that reads the queue lives
  cut,
  fail,
  delay,
  redeliver,   // the paused message arrives a second time
  send_rival,  // another message for the paused payment arrives
  overtake,    // the next payment arrives
  terminate,
  outlast_commit_timer,
  shift_clock,
  rebalance,
  add_work,  // another payment of a scheduled job becomes due
};

// What a rebalance does to the partitions of the paused process.
enum class Ownership : std::uint8_t {
  kept,
  revoked,  // the process is asked to give them up
  lost,     // its membership expires
};

// The requests that get an error besides the one at the injection point.
enum class Spread : std::uint8_t { none, retries, next_payment, all_attempts, dependency };

enum class Processes : std::uint8_t { one, two, two_if_possible };

// Each stage is planned from the results of the stages before it. The last two leave the most behind in the
// consumer's stores: timestamps of the future, and a payment that a relay may retry forever.
enum class Stage : std::uint8_t {
  samples,            // with --quick or --fail-fast, a few faults of later stages
  dependent_samples,  // those that need the run of another sample, as an outage needs a retried error
  other_samples,      // with --quick, those of the families that fail less often
  singles,
  late_errors,
  extras,
  races,
  batches,
  other_crashes,  // the single faults that --quick leaves out
  deployments,
  pairs,
  concurrent,
  concurrent_faults,
  unreadable,
  next_day,
  declined,
};

struct FaultKind {
  FaultAction action;
  ActionWords words;
  Stage stage = Stage::singles;
  WorkloadKind workload = WorkloadKind::plain;
  std::string_view order{};                   // of a sequence
  std::array<Move, 2> moves{};                // none if the workload itself is the fault
  MomentKind named_at = MomentKind::settled;  // the point in the name of a fault without moves
  ErrorKind error = ErrorKind::unavailable;
  Spread spread = Spread::none;
  Form rival = Form::usual;  // unless an order names it
  Processes processes = Processes::one;
  Ownership ownership = Ownership::kept;
  bool hits_first_point_only = false;
  std::optional<FaultAction> reference{};     // its run shows the right end state
  std::optional<FaultAction> points_from{};   // the first wave of its run has the points
  std::optional<FaultAction> skipped_with{};  // --skip of that fault also covers this one
  std::optional<FaultAction> form_of{};       // each --skip that covers that fault covers this one

  bool interleaves = false;        // the first copy continues while the second is inside the job
  bool is_in_same_second = false;  // all events of the payment have the time of the last one

  [[nodiscard]] constexpr bool makes(Move move) const { return moves[0] == move || moves[1] == move; }
  [[nodiscard]] constexpr bool has_moves() const { return moves[0] != Move::none; }
  [[nodiscard]] constexpr bool fails_two_of_batch() const {
    return workload == WorkloadKind::batch && makes(Move::fail);
  }
};

std::span<const FaultKind> fault_kinds();
const FaultKind& kind_of(FaultAction action);
std::string_view message_order(const TrialFault& fault);
Form rival_of(const TrialFault& fault);
// Whether the fault with this name needs the run of `fault` first.
bool prepares(const TrialFault& fault, std::string_view name);

}  // namespace ackboard::trial
