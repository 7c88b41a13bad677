// Which workloads a trial can send, and which moves it can make at a point. A fault is possible if its
// workload and all its moves are.
#pragma once

#include "try/core/fault_features.hpp"
#include "try/core/plan/points.hpp"

namespace ackboard::trial {

// Why a fault did not run. Of several reasons at one step, the first in this list is reported.
enum class Omission : std::uint8_t {
  none,
  equivalent,
  unreached,
  quick,
  sampled,
  library,
  later_payment,
  skipped,
  no_new_case,
  one_time,
  unsupported
};

// A schedule that --fault can select. A trial without that option runs it only if it is a default.
struct Candidate {
  FaultSchedule schedule;
  bool is_default = true;
  bool is_quick = !schedule.needs_restart();  // --quick runs it too, if it is a default
  std::optional<TrialFault> substitute{};     // the equivalent fault that runs in its place
  Omission omission = Omission::none;         // why any other single fault is no default
};

class Choices {
 public:
  Choices(const TrialOptions& trial_options, const History& so_far);

  [[nodiscard]] bool can_send(WorkloadKind workload) const;
  [[nodiscard]] bool allows(const FaultKind& kind) const;
  [[nodiscard]] bool allows(const FaultKind& kind, const Point& point) const;
  [[nodiscard]] bool has_two_processes(const FaultKind& kind) const;
  // The first fault chooses the workload. A fresh payment follows the last one.
  [[nodiscard]] FaultSchedule schedule_of(std::vector<TrialFault> faults) const;
  [[nodiscard]] std::string name_of(const FaultSchedule& schedule) const;
  [[nodiscard]] bool is_skipped(const FaultSchedule& schedule) const;
  // Whether one crash may stand for others. The trial must see every step of the consumer for that.
  [[nodiscard]] bool merges_faults() const;
  // The finished run of this fault alone, or null.
  [[nodiscard]] const Run* run_of(const TrialFault& fault) const;
  [[nodiscard]] bool has_passed(const Run& run) const;
  // The consumer's steps for the first message of this workload's run, if that has finished.
  [[nodiscard]] std::vector<Point> points_of_first_wave(FaultAction workload) const;

  const TrialOptions& options;
  const History& history;
  const SourceKind& source;
  const SourceSupport& column = support_of(options);

 private:
  // Whether the source can send a message again that the consumer has acknowledged.
  [[nodiscard]] bool can_repeat() const;
  [[nodiscard]] bool is_claim(const Point& point) const;
  [[nodiscard]] bool can_make(Move move, const FaultKind& kind, const Point& point) const;
  [[nodiscard]] bool can_fail(const FaultKind& kind, const Point& point) const;
  [[nodiscard]] bool can_send_rival(const FaultKind& kind) const;

  const FurtherFaults& can_;
  bool runs_twice_, hides_deliveries_ = source_has(options, SourceProperty::hides_deliveries);
};

// The fault of a kind that has no injection point of its own.
TrialFault workload_fault(const FaultKind& kind);

// The sources of candidates.
std::vector<Candidate> single_faults(const Choices& choices, Stage stage);
std::vector<Candidate> sequence_faults(const Choices& choices, Stage stage);
std::vector<Candidate> fault_pairs(const Choices& choices);
std::vector<Candidate> bursts(const Choices& choices, Stage stage);

// Whether a payment of a scheduled job can become due while a run is paused here.
bool can_add_work(const Choices& choices, const Point& point);

// All candidates of a stage that --skip leaves.
std::vector<Candidate> candidates_of(const Choices& choices, Stage stage);

}  // namespace ackboard::trial
