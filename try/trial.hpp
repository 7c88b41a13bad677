// `ackboard try`: the options and the result of a trial, which injects faults into the user's own consumer.
//
// Fault-free runs show the injection points of a payment, and what it changes at the provider and in the
// stores. Each fault schedule then gets a run with new payment IDs, whose end state is compared with theirs.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "try/core/before_trial.hpp"
#include "try/core/code_place.hpp"
#include "try/core/contract.hpp"
#include "try/core/job_ids.hpp"
#include "try/core/kind.hpp"
#include "try/core/known_failures.hpp"
#include "try/core/provider_rules.hpp"
#include "try/core/time_spent.hpp"
#include "try/core/transcript_line.hpp"
#include "try/core/workload.hpp"

namespace ackboard::trial {

class Protection;  // see try/process/protection.hpp
class Share;       // see try/drive/share.hpp

// What belongs to one copy of the consumer alone, while --parallel runs others beside it.
struct CopyBounds {
  std::string folder;            // outside its view, the consumer may write files only here
  std::string database;          // the name by which the consumer knows its copy of the database
  bool has_own_servers = false;  // it starts the temporary servers itself, and needs no other name
};

// Throws std::logic_error unless try/kinds.hpp declares a text option with this name.
void require_declared_option(std::string_view name);

struct TrialOptions {
  std::vector<std::string> command;             // the guest
  std::map<std::string, std::string> settings;  // the text options in try/kinds.hpp, by name
  std::map<Form, std::map<std::string, std::string>>
      sequence;                            // the settings that each listed message replaces
  std::vector<std::string> allowed_hosts;  // --allow-host: HOST, HOST:PORT or the path of a socket
  std::vector<std::pair<std::string, std::string>> environment;  // --env, with placeholders such as {port}
  ProviderRules provider;                                        // of the mock
  std::string part;  // of a scenario's board, that the guest stands for; empty: it has only one
  std::uint32_t jobs = 3;
  std::uint32_t replicas = 0;      // processes of an endpoint, 1 or 2; 0: 2 with a database, else 1
  std::string fault;               // try this one alone, by its name; empty: all
  std::uint32_t most_faults = 1;   // in one run; 2: after each single fault, pairs of them
  bool tries_many_at_once = true;  // where no single fault breaks anything
  bool fails_fast = false;
  bool keeps_going = false;            // --keep-going: no failure shortens the trial
  std::optional<KnownFailures> known;  // --baseline: these failures do not shorten it
  Fingerprints fingerprints;           // of the options as the user gave them
  bool probes = false;                 // --probe: the trial ends after its first run
  bool is_quick = false;               // --quick
  bool reviews = false;                // the trial goes on past differences that the user may still accept
  std::uint32_t copies = 1;            // --parallel; run_trial() itself runs only one
  Share* share = nullptr;              // selects the schedules, if the trial is divided
  Protection* protection = nullptr;    // set by run_trial()
  // The servers that Ackboard has started, whose settings now have their addresses: "--database", "--broker",
  // or the name of a --proxy.
  std::set<std::string> started_servers;
  std::optional<CopyBounds> copy;
  std::set<std::string> private_folders;  // set by run_trial(): see Protection::missing_folder()
  bool locates = false;  // after the verdict, failures run again to find their lines in the consumer's code
  // Variables for the shell commands of options, such as the address of a temporary database.
  std::vector<std::pair<std::string, std::string>> command_environment;
  // Replaces the captured IDs of --id in a text that is read later, such as a file of --setup.
  std::function<std::string(const std::string&)> with_placeholders = [](const std::string& text) {
    return text;
  };
  // Receives the first failure of each problem as soon as it is confirmed.
  std::function<void(const std::string&)> on_failure = [](const std::string&) {};
  // Receives each note or warning that the user must see however the trial ends, as a whole line.
  std::function<void(const std::string&)> say = [](const std::string&) {};
  bool watches_sqlite = true, adds_second_job = true;
  // For what takes real time: so long the provider keeps an answer back, and a process that has outlived an
  // error is watched. 0: neither is tried.
  std::chrono::milliseconds wait{0};
  std::chrono::milliseconds watch{0};   // for late work after the fault-free run; the command sets 3 s
  std::chrono::milliseconds budget{0};  // none: 0
  std::string why_real_time;            // set by run_trial(), unless time is skipped or --real-time is given
  bool means_to_skip = false;           // set by run_trial(): a loss of the clock leaves late work in doubt
  bool has_timer_work = false;          // set by run_trial(): a payment has an effect after `watch`
  bool separates_api_objects = false;   // set by run_trial(): each payment finds the hosts of --mock empty
  std::shared_ptr<BeforeTrial> before =
      std::make_shared<BeforeTrial>();  // each copy of the options shares it
  std::function<bool()> interrupted = [] { return false; };
  // Before each run with faults. `all` is an estimate, because results decide which runs follow.
  std::function<void(std::size_t done, std::size_t all)> progress = [](std::size_t, std::size_t) {};

  // Returns an empty string for an option that is not set. An undeclared name is a bug, and throws.
  [[nodiscard]] std::string setting(std::string_view name) const {
    const auto found = settings.find(std::string(name));
    if (found != settings.end()) return found->second;
    require_declared_option(name);
    return "";
  }

  // The values of an option of the form NAME=VALUE. In `settings`, a zero byte ends each of them.
  void add_pair(std::string_view option, const std::string& pair) {
    (settings[std::string(option)] += pair) += '\0';
  }
  [[nodiscard]] std::vector<std::pair<std::string, std::string>> pairs(std::string_view option) const {
    std::vector<std::pair<std::string, std::string>> all;
    const std::string text = setting(option);
    for (std::size_t start = 0, end = 0; (end = text.find('\0', start)) != text.npos; start = end + 1) {
      const std::size_t equals = text.find('=', start);
      all.emplace_back(text.substr(start, equals - start), text.substr(equals + 1, end - equals - 1));
    }
    return all;
  }

  [[nodiscard]] bool has_disposable_stores() const { return !setting("disposable").empty(); }

  // Whether a failure also ends the stage in which it is found.
  [[nodiscard]] bool stops_early() const { return (fails_fast || is_quick) && !keeps_going && !reviews; }

  // Faults hit the first `jobs` payments. A second payment shows what a fault does to later ones.
  [[nodiscard]] std::uint32_t jobs_per_run() const { return jobs == 1 && adds_second_job ? 2 : jobs; }
};

const SourceKind& source_of(const TrialOptions& options);
inline bool sends_default_event(const TrialOptions& options) {
  return source_has(options, SourceProperty::sends_events) &&
         (options.setting("payload") + options.setting("event") + options.setting("github") +
          options.setting("shopify"))
             .empty();
}
// The body of the event or message for a job.
std::string payload_of(const TrialOptions& options, JobId id);
// The options under which a message of this form would be the usual one.
TrialOptions options_for(TrialOptions options, Form form);
struct Job;
std::string payload_of(const TrialOptions& options, const Job& job, Form form);

enum class Outcome : std::uint8_t {
  holds,
  twice,  // an effect more than once
  lost,   // an effect not at all
  inconclusive,
};

// What went wrong with a payment.
enum class Harm : std::uint8_t {
  duplicate_charge,  // or another request that the provider executed more than once
  duplicate_effect,  // as counted by --effects
  missing_charge,
  missing_effect,
  missing_message,
  reversed_charge,
  never_accepted,  // the work is done, but the consumer never acknowledges the redelivery
  no_recovery,     // the consumer stopped making progress; always comes with another harm
  wrong_state,     // as printed by --state
  duplicate_mail,
  missing_mail,
  wrong_charge,   // another amount, currency or recipient
  unpaid_effect,  // a business change after a declined charge
};

// Why it is inconclusive.
enum class Doubt : std::uint8_t {
  not_hit,
  put_off,           // the guest still wants to be asked later: a long lease, or it is lost
  still_waits,       // for its retry
  ignored,           // a customer's second payment changed nothing, which can be right
  may_have_expired,  // a row is missing on the next day
  slow_start,        // a new process was not ready in time
  drift,             // a value is wrong in a later run without faults too
};

// Why a run with Doubt::not_hit did not test its fault.
enum class Miss : std::uint8_t { not_testable, point_not_reached, no_second_process };

inline bool is_break(Outcome outcome) { return outcome == Outcome::twice || outcome == Outcome::lost; }

// Something that was seen or done.
struct StoryLine {
  enum class Kind : std::uint8_t {
    crossing,  // something is on a wire
    note,
    fault,    // what Ackboard does to the guest
    trouble,  // what is not to happen: a second charge
    output,   // a line that the guest wrote
  };
  std::chrono::microseconds at{0};  // since the schedule began
  std::string text;                 // a sentence
  Kind kind = Kind::note;
  Crossing crossing{};             // of a crossing; else its `from` is where it happens
  bool arrives = true;             // of a crossing
  std::optional<Moment> moment{};  // the event of a crossing
  std::string request{};           // its SQL, Redis command or path, without values
  CodeLocation location{};         // where the consumer sent it
  bool is_read = false;            // the request changes and locks nothing
  bool has_damage = false;  // a request like this one has an effect that the run got wrong, or leads to that
};
// Starts each line of the trace while the first copy of a payment is paused.
inline constexpr const char* kSecondCopyPrefix = "Second copy: ";

// The trace of a run with the preloads, whose lines have locations.
struct LocatedRun {
  std::vector<TrialFault> faults;
  std::vector<StoryLine> story;
};

enum class Clue : std::uint8_t;  // see try/core/guess/evidence.hpp

// One schedule and what came of it.
struct TrialRow {
  std::vector<TrialFault> faults;
  std::string name;
  Outcome outcome = Outcome::holds;
  std::string found;  // "payment 1 charged twice"; empty if it holds
  std::vector<std::uint32_t> broken_jobs;
  std::set<Harm> harms{};            // what `found` describes; read this instead of parsing the text
  bool lacks_only_messages = false;  // its other effects are right, but a message or a mail is not
  bool is_acceptable = false;        // it fails only by differences that a contract can accept
  bool looks_harmless = false;       // such as an extra row in a log, which must not hide a lost payment
  bool was_refused = false;          // the provider met a key that had been used for another request
  bool was_redelivered = false;      // a payment that went wrong was delivered more often than usual
  bool was_overtaken = false;        // of many jobs at once, the one that was hit
  bool exhausts_pool = false;        // the run of kPoolFault
  std::string request{};             // the proxied request that the last fault hit: "SET to redis"
  Doubt doubt = Doubt::not_hit;
  std::vector<StoryLine> story;
  std::vector<std::string> evidence{};  // the differing facts and the requests behind them, one on each line
  std::vector<std::string> requests{};  // the last ones of the damaged payment that `evidence` lacks
  std::map<Clue, std::string> clues{};  // each with the table, key or request that shows it
  std::vector<CodePlace> places{};  // the requests behind the wrong effect, then those that the faults hit
  // What a board does under the same fault, where somebody has asked; nothing: it has no such moment.
  std::optional<Outcome> simulated{};
  Miss miss = Miss::not_testable;
  bool never_started = false;            // the consumer kept exiting before it met a message or a fault
  bool differs_only_in_dates = false;    // the shifted clock explains each value with Harm::wrong_state
  std::chrono::milliseconds horizon{0};  // not 0 if work was still missing after so long
  std::set<DamagedPlace> damage{};       // all of it, worst first
  std::set<DamagedPlace> open_places{};  // what makes it inconclusive
  std::string dependency{};              // that the last fault hit; see dependency_at()
  std::vector<std::string> families{};   // see families_of()
  bool is_known = false;                 // it does not pass, and the baseline has all that is wrong with it
  // In a run with new damage too, the damage that the baseline accepts. No other member describes it.
  std::set<DamagedPlace> accepted_damage{};
  std::map<DamagedPlace, Extent> extents{};
};

inline bool is_new_failure(const TrialRow& row) { return is_break(row.outcome) && !row.is_known; }
inline bool is_new_doubt(const TrialRow& row) {
  return row.outcome == Outcome::inconclusive && !row.is_known;
}
inline Stake stake_of(const TrialRow& row) {
  return row.damage.empty() ? Stake::effect : row.damage.begin()->stake;
}

// What a request can leave behind if the consumer is killed right after it.
enum class Durability : std::uint8_t {
  lasting,      // anything
  uncommitted,  // nothing, because the database rolls it back
  read,         // nothing, and it takes no lock
};

// What a step has to do with a queue in a store. The last three members are known only in the first run.
struct QueueStep {
  bool is_of_library = false;       // a queue library sent the request, for its own data
  bool is_deferred = false;         // Redis executes it with the rest of its transaction
  bool stores_job = false;          // it writes the job's payload
  bool moves_job = false;           // the job is taken, finished or handed on here
  std::optional<bool> holds_job{};  // whether a store has the job as unfinished
  bool adds_job = false;            // the application adds a job through its library on Redis
};

// What the guest did with a job while nothing was wrong, in order.
struct Sight {
  MomentKind kind = MomentKind::delivered;
  std::string operation{};  // of a charge: "/v1/charges"
  std::string key{};        // of a charge, with {id} or {number} where it names the job; empty: none
  Durability durability = Durability::lasting;
  bool is_of_start = false;  // a restarted process sent it before it was ready
  QueueStep queue{};
  std::optional<ServiceId> service{};  // set where several services share the point
  std::uint32_t form = 0;              // of a Redis command or an unnamed message; see form_of_text()
  // The first run and a long outage also record which process sent the request.
  bool is_outside_pool = false, is_of_worker = false;
  std::string acts_as{};  // for a Redis script, the command whose errors it gets, if that is known
  // These describe an SQL statement in a run without injected faults.
  std::vector<std::string> unlocked_reads{};  // the tables that it reads without locking the rows
  bool continues_transaction = false;         // so the locks of the statements before it are still held

  [[nodiscard]] const std::string& command() const { return acts_as.empty() ? operation : acts_as; }
};

enum class TrialEnd : std::uint8_t {
  tried,
  guest_failed,  // it never took a job, or does not even do without faults what it should
  bad_input,     // what was asked for cannot be done
  harness_fault,
  budget_ended,
  interrupted,
};

struct Ending {
  TrialEnd end = TrialEnd::tried;
  std::string trouble;                       // why it ended early: sentences for people
  std::string nearest;                       // of a name that there is not
  std::string output;                        // the last lines that the guest wrote, where they may help
  std::vector<TranscriptLine> transcript{};  // of --probe, or the part that explains a failed first run
};

// Something that one message does without faults.
struct ObservedEffect {
  std::string text;                       // "adds 1 row to ledger (amount=999)"
  std::optional<ContractEffect> entry{};  // if a contract can say it
};

// A difference that no contract has accepted.
struct Question {
  struct Case {
    std::string fault;  // empty for a write that could not be checked
    std::vector<std::string> evidence;
  };
  std::string place, entry;   // the latter is its key in `accept`
  std::vector<Case> cases{};  // the first run that shows each kind
  std::set<Allowance> kinds{};
  bool is_suggested = true;  // its names suggest that it is harmless
  bool is_money = false;
  std::vector<std::string> lines{};  // one for each kind
  std::set<std::string> doubts{};  // its entries in TrialAnswer::doubts; a question about a failure has none
};

// A single fault that was not run, because a row stands for it.
struct EquivalentFault {
  std::string name, substitute;
  std::ptrdiff_t position = 0;  // among the rows and the other such faults
};

struct TrialAnswer : Ending {
  bool has_contract = false, is_probe = false;
  bool is_exercise = false;  // its contract and options are the task, so no advice may change them
  std::vector<ObservedEffect> effects;
  std::map<std::string, std::string> wrong_effects;  // of the contract, each with what happened instead
  TrialRow without_fault;          // has the requests behind them, and a story unless only a contract objects
  std::string wrong_effect_cause;  // empty if none is known
  std::vector<Question> questions;
  bool reruns_at_once = false;  // a scheduled job did not have to wait for its next period
  std::string recovery;         // sentences on how long work took to come back, where time was skipped
  bool has_lost_clock = false;  // the trial meant to skip time, and could not
  std::string clock_fix;        // the option that lets it skip, if there is one
  std::chrono::milliseconds longest_lease{0};  // of those that the stores showed after a wait in real time
  std::string review_command, accept_command;  // the front end knows them
  const SourceKind* source = nullptr;
  std::vector<TrialRow> rows;   // in the order in which people think of them
  std::size_t faults = 0;       // that there are; more than rows if it ended early
  std::vector<TrialRow> pairs;  // of faults, where a single one breaks nothing
  std::vector<EquivalentFault> equivalents;
  // Many jobs at once, at the guest's own pace: what that broke, if it did. Whether such a race is met is
  // left to chance, so that it found nothing proves nothing.
  std::optional<TrialRow> crowd;
  std::vector<std::string> notes;              // sentences about what was observed
  std::vector<std::string> not_tested;         // phrases for the list "Not tested"
  std::set<std::string> standing_limits;       // those of them that hold for most consumers
  std::vector<std::string> compared, ignored;  // phrases about the end state
  bool compares_stores = false, is_quick = false;
  bool is_one_fault = false;                         // --fault selected a single run
  std::vector<Sight> sights;                         // of the last job
  bool keeps_going = false;                          // --keep-going
  TrialSummary summary;                              // it has no source if the trial ended too early
  std::optional<BaselineComparison> comparison;      // with --baseline
  std::set<std::string> accepted_losses;             // the places in which the contract has excused a loss
  bool counts_charges = false, counts_rows = false;  // what its effects are
  bool compares_states = false;                      // a final status is among them
  std::uint32_t jobs = 1;                            // in each run
  bool sees_commits = false;
  bool splits_transactions = false, is_watch_refused = false, uses_celery = false;
  enum class Store : std::uint8_t { sql, redis, mongodb, dynamodb } store = Store::sql;
  std::map<std::string, std::string> doubts;  // reasons why the trial cannot pass, each with its advice
  bool shares_transactions = false;           // two handlers were in one; what that breaks was left to chance
  std::vector<std::string> unseen_effects;    // changed without an observed write: "--effects", "credit"
  std::vector<std::string> unchanged_states;  // those of them that did not change at all
  std::vector<std::string> other_servers;     // the consumer connected to them without a proxy
  std::set<std::string> repeatable_operations;  // declared at-least-once
  std::set<std::string> mail_like_operations;   // those of them that are "once unless interrupted"
  bool has_keys = true;                         // the provider tells a repeat by its key
  bool auto_ack = false;                        // it settles nothing: the broker forgets what it sends
  bool repeats_mails = false;                   // after a fault where no consumer could avoid it
  bool changes_keys = false;                    // a redelivered payment got another idempotency key
  bool asks_again = false;                      // a call that was cut off is repeated without a new delivery
  bool passes_on_same_day = false;       // the crash of a --fault with the next day does no harm by itself
  std::string queue_library{};           // of --enqueue or --worker, if it is known
  std::string client_library{};          // of a broker, if it is known
  std::optional<TimeSpent> time;         // missing after a merge of shards
  std::vector<LocatedRun> located_runs;  // for judge_again(); their secrets are not masked

  [[nodiscard]] bool has_runs() const { return !rows.empty() || crowd.has_value(); }
  void add_standing_limit(const std::string& phrase) {
    not_tested.push_back(phrase);
    standing_limits.insert(phrase);
  }
};

// Names the bursts for --fault and in reports, where scripts read it.
inline constexpr const char* kCrowdName = "many payments at once";

// Every judged run: single faults, then pairs, then the concurrent run if it failed.
inline std::vector<const TrialRow*> runs_of(const TrialAnswer& answer) {
  std::vector<const TrialRow*> runs;
  runs.reserve(answer.rows.size() + answer.pairs.size() + 1);
  for (const TrialRow& row : answer.rows) runs.push_back(&row);
  for (const TrialRow& row : answer.pairs) runs.push_back(&row);
  if (answer.crowd) runs.push_back(&*answer.crowd);
  return runs;
}

struct History;

// Never throws for what a consumer does. A process can run one trial at a time. `record` receives the
// history.
TrialAnswer run_trial(const TrialOptions& given, History* record = nullptr);

// Judges a recorded trial again, with the contract of these options. `first` is its earlier answer.
TrialAnswer judge_again(const TrialOptions& options, History history, const TrialAnswer& first);

}  // namespace ackboard::trial
