// The inside of a trial: schedules, guests and what passes between them and the world, on one event loop.
#pragma once

#include <chrono>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include "try/core/http.hpp"
#include "try/core/job_ids.hpp"
#include "try/core/loop.hpp"
#include "try/core/moment.hpp"
#include "try/process/own_broker.hpp"
#include "try/process/processes.hpp"
#include "try/services/provider/provider_book.hpp"
#include "try/sources/rabbitmq/amqp_client.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

struct Guest;
struct Schedule;

inline std::uint32_t count_of(const std::map<std::string, std::uint32_t>& counts, const std::string& name) {
  const auto found = counts.find(name);
  return found == counts.end() ? 0 : found->second;
}

using MomentCounts = std::map<MomentKind, std::uint32_t>;

// Where operations and destinations are named: what the user's command counts.
inline constexpr const char* kRow = " row";

// Where destinations are named: that of a job which is refused and not given back.
inline constexpr const char* kRefused = " refused";

// That a trial waits for; and as long for a relay, or a retry queue.
inline constexpr std::chrono::milliseconds kLongestLease{35'000};

// Of a first copy: less than its sender waits for the answer.
inline constexpr std::chrono::milliseconds kLongestHold{8'000};

struct Job {
  Schedule* schedule = nullptr;
  std::uint32_t number = 1;
  JobId id = 0;
  bool is_out = false;  // a guest has it, and has not settled it
  bool is_settled = false;
  bool is_retry = false;         // it was put aside, and has come back
  bool is_answered = false;      // whatever the answer was
  bool is_wanted_later = false;  // the status of an answer said so
  std::uint32_t attempts = 0;
  MomentCounts seen, seen_of_copy;  // the latter while the first copy was held
  LoopClock::time_point settled_at, last_seen_at;
  std::optional<LoopClock::time_point> refused_at;  // the first time
  std::map<std::string, std::uint32_t> charges;     // by operation of the provider
  std::map<std::string, std::uint32_t> messages;    // that the guest published, by whom they are for
  std::set<std::string> missed;        // of these, and its row: what it had not when its schedule ended
  std::vector<std::string> put_aside;  // where to, for each of its messages that may come back from there
  std::vector<Sight> sights;

  // Until the last that was seen of it.
  [[nodiscard]] std::chrono::milliseconds time_after_answer() const {
    return std::chrono::duration_cast<std::chrono::milliseconds>(last_seen_at - settled_at);
  }
};

// The wait for work that was still lacking when all was settled.
enum class GivenUp : std::uint8_t { no, early, patiently };

// What is known of a part of the guest that does its work later.
struct Relay {
  bool is_known = false;       // there is one
  bool has_failed = false;     // to do something in the longest wait, which is not made again
  bool omits_commits = false;  // after some faults, so they are not waited for
  int vain_waits = 0;          // in a row
  std::chrono::milliseconds longest_delay{0}, longest_in_vain{0};
  LoopClock::time_point last_query_at;  // of any part of the guest
};

// What is known of the ways on which a job that was put aside comes back.
struct RetryQueues {
  std::set<std::string> queues;  // that the guest has declared with a dead-letter exchange, besides its own
  std::set<std::string> dead_ends;  // destinations from which nothing comes back
  bool keeps_refused = false;       // its own queue has a dead-letter exchange
  std::string left_in;              // a queue that kept a job for longer than anybody waits
  LoopClock::duration longest_delay{0}, patience{kLongestLease};
};

// One run: some jobs, and the faults that they meet.
struct Schedule {
  std::vector<TrialFault> faults;
  std::size_t hits = 0;           // how many of them have hit, in their order
  std::size_t seen_at_hit = 0;    // moments before the last that has
  bool twin_runs = false;         // what is seen now may be of the second copy, and is not counted
  bool is_stalled = false;        // the provider keeps an answer back
  std::weak_ptr<Guest> troubled;  // the process that the last fault has hit
  bool is_crowd = false;          // many jobs at once; a fault then counts moments of all of them
  bool is_overtaken = false;      // of a crowd: its first job waits at the fault until the others have passed
  std::uint32_t crowd_moments = 0;      // of the kind that its fault waits for
  bool is_published = false;            // all jobs lie in the queue; before that none is given out
  bool was_refused = false;             // a key of the guest had been used for another request
  bool is_stuck = false;                // the guest would not go on
  bool still_waits = false;             // a job of it, for its retry
  bool was_waited_for = false;          // the broker closed a channel for want of an acknowledgment
  bool has_lost_replica = false;        // before it had done anything with its copy
  std::string trouble;                  // the last thing that went wrong with the guest
  ProviderBook provider;                // its own, so that no key of another schedule is known
  std::map<std::string, Job*> objects;  // that the provider has made, by their ids
  GivenUp given_up = GivenUp::no;
  std::deque<Job> jobs;
  Job* current = nullptr;  // the one that the guest was given last
  std::vector<Moment> moments;
  std::vector<StoryLine> story;
  std::uint32_t exits = 0;  // of the guest, by itself
  LoopClock::time_point start = LoopClock::now();

  [[nodiscard]] bool has_hit() const { return hits == faults.size() && !has_lost_replica; }
  [[nodiscard]] bool needs_replica() const;
  // Whether that fault is the next to hit, and does so at this moment.
  [[nodiscard]] bool hits_at(const Moment& moment) const {
    return hits < faults.size() && faults[hits].moment == moment;
  }
  // The same where many jobs run at once: so many of them have been at such a moment.
  bool is_next_in_crowd(MomentKind kind);
  void tell(StoryLine line);  // now
  void tell(std::string text, StoryLine::Kind kind = StoryLine::Kind::note);
};

// Nothing moved in a guest for so long after the last that was to be seen: what it does unseen, such as to
// write a file, is done too.
inline constexpr std::chrono::milliseconds kAtEase{10};

// Something that was not done once to some jobs.
struct Finding {
  std::string word{};       // "charged"
  std::uint32_t count = 0;  // so often
  bool is_message = false;  // that the guest publishes
  bool is_undone = false;   // it was done, and taken back
  bool is_row = false;      // counted by --effects
  std::vector<std::uint32_t> jobs{};
};

// A connection of the guest.
struct Link {
  explicit Link(asio::io_context& loop) : socket(loop) {}
  explicit Link(tcp::socket connected) : socket(std::move(connected)) {}

  void close();
  [[nodiscard]] bool is_left();                   // the guest has hung up
  [[nodiscard]] pid_t holder(pid_t group) const;  // of the guest's end; -1: not known
  void reset();                                   // the guest's next read fails, as when a network is cut

  tcp::socket socket;
  std::optional<FaultAction> error;  // with which the request that is being made over it is answered
};
using LinkPointer = std::shared_ptr<Link>;

struct Parcel;
struct QueueLink;
using QueueLinkPointer = std::shared_ptr<QueueLink>;
struct DatabaseLink;
using DatabaseLinkPointer = std::shared_ptr<DatabaseLink>;

// `before` and `after` are the rest of its URL.
struct DatabaseAddress {
  std::string before, host, after;
  std::uint16_t port = 5432;
};

// One process of the user's command, with addresses of its own, so that every connection is known to be its.
struct Guest {
  explicit Guest(asio::io_context& loop) : provider(loop), queue(loop), database(loop) {}

  pid_t group = -1;
  bool is_dead = false;  // from here on the world hears nothing more of it
  bool is_reaped = false;
  std::uint16_t port = 0;
  Schedule* schedule = nullptr;
  Job* given = nullptr;  // last, to this process
  tcp::acceptor provider, queue, database;
  std::vector<std::weak_ptr<Link>> links;
  bool consumes = false;    // it has asked for jobs of the queue
  bool is_retired = false;  // it may go on working, but gets no more of them
  std::vector<std::weak_ptr<QueueLink>> queue_links;
};
using GuestPointer = std::shared_ptr<Guest>;

class Harness {
 public:
  explicit Harness(const TrialOptions& options);
  ~Harness();  // ends and reaps all that was started
  Harness(const Harness&) = delete;
  Harness& operator=(const Harness&) = delete;

  TrialAnswer run();

 private:
  // harness.cpp: one trial
  void prepare_webhook();
  void prepare_queue();
  std::string address_of(const std::string& server, const std::string& host);
  Task<> try_all();
  Schedule& new_schedule(std::vector<TrialFault> faults, std::uint32_t jobs);
  Task<> run_schedule(Schedule& schedule);
  void fail(TrialEnd end, std::string trouble);

  // schedules.cpp: what is tried, in which order
  Task<bool> try_without_faults();
  Task<> try_asked();
  Task<> try_schedules(const std::vector<std::vector<TrialFault>>& schedules);
  Task<> try_one(Schedule& schedule);
  Task<> try_crowds();
  Task<> try_crowd(std::vector<TrialFault> faults, bool is_overtaken);
  std::vector<std::vector<TrialFault>> late_errors() const;
  std::vector<std::vector<TrialFault>> pairs_to_try() const;
  std::vector<std::vector<TrialFault>> suspicious_pairs() const;
  [[nodiscard]] bool has_broken() const;
  void judge_all();
  TrialRow row_of(const Schedule& schedule) const;
  [[nodiscard]] bool is_out_of_time() const;
  [[nodiscard]] bool is_done_wrongly(const Schedule& schedule) const;
  void fail_for_want_of_effects();

  // notes.cpp
  void add_notes();
  void tell_what_was_not_seen();
  void tell_of_replicas();
  void tell_of_retry_queues();
  void tell_what_was_odd();
  [[nodiscard]] bool has_repeated_messages(const Schedule& schedule) const;

  // guests.cpp: processes
  GuestPointer start_guest(Schedule& schedule);
  std::vector<std::pair<std::string, std::string>> addresses_for(Guest& guest);
  Task<GuestPointer> running_guest(Schedule& schedule);
  void kill(Guest& guest);
  [[nodiscard]] bool has_two_guests() const;
  [[nodiscard]] bool may_wait_for_copy(const Schedule& schedule) const;
  Task<> retire(GuestPointer guest);
  Task<> until_gone(GuestPointer guest);
  Task<> at_rest(GuestPointer guest, std::chrono::milliseconds window, std::chrono::milliseconds most,
                 std::function<bool()> is_enough = {});
  [[nodiscard]] bool works_after_answer() const;
  [[nodiscard]] bool is_seen_through(const Job& job) const;
  Task<bool> until_seen_through(const Job& job);
  Task<> settled_down(const Job& job, const Job& next);
  [[nodiscard]] bool may_wait_for_lease(const Job& job) const;
  [[nodiscard]] bool holds_for_lease(LoopClock::time_point since, bool is_refused) const;
  void learn_of_lease(const Job& job);
  // So still for so long: a guest waits for somebody else, and not for its own next step.
  std::chrono::milliseconds stillness() const;
  Task<> watch_exits();
  Task<> watch_interrupts();
  Task<> pause(std::chrono::milliseconds time);
  std::string last_output() const;
  bool next_output_line(std::string& line);

  // moments.cpp: what is seen, and what is done about it. False: nothing more may pass there.
  // `asked`: of the provider, at those moments.
  Task<bool> at(MomentKind kind, Job* job, GuestPointer guest, LinkPointer link,
                const ProviderRequest* asked = nullptr);
  Task<bool> hit(const TrialFault& fault, Job& job, GuestPointer guest, LinkPointer link);
  Task<> let_others_overtake(Job& job, GuestPointer guest);
  Task<> stall(Schedule& schedule, LinkPointer link);
  Task<> hold_for_copy(const TrialFault& fault, Job& job, GuestPointer guest);
  void tell_output(Schedule& schedule);
  [[nodiscard]] Job* job_named_in(std::string_view text) const;

  // late_work.cpp
  [[nodiscard]] std::set<std::string> lacks_of(const Job& job) const;
  [[nodiscard]] bool has_late_rows() const;
  Task<std::size_t> count_lacks(const Schedule& schedule);
  [[nodiscard]] std::chrono::milliseconds patience_with_relay(const Schedule& schedule) const;
  Task<bool> let_moment_pass(Schedule& schedule);
  Task<bool> listen_for_relay(Schedule& schedule, LoopClock::time_point since);
  Task<bool> until_nothing_lacks(Schedule& schedule, std::size_t lacking);
  Task<> until_written_down(Schedule& schedule);
  [[nodiscard]] std::chrono::milliseconds time_for_timers(const Schedule& schedule) const;
  Task<> wait_for_timers(Schedule& schedule);
  Task<> finish_work(Schedule& schedule);
  Task<> note_what_is_missed(Schedule& schedule);
  Task<> try_again_with_patience();

  // provider.cpp
  Task<> serve_provider(GuestPointer guest);
  Job* job_of_request(const HttpRequest& request, bool changes, const Schedule& schedule);
  Task<> serve_provider_link(GuestPointer guest, LinkPointer link);
  Task<std::optional<ProviderAnswer>> answer_to(const HttpRequest& request, GuestPointer guest,
                                                LinkPointer link);

  // webhook.cpp
  Task<> send_events(Schedule& schedule);
  Task<> send_event(Schedule& schedule, Job& job);
  Task<LinkPointer> reach(GuestPointer guest);
  Task<bool> listens(GuestPointer guest);
  Task<> start_replica(Schedule& schedule);
  HttpRequest event_of(const Job& job) const;
  Task<std::optional<HttpAnswer>> post_event(const Job& job, LinkPointer link);
  Task<> send_copy(Job& job, GuestPointer guest);
  Task<> send_crowd(Schedule& schedule);
  Task<> post_one(Job& job, GuestPointer guest, std::shared_ptr<int> missing);

  // consume.cpp
  Task<> consume(Schedule& schedule);
  static bool is_of_child(const Link& link, const Guest& guest);
  static QueueLinkPointer abandoned_link(const Guest& guest);
  bool close_abandoned_link(const Guest& guest);
  Task<> until_settled(Schedule& schedule, std::chrono::milliseconds patience);
  Task<> wait_no_longer(GuestPointer guest, std::function<bool()> goes_on);
  Task<> leave_queue();
  Task<> empty_queue();
  Task<> hand_to_second(Job& job, GuestPointer first);
  std::string message_of(const Job& job) const;

  // retry_queues.cpp
  void learn_of_queue(const std::string& queue, const std::string& destination, bool has_dead_letters);
  void give_up_on_retry(Schedule& schedule);
  Task<std::string> filled_retry_queue();
  Task<bool> until_one_is_back(Schedule& schedule);
  Task<> until_all_are_through(Schedule& schedule);

  // queue.cpp
  Task<> serve_queue(GuestPointer guest);
  Task<> serve_queue_link(QueueLinkPointer link);
  Task<> pass_from_broker(QueueLinkPointer link);
  void take_from_broker(const QueueLinkPointer& link, const Frame& frame, Method method);
  Task<> hand_out(QueueLinkPointer link);
  Task<> turn_of(Job& job, GuestPointer guest);
  Task<> pass_from_guest(QueueLinkPointer link);
  Task<bool> pass_published(QueueLinkPointer link, Parcel parcel);
  void see_declaration(const Frame& frame);
  Task<bool> begin_consuming(QueueLinkPointer link, const Frame& frame);
  Task<bool> settle(QueueLinkPointer link, const Frame& frame, Method method);
  void leave(QueueLinkPointer link);
  void lose(const QueueLink& link, const Parcel& parcel);
  Task<> say_farewell(QueueLinkPointer link);

  // database.cpp
  void prepare_database();
  Task<> serve_database(GuestPointer guest);
  Task<> serve_database_link(DatabaseLinkPointer link);
  Job* job_of_commit(const DatabaseLink& link);
  Task<> learn_routine(Schedule& schedule);
  Task<bool> pass_start(DatabaseLinkPointer link);
  Task<bool> may_connect(DatabaseLinkPointer link);
  Task<> pass_to_database(DatabaseLinkPointer link);
  void see_second_begin(const Guest& guest);
  Task<> pass_from_database(DatabaseLinkPointer link);

  // effects.cpp
  Task<bool> count_effects(bool may_fail = false);
  [[nodiscard]] std::uint32_t rows_of(const Job& job) const;
  Task<> until_counted(Schedule& quiet);
  [[nodiscard]] std::vector<Finding> findings_in(const Schedule& schedule) const;
  void judge(const Schedule& schedule, TrialRow& row) const;
  void judge_what_was_put_aside(const Schedule& schedule, TrialRow& row) const;
  void judge_end(const Schedule& schedule, TrialRow& row) const;
  [[nodiscard]] std::vector<std::string> other_calls_of(const Job& job) const;
  std::optional<std::string> fault_of_quiet_run(const Schedule& schedule);

  void spawn(Task<> task);

  const TrialOptions& options_;
  LoopClock::time_point start_ = LoopClock::now();
  TrialAnswer answer_;
  ProcessGuard guard_;
  asio::io_context loop_{1};
  Bell bell_{loop_};
  asio::signal_set exits_{loop_};
  JobIds ids_;
  ProviderBook empty_book_;             // that of each schedule begins as its copy
  std::deque<Schedule> schedules_;      // the first is without faults
  std::vector<const Schedule*> tried_;  // with faults, and to be judged
  std::unordered_map<JobId, Job*> jobs_;
  std::vector<GuestPointer> guests_;  // whose processes may still be there
  Launch program_;                    // the user's command, and what it needs
  GuestPointer guest_;                // of the schedule that runs
  GuestPointer replica_;              // a second process of that endpoint, where its schedule needs one
  FurtherFaults further_;
  bool replica_fails_ = false;             // it does not run beside the first, and is not waited for again
  std::vector<std::string> operations_;    // of the provider that each job is to have once
  std::vector<std::string> destinations_;  // who is to have a message for each job, once or more often
  bool counts_rows_ = false;               // the user's command counts
  std::unordered_map<JobId, std::uint32_t> rows_;  // what it counted last
  bool rows_come_late_ = false;                    // after the answer, as from an inbox
  Relay relay_;
  RetryQueues retries_;
  bool never_rests_ = false;                    // the guest, even when it has nothing to do
  bool charges_name_jobs_ = true;               // else they are of the one that was given last
  std::size_t strangers_ = 0;                   // requests to the provider that named no job
  std::chrono::milliseconds longest_pause_{0};  // between two moments of a job, without faults
  std::chrono::milliseconds afterwards_{
      0};  // how long a guest without faults went on working after its answer
  // A copy that died may have left a lease, and until it ends a careful guest refuses that payment.
  std::chrono::milliseconds patience_with_leases_{kLongestLease}, longest_lease_{0};
  int output_ = -1;        // what guests write
  off_t told_output_ = 0;  // how much of it stories have told
  std::string path_;       // of the webhook
  std::uint16_t fixed_port_ = 0;
  BrokerAddress broker_;
  AmqpClient client_{loop_};
  DatabaseAddress database_;
  std::set<std::string> routine_queries_;  // that a guest has sent while it had no job
  int ending_sessions_ = 0;                // of a database, that it has not ended yet
  bool always_begins_twice_ = false;       // a transaction
  bool uses_database_ = false;             // the guest has connected to it
  bool wanted_tls_ = false;                // and would not go on without TLS
  std::optional<OwnBroker> own_broker_;
  int leaving_ = 0;                 // connections whose end the broker has not confirmed yet
  bool is_emptying_queue_ = false;  // nobody may read from it meanwhile
  bool is_queue_checked_ = false;
  bool is_queue_ours_ = false;  // nobody had a message in it, or read from it, when the guest began to
  std::string other_queue_;     // that the guest reads from, and that is not the one asked for
};

}  // namespace ackboard::trial
