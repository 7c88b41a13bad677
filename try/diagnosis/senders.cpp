// The causes that lie in what the sender or the queue does with a message.
#include "try/diagnosis/symptom.hpp"

namespace ackboard::trial {
namespace {

Diagnosis diagnosis_of_final_status(const Symptom& seen) {
  const bool has_effect = seen.shows(Clue::effect_of_refused), may_refuse = seen.shows(Clue::may_refuse);
  std::string fix = "Respond with a 5xx while a retry can still succeed.";
  if (has_effect && may_refuse) fix += " Before you refuse a payment, undo all that it has done.";
  if (!has_effect && !may_refuse) fix += " If the sender can cope with a refusal, add --may-refuse.";
  return {"refused_for_good", shown::kAllButReads,
          "Your consumer responds with " + seen.text_of(Clue::final_status) +
              ", which the sender takes as final, " +
              (has_effect ? "although the payment was already " + seen.text_of(Clue::effect_of_refused) + "."
                          : "and the payment has no effect."),
          fix};
}

}  // namespace

MaybeDiagnosis diagnosis_of_sender(const Symptom& seen) {
  if (seen.is_duplicate() && is_senders_duplicate(seen.row)) {
    const std::string table = seen.text_of(Clue::enqueued_twice);
    return Diagnosis{
        "enqueued_twice", shown::kAllButReads,
        "--enqueue ran twice for one payment" + (table.empty() ? "" : " and added two rows to " + table) +
            ", and your worker did the work of both jobs.",
        "If your sender can add a payment twice, deduplicate by the payment's ID, in the sender or in the "
        "worker. If two jobs rightly do the work twice, add --skip republish."};
  }
  if (seen.is_duplicate()) return std::nullopt;
  // The record of an earlier delivery is the cause then, and another status would not help.
  const bool is_taken_for_duplicate =
      seen.row.was_redelivered && seen.shows(Clue::kept_record) && seen.shows(Clue::effect_of_refused);
  if (seen.shows(Clue::final_status) && !is_taken_for_duplicate) return diagnosis_of_final_status(seen);
  if (seen.shows(Clue::deleted_queue))
    return Diagnosis{"queue_deleted", shown::kDeliveries,
                     "The queue is " + seen.text_of(Clue::deleted_queue) +
                         ", so the broker deletes it with its messages when your consumer disconnects.",
                     "Declare the queue as durable, and neither auto-delete nor exclusive."};
  return std::nullopt;
}

}  // namespace ackboard::trial
