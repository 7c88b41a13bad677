// Who runs a handler, and who charges. A provider that a worker calls is somebody else's system; on the
// three-part board it hosts the handler itself, and its charge and its record share one store.
#include <array>
#include <string>

#include "sim/stores/called.hpp"
#include "sim/parts/broker.hpp"
#include "sim/parts/consumer.hpp"
#include "sim/parts/consumer_params.hpp"

namespace ackboard {
namespace {

ConsumerParams provider_defaults() {
  ConsumerParams params;
  params.vcpu_thousandths = 2000;
  params.memory_bytes = 2'000'000'000;
  params.handling_time = {Delay::Shape::fixed, 150ms};
  params.handler = *handler_preset("every_delivery_runs_the_effect");
  params.is_provider = true;
  return params;
}

Sentence is_not_called(const Board& board, std::size_t part) {
  if (board.parts[part].role == Role::called) return {};
  return "does nothing: this part consumes from a broker, and no worker calls it";
}

std::span<const ParamSpec> provider_params() {
  static const std::vector<ParamSpec> specs = [] {
    std::vector<ParamSpec> all = consumer_params(
        provider_defaults(),
        "Ackboard's choice for a charge; public guidance for an authorization is under 300 ms");
    add_called_params<ConsumerParams>(all, is_not_called);
    return all;
  }();
  return specs;
}

bool is_called(const Simulation& simulation, PartId part) {
  return simulation.board().parts[index(part)].role == Role::called;
}

void check_provider(const Board& board, PartId id, std::vector<PartKind::Complaint>& complaints) {
  if (board.parts[index(id)].role != Role::called) check_consumer(board, id, complaints);
}

// Who is only called is somebody else's machine, and costs us nothing unless the file says so.
void lay_out_provider(Board& board, PartId id) {
  Part& part = board.parts[index(id)];
  if (part.role != Role::called) return lay_out_consumer(board, id);
  auto& params = std::any_cast<ConsumerParams&>(part.params);
  params.price_micro_usd = params.price_micro_usd.value_or(0);
}

ConsumerParams worker_defaults() {
  ConsumerParams params;
  params.handling_time = {Delay::Shape::fixed, 10ms};
  params.handler = *handler_preset("every_delivery_runs_the_effect");
  return params;
}

std::span<const ParamSpec> worker_params() {
  static const std::vector<ParamSpec> specs = [] {
    std::vector<ParamSpec> all = consumer_params(worker_defaults(), "Ackboard's choice for a database write");
    all.insert(all.begin(), replicas_param());
    return all;
  }();
  return specs;
}

constexpr auto start_consumer = [](Simulation& simulation, PartId part) {
  Consumer(simulation, part).start();
};
constexpr auto handle_at_consumer = [](Simulation& simulation, PartId part, const Event& event) {
  Consumer(simulation, part).on_event(event);
};
constexpr auto tell_consumer = [](Simulation& simulation, PartId part, LinkId link, bool up, EntryId cause) {
  Consumer consumer(simulation, part);
  up ? consumer.on_connection_up(link) : consumer.on_connection_lost(link, cause);
};
constexpr auto crash_consumer = [](Simulation& simulation, PartId part, EntryId cause) {
  Consumer(simulation, part).on_crash(cause);
};
constexpr auto held_by_consumer = [](Simulation& simulation, PartId part) {
  return Consumer(simulation, part).held();
};
constexpr auto hidden_in_consumer = [](const Simulation& simulation, PartId part) {
  const auto& state = simulation.part_state<ConsumerState>(part);
  const auto last_sent = static_cast<std::uint64_t>(state.last_sent.time_since_epoch().count());
  std::uint64_t kept = 0;  // and the last of them, by its name
  if (state.kept > 0 && state.last_kept != kNone) {
    const DeliveryRow& last = simulation.state().deliveries[state.last_kept];
    kept = (std::uint64_t{index(last.message)} << 40U) ^ (std::uint64_t{last.number} << 32U);
  }
  return ((std::uint64_t{state.kept} << 1U) | std::uint64_t{state.gives_up}) ^ (last_sent << 20U) ^ kept;
};

}  // namespace

extern const PartKind payment_provider_part;
const PartKind payment_provider_part{
    .name = "payment_provider",
    .meaning =
        "An external payment API that a worker calls; if a broker delivers to it instead, it runs the "
        "handler itself, and a charge is a row in its own database.",
    .role = Role::consumer,
    .can_crash = true,
    .can_be_called = true,
    .effect = {.done = "charged", .noun = "charge"},
    .simplification =
        "When the provider runs the handler, a rollback undoes its charge. No rollback of yours undoes a "
        "charge at a real provider.",
    .params = provider_params,
    .defaults = [] { return std::any(provider_defaults()); },
    .params_at = params_inside<ConsumerParams>,
    .check = check_provider,
    .lay_out = lay_out_provider,
    .price_micro_usd =
        [](const std::any& params) { return price_of(std::any_cast<const ConsumerParams&>(params)); },
    .state_bytes = sizeof(ConsumerState),
    .start =
        [](Simulation& simulation, PartId part) {
          if (!is_called(simulation, part)) start_consumer(simulation, part);
        },
    .on_event =
        [](Simulation& simulation, PartId part, const Event& event) {
          if (!is_called(simulation, part)) return handle_at_consumer(simulation, part, event);
          handle_at_called(simulation, part, simulation.params<ConsumerParams>(part), event);
        },
    .on_connection = tell_consumer,
    .on_crash =
        [](Simulation& simulation, PartId part, EntryId cause) {
          is_called(simulation, part) ? crash_called(simulation, part)
                                      : crash_consumer(simulation, part, cause);
        },
    .on_restart = [](Simulation&, PartId, EntryId) {},
    .held = held_by_consumer,
    .hidden_state = hidden_in_consumer,
};

extern const PartKind worker_part;
const PartKind worker_part{
    .name = "worker",
    .meaning =
        "A consumer: it runs a handler for each delivery, which can write to a database, call external "
        "services and publish.",
    .role = Role::consumer,
    .can_crash = true,
    .params = worker_params,
    .defaults = [] { return std::any(worker_defaults()); },
    .params_at = params_inside<ConsumerParams>,
    .check = check_consumer,
    .lay_out = lay_out_consumer,
    .price_micro_usd =
        [](const std::any& params) { return price_of(std::any_cast<const ConsumerParams&>(params)); },
    .state_bytes = sizeof(ConsumerState),
    .start = start_consumer,
    .on_event = handle_at_consumer,
    .on_connection = tell_consumer,
    .on_crash = crash_consumer,
    .on_restart = [](Simulation&, PartId, EntryId) {},
    .replicas = [](const std::any& params) { return std::any_cast<const ConsumerParams&>(params).replicas; },
    .held = held_by_consumer,
    .hidden_state = hidden_in_consumer,
};

}  // namespace ackboard
