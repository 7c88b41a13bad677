// Everything that a trial observed, as plain data. The planner and the checker read nothing else.
#pragma once

#include <deque>
#include <map>

#include "try/core/facts.hpp"
#include "try/core/faults.hpp"
#include "try/core/job_ids.hpp"
#include "try/core/timeouts.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

template <class Key>
std::uint32_t count_of(const std::map<Key, std::uint32_t>& counts, const Key& key) {
  return counts.contains(key) ? counts.at(key) : 0;
}

inline std::uint32_t count_of(const std::map<std::string, std::vector<Values>>& charges,
                              const std::string& operation) {
  return charges.contains(operation) ? static_cast<std::uint32_t>(charges.at(operation).size()) : 0;
}

// Stands for a rejection without requeue in Job::put_aside.
inline constexpr const char* kRejected = " rejected";

struct AcceptedMail {
  std::uint32_t form = 0;          // equal for the same mail of another delivery or payment
  std::size_t moments_before = 0;  // in Run::moments
  Values fields{};                 // its subject and recipients
};

// A 4xx response after which the sender delivered the event again.
struct RetriedRejection {
  int status = 0;                  // 0 if there was none
  std::size_t moments_before = 0;  // the size of Run::moments at the redelivery
};

// Something that a job lacks, and that may still come.
struct MissedEffect {
  StorePlace place;  // its store is kCommandStore for a named effect, and kChannelStore for a notification
  std::string column{}, selector{};
  Allowance kind = Allowance::missing;

  friend auto operator<=>(const MissedEffect&, const MissedEffect&) = default;
};
using MissedEffects = std::set<MissedEffect>;
inline constexpr const char *kCommandStore = "(command)", *kChannelStore = "(channel)";

// Something that a pass depends on, and that only the user can know.
struct Assumption {
  std::string clause;  // "the sender retries after status 404"
  std::string advice;  // for the case that it is false
};
// By their names in a contract: "status:404".
using TrialAssumptions = std::map<std::string, Assumption>;

// For a fault that did not happen as planned. `gap` names the case, and has the reason in parentheses.
inline void assume_untested_is_safe(const std::string& gap, TrialAssumptions& all) {
  all.try_emplace("untested:" + gap.substr(0, gap.find(" (")),
                  Assumption{"a case that it failed to test is safe: " + gap, ""});
}

struct Job {
  JobRole role = JobRole::usual;
  bool is_withheld = false;  // the run has not come to its message
  std::size_t run = 0;       // index into History::runs
  std::uint32_t number = 1, attempts = 0;
  JobId id = 0;
  JobId account = 0;                        // the ID of the customer that it shares with another job, if any
  std::uint32_t seeks = 0;                  // the attempts that its process asked for itself, as a retry
  bool is_sent_early = false;               // it was sent to overtake another job
  bool is_out = false, is_settled = false;  // out: delivered, and neither acknowledged nor rejected yet
  bool is_retry = false;                    // it has returned from a retry queue
  bool is_answered = false, is_wanted_later = false;  // later: a status such as 409 asked for a redelivery
  std::map<MomentKind, std::uint32_t> seen, seen_of_copy;  // the latter while the first copy was paused
  std::vector<Sight> sights;
  Elapsed settled_at{0}, last_seen_at{0};
  std::optional<Elapsed> first_rejected_at;
  std::map<std::string, std::vector<Values>> charges;  // by provider operation, the terms of each execution
  std::map<std::string, std::uint32_t> messages;       // by destination
  // All fields that are not secret, of the first executions and of the first messages.
  std::map<std::string, std::vector<Values>> charge_fields, message_fields;
  // By destination, the size of Run::moments at each message without an ID that its batch has sent.
  std::map<std::string, std::vector<std::size_t>> batch_messages;
  std::map<std::string, std::uint32_t> notifications;  // PUBLISH and NOTIFY, by channel
  std::vector<Request> requests;                       // the evidence for a cause
  // The latest output of --effects, by the form of each line, and of --effect and --state, by name.
  std::map<std::string, std::uint32_t> lines, counts;
  std::map<std::string, std::string> states;
  std::uint32_t mails = 0, uncommitted_messages = 0;
  std::vector<AcceptedMail> accepted_mails;
  MissedEffects missed;                // the effects that it lacked when the wait for them was given up
  std::string delay;                   // why a relay may have been right to wait at that time
  std::string due_later;               // the evidence that its queue will run it after the horizon
  std::vector<std::string> put_aside;  // the destinations from which it may still return
  PlaceInQueue in_queue;
  Form newest_form = Form::usual;  // the latest message of --sequence that has been sent
  bool is_in_same_second = false;  // its events all have the time of the last one
  std::string parked_in;           // where its message stays after a long outage
  Elapsed skipped_at_step{0};      // the offset of the trial's clock at `last_seen_at`
  int refused_with = 0;            // a status of --final-status, if the sender received no success
  RetriedRejection retried;
  std::string enqueued_in;  // the table to which each --enqueue added a row for it
  std::string
      deleted_with;  // "auto-delete" or "exclusive", if the broker deleted such a queue with its message

  [[nodiscard]] std::string name() const { return "payment " + std::to_string(number); }
  [[nodiscard]] bool can_succeed() const { return role == JobRole::usual || role == JobRole::fresh; }
  [[nodiscard]] bool is_in_progress() const { return seen.contains(MomentKind::delivered) && !is_settled; }
  [[nodiscard]] Millis work_after_ack() const {
    return std::chrono::duration_cast<Millis>(last_seen_at - settled_at);
  }
};

// A workload, and the faults to inject into it, in order.
struct FaultSchedule : Workload {
  std::vector<TrialFault> faults{};
  bool awaits_rows = false;  // missing rows get time to appear, although no relay is known
  bool has_two_processes = false;
  Millis idle_time{0};      // skipped after the first wave of a control run, which shows what time alone does
  bool is_control = false;  // it has no fault, and shows whether a wrong value needs one

  // As --fault accepts it. The bursts whose faults hit by chance share one name.
  [[nodiscard]] std::string name(const SourceKind& source) const {
    return pace == Pace::serial      ? fault_name(faults, source)
           : pace == Pace::saturated ? std::string(kPoolFault)
                                     : kCrowdName;
  }
  [[nodiscard]] bool starts_with(FaultAction action) const {
    return !faults.empty() && faults[0].action == action;
  }
  [[nodiscard]] bool makes(Move move) const {
    return std::ranges::any_of(faults,
                               [move](const TrialFault& each) { return kind_of(each.action).makes(move); });
  }
  [[nodiscard]] bool locks_sqlite() const {
    return std::ranges::any_of(faults, [](const TrialFault& each) {
      return is_error(each.action) && is_sqlite_write(each.moment.kind);
    });
  }
  [[nodiscard]] bool needs_restart() const {
    return makes(Move::kill) || makes(Move::kill_child) || makes(Move::terminate);
  }
  [[nodiscard]] bool has_other_types() const {
    return (!faults.empty() && is_of_other_type(rival_of(faults[0]))) ||
           std::ranges::any_of(waves, [](const Wave& each) {
             return !each.messages.empty() && is_of_other_type(each.messages.front().form);
           });
  }
  [[nodiscard]] bool has_sequence() const { return !faults.empty() && !faults[0].order.empty(); }
  [[nodiscard]] bool ends_keys() const {
    return !faults.empty() && kind_of(faults[0].action).workload == WorkloadKind::after_expiry;
  }
  [[nodiscard]] bool runs_again() const { return starts_with(FaultAction::second_run); }
  [[nodiscard]] bool has_race() const { return makes(Move::overtake); }
  [[nodiscard]] bool is_lockstep() const { return starts_with(FaultAction::lockstep); }
  [[nodiscard]] bool has_batch() const { return std::ranges::any_of(waves, &Wave::is_batch); }
  [[nodiscard]] bool has_hopeless_job() const {
    return target_role == JobRole::declined || target_role == JobRole::unreadable;
  }
  // Whether the other runs of its workload are compared with this one.
  [[nodiscard]] bool is_reference() const {
    return faults.size() == 1 && kind_of(faults[0].action).reference == faults[0].action;
  }
};

// Why a run is over. The referee decides it.
enum class RunEnd : std::uint8_t {
  undecided,          // the run goes on
  finished,           // all messages are settled, and no effect is awaited
  incomplete,         // the consumer is idle, and an effect has not come
  message_unsettled,  // the consumer is idle, and has not settled a message
  stopped,            // Ackboard gave up on a job that cannot succeed, or ended the whole trial
  exit_limit,         // the consumer keeps exiting
  delivery_limit,     // the consumer keeps rejecting a message, for longer than a lease can explain
  start_deadline,     // a new process was not ready in time
  progress_deadline,  // the consumer made no progress with its messages
  retry_deadline,     // a queue still holds a message for a later retry
  never_ready,        // like start_deadline, and a repetition with more time ended in the same way
  horizon,            // a message was still unfinished when --horizon had passed on the trial's clock
  locked_out,         // later runs of a scheduled job do no work, so no further fault can be tested
};

// How a long outage ended for its payment, from the worst case to the best.
enum class OutageEnd : std::uint8_t { gave_up, returned, outlasted };

struct Outage {
  std::uint32_t errors = 0;
  bool awaits_retry = false;  // the consumer may be silent, because it waits for its next attempt
  OutageEnd end = OutageEnd::gave_up;
  Millis length{0}, last_error{0};  // both from the first error
  std::uint32_t republished = 0;    // the deliveries of retries that the consumer itself has published
  bool has_published = false;       // a message since the last error, which may be a retry
};

// One execution of a fault schedule, with new job IDs.
struct Run : FaultSchedule {
  std::size_t index = 0;
  Elapsed start{0};
  std::vector<Job> jobs;
  std::optional<Job> account;  // collects the lines that name the jobs' shared customer
  std::string gap;             // the entry for "Not tested", if the run could not test its fault
  std::size_t reference = 0;   // the run with the same messages, in their natural order and without faults
  bool went_astray =
      false;  // the gap is due to chance or to a short lease, and the fault did not happen as planned
  bool is_blocked = false;      // the consumer retries a job that cannot succeed, or has stopped at it
  bool is_unconfirmed = false;  // it deviated, and its repetition did not
  bool is_reused = false;       // it began with the process of the run before
  bool is_next_day = false;     // new processes get the shifted clock
  bool is_ungated = false;      // jobs do not wait for their turn
  bool is_watched = false;      // all jobs are done, and the driver only looks for late work
  bool is_busy = false;         // the consumer still used the CPU when the run was given up
  Millis waited{0};             // from the last fault until the run was given up
  std::vector<Moment> moments;
  std::vector<std::size_t> wave_ends;  // the number of moments after each wave
  std::vector<StoryLine> story;
  StoreChanges stores;
  std::set<StorePlace> expired;          // the Redis keys whose lifetime Ackboard has ended
  std::map<std::string, double> totals;  // how much each --state that prints one number changed in this run
  std::uint32_t last_delivered = 0, exits = 0;      // a job's number; how often the consumer exited by itself
  std::size_t hits = 0, moments_at_hit = 0;         // the faults injected so far, and the events until then
  bool is_duplicating = false, is_stalled = false;  // such a fault is in progress
  bool is_stuck = false;                            // the consumer stopped making progress
  std::string trouble;                              // the consumer's most recent failure
  std::string response;                             // the body with which it last rejected a delivery
  bool reused_key = false, awaits_retry = false, had_ack_timeout = false, has_lost_replica = false;
  bool gave_up_early = false;   // on missing effects, because no relay was known
  bool absorbed_error = false;  // the consumer survived it and asked for no redelivery, so it may retry later
  Outage outage;
  RunEnd end = RunEnd::undecided;
  Elapsed skipped{0};            // the idle time that the trial's clock has passed over in this run
  Elapsed skipped_after_end{0};  // the part of `skipped` that came after all payments had finished
  Millis horizon{0};             // not 0 if Ackboard has waited that long for work that did not come
  std::string lost_clock;        // why a wait of this run could not skip, although the clock was on
  Millis lease_in_queue{0};      // how much longer its queue held a job when the run was given up
  bool awaited_restart = false;  // its library kept a job for a live worker until Ackboard restarted that

  void go_astray(std::string its_gap) {
    gap = std::move(its_gap);
    went_astray = true;
  }

  [[nodiscard]] bool is_baseline() const { return index == 0; }
  [[nodiscard]] bool is_serial() const { return pace == Pace::serial; }
  [[nodiscard]] bool has_hit() const { return hits == faults.size() && !has_lost_replica; }
  [[nodiscard]] bool hits_at(const Moment& at) const {
    return hits < faults.size() && faults[hits].moment == at && !is_extra(faults[hits].action);
  }
  // Whether the next fault may be due before any request names its payment.
  [[nodiscard]] bool awaits_early_step() const {
    return hits < faults.size() &&
           (faults[hits].moment.kind == MomentKind::connecting || is_unnamed_read(faults[hits].moment.kind));
  }
  // Whether the job was first sent after the last fault, and therefore must succeed without any help.
  [[nodiscard]] bool is_fresh(const Job& job) const {
    if (faults.empty() || !has_hit() || job.attempts > 1) return false;
    return job.role == JobRole::fresh || (is_serial() && job.number > faults.back().moment.job &&
                                          kind_of(faults.front().action).workload == WorkloadKind::plain);
  }
  // The first job that the source has been given and the consumer has not settled.
  [[nodiscard]] const Job* unsettled() const {
    const auto found =
        std::ranges::find_if(jobs, [](const Job& job) { return !job.is_withheld && !job.is_settled; });
    return found == jobs.end() ? nullptr : &*found;
  }
  // Grows with each event, also in a concurrent run, which has no trace.
  [[nodiscard]] std::size_t progress() const {
    std::size_t events = story.size();
    for (const Job& job : jobs) {
      for (const auto& [point, count] : job.seen) events += count;
    }
    return events;
  }
  // A concurrent run can end before all its jobs are sent.
  [[nodiscard]] bool has_sent(const Job& job) const {
    return !job.is_withheld && (is_serial() || job.is_settled || job.attempts > 0);
  }
  // Whether the job must have its effects. A job that was sent and is not owed may have any part of them.
  [[nodiscard]] bool owes(const Job& job) const {
    return has_sent(job) && job.can_succeed() && job.parked_in.empty() && (job.is_settled || !is_blocked);
  }
  Job& job_of(const Message& message) { return jobs.at(message.payment - 1); }
  void note_sending(const Message& message) {
    job_of(message).is_in_same_second = !faults.empty() && kind_of(faults[0].action).is_in_same_second;
    Form& newest = job_of(message).newest_form;
    if (is_listed(message.form)) newest = std::max(newest, message.form);
  }
  Job* current() { return last_delivered == 0 ? nullptr : &jobs[last_delivered - 1]; }
};

// An effect other than a provider request or a published message.
struct Effect {
  enum class Kind : std::uint8_t {
    rows,   // the sum of the lines of --effects
    line,   // one of several forms of line that --effects prints for each job
    count,  // --effect
    state,  // a --state with a value for each job
    total,  // a --state with one number
    mail,
  };
  Kind kind = Kind::rows;
  std::string name{};
  std::string value{};  // the right value of a state
  double step = 1;      // what one job adds to a total, or its number of mails

  [[nodiscard]] MissedEffect key() const { return {{kCommandStore, name}}; }
  [[nodiscard]] std::string title() const { return name.empty() ? "--effects" : name; }
};

struct Standard;

// What the fault-free run showed, and therefore what every job must have.
struct Baseline {
  std::vector<std::string> operations, destinations;  // each operation once; each destination at least once
  std::vector<Effect> effects;
  bool counts_rows = false;   // a command prints some of the effects, or a store is compared
  std::vector<Sight> sights;  // of the last job
  std::shared_ptr<const Standard> standard{};
  std::shared_ptr<const Run> usual_run{};  // see run_with_usual_steps()
};

// What went wrong for a payment in a run without faults.
struct PlainDamage {
  // The story of several damages shows the one whose kind comes first here.
  enum class Kind : std::uint8_t { lost_by_early_work, repeated, lost };
  Kind kind = Kind::lost;
  std::uint32_t job = 1;  // its number
  std::string text{};

  // A merge of shards takes the first damage that is not empty, and does not combine their members.
  [[nodiscard]] bool empty() const { return text.empty(); }
};

// What the runs revealed about the consumer. A relay is a background task that finishes work later.
struct Traits {
  FurtherFaults further;
  bool sees_commits = false, shares_transactions = false, auto_ack = false, rows_come_late = false;
  bool has_proxy = false, watches_sqlite = false, watches_files = false;
  std::set<std::string> unseen_effects;         // no observed write changed them
  std::set<std::string> unchanged_states;       // those of them that kept the value which --setup gave them
  std::set<std::string> ignored_files;          // the logs and temporary files that the consumer appended to
  std::set<std::string> sqlite_files;           // that the consumer wrote
  std::string privileged_program;               // such as sudo, which cannot work while SQLite is watched
  std::set<std::string> other_servers;          // the consumer connected to these addresses without a proxy
  std::string unix_server;                      // the path of a socket that it connected to
  std::set<std::uint32_t> stateless_ports;      // of the servers of --stateless that it connected to
  std::string lost_clock;                       // why a trial that meant to skip time stayed in real time
  std::set<std::string> repeatable_operations;  // a response file declares them at-least-once
  std::set<std::string> mail_like_operations;   // those of them that are "once unless interrupted"
  std::set<std::string> declinable_operations;  // a response file gives their route the form of a decline
  TrialAssumptions assumptions;
  std::string immediate_rerun;  // the note that a scheduled job was not left waiting for its next period
  std::set<std::string> aged_columns;      // a query selects the rows in which one is long past
  std::set<std::string> deadline_columns;  // a query compares one with the present time
  // By table and column, the least age in seconds at which a query has selected rows.
  std::map<StorePlace, std::map<std::string, double>> column_ages;
  bool replica_fails = false;     // a second process cannot run beside the first
  bool charges_name_jobs = true;  // otherwise a charge belongs to the job that was delivered last
  bool has_relay = false, relay_has_failed = false, gave_up_waiting = false;
  bool looks_up_work = false;        // a query that named no job returned one, as the poll of a relay does
  bool has_own_relay = false;        // that query was not a queue library's
  bool has_dead_letters = false;     // its queue keeps rejected messages
  bool splits_transactions = false;  // a BEGIN or COMMIT went to another connection than the writes
  bool has_unwatched_state = false;  // a payment may change a file, or reach a server through a Unix socket
  bool may_handle_sigterm = false;
  bool has_abandoned_login = false;  // it hung up on the database, and never used a session
  bool names_payment_first = false;  // the first request of a delivery contains the payment's ID
  Millis longest_start{0};
  bool uses_redis = false, is_watch_refused = false;
  std::map<std::string, Millis> expiring_keys;  // in Redis, after a job of the fault-free run
  std::set<std::string> gaps, notes;            // for the list "Not tested" and the notes
  std::map<std::string, std::string> doubts;    // reasons why the trial cannot pass, each with its advice
  // Writes that Ackboard saw and cannot compare or reach with a fault: by place, the reason.
  std::map<std::string, std::string> uncompared;
  std::map<std::string, PlainDamage> certain_losses;  // by place
  std::set<std::string> unnamed_channels;             // their notifications name no payment
  std::size_t unattributed_requests = 0;
  // The requests of the first run that were no injection point: by form, the numbers of the payments with
  // which they came. 0 stands for routine, such as a request of an idle consumer.
  std::map<std::string, std::set<std::uint32_t>> unplaced_requests;
  Millis longest_step{0}, work_after_ack{0}, longest_lease{0}, longest_retry{0};
  Millis commit_delay{0};  // the longest time from a job's last event to the commit of its offset
  Elapsed last_query_at{0};
  std::string client_library;  // the name of a broker's client in known_queues.jsonc, if it was recognized
  std::string shared_queue, filled_retry_queue;   // on the user's broker; one that still holds a job
  std::map<Form, std::string> optional_messages;  // of --sequence, each with its body, headers and path
  bool rejects_usual_alone = false;  // so the first message of --sequence has taken the usual one's place
  bool has_recurring_work = false;   // a finished payment becomes due again within the horizon of --every

  // Whether the consumer keeps its state on a server that Ackboard proxies.
  [[nodiscard]] bool has_store() const { return sees_commits || has_proxy; }
};

struct History {
  std::deque<Run> runs;               // the first has no faults
  std::vector<std::size_t> finished;  // the runs to judge, in order
  std::size_t fault_free_runs = 1;    // the first runs, which all others are compared with
  Baseline baseline;
  StoreCatalog stores;
  Traits traits;
  bool has_contract = false;  // every deviation that it does not accept is then a failure
  bool is_review = false;
  bool is_counted = false;  // the effects were counted after the last run

  [[nodiscard]] const Run& fault_free() const { return runs.front(); }
  // The run from which the planner takes its points.
  [[nodiscard]] const Run& usual_run() const {
    return baseline.usual_run ? *baseline.usual_run : runs.front();
  }
};

}  // namespace ackboard::trial
