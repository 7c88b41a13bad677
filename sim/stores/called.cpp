#include "sim/stores/called.hpp"

#include <algorithm>

#include "sim/parts/machine.hpp"

namespace ackboard {
namespace {

// To the session that it came in: if that is gone, nobody hears it.
void answer(Simulation& simulation, std::uint32_t id, Answer what) {
  CallRow& call = simulation.state().calls[id];
  const LinkRow& link = simulation.state().links[index(call.link)];
  if (!link.server_up || link.server_session != call.session) return;
  const Event event{.signal = Signal::answer_arrives,
                    .aux = static_cast<std::uint8_t>(what),
                    .link = call.link,
                    .session = call.session,
                    .subject = id};
  simulation.send(Crossing::answer, event, call.entry, [&] { return simulation.passage_of(call); });
}

// What was sent over a connection that is gone since comes to nobody.
bool has_come(const Simulation& simulation, const Event& event) {
  const LinkRow& link = simulation.state().links[index(event.link)];
  return link.server_up && link.server_session == event.session;
}

bool is_of_this_process(const Simulation& simulation, const Event& event) {
  return event.session == static_cast<std::uint16_t>(simulation.state().parts[index(event.part)].crashes);
}

// What a fault is asked about a request: how long its work takes, how it ends.
FaultPoint point_of(const Simulation& simulation, Question question, PartId part, const CallRow& call) {
  const Passage whose = simulation.passage_of(call);
  return {question,      0,           false,     whose.step, static_cast<std::uint16_t>(part),
          whose.request, whose.queue, whose.job, whose.copy, whose.number};
}

// How long what usually takes so long takes now.
Duration time_of_work(Simulation& simulation, PartId part, std::uint32_t id, Duration usual) {
  CallRow& call = simulation.state().calls[id];
  if (!simulation.asks(Question::working, part) || call.rolls_back) return usual;
  return simulation.time_of_work(point_of(simulation, Question::working, part, call), usual, call.delivery,
                                 call.entry);
}

// The handler that asks.
const BoardStep* steps_of(const Simulation& simulation, const CallRow& call) {
  const Board& board = simulation.board();
  return board.parts[index(board.links[index(call.link)].client)].steps.data();
}

// ---- a database

struct DatabaseParams : Machine, StoreParams {};

class Database {
 public:
  Database(Simulation& simulation, PartId part)
      : simulation_(simulation), state_(simulation.state()), part_id_(part) {}

  void on_event(const Event& event) {
    if (event.signal == Signal::request_arrives && has_come(simulation_, event)) on_request(event);
    if (event.signal == Signal::work_done && is_of_this_process(simulation_, event)) work(event.subject);
    if (event.signal == Signal::outbox_asked && has_come(simulation_, event)) show_outbox(event);
  }

  // Of a client that is gone. A commit that had arrived stands.
  void end_transactions(LinkId link, EntryId cause) {
    forget_waiting(link);
    roll_back(link, cause, false);
  }

  // Its process is gone, and all that was not committed.
  void on_crash(EntryId cause) {
    const std::vector<LinkId>& links = simulation_.board().parts[index(part_id_)].links;
    for (const LinkId link : links) forget_waiting(link);
    for (const LinkId link : links) roll_back(link, cause, true);
    forget_left_behind();
  }

 private:
  Store store() { return {simulation_, part_id_, simulation_.params<DatabaseParams>(part_id_)}; }

  [[nodiscard]] const Part& client_of(LinkId link) const {
    return simulation_.board().parts[index(simulation_.board().links[index(link)].client)];
  }

  // First all, or the end of one transaction would let another go on that ends with it.
  void forget_waiting(LinkId link) {
    const Part& client = client_of(link);
    for (std::uint32_t at = 0; at < client.workers; ++at) store().forget_waiting(client.first_worker + at);
  }

  void roll_back(LinkId link, EntryId cause, bool commits_too) {
    const Part& client = client_of(link);
    for (std::uint32_t at = 0; at < state_.transactions.size(); ++at) {
      const TransactionRow& row = state_.transactions[at];
      const std::uint32_t worker = row.left_by == kNone ? at : row.left_by;
      const bool is_of_client =
          worker >= client.first_worker && worker < client.first_worker + client.workers;
      EntryId entry = cause;
      if (is_of_client && row.is_open && (commits_too || !row.is_committing))
        store().roll_back({part_id_, worker, row.delivery, client.steps.data(), &entry, kNone, at});
    }
  }

  // Marks as sent what lies before the row that the relay is at, and tells it how many there are.
  void show_outbox(const Event& event) {
    std::uint32_t& sent = state_.parts[index(part_id_)].sent;
    if (event.subject != kNone) sent = event.subject;
    const Event answer{.signal = Signal::outbox_read,
                       .link = event.link,
                       .session = event.session,
                       .subject = sent,
                       .number = static_cast<std::uint32_t>(state_.outbox.size())};
    EntryId entry = event.cause;
    simulation_.send(Crossing::answer, answer, entry, [] { return Passage{}; });
  }

  void on_request(const Event& event) {
    CallRow& call = state_.calls[event.subject];
    call.entry = event.cause;
    const Duration takes = time_of_work(simulation_, part_id_, event.subject, call.takes);
    if (takes == Duration::zero()) return work(event.subject);
    const bool commits = !call.rolls_back && steps_of(simulation_, call)[call.step].role == StepRole::closes;
    if (commits && is_open(call)) state_.transactions[transaction_of(call)].is_committing = true;
    simulation_.schedule_work(part_id_, takes, event.subject);
  }

  // That of its worker, unless it was left behind.
  [[nodiscard]] std::uint32_t transaction_of(const CallRow& call) const {
    for (std::uint32_t at = simulation_.board().workers; at < state_.transactions.size(); ++at) {
      if (state_.transactions[at].delivery == call.delivery) return at;
    }
    return call.attempt;
  }

  // Whether that transaction is one for the delivery that the request is about.
  [[nodiscard]] bool is_open(const CallRow& call) const {
    const TransactionRow& row = state_.transactions[transaction_of(call)];
    return row.is_open && row.delivery == call.delivery;
  }

  void work(std::uint32_t id) {
    CallRow& call = state_.calls[id];
    const BoardStep* steps = steps_of(simulation_, call);
    const Errand errand{part_id_, call.attempt, call.delivery, steps, &call.entry, id, transaction_of(call)};
    if (call.rolls_back) {
      store().forget_waiting(call.attempt, call.delivery);
      if (is_open(call) && !state_.transactions[errand.transaction].is_committing) store().roll_back(errand);
      return;
    }
    // Its transaction was rolled back while this was on its way or still ran, so it comes to nothing.
    const AttemptRow& asker = state_.attempts[call.attempt];
    const bool is_awaited = asker.running && asker.call == id;
    const bool opens = steps[call.step].role == StepRole::opens;
    if ((steps[call.step].is_inside && !is_open(call)) || (opens && !is_awaited))
      return is_awaited ? answer(simulation_, id, Answer::error) : void();
    if (opens) end_earlier(call, steps);
    const StepResult result = store().run(errand, steps[call.step], call.step, call.key);
    if (result == StepResult::wait) return;  // it answers when the key is free
    if (result == StepResult::refuse && !is_awaited) store().roll_back(errand);  // nobody else will
    forget_left_behind();
    answer(simulation_, id,
           result == StepResult::go_on    ? Answer::done
           : result == StepResult::repeat ? Answer::repeat
                                          : Answer::error);
  }

  // What the worker left open when it went on to its next delivery. A commit takes its time all the same: the
  // new transaction has another connection, and that a backend of its own.
  void end_earlier(CallRow& call, const BoardStep* steps) {
    const TransactionRow row = state_.transactions[call.attempt];
    if (!row.is_open) return;
    if (!row.is_committing)
      return store().roll_back({part_id_, call.attempt, row.delivery, steps, &call.entry});
    state_.transactions[call.attempt] = {};
    state_.transactions.push_back(row);
    state_.transactions.back().left_by = call.attempt;
  }

  void forget_left_behind() {
    std::vector<TransactionRow>& all = state_.transactions;
    const auto first = all.begin() + simulation_.board().workers;
    all.erase(std::remove_if(first, all.end(), [](const TransactionRow& row) { return !row.is_open; }),
              all.end());
  }

  Simulation& simulation_;
  State& state_;
  PartId part_id_;
};

std::span<const ParamSpec> database_params() {
  static const std::vector<ParamSpec> specs = [] {
    std::vector<ParamSpec> all;
    add_store_params<DatabaseParams>(all, nullptr);
    add_machine_params<DatabaseParams>(all, 1000, 1'000'000'000);
    return all;
  }();
  return specs;
}

void check_is_asked(const Board& board, PartId id, std::vector<PartKind::Complaint>& complaints) {
  if (board.parts[index(id)].links.empty())
    complaints.push_back({"", "is not used: add a link from a worker to it"});
}

// ---- somebody else's system

class CalledPart {
 public:
  CalledPart(Simulation& simulation, PartId part, const CalledParams& params)
      : simulation_(simulation), state_(simulation.state()), part_id_(part), params_(params) {}

  // As the IETF draft on idempotency keys has it: the first answer again, a conflict while the first request
  // runs, a refusal of the same key with another content.
  void on_request(const Event& event) {
    CallRow& call = state_.calls[event.subject];
    call.entry = event.cause;
    const bool has_key = call.key != 0 && params_.idempotency_keys;
    if (!has_key && params_.requires_key) return refuse(event.subject, Answer::missing_key);
    if (has_key) {
      if (params_.keys_kept_for != kEndless)
        forget_old_keys(simulation_, part_id_, params_.keys_kept_for, true);
      std::uint32_t& key = simulation_.key_row(call.key);
      if (key != kNoRow) return answer_again(event.subject, key);
      key = call.attempt + 1;
    }
    if (fails(call, false)) return end_in_error(event.subject);
    call.entry = simulation_.note_of(What::work_begun, part_id_, call.delivery, call.entry);
    if (params_.is_provider) ++state_.counters.provider_calls;
    const Duration takes = time_of_work(simulation_, part_id_, event.subject, time_of(call));
    simulation_.schedule_work(part_id_, takes, event.subject);
  }

  void on_done(std::uint32_t id) {
    CallRow& call = state_.calls[id];
    simulation_.apply(steps_of(simulation_, call)[call.step], part_id_, call.attempt, call.delivery,
                      call.entry);
    const bool fails_now = fails(call, true);
    remember(call, fails_now && params_.remembers_errors);
    fails_now ? refuse(id, Answer::error) : answer(simulation_, id, Answer::done);
  }

 private:
  void answer_again(std::uint32_t id, std::uint32_t key) {
    CallRow& call = state_.calls[id];
    if (!is_answered(key)) {
      call.entry = simulation_.note_of(What::still_busy, part_id_, call.delivery, call.entry);
      return answer(simulation_, id, Answer::busy);
    }
    const bool had_error = key == answered(amount_of(call), true);
    const bool is_same = had_error || key == answered(amount_of(call), false);
    if (!is_same && params_.compares_amount) return refuse(id, Answer::mismatch);
    call.entry = simulation_.note_of(What::recognized, part_id_, call.delivery, call.entry);
    had_error ? refuse(id, Answer::error) : answer(simulation_, id, Answer::done);
  }

  void refuse(std::uint32_t id, Answer why) {
    CallRow& call = state_.calls[id];
    call.entry = simulation_.note_of(What::error_answered, part_id_, call.delivery, call.entry,
                                     static_cast<std::uint8_t>(why));
    answer(simulation_, id, why);
  }

  // Nothing was done, and what is not remembered is tried anew.
  void end_in_error(std::uint32_t id) {
    const CallRow& call = state_.calls[id];
    if (params_.remembers_errors) remember(call, true);
    if (!params_.remembers_errors && call.key != 0 && params_.idempotency_keys)
      simulation_.key_row(call.key) = kNoRow;
    refuse(id, Answer::error);
  }

  void remember(const CallRow& call, bool with_error) {
    if (call.key == 0 || !params_.idempotency_keys) return;
    simulation_.key_row(call.key) = answered(amount_of(call), with_error);
    if (params_.keys_kept_for != kEndless)
      keep_key(simulation_, part_id_, call.key, call.delivery, call.entry);
  }

  bool fails(const CallRow& call, bool after) {
    if (!simulation_.asks(Question::answering, part_id_)) return false;
    FaultPoint point = point_of(simulation_, Question::answering, part_id_, call);
    point.after = after;
    return simulation_.hit(point).hits;
  }

  [[nodiscard]] std::uint8_t amount_of(const CallRow& call) const {
    const MessageRow& message = state_.messages[index(state_.deliveries[call.delivery].message)];
    return state_.submissions[index(message.submission)].amount;
  }

  [[nodiscard]] Duration time_of(const CallRow& call) {
    if (params_.handling_time.shape == Delay::Shape::fixed) return params_.handling_time.mean;
    const Passage whose = simulation_.passage_of(call);
    const std::uint32_t which = (whose.number << 8U) | call.request;
    return scaled(params_.handling_time.mean,
                  simulation_.exponential(simulation_.stream(part_id_), index(whose.job), which));
  }

  Simulation& simulation_;
  State& state_;
  PartId part_id_;
  const CalledParams& params_;
};

// ---- a service

struct ServiceParams : CalledParams {
  ServiceParams() { idempotency_keys = false; }
};

ServiceParams service_defaults() {
  ServiceParams params;
  params.handling_time = {Delay::Shape::fixed, 50ms};
  return params;
}

std::span<const ParamSpec> service_params() {
  static const std::vector<ParamSpec> specs = [] {
    std::vector<ParamSpec> all{param<ServiceParams, &ServiceParams::handling_time>(
        {.name = "handling_time",
         .type = ParamType::delay,
         .standard = service_defaults().handling_time,
         .least = Duration::zero(),
         .most = kLongestDuration,
         .meaning = "How long a request takes. Its effect is applied at the end.",
         .source = "Ackboard's choice for a partner's API"})};
    add_called_params<ServiceParams>(all, nullptr);
    return all;
  }();
  return specs;
}

}  // namespace

void handle_at_called(Simulation& simulation, PartId part, const CalledParams& params, const Event& event) {
  CalledPart called(simulation, part, params);
  if (event.signal == Signal::request_arrives && has_come(simulation, event)) called.on_request(event);
  if (event.signal == Signal::work_done && is_of_this_process(simulation, event))
    called.on_done(event.subject);
}

void crash_called(Simulation& simulation, PartId part) {
  State& state = simulation.state();
  const auto set_free = [](std::uint32_t& value) {
    if (!is_answered(value)) value = kNoRow;
  };
  const std::vector<KeySpace>& spaces = simulation.board().key_spaces;
  for (const KeySpace& space : spaces) {
    if (space.keeper != part || space.record_at == KeySpace::kNoRecord) continue;
    for (std::size_t job = 0; job < state.jobs.size(); ++job) set_free(state.record[space.record_at + job]);
  }
  for (KeyRow& row : state.keys) {
    if (spaces[space_of(row.key)].keeper == part) set_free(row.value);
  }
}

extern const PartKind database_part;
const PartKind database_part{
    .name = "database",
    .meaning =
        "A transactional database shared by the workers linked to it; it stores their effects, deduplication "
        "table and outbox.",
    .role = Role::store,
    .can_crash = true,
    .params = database_params,
    .defaults = [] { return std::any(DatabaseParams{}); },
    .params_at = params_inside<DatabaseParams>,
    .check = check_is_asked,
    .lay_out = [](Board&, PartId) {},
    .price_micro_usd =
        [](const std::any& params) { return price_of(std::any_cast<const DatabaseParams&>(params)); },
    .state_bytes = 0,
    .start = [](Simulation&, PartId) {},
    .on_event = [](Simulation& simulation, PartId part,
                   const Event& event) { Database(simulation, part).on_event(event); },
    .on_connection = [](Simulation&, PartId, LinkId, bool, EntryId) {},
    .on_client =
        [](Simulation& simulation, PartId part, const Event& event, bool up, EntryId cause) {
          if (!up) Database(simulation, part).end_transactions(event.link, cause);
        },
    .on_crash = [](Simulation& simulation, PartId part,
                   EntryId cause) { Database(simulation, part).on_crash(cause); },
    .on_restart = [](Simulation&, PartId, EntryId) {},
};

extern const PartKind service_part;
const PartKind service_part{
    .name = "service",
    .meaning = "An external service that a worker calls, such as a mail sender or a partner's API.",
    .role = Role::called,
    .can_crash = true,
    .effect = {.done = "sent", .noun = "request"},
    .params = service_params,
    .defaults = [] { return std::any(service_defaults()); },
    .params_at = params_inside<ServiceParams>,
    .check = check_is_asked,
    .lay_out = [](Board&, PartId) {},
    .price_micro_usd = [](const std::any&) { return std::int64_t{0}; },
    .state_bytes = 0,
    .start = [](Simulation&, PartId) {},
    .on_event =
        [](Simulation& simulation, PartId part, const Event& event) {
          handle_at_called(simulation, part, simulation.params<ServiceParams>(part), event);
        },
    .on_connection = [](Simulation&, PartId, LinkId, bool, EntryId) {},
    .on_crash = [](Simulation& simulation, PartId part, EntryId) { crash_called(simulation, part); },
    .on_restart = [](Simulation&, PartId, EntryId) {},
};

}  // namespace ackboard
