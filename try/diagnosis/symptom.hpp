// The rules that name the cause of a failure. A rule needs a harm and evidence for its cause; a fault's name
// alone selects none. A fix never asks for something that the evidence shows the consumer doing.
#pragma once

#include <algorithm>

#include "try/core/cause_ids.hpp"
#include "try/core/guess/evidence.hpp"
#include "try/diagnosis/events.hpp"

namespace ackboard::trial {

// One harm of one failed run.
struct Symptom {
  const TrialAnswer& answer;
  const TrialRow& row;
  Harm harm;

  [[nodiscard]] bool shows(Clue clue) const { return row.clues.contains(clue); }
  [[nodiscard]] std::string text_of(Clue clue, const std::string& otherwise = "") const {
    return shows(clue) ? row.clues.at(clue) : otherwise;
  }
  // "the change of ledger", or "the effect" if no store shows it.
  [[nodiscard]] std::string effect() const {
    return shows(Clue::changed_place) ? "the change of " + text_of(Clue::changed_place) : "the effect";
  }

  [[nodiscard]] bool has(FaultAction action) const {
    return std::ranges::count(row.faults, action, &TrialFault::action) > 0;
  }
  [[nodiscard]] bool makes(Move move) const {
    return std::ranges::any_of(row.faults,
                               [move](const TrialFault& each) { return kind_of(each.action).makes(move); });
  }
  [[nodiscard]] bool ends_at(MomentKind kind) const {
    return !row.faults.empty() && row.faults.back().moment.kind == kind;
  }
  [[nodiscard]] bool has_second_event() const {
    return has(FaultAction::second_event) || has(FaultAction::second_event_race);
  }
  [[nodiscard]] bool has_siblings() const {
    return std::ranges::any_of(row.faults, sends_siblings, &TrialFault::action);
  }
  [[nodiscard]] bool has_older_event() const {
    return !row.faults.empty() && kind_of(row.faults.front().action).reference == FaultAction::early_event;
  }
  [[nodiscard]] bool has_two_copies() const { return makes(Move::redeliver) || makes(Move::send_rival); }
  [[nodiscard]] bool has_two_payments() const { return row.faults.empty() || makes(Move::overtake); }
  // Whether something interrupted a delivery. Otherwise the messages and their order did the harm.
  [[nodiscard]] bool was_interrupted() const {
    return makes(Move::kill) || makes(Move::kill_child) || makes(Move::cut) || makes(Move::fail) ||
           makes(Move::terminate) || makes(Move::delay) || makes(Move::rebalance);
  }

  [[nodiscard]] bool works_after_acknowledgment() const {
    return !answer.sights.empty() && answer.sights.back().kind != MomentKind::settled;
  }

  [[nodiscard]] bool is_duplicate() const {
    return harm == Harm::duplicate_charge || harm == Harm::duplicate_effect || harm == Harm::duplicate_mail ||
           (harm == Harm::wrong_state && row.outcome == Outcome::twice);
  }
  [[nodiscard]] bool is_in_store() const {
    return harm == Harm::duplicate_effect || harm == Harm::missing_effect || harm == Harm::wrong_state;
  }
  // Whether another run shows that the redelivery of a finished payment does no harm.
  [[nodiscard]] bool recognizes_redelivery() const {
    return std::ranges::any_of(answer.rows, [](const TrialRow& other) {
      return other.faults.front().moment.kind == MomentKind::acknowledged && other.was_redelivered &&
             other.outcome == Outcome::holds;
    });
  }
  // Whether the redelivery of a finished payment repeats the same change.
  [[nodiscard]] bool repeats_after_redelivery() const {
    return std::ranges::any_of(answer.rows, [this](const TrialRow& other) {
      return other.faults.front().moment.kind == MomentKind::acknowledged &&
             !kind_of(other.faults.front().action).makes(Move::shift_clock) &&
             other.outcome == Outcome::twice && Symptom{answer, other, harm}.effect() == effect();
    });
  }
  // Whether a run with this workload spares the place of the worst damage.
  [[nodiscard]] bool is_spared_by(FaultAction workload) const {
    return std::ranges::any_of(answer.rows, [&](const TrialRow& other) {
      return other.faults.front().action == workload && other.outcome != Outcome::inconclusive &&
             (row.damage.empty() ? other.damage.empty() : !other.damage.contains(*row.damage.begin()));
    });
  }
  // Whether this action does no harm at the same point, or anywhere if it has no point.
  [[nodiscard]] bool passes_with(FaultAction action) const {
    return std::ranges::any_of(answer.rows, [&](const TrialRow& other) {
      const TrialFault& fault = other.faults.front();
      return fault.action == action && (is_extra(action) || fault.moment == row.faults.front().moment) &&
             other.outcome == Outcome::holds;
    });
  }
};

struct Diagnosis {
  CauseId id;
  EventKinds shown_by;
  std::string cause, fix{};  // the fix is empty if none is known
};
using MaybeDiagnosis = std::optional<Diagnosis>;

MaybeDiagnosis diagnosis_of_duplicate(const Symptom& seen);
Diagnosis diagnosis_of_siblings(const Symptom& seen);
MaybeDiagnosis diagnosis_of_sequence(const Symptom& seen);
Diagnosis diagnosis_of_ignored_event();
Diagnosis diagnosis_of_racing_events();
Diagnosis diagnosis_of_failed_start(const std::string& how);
Diagnosis diagnosis_of_same_second();
// Returns nothing where the causes of a redelivery apply to the next run too.
MaybeDiagnosis diagnosis_of_scheduled_job(const Symptom& seen);
// For an effect that is missing or wrong although no delivery was interrupted.
MaybeDiagnosis diagnosis_of_conflict(const Symptom& seen);
MaybeDiagnosis diagnosis_of_deadlock(const Symptom& seen);
MaybeDiagnosis diagnosis_of_loss(const Symptom& seen);
// For a payment whose sender or queue, and not the consumer's handler, decided the result.
MaybeDiagnosis diagnosis_of_sender(const Symptom& seen);
// How to store a deduplication record and the effect in one step.
std::string atomic_record_fix(const Symptom& seen);

}  // namespace ackboard::trial
