// Converts a history to and from JSON. It has what the judge and the planner read, but not the texts of
// traces.
#pragma once

#include <nlohmann/json.hpp>
#include <string>

#include "try/core/history.hpp"

template <class Count, class Period>
struct nlohmann::adl_serializer<std::chrono::duration<Count, Period>> {
  using Time = std::chrono::duration<Count, Period>;
  static void to_json(json& out, Time time) { out = time.count(); }
  static void from_json(const json& in, Time& time) { time = Time(in.get<Count>()); }
};

// A list of one value, so that remove_defaults() cannot turn `false` into nothing.
template <class Value>
struct nlohmann::adl_serializer<std::optional<Value>> {
  static void to_json(json& out, const std::optional<Value>& value) {
    if (value) out.push_back(*value);
  }
  static void from_json(const json& in, std::optional<Value>& value) {
    if (!in.empty()) value = in.front().get<Value>();
  }
};

template <>
struct nlohmann::adl_serializer<std::optional<ackboard::trial::Job>> {
  static void to_json(json& out, const std::optional<ackboard::trial::Job>& job);
  static void from_json(const json& in, std::optional<ackboard::trial::Job>& job);
};

template <>
struct nlohmann::adl_serializer<ackboard::trial::RowValues> {
  static void to_json(json& out, const ackboard::trial::RowValues& row) { out = row.copy(); }
  static void from_json(const json& in, ackboard::trial::RowValues& row) {
    row = in.get<ackboard::trial::Values>();
  }
};

namespace ackboard::trial {

// Enumerators are saved as numbers, so a new one goes at the end of its enum. So does a new job library.
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Moment, kind, job, count, others)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(TrialFault, action, moment, order)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(StoryLine, at, kind, moment, request, is_read)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(QueueStep, is_of_library, is_deferred, stores_job, moves_job,
                                                holds_job, adds_job)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Sight, kind, operation, key, durability, is_of_start, queue,
                                                service, is_outside_pool, is_of_worker, acts_as,
                                                unlocked_reads, continues_transaction)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(AcceptedMail, form, moments_before, fields)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(StorePlace, store, name)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(MissedEffect, place, column, selector, kind)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Assumption, clause, advice)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(PlaceInfo, key, unique, is_key_value, is_stream, is_drained,
                                                lifetime_s)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(RowChange, place, before, after, owner)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(StoreChanges, rows, unix_time_s, late_payments, utc_offset_s)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(LaterChanges, columns, effects)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(FoundQueue, library, store, variable)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(PlaceInQueue, fate, place, is_unlisted)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(RetriedRejection, status, moments_before)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(StoreCatalog, places, unread, after, periodic, job_places,
                                                queue_libraries, queue_library, queue_places, job_lookups)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Request, kind, text, key, terms, delivery, faults_before,
                                                is_in_transaction, took_effect, error)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(
    Job, run, number, attempts, id, is_settled, is_retry, is_wanted_later, seen, seen_of_copy, sights,
    charges, messages, lines, counts, states, mails, uncommitted_messages, missed, delay, put_aside, role,
    is_withheld, account, seeks, is_answered, accepted_mails, charge_fields, message_fields, requests, is_out,
    due_later, notifications, parked_in, in_queue, newest_form, is_sent_early, settled_at, last_seen_at,
    first_rejected_at, is_in_same_second, refused_with, retried, enqueued_in, deleted_with, batch_messages)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Outage, errors, end, length, last_error)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Message, payment, form)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Wave, messages, is_batch)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(
    Run, faults, job_count, pace, index, jobs, moments, exits, hits, moments_at_hit, is_stuck, trouble,
    reused_key, awaits_retry, had_ack_timeout, has_lost_replica, gave_up_early, totals, absorbed_error,
    account, gap, is_next_day, awaits_rows, waves, target, target_role, has_fresh_payment, reference,
    is_blocked, lost_clock, lease_in_queue, wave_ends, waited, stores, end, is_reused, is_unconfirmed,
    went_astray, is_busy, has_two_processes, shares_account, unusual_wave, idle_time, horizon, is_control,
    skipped_after_end, awaited_restart, outage, skipped, story, last_delivered, response, omitted_fields,
    expired)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Effect, kind, name, value, step)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Baseline, operations, destinations, effects, counts_rows,
                                                sights)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(
    FurtherFaults, commits_fail, has_replica, works_in_child, sends_second_event, sends_older_event,
    republishes, redelivers, overtakes, batches, rebalances, relates, shifts_clock, sends_rivals,
    sends_unreadable, repeats_in_batch, sends_siblings, may_reject_related, may_ignore_related, deadlocks,
    sequence_length, sums_sequence, runs_again, has_long_outage, commits_on_timer, renames_duplicates,
    gets_sigterm, sends_stripe_event, has_period, adds_work, dates_sequence, dates_older_event, repeats_later,
    retry_window_s, known_retry_window_s)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(PlainDamage, kind, job, text)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(
    Traits, further, sees_commits, shares_transactions, auto_ack, rows_come_late, replica_fails,
    charges_name_jobs, has_relay, relay_has_failed, gave_up_waiting, has_dead_letters, unattributed_requests,
    longest_step, work_after_ack, longest_lease, longest_retry, shared_queue, filled_retry_queue, has_proxy,
    watches_sqlite, unseen_effects, other_servers, lost_clock, repeatable_operations, aged_columns,
    deadline_columns, gaps, notes, watches_files, has_unwatched_state, may_handle_sigterm, looks_up_work,
    has_own_relay, sqlite_files, uncompared, doubts, unchanged_states, declinable_operations, assumptions,
    splits_transactions, names_payment_first, uses_redis, is_watch_refused, expiring_keys, unix_server,
    mail_like_operations, certain_losses, unnamed_channels, immediate_rerun, client_library,
    privileged_program, has_abandoned_login, longest_start, unplaced_requests, commit_delay,
    optional_messages, rejects_usual_alone, has_recurring_work, column_ages)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(History, runs, finished, baseline, traits, is_counted,
                                                fault_free_runs, stores)

// Removes the members that are equal to their defaults.
inline void remove_defaults(nlohmann::json& value) {
  for (auto member = value.begin(); value.is_structured() && member != value.end();) {
    const bool is_data = value.is_object() && (member.key() == "before" || member.key() == "after");
    if (!is_data) remove_defaults(*member);
    bool is_default = false;
    if (value.is_object()) {
      const std::string& key = member.key();
      if (key == "job" || key == "count" || key == "number" || key == "payment" || key == "target" ||
          key == "delivery") {
        is_default = *member == 1;
      } else if (member->is_boolean()) {
        is_default = member->get<bool>() ==
                     (key == "charges_name_jobs" || key == "redelivers" || key == "gets_sigterm");
      } else {
        is_default =
            *member == 0 || member->empty() || (member->is_string() && member->get<std::string>().empty());
      }
    }
    member = is_default ? value.erase(member) : std::next(member);
  }
}

// Writes one run on each line.
inline std::string history_text(const History& history) {
  nlohmann::json json = history;
  remove_defaults(json);
  std::string runs;
  for (const nlohmann::json& run : json.at("runs")) runs += (runs.empty() ? "\n" : ",\n") + run.dump();
  json.erase("runs");
  return "{\"runs\":[" + runs + "],\n" + json.dump().substr(1) + "\n";
}

}  // namespace ackboard::trial

inline void nlohmann::adl_serializer<std::optional<ackboard::trial::Job>>::to_json(
    json& out, const std::optional<ackboard::trial::Job>& job) {
  if (job) out = *job;
}

// Older files have only the ID.
inline void nlohmann::adl_serializer<std::optional<ackboard::trial::Job>>::from_json(
    const json& in, std::optional<ackboard::trial::Job>& job) {
  if (in.is_number()) job.emplace().id = in.get<ackboard::trial::JobId>();
  if (in.is_object()) job = in.get<ackboard::trial::Job>();
}
