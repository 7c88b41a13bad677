// All steps of a handler, each a row. To add one: a row here; what it does follows from its role
// (parts/store.cpp, parts/consumer.cpp).
#include <vector>

#include "sim/find_kind.hpp"
#include "sim/step_kind.hpp"

namespace ackboard {
namespace {

constexpr StepKind kSteps[] = {
    {.name = "begin",
     .meaning = "Opens a database transaction; writes inside it count only when it commits.",
     .role = StepRole::opens},
    {.name = "check",
     .meaning = "Looks for the key among the committed rows of the deduplication table; if it is there, the "
                "delivery is a duplicate.",
     .role = StepRole::looks_up},
    {.name = "record",
     .meaning = "Inserts the key into the deduplication table; with a unique index, it waits for any open "
                "transaction that has the key; a committed key makes the delivery a duplicate.",
     .role = StepRole::records},
    {.name = "effect",
     .meaning =
         "Applies a local effect, such as a ledger row; inside a transaction, it counts at the commit.",
     .role = StepRole::applies,
     .takes_handling_time = true},
    {.name = "commit",
     .meaning = "Commits the transaction: its key, effects and outbox messages become permanent.",
     .role = StepRole::closes},
    {.name = "ack",
     .meaning = "Acknowledges the delivery (SQS DeleteMessage, Kafka offset commit); it counts when it "
                "reaches the broker.",
     .role = StepRole::acknowledges},
    // Behind the others: their places are in codes and in counterexamples.
    {.name = "call",
     .meaning = "Calls an external service for an effect, such as a charge; a rollback does not undo it.",
     .role = StepRole::calls},
    {.name = "save_result",
     .meaning = "Stores the call's result with the recorded key; a redelivery that finds the key without a "
                "result calls again.",
     .role = StepRole::saves},
    {.name = "publish",
     .meaning =
         "Publishes a message, either directly to a broker or to the database's outbox for a relay to send.",
     .role = StepRole::publishes},
};

}  // namespace

std::span<const StepKind* const> step_kinds() {
  static constexpr auto kRows = rows_of(kSteps);
  return kRows;
}

std::span<const std::string_view> step_names() {
  static const std::vector<std::string_view> names = [] {
    std::vector<std::string_view> all;
    for (const StepKind& kind : kSteps) all.push_back(kind.name);
    return all;
  }();
  return names;
}

const StepKind* find_step_kind(std::string_view name) { return find_kind(step_kinds(), name); }

std::uint8_t index_of(const StepKind& kind) { return static_cast<std::uint8_t>(&kind - kSteps); }

}  // namespace ackboard
