// The IDs of all causes. Scripts read them in JSON reports, so an ID never changes its meaning.
//
// A cause must be true for two recorded trials, and wrong for none: see tests/try/recordings/bugs.json.
#pragma once

#include <algorithm>
#include <array>
#include <stdexcept>
#include <string_view>

namespace ackboard::trial {

// clang-format off
inline constexpr auto kCauseIds = std::to_array<std::string_view>({
    "abandoned_row", "accepted_while_locked", "auto_acknowledgment", "batch_acknowledges_failed",
    "batch_overwrites", "catch_up_repeats", "changed_request", "claim_after_crash", "claim_after_error",
    "dated_key", "dead_child", "deadlock_ignored", "decline_ignored", "duplicate_rejected",
    "duplicate_stops_batch", "early_acknowledgment", "early_duplicate", "effect_before_decline",
    "enqueued_twice", "error_changes_request", "error_swallowed", "event_types_repeat", "events_race",
    "failed_job", "job_after_commit", "job_before_commit", "job_not_resumed", "key_changed",
    "key_changed_after_error", "key_of_event", "key_of_two_payments", "key_of_two_requests",
    "keyed_by_customer", "keyed_by_event", "later_runs_stopped", "lock_without_expiry", "lost_update",
    "mail_in_transaction", "marked_before_charge", "marked_before_mail", "marked_before_publish",
    "marked_before_work", "missed_run", "newer_event_ignored", "no_deduplication", "no_idempotency_key",
    "no_longer_due", "no_start", "older_event_repeats", "older_event_wins", "only_intent", "optional_message",
    "order_matters", "outside_transaction", "overlapping_runs", "pop_window", "popped_job", "queue_deleted",
    "rebalance_commit", "record_blocks_redelivery", "record_expires", "record_ignored",
    "refunds_do_not_add_up", "refused_for_good", "repeated_call", "retries_run_out", "reversed_charge",
    "same_second", "second_instance", "shared_connection", "shared_state", "shutdown_drops_work",
    "skipped_without_record", "split_commits", "state_check_race", "still_due", "stopped_loop", "task_gone",
    "unchecked_claim", "unchecked_update", "unconfirmed_publish", "undone_change", "unfinished_run",
    "unguarded_change", "unlocked_send", "unreadable_drops_batch", "unrecorded_mail", "unrecorded_work",
    "waits_for_restart", "work_after_acknowledgment", "work_between_steps", "write_after_error"});
// clang-format on

// An ID that the list lacks does not compile, so no rule escapes that test.
struct CauseId {
  consteval CauseId(const char* id) : name(id) {  // NOLINT(*-explicit-*)
    if (std::ranges::find(kCauseIds, name) == kCauseIds.end()) throw std::logic_error("add it to kCauseIds");
  }
  std::string_view name;
};

// A run without faults can show this cause too.
inline constexpr CauseId kEarlyJobId = "job_before_commit";
inline constexpr const char* kEarlyJobCause =
    "The job is enqueued before its transaction commits, so a quick worker does not find the rows.";
inline constexpr const char* kEarlyJobFix =
    "Enqueue the job after the commit, or write it to an outbox in the same transaction.";

}  // namespace ackboard::trial
