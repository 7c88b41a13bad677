// Lists all kinds of stores, and the steps that they declare. To add a store, add its file and one line here.
#include "sim/find_kind.hpp"
#include "sim/stores/store_kind.hpp"

#define ACKBOARD_STORES(X)  \
  X(database_store)         \
  X(payment_provider_store) \
  X(service_store)          \
  X(cache_store)

namespace ackboard {
namespace {

// These steps talk to a broker, so no store declares them.
constexpr StepKind kBrokerSteps[] = {
    {.name = "ack",
     .meaning = "Acknowledges the delivery (SQS DeleteMessage, Kafka offset commit); it counts when it "
                "reaches the broker.",
     .number = 5,
     .role = StepRole::acknowledges,
     .if_repeated = "{1} appears twice; a broker closes the channel on a second acknowledgment"},
    {.name = "publish",
     .meaning =
         "Publishes a message, either directly to a broker or to the database's outbox for a relay to send.",
     .number = 8,
     .role = StepRole::publishes,
     .joins_transaction = true},
};

}  // namespace

#define DECLARE(kind) extern const StoreKind kind;
ACKBOARD_STORES(DECLARE)
#undef DECLARE

std::span<const StoreKind* const> store_kinds() {
#define ADDRESS(kind) &(kind),
  static constexpr const StoreKind* kAll[] = {ACKBOARD_STORES(ADDRESS)};
#undef ADDRESS
  return kAll;
}

std::span<const StepKind* const> step_kinds() {
  static const std::vector<const StepKind*> kinds = [] {
    const std::vector<const StepKind*> declared =
        with_rows_of_stores<StepKind>(kBrokerSteps, &StoreKind::steps);
    std::vector<const StepKind*> all(declared.size());
    for (const StepKind* kind : declared) all.at(kind->number) = kind;
    return all;
  }();
  return kinds;
}

std::span<const StepKind* const> written_step_kinds() {
  static const std::vector<const StepKind*> kinds = [] {
    std::vector<const StepKind*> all(step_kinds().begin(), step_kinds().end());
    std::erase_if(all, [](const StepKind* kind) { return kind->role == StepRole::tests; });
    return all;
  }();
  return kinds;
}

std::span<const std::string_view> step_names() {
  static const std::vector<std::string_view> names = [] {
    std::vector<std::string_view> all;
    for (const StepKind* kind : step_kinds()) all.push_back(kind->name);
    return all;
  }();
  return names;
}

const StepKind* find_step_kind(std::string_view name) { return find_kind(step_kinds(), name); }

}  // namespace ackboard
