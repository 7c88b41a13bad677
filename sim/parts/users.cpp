#include "sim/parts/users.hpp"

#include <algorithm>
#include <string>

#include "sim/board.hpp"
#include "sim/param.hpp"
#include "sim/parts/broker.hpp"
#include "sim/parts/entity_notes.hpp"
#include "sim/parts/users_run.hpp"

namespace ackboard {
namespace {

Sentence needs_confirms(const Board& board, std::size_t part) {
  if (board.params<UsersParams>(PartId{static_cast<std::uint16_t>(part)}).confirms) return {};
  return "does nothing without confirms: each job is published once";
}

constexpr std::string_view kContents[] = {"own", "alike"};

const BrokerParams& broker_of_users(const Board& board, std::size_t part) {
  return board.params<BrokerParams>(board.links[index(board.parts[part].links.front())].server);
}

Sentence nobody_compares(const Board& board, std::size_t part) {
  const PartId own = board.links[index(board.parts[part].links.front())].server;
  bool compares = false;  // that one, or one behind it
  for (std::uint16_t at = 0; at < board.parts.size(); ++at) {
    if (board.parts[at].role != Role::broker || board.parts[at].origin != own) continue;
    const auto& params = board.params<BrokerParams>(PartId{at});
    compares = compares || (params.drops_repeats_for && params.known_by == KnownBy::content);
  }
  return compares ? "" : "does nothing: no broker deduplicates by content";
}

Sentence nobody_asks_for_its_disk(const Board& board, std::size_t part) {
  const bool asks = broker_of_users(board, part).outlives_crash == OutlivesCrash::persistent;
  return asks ? "" : "does nothing: the broker persists either all messages or none";
}

Sentence always_has_a_queue(const Board& board, std::size_t) {
  const bool lacks_one = std::any_of(board.faults.begin(), board.faults.end(),
                                     [](const Fault& fault) { return fault.question == Question::routing; });
  return lacks_one ? "" : "does nothing without an `unroute` fault";
}

// With these bounds, no total overflows.
constexpr std::int64_t kLargestAmount = 1'000'000'000, kLargestTotal = 1'000'000'000'000'000;

ParamSpec total_spec(std::string_view name, std::string_view meaning, std::string_view unset,
                     std::int64_t largest) {
  return {.name = name,
          .type = ParamType::integer,
          .least = -largest,
          .most = largest,
          .meaning = meaning,
          .unset = unset,
          .is_traffic = true};
}

void set_entities(std::any& params, const Value& value) {
  const auto* name = std::get_if<std::string_view>(&value);
  set_param<UsersParams, &UsersParams::entities>(params, name == nullptr ? value : Value{});
  std::any_cast<UsersParams&>(params).entities_of =
      name == nullptr ? std::nullopt : std::optional(std::string(*name));
}

Value get_entities(const std::any& params) {
  const std::optional<std::string>& name = std::any_cast<const UsersParams&>(params).entities_of;
  return name ? Value{std::string_view(*name)} : get_param<UsersParams, &UsersParams::entities>(params);
}

ParamSpec entities_spec() {
  return {.name = "entities",
          .type = ParamType::count,
          .least = std::int64_t{1},
          .most = std::int64_t{20'000'000},
          .meaning =
              "Makes the jobs events about this many entities, in turn. A later job is a newer version, "
              "which a `set` effect writes. The entity selects the partition or message group. "
              "The name of another producer shares its entities, opening and minimum.",
          .unset = "jobs are unrelated",
          .may_name_producer = true,
          .is_traffic = true,
          .in_vain = doubt_about_sharing,
          .set = set_entities,
          .get = get_entities};
}

std::span<const ParamSpec> users_params() {
  static const std::vector<ParamSpec> specs{
      param<UsersParams, &UsersParams::jobs>(
          {.name = "jobs",
           .type = ParamType::count,
           .least = std::int64_t{1},
           .most = std::int64_t{20'000'000},
           .meaning = "Number of jobs. Required unless `arrivals` is a list.",
           .source = "the scenario sets it",
           .unset = "the length of `arrivals`",
           .is_traffic = true}),
      param<UsersParams, &UsersParams::arrivals>(
          {.name = "arrivals",
           .type = ParamType::arrivals,
           .standard = Arrivals{},
           .meaning = "When jobs arrive: all at once, at a fixed interval, at random with a mean rate, or at "
                      "listed times.",
           .source = "a burst is the simplest traffic; the first job arrives at 0 s",
           .is_traffic = true}),
      param<UsersParams, &UsersParams::confirms>(
          {.name = "confirms",
           .type = ParamType::boolean,
           .standard = true,
           .meaning = "Publisher confirms. If false, a lost publish goes unnoticed.",
           .source = "rabbitmq-website, docs/confirms.md: publisher confirms"}),
      param<UsersParams, &UsersParams::confirm_timeout>(
          {.name = "confirm_timeout",
           .type = ParamType::duration,
           .standard = Duration{5s},
           .least = Duration{1ms},
           .most = kLongestDuration,
           .meaning = "How long the producer waits for a confirm before it publishes again.",
           .source = "RabbitMQ's tutorial on publisher confirms waits 5 s",
           .endless = "never",
           .in_vain = needs_confirms}),
      param<UsersParams, &UsersParams::publishes>(
          {.name = "publishes",
           .type = ParamType::count,
           .standard = std::int64_t{3},
           .least = std::int64_t{1},
           .most = std::int64_t{100},
           .meaning = "Maximum publish attempts per job. After the last, the user gets an error.",
           .source = "Ackboard's choice: two retries",
           .in_vain = needs_confirms}),
      param<UsersParams, &UsersParams::reconnect_round_trips>(
          reconnect_spec(kToSelectConfirms, takes_no_round_trip)),
      param<UsersParams, &UsersParams::persistent>(
          {.name = "persistent",
           .type = ParamType::boolean,
           .standard = true,
           .meaning = "If true, the broker writes the messages to disk (AMQP delivery mode 2). If false, a "
                      "broker crash loses them, even if confirmed.",
           .source = "measured on RabbitMQ 3.10.8 classic queues; quorum queues persist every message",
           .in_vain = nobody_asks_for_its_disk}),
      param<UsersParams, &UsersParams::mandatory>(
          {.name = "mandatory",
           .type = ParamType::boolean,
           .standard = false,
           .meaning = "If true, the broker returns an unroutable message to the producer. If false, a "
                      "connection broker confirms and drops it.",
           .source = "AMQP's `mandatory` flag; measured on RabbitMQ 3.10.8",
           .in_vain = always_has_a_queue}),
      param<UsersParams, &UsersParams::content>(
          {.name = "content",
           .type = ParamType::choice,
           .standard = std::int64_t{0},
           .meaning = "Whether each job has its own message body, or all are alike, which content-based "
                      "deduplication mistakes for duplicates.",
           .source = "most message bodies contain an ID",
           .choices = kContents,
           .in_vain = nobody_compares}),
      entities_spec(),
      param<UsersParams, &UsersParams::amount>(total_spec(
          "amount", "What each job adds to the totals of its entity, such as a balance. A debit is negative.",
          "entities have no totals", kLargestAmount)),
      param<UsersParams, &UsersParams::opening>(
          total_spec("opening", "The value of each total before the first job.", "0", kLargestTotal)),
      param<UsersParams, &UsersParams::minimum>(
          total_spec("minimum", "The lowest value that a total may have. The condition `enough` tests it.",
                     "no minimum", kLargestTotal)),
  };
  return specs;
}

void check_users(const Board& board, PartId id, std::vector<PartKind::Complaint>& complaints) {
  const Part& part = board.parts[index(id)];
  const auto& params = board.params<UsersParams>(id);
  const bool listed = params.arrivals.shape == Arrivals::Shape::times;
  const auto times = static_cast<std::int64_t>(params.arrivals.times.size());
  if (!params.jobs && !listed)
    complaints.push_back({"jobs", "is missing: set the number of jobs, for example 10"});
  if (listed && times == 0) complaints.push_back({"arrivals", "is an empty list, so there are no jobs"});
  if (params.jobs && listed && *params.jobs != times) {
    complaints.push_back({"jobs",
                          {"is {1}, but `arrivals` lists {2} times; make them agree, or remove one",
                           {std::to_string(*params.jobs), std::to_string(times)}}});
  }
  if (params.amount == 0) complaints.push_back({"amount", "is 0, so no total could be wrong"});
  if (params.amount && !params.entities && !params.entities_of)
    complaints.push_back({"amount", R"(needs "entities", the number of accounts that the jobs share)"});
  if (!params.amount && (params.opening || params.minimum))
    complaints.push_back(
        {params.opening ? "opening" : "minimum", R"(needs "amount", which gives the entities totals)"});
  if (!params.entities_of && params.minimum > params.opening.value_or(0))
    complaints.push_back({"minimum", R"(is above "opening", so each total starts below it)"});
  if (part.links.size() != 1) {
    complaints.push_back(
        {"", {"needs exactly one link to a broker; it has {1}", {std::to_string(part.links.size())}}});
  }
}

void lay_out_users(Board& board, PartId id) {
  Part& part = board.parts[index(id)];
  const auto& params = board.params<UsersParams>(id);
  part.first_job = JobId{board.jobs};
  part.jobs = static_cast<std::uint32_t>(
      params.jobs ? *params.jobs : static_cast<std::int64_t>(params.arrivals.times.size()));
  board.jobs += part.jobs;
  part.amount = params.amount.value_or(0);
  Link& link = board.links[index(part.links.front())];
  link.reconnect = link.round_trip * params.reconnect_round_trips;
  link.confirms = params.confirms;
}

}  // namespace

extern const PartKind users_part;
const PartKind users_part = part_kind<UsersParams, UsersState>({
    .name = "producer",
    .meaning = "Producers: they create jobs and publish them to a broker.",
    .role = Role::publisher,
    .can_crash = false,
    .params = users_params,
    .defaults = [] { return std::any(UsersParams{}); },
    .check = check_users,
    .lay_out = lay_out_users,
    .start = call_method<Users, &Users::start>,
    .on_event = Users::handle,
    .on_connection =
        [](Simulation& simulation, PartId part, LinkId, bool up, EntryId cause) {
          Users users(simulation, part);
          if (up) users.on_connection_up(cause);
          if (!up) users.on_connection_lost(cause);
        },
});

}  // namespace ackboard
