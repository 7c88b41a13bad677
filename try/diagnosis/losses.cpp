// The causes of a payment that was interrupted and never finished.
#include <boost/algorithm/string/predicate.hpp>

#include "try/core/known_queues.hpp"
#include "try/core/popped_jobs.hpp"
#include "try/diagnosis/symptom.hpp"

namespace ackboard::trial {
namespace {

// Whether the consumer still works after its acknowledgment, and has stored nothing before it.
bool acknowledges_early(const TrialAnswer& answer) {
  const auto is_write = [](const Sight& sight) {
    constexpr std::array kWrites{MomentKind::charged,        MomentKind::committed, MomentKind::written,
                                 MomentKind::called,         MomentKind::mailed,    MomentKind::published,
                                 MomentKind::unnamed_publish};
    return std::ranges::count(kWrites, sight.kind) > 0;
  };
  const auto acknowledgment = std::ranges::find(answer.sights, MomentKind::acknowledged, &Sight::kind);
  return std::any_of(acknowledgment, answer.sights.end(), is_write) &&
         (answer.uses_celery || std::none_of(answer.sights.begin(), acknowledgment, is_write));
}

std::ptrdiff_t commits_of(const TrialAnswer& answer) {
  return std::ranges::count(answer.sights, MomentKind::committed, &Sight::kind) +
         std::ranges::count(answer.sights, MomentKind::written, &Sight::kind);
}

// The wording of the consumer's queue library, if it has one for this kind of advice.
std::string in_own_terms(const TrialAnswer& answer, const std::string& kind, const std::string& otherwise) {
  const std::string library = answer.queue_library.empty() ? answer.client_library : answer.queue_library;
  const std::string own = queue_advice(library.empty() && answer.uses_celery ? "Celery" : library, kind);
  return own.empty() ? otherwise : own;
}

std::string advice_on_loss(const TrialAnswer& answer) {
  return in_own_terms(answer, "early_ack", std::string(answer.source->advice_on_loss));
}

std::string advice_on_last_retry(const TrialAnswer& answer) {
  return in_own_terms(answer, "last_retry",
                      "Retry for longer, with a delay, and park the message in a dead-letter queue after the "
                      "last attempt.");
}

Diagnosis last_retry_failed(const std::string& fix) {
  return {"retries_run_out", shown::kDeliveries | shown::kCalls | shown::kWrites,
          "The payment is dropped after its last retry.", fix};
}

Diagnosis acknowledged_too_early(const TrialAnswer& answer) {
  return {"early_acknowledgment", shown::kDeliveries | shown::kWrites | shown::kCalls,
          "The message is acknowledged before the work is done.", advice_on_loss(answer)};
}

// Whether a request named a damaged payment in this time after the fault. A commit does not count, because
// that of a periodic task is attributed to the waiting job too.
bool has_step_between(const TrialRow& row, Millis from, Millis to) {
  constexpr std::array kSteps{MomentKind::delivered, MomentKind::queried, MomentKind::requested,
                              MomentKind::mailing,   MomentKind::called,  MomentKind::written};
  const auto fault = std::ranges::find(row.story, StoryLine::Kind::fault, &StoryLine::kind);
  return std::any_of(fault, row.story.end(), [&](const StoryLine& line) {
    const auto at = std::chrono::floor<Millis>(line.at);
    return line.moment && std::ranges::count(kSteps, line.moment->kind) > 0 && at >= from && at < to &&
           (row.broken_jobs.empty() || std::ranges::count(row.broken_jobs, line.moment->job) > 0);
  });
}

bool is_silent_until_horizon(const TrialRow& row) {
  return row.horizon > Millis(0) && !has_step_between(row, Millis(0), row.horizon);
}

// Ackboard starts another worker after the horizon, for the next run.
bool works_after_horizon(const TrialRow& row) {
  return row.horizon > Millis(0) && !has_step_between(row, row.horizon / 2, row.horizon) &&
         has_step_between(row, row.horizon, Millis::max());
}

MaybeDiagnosis diagnosis_of_stuck_payment(const Symptom& seen) {
  if (seen.shows(Clue::lasting_lock))
    return Diagnosis{
        "lock_without_expiry", shown::kDeliveries | shown::kWrites,
        "The key " + seen.text_of(Clue::lasting_lock) + " has no expiry, so it blocks the payment for good.",
        "Set a lock and its lifetime in one command: SET key value NX EX seconds."};
  if (seen.has(FaultAction::unreadable)) return std::nullopt;
  if (!seen.row.harms.contains(Harm::no_recovery) && seen.shows(Clue::rejected))
    return Diagnosis{
        "duplicate_rejected", shown::kDeliveries, "The redelivery of a finished payment is rejected.",
        std::string("Treat a duplicate as a success, so that it is not delivered again.") +
            (commits_of(seen.answer) > 1 ? " That is safe only if the deduplication record and the effect "
                                           "are in one transaction, and your consumer commits several times."
                                         : "")};
  if (seen.row.harms.contains(Harm::no_recovery) && seen.shows(Clue::kept_record) &&
      seen.shows(Clue::others_go_on) && seen.row.was_redelivered)
    return Diagnosis{
        "record_blocks_redelivery", shown::kDeliveries | shown::kWrites,
        (seen.text_of(Clue::kept_record).empty() ? "A row"
                                                 : "The row in " + seen.text_of(Clue::kept_record)) +
            " is committed before the work, and makes each redelivery fail.",
        seen.row.harms.contains(Harm::missing_charge)
            ? "Let a redelivery resume a payment that is recorded but unfinished."
            : atomic_record_fix(seen) + " Only then is it safe to accept a duplicate."};
  if (seen.shows(Clue::no_start)) return diagnosis_of_failed_start(seen.text_of(Clue::no_start));
  if (seen.shows(Clue::row_without_task))
    return Diagnosis{
        "task_gone", shown::kDeliveries | shown::kWrites | shown::kSends,
        "The task is gone from its queue, so only a later task can pick up the payment's row in " +
            seen.text_of(Clue::row_without_task) + ".",
        advice_on_loss(seen.answer) + " Or let a periodic task finish such rows."};
  if (seen.shows(Clue::stopped_loop) && seen.row.faults.size() == 1 &&
      (seen.makes(Move::cut) || seen.makes(Move::fail)))
    return Diagnosis{
        "stopped_loop", shown::kDeliveries,
        "After the error, your process keeps running, but handles no more messages.",
        "Reconnect and retry the message after an error, or exit so that the process is restarted."};
  if (source_has(*seen.answer.source, SourceProperty::pulls_work) && seen.was_interrupted() &&
      works_after_horizon(seen.row))
    return Diagnosis{"waits_for_restart", shown::kAllButReads,
                     "The job waits for a restart. The running worker did not take it within --horizon, and "
                     "the next worker took it at its start.",
                     in_own_terms(seen.answer, "restart",
                                  "Look for abandoned jobs on a timer, not only when a worker starts.")};
  if (seen.row.faults.size() == 1 && seen.makes(Move::kill) &&
      source_has(*seen.answer.source, SourceProperty::pulls_work) && is_silent_until_horizon(seen.row))
    return Diagnosis{
        "job_not_resumed", shown::kDeliveries | shown::kWrites,
        "The job stays in its queue, and the restarted worker does not work on it within --horizon.",
        in_own_terms(seen.answer, "restart", "")};
  return std::nullopt;
}

// Whether neither a delivery nor a retry of the payment followed the last injected error.
bool ends_with_error(const TrialRow& row) {
  const auto last = std::find_if(row.story.rbegin(), row.story.rend(), [&](const StoryLine& line) {
    return line.kind == StoryLine::Kind::fault ||
           (line.moment && line.moment->job == row.faults.back().moment.job &&
            (line.moment->kind == MomentKind::delivered ||
             line.moment->kind == row.faults.back().moment.kind));
  });
  return last != row.story.rend() && last->kind == StoryLine::Kind::fault;
}

// What to do about the error that was dropped. The fault says which request got it.
std::string advice_on_dropped_error(const Symptom& seen) {
  const std::string status = seen.text_of(Clue::last_error);
  std::string retry = in_own_terms(seen.answer, "retry", std::string(seen.answer.source->advice_on_error));
  const auto is_refused_job = [&](const Sight& each) {
    // A new process sends a script with EVAL, and later with EVALSHA.
    return each.queue.adds_job &&
           (each.operation == seen.row.request ||
            (each.operation.starts_with("EVAL") && seen.row.request.starts_with("EVAL")));
  };
  if (seen.makes(Move::fail) && std::ranges::any_of(seen.answer.sights, is_refused_job))
    return "When Redis refuses a new job, let that error lead to a retry. Add the job in your handler, not "
           "in a link or callback.";
  // A task that leaves a wrong value has ignored the error, and has not tried again.
  if (seen.answer.queue_library == "Celery" && seen.makes(Move::fail) &&
      !seen.row.harms.contains(Harm::wrong_state) &&
      named_form_of(seen.row.faults.back().moment.kind) == MomentKind::calling)
    return retry +
           " If Redis refuses that retry too, Celery drops the task, so pass a longer retry_policy in "
           "its retry_kwargs.";
  if (seen.answer.uses_celery) return retry;
  if (seen.ends_at(MomentKind::aws_item))
    return "After a batch, check UnprocessedItems, UnprocessedKeys, FailedEntryCount or Failed. A canceled "
           "transaction is a duplicate only if its CancellationReasons say ConditionalCheckFailed.";
  if (seen.ends_at(MomentKind::batch_entry) || seen.ends_at(MomentKind::unnamed_entry))
    return "Check Failed in each response of SendMessageBatch, and send those entries again.";
  if (status.starts_with('2')) return "Check the body of each " + status + " for errors. " + retry;
  if (seen.row.faults.back().action == FaultAction::rate_limit && !status.empty() && status != "429")
    return "This API also uses " + status +
           " for a rate limit. Tell that by the headers or the body of the response, and retry after it.";
  if (status == "429" && seen.passes_with(FaultAction::fail))
    return "Retry after a 429 too. The provider has done nothing.";
  if (status == "409")
    return "Retry again, with the same key. A 409 means neither that the request succeeded nor that it "
           "failed.";
  if (is_sqlite_write(seen.row.faults.back().moment.kind))
    return retry + " Of all errors of SQLite, only a violated unique constraint means a duplicate.";
  const bool is_database = seen.ends_at(MomentKind::queried) || seen.ends_at(MomentKind::connecting) ||
                           seen.ends_at(MomentKind::committing) || seen.ends_at(MomentKind::unnamed_query);
  return is_database ? retry + " Of all database errors, only a unique violation means a duplicate." : retry;
}

// The last delivery got an error, and none followed.
Diagnosis diagnosis_of_dropped_error(const Symptom& seen) {
  if (seen.answer.uses_celery &&
      (seen.ends_at(MomentKind::published) || seen.ends_at(MomentKind::unnamed_publish)))
    return {"unconfirmed_publish", shown::kDeliveries | shown::kSends,
            "The task is acknowledged, although the message that it published was lost.",
            "Check that broker_transport_options has confirm_publish, which Celery leaves off by default."};
  const bool fails_in_batch = seen.has(FaultAction::batch_fail) || seen.has(FaultAction::batch_outage);
  const bool is_conflict = seen.text_of(Clue::last_error) == "409";
  const bool was_retried =
      (seen.shows(Clue::retried_error) && !seen.has(FaultAction::batch_outage)) ||
      (seen.row.faults.size() > 1 && is_error(seen.row.faults.front().action) && seen.row.was_redelivered);
  if ((was_retried && !is_conflict) || seen.has(FaultAction::rate_limit_outage) ||
      (seen.has(FaultAction::outage) && seen.passes_with(FaultAction::fail)))
    return last_retry_failed(in_own_terms(
        seen.answer, "last_retry",
        "Do not drop a payment when its retries run out. The outage lasts up to 5 s, so if you shortened "
        "the retry delay for the trial, allow more attempts too."));
  const auto precedes_error = [&](std::uint32_t job) { return job < seen.row.faults.front().moment.job; };
  if (fails_in_batch && seen.shows(Clue::skipped))
    return {"batch_acknowledges_failed", shown::kDeliveries | shown::kWrites,
            "After an error, an unfinished message is acknowledged with the rest of its batch.",
            std::ranges::any_of(seen.row.broken_jobs, precedes_error)
                ? "Report a failure at one position of a batch only if the work of all earlier messages is "
                  "committed. Otherwise fail the whole batch."
                : std::string(seen.answer.source->advice_on_error)};
  return {"error_swallowed", shown::kAllButReads, "An error does not lead to a redelivery.",
          advice_on_dropped_error(seen)};
}

// The payment came again, and the consumer accepted it without finishing it.
MaybeDiagnosis diagnosis_of_skipped_redelivery(const Symptom& seen) {
  if (seen.row.harms.contains(Harm::duplicate_charge)) return std::nullopt;  // the redelivery did some work
  const std::string record = seen.text_of(Clue::kept_record),
                    where = record.empty() ? "" : " It finds the record in " + record + ".";
  if (seen.shows(Clue::write_after_error))
    return Diagnosis{"write_after_error", shown::kDeliveries | shown::kWrites,
                     "After the error, your consumer still writes" +
                         (record.empty() ? " to its store" : " to " + record) +
                         ", so the redelivery is skipped.",
                     "Make that write only after a success, not in a finally block or after a caught error."};
  if (seen.row.lacks_only_messages && seen.harm == Harm::missing_mail)
    return Diagnosis{"marked_before_mail", shown::kDeliveries | shown::kWrites | shown::kSends,
                     "The payment is marked as done before its mail is sent.",
                     "Write the mail to an outbox in the same transaction as the effect, and send it from "
                     "there until the mail server accepts it."};
  if (seen.row.lacks_only_messages)
    return Diagnosis{"marked_before_publish", shown::kDeliveries | shown::kWrites | shown::kSends,
                     "The payment is marked as done before its message is published.",
                     "Write the message to an outbox in the same transaction as the effect, and publish it "
                     "from there. Alternatively, publish it again on every redelivery."};
  if (seen.makes(Move::shift_clock) && seen.passes_with(FaultAction::kill)) return std::nullopt;
  if (seen.shows(Clue::no_trace))
    return Diagnosis{
        "skipped_without_record", shown::kDeliveries,
        "The redelivery is skipped, although no store that Ackboard reads has a record of the payment.",
        "Do not skip a message because it is flagged as redelivered, or because it was seen before. It may "
        "never have been processed."};
  if (seen.row.harms.contains(Harm::missing_charge))
    return Diagnosis{
        "marked_before_charge", shown::kDeliveries | shown::kWrites | shown::kCalls,
        "The redelivery is skipped, although the provider never executed one of its requests." + where,
        std::string(
            "Mark a payment as done only after the provider has responded, and resume an unfinished one") +
            (seen.answer.has_keys ? " with the same idempotency key." : " after a lookup.")};
  if (seen.harm == Harm::wrong_state && seen.shows(Clue::changed_place) && record.empty())
    return std::nullopt;
  const bool is_unknown_sql = record.empty() && seen.answer.store == TrialAnswer::Store::sql;
  return Diagnosis{"marked_before_work", shown::kDeliveries | shown::kWrites,
                   "The redelivery is skipped, although the work was not finished." + where,
                   seen.shows(Clue::one_commit) && !seen.shows(Clue::other_store) ? ""
                   : is_unknown_sql
                       ? "Mark a payment as done in the same transaction as its effect, never earlier."
                       : atomic_record_fix(seen)};
}

// The evidence in the stores and the broker, whatever the fault was.
MaybeDiagnosis diagnosis_of_leftover(const Symptom& seen) {
  if (seen.shows(Clue::failed_job))
    return Diagnosis{
        "failed_job", shown::kDeliveries | shown::kWrites,
        "The job in " + seen.text_of(Clue::failed_job) + " has failed, and its queue does not retry it.",
        in_own_terms(seen.answer, "retry", "Allow the job more attempts, with a delay.")};
  if (seen.shows(Clue::pending_row))
    return Diagnosis{"abandoned_row", shown::kDeliveries | shown::kWrites,
                     "The payment's row in " + seen.text_of(Clue::pending_row) +
                         " stays unfinished, and nothing takes it up again.",
                     "Let a redelivery or a background task finish every such row: one that failed, one that "
                     "a dead process "
                     "had claimed, and one that committed after a later row. Mark a row only after its work "
                     "has succeeded. "
                     "If a scheduled job does that already, start it beside your consumer: "
                     "-- sh -c 'while sleep 600; do JOB; done & exec CONSUMER'."};
  if (seen.shows(Clue::refused_lock))
    return Diagnosis{
        "accepted_while_locked", shown::kDeliveries | shown::kWrites,
        "A delivery is accepted while another copy holds the lock.",
        std::string(source_has(*seen.answer.source, SourceProperty::pulls_work) ? "Do not acknowledge"
                                                                                : "Do not respond with 2xx") +
            " while another copy holds the lock, because that copy may have died. Wait, or have the payment "
            "redelivered."};
  if (seen.shows(Clue::rejected_redelivery))
    return last_retry_failed("Requeue a message after a second error too, or send it to a retry queue.");
  if (seen.answer.auto_ack)
    return Diagnosis{"auto_acknowledgment", shown::kDeliveries,
                     "The broker deletes each message on delivery.",
                     "Turn off automatic acknowledgments (auto-ack). " + advice_on_loss(seen.answer)};
  return std::nullopt;
}

// Whether a crash or a reset hit a job that Redis had already removed from its list.
bool loses_popped_job(const Symptom& seen) {
  const bool is_stored = is_stored_during_work(seen.answer.sights);
  if (is_stored || !seen.answer.queue_library.empty())
    return seen.shows(Clue::unstored_job) &&
           (seen.makes(Move::kill) || seen.makes(Move::kill_child) || seen.makes(Move::terminate) ||
            (seen.makes(Move::cut) && !seen.row.request.empty()));
  if (seen.makes(Move::cut)) return seen.ends_at(MomentKind::called) && is_destructive_pop(seen.row.request);
  if (!seen.makes(Move::kill) && !seen.makes(Move::kill_child) && !seen.makes(Move::terminate)) return false;
  const auto pops_job = [&](const StoryLine& line) {
    return line.moment && line.moment->kind == MomentKind::called && is_destructive_pop(line.request) &&
           std::ranges::count(seen.row.broken_jobs, line.moment->job) > 0;
  };
  // A job that was popped again has been recovered.
  const auto fault = std::ranges::find(seen.row.story, StoryLine::Kind::fault, &StoryLine::kind);
  return std::ranges::any_of(seen.answer.sights, is_destructive_pop, &Sight::operation) &&
         std::none_of(fault, seen.row.story.end(), pops_job) &&
         (std::any_of(seen.row.story.begin(), fault, pops_job) || seen.shows(Clue::fault_after_ack));
}

Diagnosis diagnosis_of_pop(const Symptom& seen) {
  const TrialAnswer& answer = seen.answer;
  const std::string library = answer.queue_library.empty() ? "Your worker" : answer.queue_library;
  const std::string plain =
      "Keep the job in Redis until it is done. If a library pops it, turn on its late acknowledgment, if it "
      "has one. In your own loop, take it with BLMOVE, and requeue the jobs of a dead worker. "
      "If you accept this loss, as Sidekiq's default fetch does, add --skip pop.";
  if (is_stored_during_work(answer.sights))
    return {"pop_window", shown::kWrites,
            library +
                " pops the job from Redis, and stores it again only with its next request. That window is " +
                (answer.queue_library.empty() ? "short." : library + "'s own."),
            in_own_terms(answer, "pop", plain)};
  // A late acknowledgment does not bring back a job whose pop got no response.
  const bool outlasts_fix = seen.makes(Move::cut) && is_destructive_pop(seen.row.request) &&
                            !in_own_terms(answer, "early_ack", "").empty();
  const std::string window = outlasts_fix ? in_own_terms(answer, "pop", "") : "";
  return {"popped_job", shown::kWrites,
          answer.queue_library.empty() ? "A pop removes the job from Redis before its work is done."
                                       : library + " removes the job from Redis before its work is done.",
          in_own_terms(answer, "early_ack", plain) +
              (window.empty() ? "" : " This fault then still loses the job. " + window)};
}

// The queue's rows show the job as taken, although no worker has it.
MaybeDiagnosis diagnosis_of_taken_job(const Symptom& seen) {
  if (!seen.shows(Clue::taken_job) || !seen.was_interrupted()) return std::nullopt;
  const std::string job =
      "the job in " + seen.text_of(Clue::taken_job) + " claimed, and nothing takes it up again.";
  if (seen.makes(Move::kill) || seen.makes(Move::kill_child) || seen.makes(Move::terminate))
    return Diagnosis{"claim_after_crash", shown::kWrites, "A worker that ends leaves " + job,
                     in_own_terms(seen.answer, "rescue",
                                  "Give each claim a lease, and take a job again when its lease has expired. "
                                  "If your queue has a lease that outlasts --horizon, raise that.")};
  return Diagnosis{"claim_after_error", shown::kWrites, "An error leaves " + job,
                   in_own_terms(seen.answer, "rescue",
                                "Release the job after an error, or give each claim a lease that expires.")};
}

}  // namespace

Diagnosis diagnosis_of_failed_start(const std::string& how) {
  return {"no_start", shown::kDeliveries, "After the fault, each new process of your consumer " + how + ".",
          "Your consumer could start before the fault. Its output may say what now stops it."};
}

// The evidence is a commit in the same delivery, without the statements that came before the deadlock.
MaybeDiagnosis diagnosis_of_deadlock(const Symptom& seen) {
  if (!seen.has(FaultAction::deadlock) || !seen.is_in_store()) return std::nullopt;
  std::vector<std::string> undone;
  bool is_after = false;
  for (const StoryLine& line : seen.row.story) {
    if (line.kind == StoryLine::Kind::fault && !std::exchange(is_after, true) && !undone.empty())
      undone.pop_back();
    if (!line.moment) continue;
    const MomentKind kind = line.moment->kind;
    if (kind == MomentKind::queried && is_after) std::erase(undone, line.request);
    if ((kind == MomentKind::queried || kind == MomentKind::unnamed_read) && !is_after)
      undone.push_back(line.request);
    if (kind == MomentKind::committed && is_after && !std::ranges::all_of(undone, [](const std::string& sql) {
          return boost::istarts_with(sql, "select");
        }))
      return Diagnosis{
          "deadlock_ignored", shown::kDeliveries | shown::kWrites,
          "Your consumer goes on after a deadlock, which has rolled back its earlier statements too.",
          "After a deadlock, repeat the whole transaction from its start, or have the payment redelivered."};
    if (kind == MomentKind::committed || kind == MomentKind::delivered) undone.clear();
  }
  return std::nullopt;
}

MaybeDiagnosis diagnosis_of_loss(const Symptom& seen) {
  if (seen.shows(Clue::early_job))
    return Diagnosis{kEarlyJobId, shown::kWrites, kEarlyJobCause,
                     in_own_terms(seen.answer, "on_commit", kEarlyJobFix)};
  if (seen.shows(Clue::unadded_job) && seen.row.was_redelivered && seen.shows(Clue::accepted))
    return Diagnosis{
        "job_after_commit", shown::kDeliveries | shown::kWrites,
        "The job is added after the commit. The fault came between the two, and the redelivery "
        "did not add it.",
        in_own_terms(seen.answer, "late_job",
                     "Write the job to an outbox in the same transaction, or add it again on every "
                     "redelivery.")};
  if (seen.shows(Clue::unlisted_job) && seen.was_interrupted())
    return Diagnosis{"pop_window", shown::kReads | shown::kWrites,
                     seen.answer.queue_library +
                         " pops the job's ID from its list, and marks the job as started "
                         "only with a later request. After a fault in between, no worker finds the job.",
                     in_own_terms(seen.answer, "pop", "If you accept this loss, add --skip pop.")};
  if (seen.shows(Clue::exhausted_retries))
    return Diagnosis{
        "retries_run_out", shown::kDeliveries | shown::kCalls | shown::kWrites,
        "The retries run out after " + seen.text_of(Clue::exhausted_retries) +
            ", and the message is dropped.",
        advice_on_last_retry(seen.answer) +
            " If something that Ackboard cannot see keeps the message, add --skip \"long outage\"."};
  if (MaybeDiagnosis known = diagnosis_of_taken_job(seen)) return known;
  if (seen.row.harms.contains(Harm::no_recovery) || seen.harm == Harm::never_accepted)
    return diagnosis_of_stuck_payment(seen);
  if (loses_popped_job(seen)) return diagnosis_of_pop(seen);
  if (MaybeDiagnosis known = diagnosis_of_leftover(seen)) return known;
  if (!seen.was_interrupted()) {
    if (MaybeDiagnosis known = diagnosis_of_conflict(seen)) return known;
    const bool is_overwritten = seen.harm == Harm::wrong_state && seen.shows(Clue::copy_accepted);
    return seen.makes(Move::redeliver) && !is_overwritten ? diagnosis_of_skipped_redelivery(seen)
                                                          : std::nullopt;
  }
  if (seen.row.was_overtaken && seen.shows(Clue::skipped)) return std::nullopt;
  if (seen.shows(Clue::copy_accepted))
    return Diagnosis{"early_duplicate", shown::kDeliveries | shown::kWrites,
                     "A duplicate is accepted while its first copy can still fail.",
                     "Do not accept a duplicate while the first copy is still in progress. Make it wait for "
                     "the first copy, or have it redelivered."};
  const FaultKind& last = kind_of(seen.row.faults.back().action);
  const bool is_error = (last.makes(Move::fail) || last.makes(Move::cut) || last.makes(Move::delay)) &&
                        !seen.ends_at(MomentKind::delivered);
  const bool is_kept = is_stored_during_work(seen.answer.sights);
  if (acknowledges_early(seen.answer) && !is_kept && !(is_error && seen.answer.uses_celery))
    return acknowledged_too_early(seen.answer);
  // A client may send its request again after a reset, and then find its own mark.
  const bool is_resent =
      last.makes(Move::cut) && seen.ends_at(MomentKind::called) && !seen.passes_with(FaultAction::kill);
  if (seen.has(FaultAction::outage) && seen.row.was_redelivered && ends_with_error(seen.row))
    return last_retry_failed(advice_on_last_retry(seen.answer));
  // A redelivery that the second fault has ended shows no request in some stores.
  const bool ends_redelivery =
      seen.shows(Clue::fault_in_last_delivery) ||
      (seen.row.faults.size() > 1 && (seen.has(FaultAction::busy) || seen.shows(Clue::no_trace)));
  const bool came_again =
      ((seen.row.was_redelivered || seen.shows(Clue::redelivered)) && !(is_error && ends_redelivery)) ||
      is_resent;
  const bool is_of_other_record =
      std::ranges::count(seen.row.broken_jobs, seen.row.faults.back().moment.job) == 0;
  if (last.makes(Move::rebalance) && (!came_again || is_of_other_record))
    return Diagnosis{
        "rebalance_commit", shown::kDeliveries,
        "After a rebalance, a commit covers records that were never processed.",
        "At a revocation, commit only the records that are done, and resume from the committed "
        "offset. If a commit fails, finish the rest of the poll or seek back, because a partition "
        "that stays is not rewound."};
  if (last.makes(Move::terminate) && !came_again)
    return Diagnosis{"shutdown_drops_work", shown::kDeliveries | shown::kWrites,
                     "The shutdown acknowledges or drops unfinished work.",
                     "On SIGTERM, stop taking messages and finish those in progress, or exit without "
                     "acknowledging them. Acknowledge only after success, never in a finally block."};
  if (came_again || (seen.row.lacks_only_messages && !is_error)) return diagnosis_of_skipped_redelivery(seen);
  // The work was stored before the acknowledgment, and nothing shows why it was not finished.
  if (seen.shows(Clue::fault_after_ack) && is_error && !seen.answer.uses_celery) return std::nullopt;
  if (!seen.shows(Clue::accepted)) return std::nullopt;
  if (is_error) return diagnosis_of_dropped_error(seen);
  if (last.makes(Move::kill_child))
    return Diagnosis{"dead_child", shown::kDeliveries, "The message of a dead child process is acknowledged.",
                     "Requeue the message when the child process that handles it dies. In Celery, set "
                     "task_reject_on_worker_lost."};
  // The work is missing, and the crash caused no redelivery.
  if (seen.harm == Harm::wrong_state && seen.shows(Clue::changed_place)) return std::nullopt;
  if (!seen.shows(Clue::fault_after_ack) &&
      !source_has(*seen.answer.source, SourceProperty::hides_deliveries))
    return std::nullopt;
  // A write before the acknowledgment may have stored the work for a relay.
  if (seen.works_after_acknowledgment() && seen.shows(Clue::fault_after_ack))
    return Diagnosis{"work_after_acknowledgment", shown::kDeliveries | shown::kWrites | shown::kCalls,
                     "The work that follows the acknowledgment is not resumed after a crash.",
                     advice_on_loss(seen.answer)};
  return acknowledged_too_early(seen.answer);
}

}  // namespace ackboard::trial
