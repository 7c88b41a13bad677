// How a consumer stands on its board: whom its steps ask, which effects its jobs are to have, and what of
// that does not fit.
#include <algorithm>
#include <expected>
#include <string>
#include <utility>

#include "sim/parts/broker.hpp"
#include "sim/parts/consumer.hpp"
#include "sim/parts/consumer_params.hpp"
#include "sim/parts/effect_layout.hpp"
#include "sim/parts/status_layout.hpp"

namespace ackboard {
namespace {

// The links over which a step of that kind can run. `publish` can use a broker, or a database with a relay.
std::vector<LinkId> links_for(const Board& board, const Part& part, const StepKind& kind) {
  std::vector<LinkId> found;
  for (const LinkId id : part.links) {
    const Link& link = board.links[index(id)];
    const Part& server = board.parts[index(link.server)];
    const bool has_relay = std::any_of(server.links.begin(), server.links.end(), [&](LinkId other) {
      return board.links[index(other)].talk == Talk::relaying;
    });
    const bool runs = kind.role == StepRole::publishes ? has_relay
                      : kind.joins_transaction         ? server.kind->is_transactional
                                                       : kind.runs_at(server);
    const bool publishes = kind.role == StepRole::publishes && link.talk == Talk::publishing;
    if (publishes || (link.talk == Talk::asking && &server != &part && runs)) found.push_back(id);
  }
  return found;
}

// The step that chooses the key and the store for `step`: the one that it follows, or itself.
const HandlerStep& leader_of(const Part& part, const HandlerStep& step) {
  for (const HandlerStep& each : std::any_cast<const ConsumerParams&>(part.params).handler.steps) {
    if (each.kind->name == step.kind->follows) return each;
  }
  return step;
}

const Part& server_of(const Board& board, LinkId link) {
  return board.parts[index(board.links[index(link)].server)];
}

// The links to stores that keep a deduplication table, but have no transactions.
std::vector<LinkId> cache_links(const Board& board, const Part& part) {
  std::vector<LinkId> found = part.links;
  std::erase_if(found, [&](LinkId link) { return !server_of(board, link).kind->keeps_records; });
  return found;
}

// The step's own `to`, or that of the step that it follows.
const std::string& destination_of(const Part& part, const HandlerStep& step) {
  return step.to.empty() ? leader_of(part, step).to : step.to;
}

// The links among which a step chooses. Without `to`, a custom step prefers a cache to a database, and a
// deduplication table is in a cache only if there is no database.
std::vector<LinkId> candidates_for(const Board& board, const Part& part, const HandlerStep& step) {
  std::vector<LinkId> links = links_for(board, part, *step.kind);
  const StepRole role = step.kind->role;
  const bool is_named = !destination_of(part, step).empty();
  const auto is_database = [&](LinkId link) { return server_of(board, link).kind->is_transactional; };
  const auto is_cache = [&](LinkId link) { return server_of(board, link).kind->keeps_records; };
  if (role == StepRole::custom && !is_named && std::any_of(links.begin(), links.end(), is_cache))
    std::erase_if(links, is_database);
  const bool uses_table = role == StepRole::looks_up || role == StepRole::records || role == StepRole::saves;
  if (is_named ? uses_table || role == StepRole::applies || role == StepRole::reads
               : uses_table && links.empty()) {
    for (const LinkId link : cache_links(board, part)) links.push_back(link);
  }
  return links;
}

// Whom a step asks; kNoLink: nobody, or it does not say which of several.
LinkId link_of_step(const Board& board, const Part& part, const HandlerStep& step) {
  const std::vector<LinkId> links = candidates_for(board, part, step);
  const std::string& to = destination_of(part, step);
  if (to.empty()) return links.size() == 1 ? links.front() : kNoLink;
  const auto named = std::find_if(links.begin(), links.end(),
                                  [&](LinkId link) { return server_of(board, link).drafted == to; });
  return named == links.end() ? kNoLink : *named;
}

// In the order in which they are done first.
std::vector<Effect> effects_of_handler(const Board& board, PartId id) {
  const Part& part = board.parts[index(id)];
  std::vector<Effect> effects;
  for (const HandlerStep& step : board.params<ConsumerParams>(id).handler.steps) {
    if (!has_effect(step.kind->role) || !step.undoes.empty()) continue;
    Effect effect = effect_of_step(board, part, step);
    const bool is_new = std::none_of(effects.begin(), effects.end(),
                                     [&](const Effect& each) { return each.name == effect.name; });
    if (is_new) effects.push_back(std::move(effect));
  }
  return effects;
}

std::string names_of(std::vector<Effect> effects) {
  std::sort(effects.begin(), effects.end(), [](const Effect& a, const Effect& b) { return a.name < b.name; });
  std::string names;
  for (const Effect& effect : effects) names += (names.empty() ? "`" : ", `") + effect.name + '`';
  return names.empty() ? "none" : names;
}

// Whoever handles a job, it is to have the same effects; else what is missing would depend on who came first.
void check_effects(const Board& board, PartId id, std::vector<PartKind::Complaint>& complaints) {
  const PartId broker = link_of(board, index(id)).server;
  const QueueId queue = link_of(board, index(id)).queue;
  for (const Link& link : board.links) {
    if (link.from != broker || link.queue != queue) continue;
    if (link.to == id) return;
    const std::string own = names_of(effects_of_handler(board, id));
    const std::string others = names_of(effects_of_handler(board, link.to));
    if (own == others) return;
    return complaints.push_back({"handler",
                                 {"has the effects {1}, but `{2}` on the same queue has {3}; all consumers "
                                  "of a queue must have the same effects",
                                  {own, board.parts[index(link.to)].name, others}}});
  }
}

void check_asked(const Board& board, const Part& part, const StatedStep& stated,
                 std::vector<PartKind::Complaint>& complaints) {
  const HandlerStep& step = stated.step;
  const StepRole role = step.kind->role;
  const bool needs_link = asks_service(role) || role == StepRole::publishes ||
                          (role == StepRole::custom && !step.kind->runs_in_worker);
  const std::string& to = destination_of(part, step);
  const bool is_ambiguous = to.empty() && (role == StepRole::custom || cache_links(board, part).size() > 1) &&
                            candidates_for(board, part, step).size() > 1;
  if (link_of_step(board, part, step) != kNoLink || (step.kind->runs_in_worker && to == part.drafted)) return;
  if (!needs_link && step.to.empty() && !is_ambiguous) return;
  const std::string place = std::to_string(stated.place + 1), name(step.kind->name);
  if (!step.to.empty()) {
    return complaints.push_back(
        {stated.list(),
         {"step {1}, `{2}`, names `{3}`, but this part has no suitable link to it", {place, name, step.to}}});
  }
  const char* message = asks_service(role) ? "step {1}, `{2}`, could call several parts: add \"to\""
                                           : "step {1}, `{2}`, has several possible destinations: add \"to\"";
  if (candidates_for(board, part, step).empty()) {
    message = role == StepRole::custom
                  ? "step {1}, `{2}`, has no store: link this part to one that supports it"
              : asks_service(role) ? "step {1}, `{2}`, has nothing to call: add a link from this part to a "
                                     "payment_provider or a service"
                                   : "step {1}, `{2}`, has no destination: link this part to a broker, "
                                     "or link a relay to its database";
  }
  complaints.push_back({stated.list(), {message, {place, name}}});
}

// Where the key of a step means the same: at whom it calls, whoever calls; in a store for each subscriber,
// unless the step leaves that out.
std::uint16_t key_space_of(Board& board, PartId consumer, const BoardStep& step, const HandlerStep& stated,
                           bool is_giving_up) {
  const Part& part = board.parts[index(consumer)];
  const PartId keeper = step.link == kNoLink ? consumer : board.links[index(step.link)].server;
  const bool names_subscriber =
      step.kind->role != StepRole::calls && step.key != KeyOf::entity && !leader_of(part, stated).is_shared;
  const QueueId queue = link_of(board, index(consumer)).queue;
  const auto subscriber = static_cast<std::uint8_t>(names_subscriber ? index(queue) + 1 : 0);
  std::string operation = step.role == StepRole::calls ? effect_of_step(board, part, stated).name : "";
  if (step.role == StepRole::custom) operation = leader_of(part, stated).kind->name;
  if (step.undoes || (is_giving_up && step.role != StepRole::calls)) operation += " undone";
  auto found = std::find_if(board.key_spaces.begin(), board.key_spaces.end(), [&](const KeySpace& space) {
    return space.keeper == keeper && space.subscriber == subscriber && space.operation == operation;
  });
  if (found == board.key_spaces.end())
    found = board.key_spaces.insert(found, {keeper, operation, subscriber});
  if (step.key == KeyOf::business_id && found->record_at == KeySpace::kNoRecord) {
    found->record_at = board.record_rows;
    board.record_rows += board.jobs;
  }
  return static_cast<std::uint16_t>(found - board.key_spaces.begin());
}

KeyOf key_of_step(const Part& part, const HandlerStep& step) {
  if (!has_key(step.kind->role)) return KeyOf::none;
  return leader_of(part, step)
      .key.value_or(step.kind->role == StepRole::calls ? KeyOf::none : KeyOf::business_id);
}

void lay_out_options(Board& board, const Handler& handler, const HandlerStep& step, BoardStep& row) {
  const std::span<const ParamSpec> specs = step.kind->options();
  for (std::size_t at = 0; at < specs.size(); ++at) {
    row.options.at(at) = step.options.at(at).value_or(option_number(specs[at].standard));
  }
  row.hold = step.kind->hold(handler, row);
  if (row.hold != kEndless) board.longest_hold = std::max(board.longest_hold, row.hold);
}

BoardStep laid_out(Board& board, PartId consumer, const Handler& handler, const HandlerStep& step) {
  const Part& part = board.parts[index(consumer)];
  BoardStep row{.kind = step.kind,
                .role = step.kind->role,
                .kind_index = step.kind->number,
                .handling = step.kind->takes_handling_time && !step.takes,
                .sets = step.sets,
                .only_if_newer = step.only_if_newer,
                .if_missing = step.if_missing,
                .takes = step.takes.value_or(Delay{}),
                .link = link_of_step(board, part, step),
                .key = key_of_step(part, step),
                .requests = static_cast<std::uint8_t>(step.requests.value_or(kUsualRequests)),
                .timeout = step.timeout.value_or(kUsualTimeout),
                .on_409 = step.on_409.value_or(AfterAnswer::retry),
                .on_422 = step.on_422.value_or(AfterAnswer::refuse),
                .on_error = step.on_error.value_or(AfterAnswer::retry),
                .stated = static_cast<std::uint8_t>(&step - handler.steps.data()),
                .undoes = !step.undoes.empty(),
                .adds_to_read = step.adds_to_read,
                .locks = step.locks || step.kind->role == StepRole::stores_offset};
  if (row.undoes) board.has_undos = true;
  if (row.role == StepRole::stores_offset) board.stores_offsets = true;
  // A failed delivery aborts its Kafka transaction, so `on_giving_up` publishes outside it.
  if (row.role == StepRole::publishes && row.link != kNoLink &&
      &handler == &board.params<ConsumerParams>(consumer).handler) {
    const PartId server = board.links[index(row.link)].server;
    const bool reads_topic =
        board.parts[index(link_of(board, index(consumer)).server)].queue_kind->has_positions;
    if (board.parts[index(server)].role == Role::broker && reads_topic &&
        board.params<BrokerParams>(server).transactional &&
        board.params<ConsumerParams>(consumer).handler_commits())
      row.topic = std::exchange(row.link, kNoLink);
  }
  row.charges = step.kind->takes_handling_time && board.params<ConsumerParams>(consumer).is_provider;
  row.waits =
      row.role == StepRole::acknowledges && link_of(board, index(consumer)).protocol->answers_acknowledgments;
  if (row.handling) row.takes = board.params<ConsumerParams>(consumer).handling_time;
  row.takes_time = row.handling || row.charges || row.waits || row.takes.mean > Duration::zero();
  row.awaits_result = step.kind->role == StepRole::records &&
                      std::any_of(handler.steps.begin(), handler.steps.end(),
                                  [](const HandlerStep& each) { return each.kind->role == StepRole::saves; });
  lay_out_options(board, handler, step, row);
  if (row.key == KeyOf::delivery_tag) board.has_tag_keys = true;
  if (row.key != KeyOf::none) {
    row.key_space = key_space_of(board, consumer, row, step,
                                 &handler == &board.params<ConsumerParams>(consumer).on_giving_up);
    row.record_at = board.key_spaces[row.key_space].record_at;
  }
  return row;
}

bool joins_transaction(const Board& board, const BoardStep& step) {
  if (step.link == kNoLink) return step.kind->joins_transaction;
  const PartKind& server = *server_of(board, step.link).kind;
  return step.kind->on_commit != nullptr ? server.is_transactional
                                         : step.kind->joins_transaction && !server.keeps_records;
}

// A scenario may have an effect named `newer`, and its conditions then mean that effect.
Condition::On subject_of(const Board& board, const Part& part, const std::string& condition) {
  using On = Condition::On;
  if (condition != kNewer)
    return names_effect(condition) ? On::effect : condition == kEnough ? On::enough : On::redelivered;
  const std::vector<Effect>& effects = board.effects_of(part);
  const auto is_named_so = [](const Effect& effect) { return effect.name == kNewer; };
  return std::any_of(effects.begin(), effects.end(), is_named_so) ? On::effect : On::newer;
}

// Each condition becomes a step before the step that it guards, and so has that step's injection points.
// `enough` comes last, so that a step that is skipped anyway declines no job.
void add_conditions(Board& board, Part& part, const HandlerStep& step, const BoardStep& guarded,
                    bool is_inside) {
  using On = Condition::On;
  const StepKind* const kind = find_step_kind("condition");
  const std::size_t first = part.steps.size();
  for (const On on : {On::newer, On::redelivered, On::effect, On::enough}) {
    for (const std::string* name : {&step.if_true, &step.unless}) {
      if (name->empty() || on != subject_of(board, part, *name)) continue;
      part.steps.push_back({.kind = kind,
                            .role = kind->role,
                            .kind_index = kind->number,
                            .is_inside = is_inside && on == On::effect,
                            .key = KeyOf::none,
                            .timeout = guarded.timeout,
                            .stated = guarded.stated,
                            .condition = {on, name == &step.if_true}});
      board.has_conditions = true;
      if (on == On::newer) board.tests_newer = true;
    }
  }
  for (std::size_t at = first; at < part.steps.size(); ++at)
    part.steps[at].condition.guards = static_cast<std::uint8_t>(part.steps.size());
}

void lay_out_steps(Board& board, PartId id, const Handler& list) {
  Part& part = board.parts[index(id)];
  bool is_inside = false;
  for (const HandlerStep& step : list.steps) {
    // Its broker or its client library has done that when it handed the message out.
    if (board.params<ConsumerParams>(id).auto_ack && step.kind->role == StepRole::acknowledges) continue;
    BoardStep row = laid_out(board, id, list, step);
    row.is_inside = is_inside && joins_transaction(board, row);
    add_conditions(board, part, step, row, is_inside);
    part.steps.push_back(row);
    if (step.kind->runs_at_end(row)) part.final_cleanup = static_cast<std::uint8_t>(part.steps.size());
    if (step.kind->role == StepRole::opens) is_inside = true;
    if (step.kind->role == StepRole::closes) is_inside = false;
  }
}

// Fails if the step cannot run where it stands.
std::expected<void, const char*> check_step_place(const Board& board, const Part& part,
                                                  const StatedStep& each) {
  const StepRole role = each.step.kind->role;
  if (role != StepRole::calls && each.step.key == KeyOf::none)
    return std::unexpected("step {1}, `{2}`, needs a key to detect duplicates");
  if (each.is_giving_up && role == StepRole::acknowledges)
    return std::unexpected(
        "step {1}, `{2}`, cannot run here: `on_failure` settles the delivery after this list");
  if (each.is_giving_up &&
      (role == StepRole::custom || role == StepRole::saves || role == StepRole::stores_offset))
    return std::unexpected("step {1}, `{2}`, can run only in the handler");
  if (role != StepRole::stores_offset || part.links.empty()) return {};
  const auto* broker = std::any_cast<BrokerParams>(&server_of(board, part.links.front()).params);
  if (broker != nullptr && !kind_of_queues(*broker).has_positions)
    return std::unexpected(R"(step {1}, `{2}`, needs offsets, so a broker with "redelivery": "offset")");
  if (link_of_step(board, part, each.step) == kNoLink)
    return std::unexpected("step {1}, `{2}`, has no store: link this part to one that supports it");
  return {};
}

void check_steps(const Board& board, PartId id, std::vector<PartKind::Complaint>& complaints) {
  const Part& part = board.parts[index(id)];
  const auto& params = board.params<ConsumerParams>(id);
  const auto check_list = [&complaints](std::string_view name, const Handler& list) {
    for (const HandlerFault& fault : check_handler(list)) {
      const std::string who = fault.step < list.steps.size()
                                  ? "step " + std::to_string(fault.step + 1) + ", `" +
                                        std::string(list.steps[fault.step].kind->name) + "`,"
                                  : "the handler";
      complaints.push_back({name, {fault.message, {who}}});
    }
  };
  check_list("handler", params.handler);
  if (!params.on_giving_up.steps.empty()) check_list("on_giving_up", params.on_giving_up);
  std::size_t steps = 0;
  for (const StatedStep& each : stated_steps(part)) {
    check_asked(board, part, each, complaints);
    if (const auto checked = check_step_place(board, part, each); !checked)
      complaints.push_back(
          {each.list(),
           {checked.error(), {std::to_string(each.place + 1), std::string(each.step.kind->name)}}});
    steps += 1 + std::size_t{!each.step.if_true.empty()} + std::size_t{!each.step.unless.empty()};
  }
  if (steps > kMostSteps && params.handler.steps.size() <= kMostSteps)
    complaints.push_back({"handler", "has more than 32 steps, counting each condition and `on_giving_up`"});
}

// Where only an acknowledgment makes room for more, its consumer would wait for ever.
void check_ack_every(const Board& board, PartId id, std::vector<PartKind::Complaint>& complaints) {
  const auto& params = board.params<ConsumerParams>(id);
  const auto& broker = board.params<BrokerParams>(link_of(board, index(id)).server);
  const bool makes_room = queue_kinds()[static_cast<std::size_t>(broker.redelivery)]->is_read;
  if (makes_room || params.auto_ack || params.ack_every <= params.prefetch.value_or(INT64_MAX)) return;
  complaints.push_back({"ack_every",
                        {"waits for {1} messages, but `prefetch` allows only {2}",
                         {std::to_string(params.ack_every), std::to_string(*params.prefetch)}}});
}

void check_commits(const Board& board, PartId id, std::vector<PartKind::Complaint>& complaints) {
  const auto& params = board.params<ConsumerParams>(id);
  if (params.commits != Commits::lowest_open) return;
  if (!kind_of_queues(board.params<BrokerParams>(link_of(board, index(id)).server)).has_positions)
    return complaints.push_back(
        {"commits", "needs offsets to commit, so a broker with \"redelivery\": \"offset\""});
  if (params.auto_ack)
    complaints.push_back(
        {"commits", "cannot wait for open messages, because `auto_ack` stores each offset on delivery"});
}

// A transaction without a database would run on the worker's own table, and leave the cache unused.
void check_transactions(const Board& board, const Part& part, std::vector<PartKind::Complaint>& complaints) {
  const std::size_t databases = links_for(board, part, *find_step_kind("begin")).size();
  if (databases > 1)
    complaints.push_back(
        {"", {"can use only one database; it has links to {1}", {std::to_string(databases)}}});
  const std::vector<LinkId> caches = cache_links(board, part);
  const std::vector<HandlerStep>& steps = std::any_cast<const ConsumerParams&>(part.params).handler.steps;
  const auto opens = [](const HandlerStep& step) { return step.kind->role == StepRole::opens; };
  if (databases > 0 || caches.empty() || std::none_of(steps.begin(), steps.end(), opens)) return;
  complaints.push_back({"handler",
                        {"begins a transaction, but the cache `{1}` has none; link this part to a database",
                         {server_of(board, caches.front()).drafted}}});
}

// Whether a delivery could be unsettled for longer than its broker allows, though it were the last of all
// jobs. Where it cannot, no clock runs for it.
bool may_hold_for_long(const Board& board, const Part& part) {
  const auto& params = *std::any_cast<ConsumerParams>(&part.params);
  const Duration allowed =
      board.params<BrokerParams>(board.links[index(part.links.front())].server).ack_timeout;
  if (params.handling_time.shape != Delay::Shape::fixed || params.on_failure == OnFailure::leave) return true;
  Duration each = params.requeue_after;
  for (const BoardStep& step : part.steps) {
    each = sum_of(each, step.takes.mean);
    if (step.role == StepRole::custom || step.role == StepRole::reads || !step.takes.is_fixed())
      return true;  // a custom step may wait for a key
    if (step.link != kNoLink && server_of(board, step.link).concurrency > 0) return true;
    if (step.requests > 1 && step.link != kNoLink && !board.links[index(step.link)].to_store)
      each = sum_of(each, (step.timeout + 10 * params.retry_pause) * step.requests);
  }
  constexpr Duration kWhateverElse = 5min;
  const std::int64_t in_a_row = board.jobs / part.workers + 1;
  return allowed <= kWhateverElse || each.count() >= (allowed - kWhateverElse).count() / in_a_row;
}

}  // namespace

// Without a name, it is what the part that does the work calls its effect.
Effect effect_of_step(const Board& board, const Part& part, const HandlerStep& step) {
  const LinkId link = link_of_step(board, part, step);
  const Part& holder = link == kNoLink ? part : server_of(board, link);
  const PartKind* kind = step.kind->role == StepRole::calls ? holder.kind : part.kind;
  const std::string& name = step.undoes.empty() ? step.name : step.undoes;
  const bool is_own = name.empty() || name == kind->effect.noun;
  return {.name = is_own ? std::string(kind->effect.noun) : name,
          .done = is_own ? kind->effect.done : EffectWords{}.done,
          .queue = board.links[index(part.links.front())].queue,
          .holder = PartId{holder.first_replica},
          .is_status = step.kind->sets_status,
          .is_shared = board.has_statuses && !is_own && writes_status(part)};
}

void check_consumer(const Board& board, PartId id, std::vector<PartKind::Complaint>& complaints) {
  const Part& part = board.parts[index(id)];
  const auto& params = board.params<ConsumerParams>(id);
  if (params.workers > most_workers(params)) {
    const std::string most = std::to_string(most_workers(params));
    complaints.push_back(
        {concurrency_key(params),
         {params.workers == 1 ? "is {1} worker, but its machine runs at most {2} (50 per vcpu)"
                              : "is {1} workers, but its machine runs at most {2} (50 per vcpu)",
          {std::to_string(params.workers), most}}});
  }
  if (params.batch > 1 && params.prefetch && params.batch > *params.prefetch) {
    complaints.push_back({"batch",
                          {"is {1} messages, but `prefetch` allows only {2}",
                           {std::to_string(params.batch), std::to_string(*params.prefetch)}}});
  }
  const auto brokers = std::count_if(part.links.begin(), part.links.end(), [&](LinkId link) {
    return board.links[index(link)].talk == Talk::consuming;
  });
  if (brokers != 1) {
    complaints.push_back(
        {"", {"needs exactly one link from a broker; it has {1}", {std::to_string(brokers)}}});
  } else {
    check_effects(board, id, complaints);
    check_ack_every(board, id, complaints);
    check_commits(board, id, complaints);
  }
  check_transactions(board, part, complaints);
  check_steps(board, id, complaints);
}

void lay_out_consumer(Board& board, PartId id) {
  Part& part = board.parts[index(id)];
  auto& params = std::any_cast<ConsumerParams&>(part.params);
  board.longest_hold = std::max(board.longest_hold, params.timeout.value_or(0s));
  part.workers = static_cast<std::uint32_t>(params.workers);
  part.first_worker = board.workers;
  board.workers += part.workers;
  if (params.blocks_connection) board.has_blocking_client = true;

  const QueueKind& queues = *board.parts[index(link_of(board, index(id)).server)].queue_kind;
  if (queues.has_positions) params.lists_failures = false;
  lay_out_steps(board, id, params.handler);
  part.handler_steps = static_cast<std::uint8_t>(part.steps.size());
  lay_out_steps(board, id, params.on_giving_up);
  Link& link = board.links[index(part.links.front())];
  for (const LinkId each : part.links) {
    board.links[index(each)].reconnect = board.links[index(each)].round_trip * params.reconnect_round_trips;
    board.links[index(each)].confirms = board.links[index(each)].talk == Talk::publishing;
  }
  if (queues.is_sender) link.reconnect = Duration::zero();
  link.is_read = queues.is_read;
  link.has_positions = queues.has_positions;
  if (link.has_positions) {
    link.first_position = board.positions;
    board.positions += board.queues[index(link.queue)].partitions;
    board.longest_hold = std::max(board.longest_hold, params.poll_timeout);
  }
  const std::int64_t taken = params.workers * params.batch;
  const std::int64_t prefetch = params.prefetch.value_or(link.is_read ? taken : INT64_MAX);
  link.prefetch = static_cast<std::uint32_t>(std::min<std::int64_t>(prefetch, UINT32_MAX));
  // One that reads does so when a worker is free: a batch at a time where it takes those.
  const bool asks = link.is_read && !board.params<BrokerParams>(link.server).pushes;
  link.reads_below = asks ? static_cast<std::uint32_t>(taken - params.batch + 1) : UINT32_MAX;
  link.loses_one_alone = queues.loses_one_alone;
  link.settles_at_once = params.auto_ack && !queues.has_positions;
  if (link.settles_at_once && !link.is_read) link.prefetch = UINT32_MAX;
  if (may_hold_for_long(board, part)) board.parts[index(link.server)].may_hold_for_long = true;
}

}  // namespace ackboard
