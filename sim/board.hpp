// A board: parts joined by links, with the faults that hit it. Immutable, shared by all runs and threads.
//
// A board is made from a draft, which may be wrong in many ways: make_board() reports all of them at once.
#pragma once

#include <any>
#include <expected>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/end_rules.hpp"
#include "sim/fault.hpp"
#include "sim/ids.hpp"
#include "sim/part_kind.hpp"
#include "sim/protocol_kind.hpp"
#include "sim/queues/queue_kind.hpp"
#include "sim/sentence.hpp"
#include "sim/step_kind.hpp"
#include "sim/time.hpp"

namespace ackboard {

struct PartDraft {
  std::string name;
  const PartKind* kind = nullptr;
  std::any params;  // kind->defaults(), changed through ParamSpec::set
};

struct LinkDraft {
  std::string from, to;  // names of parts
  const ProtocolKind* protocol = nullptr;
  Duration round_trip = 1ms;
  std::string queue{};  // of a link to a consumer: which queue of the broker; empty: the one without a name
  Duration heartbeat = 60s;       // of its connection: two that do not come end it
  std::optional<Delay> spread{};  // if the round trip varies; `round_trip` is then its median or mean
};

struct FaultDraft {
  const FaultKind* kind = nullptr;
  std::any params;  // kind->defaults(), changed through ParamSpec::set
};

struct BoardDraft {
  std::vector<PartDraft> parts;
  std::vector<LinkDraft> links;
  std::vector<FaultDraft> faults;
  Duration until = kEndless;  // a run ends before this moment; kEndless: when nothing is left to happen
  std::vector<AllowedOutcome> outcomes{};
};

// A business change that a job is to have. Steps of one name are one effect, and doing it twice is a
// duplicate; steps with different names are different effects, and a job is to have all of them: those of one
// consumer of each queue.
struct Effect {
  std::string name;         // charge, ledger
  std::string_view done;    // of a job that has it: charged
  QueueId queue{};          // whose consumers have it
  bool sets = false;        // it sets a value, so it can be stale
  bool is_required = true;  // false if only a recovery or a declined job applies it
  bool has_total = false;   // see totals.hpp
  bool is_row = false;      // its total is one row, which a write locks
  PartId holder = kNoPart;  // the part that a condition asks
  bool is_status = false;   // see statuses.hpp
  bool is_shared = false;   // all writers of a status that apply it at this holder apply one effect
  // Of a card. Only these count as `jobs_charged_twice`.
  [[nodiscard]] bool is_charge() const { return name == "charge"; }
  // Whoever charges it, a payment is to be charged once; all else each subscriber has for itself.
  [[nodiscard]] bool is_same(const Effect& other) const {
    return name == other.name && (queue == other.queue || is_charge() || is_status ||
                                  (is_shared && other.is_shared && holder == other.holder));
  }
};

// What a step with StepRole::tests checks.
struct Condition {
  enum class On : std::uint8_t { effect, redelivered, enough, newer };
  On on = On::effect;
  bool wants = true;        // false for `unless`
  std::uint8_t guards = 0;  // the step that it allows or skips
};

// A step of a handler, ready to run.
struct BoardStep {
  const StepKind* kind = nullptr;
  StepRole role{};                         // of its kind
  std::uint8_t kind_index = 0;             // in step_kinds()
  std::uint8_t effect = 0;                 // of a step that has one: its place in Part::effects of the broker
  bool takes_time = false;                 // else it is done at once
  bool handling = false;                   // takes the consumer's handling time
  bool charges = false;                    // at a provider that hosts the handler
  bool waits = false;                      // of an acknowledgment: for its answer
  bool sets = false;                       // of an effect: a repeat changes nothing
  bool awaits_result = false;              // of a record: a later step saves the result
  bool is_inside = false;                  // it joins an open transaction, and does nothing after a rollback
  bool only_if_newer = false;              // see HandlerStep
  std::uint8_t required = kNoRequirement;  // the effect that must be committed first
  std::optional<IfMissing> if_missing{};
  Delay takes{};
  LinkId link = kNoLink;   // over which it asks; kNoLink: it is done inside the part
  LinkId topic = kNoLink;  // to which it publishes within the transaction of its position
  KeyOf key = KeyOf::business_id;
  std::uint16_t key_space = 0;  // of that key
  std::size_t record_at = 0;    // of business ids: KeySpace::record_at
  std::uint8_t requests = 1;    // of a call, at the most
  Duration timeout{};           // of a call, for its answer
  AfterAnswer on_409 = AfterAnswer::retry, on_422 = AfterAnswer::refuse, on_error = AfterAnswer::retry;
  std::array<std::int64_t, kMostStepOptions> options{};  // see option_number()
  Duration hold = kEndless;                              // see StepKind::hold
  std::uint8_t stated = 0;  // its place in the file's `handler` or `on_giving_up`
  Condition condition{};
  bool undoes = false, adds_to_read = false;
  bool locks = false;       // it waits for its row, and keeps it until its transaction ends
  bool uses_rows = false;   // see stores/rows.hpp
  bool only_counts = true;  // applying its effect changes nothing but the counts
  // A column of State::reads. A `read` or `fetch` fills it, and later steps use it. 0: there is none.
  std::uint8_t read_column = 0;
  bool is_waiver = false;              // see waivers.hpp
  std::vector<std::uint8_t> waives{};  // the effects that count as applied if this condition skips its step
  std::vector<std::uint8_t> from{};    // the statuses that a `status` step's guard matches; empty: all
  std::uint8_t transition = 0;         // a `status` step's place in StatusRules::transitions
  static constexpr std::uint8_t kNoRequirement = 0xFF;
};

// Where keys mean the same: in one store, for one subscriber.
struct KeySpace {
  PartId keeper{};
  std::string operation;              // of who is called: an authorization and its capture have a key each
  std::uint8_t subscriber = 0;        // 1 + a queue; 0: keys that name none
  std::size_t record_at = kNoRecord;  // its rows of State::record: one for each job's business id
  static constexpr std::size_t kNoRecord = SIZE_MAX;
};

struct BrokerQueue {
  PartId broker{};
  std::string name;               // empty: the only one, or the one that links without a name take from
  std::vector<LinkId> consumers;  // over which the broker delivers it
  std::uint32_t partitions = 1;   // of a topic; of other queues, lanes of which the first is handed out first
  std::uint32_t first_partition = 0;  // of all queues
  std::vector<QueueId> fed_by;        // whose consumers publish what comes here; empty: users do
  bool is_for_recovery = false;       // a job that goes well never comes here
};

// A total or a value that each entity of a group has, such as `balance` in one database.
struct EntityColumn {
  struct Writer {
    PartId producer{};
    std::uint8_t effect = 0;  // of that producer's jobs
  };
  std::size_t first_cell = 0;
  std::vector<Writer> writers;
};

// The entities of one producer, which other producers may share.
struct EntityGroup {
  std::vector<PartId> producers;  // the first one states the entities, and the others name it
  std::uint32_t first_entity = 0, entities = 0;
  std::vector<EntityColumn> columns{};

  [[nodiscard]] bool is_shared() const { return producers.size() > 1; }
};

struct Part {
  std::string name;                 // of a replica with its number: "worker 2"
  std::string drafted;              // as the draft names it: "worker"
  std::uint16_t first_replica = 0;  // itself, if it has none
  const PartKind* kind = nullptr;
  Role role{};  // of its kind, but for one that is called instead of delivered to
  std::any params;
  std::uint64_t name_hash = 0;            // of its name
  std::uint64_t drafted_hash = 0;         // keys its draws: a job takes as long whichever replica handles it
  std::vector<LinkId> links;              // to brokers first, whatever the order of the file
  std::vector<QueueId> queues;            // of a broker
  const QueueKind* queue_kind = nullptr;  // of a broker: when its messages come back
  std::vector<Effect> effects;            // of a broker: what its jobs are to have
  std::int64_t tries = INT64_MAX;         // of a broker: how often it delivers a message at the most
  std::uint64_t capacity = 0;             // of a broker: messages that it holds at the most
  bool may_hold_for_long = false;         // of a broker: a delivery may be unsettled for too long
  bool spares_some = false;               // of a broker: not every delivery is a try
  PartId origin = kNoPart;  // of a broker: whose users ask for the jobs that come to it; most often its own
  std::uint16_t relayed_at = 0;  // of a broker that has no users: its column of State::relayed
  std::uint16_t known_at = 0;    // of a broker that drops repeated publishes: its column of State::known
  JobId first_job{};             // of users: their jobs are first_job .. first_job + jobs - 1
  std::uint32_t jobs = 0;
  std::vector<BoardStep> steps;    // of a consumer: its handler, then its `on_giving_up`
  std::uint8_t handler_steps = 0;  // where the handler ends
  std::uint32_t first_worker = 0;  // of a consumer: its rows of State::attempts
  std::uint32_t workers = 0;
  std::uint32_t entities = 0;            // of users: how many their jobs are about; 0: the jobs are unrelated
  std::uint16_t entity_group = 0;        // of users with entities
  std::vector<std::size_t> first_cells;  // of users with entities: EntityColumn::first_cell by effect
  std::uint8_t final_cleanup = 0;  // of a consumer: 1 + its last step with StepKind::runs_at_end; 0: none
  std::uint32_t concurrency = 0;   // of a store or called part; 0: unlimited
  Duration request_gap{};          // one over its rate limit; 0: it has none
  std::size_t load_at = 0;         // its rows of State::load
  PartId notifies = kNoPart;       // the broker to which a provider sends an event for each charge
  std::int64_t amount = 0, opening = 0;  // of users; an amount of 0 means that they have no totals
  std::optional<std::int64_t> minimum;
  Duration key_lifetime = kEndless;  // of its idempotency keys or deduplication records
  std::size_t rows_at = 0;           // of a scheduler, in State::scans

  EndRules end_rules;  // for the jobs that have this broker's `effects`

  [[nodiscard]] std::span<const BoardStep> handler() const { return std::span(steps).first(handler_steps); }
  [[nodiscard]] bool compensates() const { return steps.size() > handler_steps; }
};

// The value of the part's parameter of that name; monostate if it has none.
Value find_param_value(const Part& part, std::string_view name);
Duration find_duration(const Part& part, std::string_view name);  // kEndless if it has none

// What crosses a link.
enum class Talk : std::uint8_t {
  publishing,  // publishes and confirms
  consuming,   // deliveries and acknowledgments
  asking,      // requests and answers
  relaying,    // what lies in an outbox, and how far it was sent; no fault loses one of these alone
};

// The client of a link (users, consumer) opens its connection to the server (a broker, a database, who is
// called).
struct Link {
  std::string name;                 // from->to
  std::uint16_t first_replica = 0;  // as of a part
  PartId from{}, to{};
  PartId client{}, server{};
  Talk talk{};
  const ProtocolKind* protocol = nullptr;
  Duration round_trip{};
  std::optional<Delay> spread{};  // see LinkDraft
  Duration heartbeat{};
  std::uint64_t name_hash = 0;
  Duration way{};                    // how long what crosses the link takes
  Duration one_way{};                // the same of news of the connection itself
  bool is_read = false;              // its client asks for deliveries; else the broker pushes them
  bool has_positions = false;        // its client is in a group, and commits positions
  std::uint32_t first_position = 0;  // of such a client: in State::positions
  bool loses_one_alone = false;      // else what is lost takes the connection with it
  bool to_store = false;             // requests have no timeout and no retry
  bool confirms = false;             // of publishes: its client awaits an answer
  bool settles_at_once = false;      // of deliveries: what is sent counts as acknowledged
  QueueId queue{};                   // of a link to a consumer
  std::uint32_t prefetch = 0;        // deliveries that the client holds at the most; UINT32_MAX: unlimited
  std::uint32_t reads_below = 0;     // the client of a lease broker reads while it holds fewer
  Duration reconnect{};              // from a lost connection to a new one, at the client
};

// Whether that ever crosses this link.
constexpr bool carries(const Link& link, Crossing what) {
  if (what == Crossing::publish || what == Crossing::confirm) return link.talk == Talk::publishing;
  if (what == Crossing::request || what == Crossing::answer) return link.talk == Talk::asking;
  return link.talk == Talk::consuming;
}

class Board {
 public:
  // What the board was made from, to make another with one setting changed. `faults` and `until` may have
  // been changed since.
  std::shared_ptr<const BoardDraft> draft;
  std::vector<Part> parts;
  std::vector<Link> links;
  std::vector<BrokerQueue> queues;
  std::vector<KeySpace> key_spaces;
  std::vector<Fault> faults;
  Duration until = kEndless;
  std::uint32_t jobs = 0;        // of all users
  std::uint32_t workers = 0;     // of all consumers
  std::uint32_t partitions = 0;  // of all queues
  std::uint32_t positions = 0;   // of all consumers in groups, one for each partition
  std::size_t record_rows = 0;
  std::size_t load_rows = 0;
  std::size_t total_rows = 0;
  std::vector<EntityGroup> entity_groups;
  std::uint32_t entities = 0;      // of all groups
  std::uint32_t read_columns = 0;  // of State::reads
  // Rows of State::record:
  std::size_t values_at = 0;  // the version in each cell
  std::size_t arrivals_at =
      0;  // with `tracks_arrivals`, each entity's newest version, then each job's version
  std::size_t waivers_at = 0;   // with `tests_newer`, whether each effect of each job is waived
  std::size_t offsets_at = 0;   // the rows of State::record for `store_offset`, one for each partition
  std::size_t statuses_at = 0;  // with `has_statuses`, each job's status and committed transitions
  std::size_t merges_at = 0;    // with `merges_jobs`, the skipped message for each effect of each job
  std::vector<PartId> schedulers;
  bool has_undos = false, has_conditions = false, has_minimum = false, stores_offsets = false;
  bool has_rows = false;      // see stores/rows.hpp
  bool has_versions = false;  // a `set` effect writes the version of an entity
  bool has_entities = false;
  bool has_statuses = false;         // see statuses.hpp
  bool merges_jobs = false;          // see merged_jobs.hpp
  bool shares_entities = false;      // several producers have the same entities
  bool tracks_arrivals = false;      // the number of a job does not tell which version it writes
  bool tests_newer = false;          // a step has the condition `newer`
  bool has_tag_keys = false;         // a step uses the delivery tag as its key
  bool has_blocking_client = false;  // a consumer sends no heartbeats while its handler runs
  // The longest lease, poll interval or store timeout, which a slow handler can exceed; 0: there is none.
  Duration longest_hold{};
  Duration longest_memory{};       // in which a broker drops repeated publishes; 0: none does
  std::uint32_t most_effects = 1;  // that a job is to have: rows of effects for each

  std::vector<AllowedOutcome> outcomes;  // in the order of the file
  bool judges_outcomes = false;          // it has outcomes, or effects that exclude each other
  bool has_obligations = false;          // see EndRules::Obligation

  template <class Params>
  [[nodiscard]] const Params& params(PartId part) const {
    return *std::any_cast<Params>(&parts[index(part)].params);
  }
  std::uint16_t relayed = 0;  // brokers without users of their own
  std::uint16_t known = 0;    // brokers that drop repeated publishes

  [[nodiscard]] const Part& users_of(JobId job) const;
  // What that job is to have.
  [[nodiscard]] const std::vector<Effect>& effects_of(JobId job) const { return effects_of(users_of(job)); }
  // Of users and consumers: the same, of the jobs that they ask for or handle.
  [[nodiscard]] const std::vector<Effect>& effects_of(const Part& part) const {
    return parts[index(origin_of(part))].effects;
  }
  // The broker whose users ask for those jobs.
  [[nodiscard]] PartId origin_of(const Part& part) const {
    return parts[index(links[index(part.links.front())].server)].origin;
  }
  // The part that holds the consumer's deduplication table: a cache, its database, or the consumer itself.
  [[nodiscard]] const Part& record_keeper(const Part& consumer) const;
  // By its own name, or the first replica of the part or link that the draft calls so.
  [[nodiscard]] std::optional<PartId> find_part(std::string_view name) const;
  [[nodiscard]] std::optional<LinkId> find_link(std::string_view name) const;
  // The name of the link in the draft, which stands for the links of all replicas.
  [[nodiscard]] std::string drafted_name(const Link& link) const {
    return parts[index(link.from)].drafted + "->" + parts[index(link.to)].drafted;
  }
  // Puts a fault there: where the draft names all replicas of a part, the fault covers all. False: there is
  // no such part or link.
  bool place_at_part(Fault& fault, std::string_view name) const;
  bool place_at_link(Fault& fault, std::string_view name) const;
  // The sum of the prices of the parts, a month, in millionths of a USD.
  [[nodiscard]] std::int64_t monthly_cost_micro_usd() const;
};

// One thing that is wrong with a draft. `path` is dotted as in a scenario file: board.payments.workers,
// links.0.from, faults.2.link.
struct BoardProblem {
  std::string path;
  Sentence message;
  std::string unknown_name{};  // if the problem is a name that is not among `known_names`
  std::vector<std::string> known_names{};
};

// Fails with at least one problem if the draft is not a valid board.
std::expected<Board, std::vector<BoardProblem>> make_board(const BoardDraft& draft);

}  // namespace ackboard
