// docs/fidelity.md is what the comparisons of these tests found.
#include "tests/sim/fidelity/fidelity.hpp"

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tests/sim/fidelity/real_broker.hpp"
#include "tests/sim/fidelity/real_lease_offset.hpp"
#include "tests/sim/fidelity/real_postgres.hpp"
#include "tests/sim/fidelity/real_redis.hpp"
#include "tests/sim/fidelity/real_workers.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/source_files.hpp"

namespace ackboard::fidelity_test {
namespace {

using fidelity::Finding;

// A system that was recorded.
struct System {
  std::string_view name;
  std::string_view recorded_on;
  bool is_real;          // false for an emulator or a mock
  std::size_t recorded;  // the data files hold only the recordings that are compared
};

constexpr System kRabbitMq{"RabbitMQ and PostgreSQL",
                           "Real servers: RabbitMQ 3.10.8 (one node), PostgreSQL 15", true, 193};
constexpr System kTotals{"Totals in PostgreSQL", "Real server: 15.18", true, 26};
constexpr System kJetStream{"NATS JetStream", "Real server: 2.9.10", true, 76};
constexpr System kRedis{"Redis Streams", "Real server: 7.0.15", true, 35};
constexpr System kRedisCache{"Redis as a cache", "Real server: 7.0.15", true, 25};
constexpr System kBeanstalkd{"beanstalkd", "Real server: 1.12", true, 28};
constexpr System kSqs{"Amazon SQS", "**Emulator**: fauxqs 1.9.2", false, 12};
constexpr System kKafka{"Kafka", "**Mock broker**: the librdkafka 2.0.2 client with its mock cluster", false,
                        45};
constexpr const System* kSystems[] = {&kRabbitMq,   &kTotals,     &kJetStream, &kRedis,
                                      &kRedisCache, &kBeanstalkd, &kSqs,       &kKafka};

const System* system_of(std::string_view id) {
  if (id.starts_with("PG.")) return &kTotals;
  if (id.starts_with("JS.")) return &kJetStream;
  if (id.starts_with("RS.")) return &kRedis;
  if (id.starts_with("RC.")) return &kRedisCache;
  if (id.starts_with("BS.")) return &kBeanstalkd;
  if (id.starts_with("SQ.")) return &kSqs;
  if (id.starts_with("KA.") || id.starts_with("KG.") || id.starts_with("KP.")) return &kKafka;
  return &kRabbitMq;
}

// Recordings that no test compares. They are not in the repository.
struct LeftOut {
  const System* system;
  std::size_t records;
};

constexpr LeftOut kLeftOut[] = {
    // A quorum queue that accepts an unconfirmed burst beyond its length limit; per-message TTL; a retry
    // queue. The model overshoots a limit by a fixed count and has one TTL per broker.
    {&kRabbitMq, 3},
    // What was on disk when the broker was killed just after a publish or acknowledgment. The model has only
    // the two ends of this race: confirmed messages survive, unconfirmed ones do not.
    {&kRabbitMq, 10},
    // `basic.recover`; acknowledging twice. Simulated handlers do neither.
    {&kRabbitMq, 4},
    // Transaction races without a unique index, decided in microseconds; a lock on another row. The model
    // gives one outcome per event order; the lock has no comparison.
    {&kRabbitMq, 4},
    // Size and write time of deduplication rows. No count depends on them; set times with `takes`.
    {&kRabbitMq, 7},
    // Nacks in a custom order. A simulated handler nacks only its current delivery.
    {&kRabbitMq, 1},
    // A client killed in the middle of a write. Simulated crashes fall between steps.
    {&kRabbitMq, 1},
    // Unroutable dead letters. A simulated dead-letter queue accepts every message.
    {&kRabbitMq, 2},
    // Recreated, late or successive consumers; in-memory streams; a delayed NAK that is pending. Simulated
    // consumers exist from the start; the other cases have no comparison.
    {&kJetStream, 7},
    // Trimming, deleted consumers, history reads, late groups, explicit IDs, restarts, effects in Redis. The
    // model has no such commands; the restart has no comparison.
    {&kRedis, 10},
    // Buried and delayed jobs; `DEADLINE_SOON`. The model has none of these.
    {&kBeanstalkd, 3},
    // FIFO message groups and deduplication IDs. `message_groups` and `drops_repeats_for` model them, but no
    // test compares these recordings.
    {&kSqs, 2},
    // A clean close; offsets stored in a database. Simulated processes stop only by crashing; `store_offset`
    // has no comparison.
    {&kKafka, 2},
    // Failed or custom commits; offset resets; offsets out of range. A simulated consumer commits only what
    // it acknowledged; the other cases have no comparison.
    {&kKafka, 9},
    // Producers that crash, reorder messages or use another hash. Simulated producers do not crash, send in
    // order and use murmur2.
    {&kKafka, 4},
};

constexpr const char* kLimitsAndBehaviours = R"(
- The model was developed against these recordings. They guard against regressions, but they are not an independent validation.
- Nothing was measured on AWS, on a real Kafka broker, on a webhook sender, or on Service Bus, Pub/Sub, Celery or RabbitMQ 4.x, nor were Kafka transactions.
  Those models follow the products' documentation or source; the [reference](reference.md#products) gives each source.
- Redis was killed as a process, on one node. A power failure or a failover can also lose keys that an append-only file keeps here.
- Every payment provider in these recordings is a mock.
- Most of the recordings that are not compared show what the model lacks, such as per-message TTL, trimmed streams, a clean shutdown or the state of a disk during a crash.
  Others, such as those of FIFO groups and stored offsets, have no test. [This file](../tests/sim/fidelity/fidelity_test.cpp) lists each with its reason.

## Measured behaviour

Each recording is a small client that loses, crashes or repeats something at a known point. Counts and orders must match exactly, and times and rates within a tolerance.
The recordings are the files `real-*.json` in [tests/data](../tests/data), and [scripts](../tests/recorders) record some of them again.
Each test in [tests/sim/fidelity](../tests/sim/fidelity) is named after the behaviour that it compares.

| System | Behaviours |
| --- | --- |
| RabbitMQ | Lost publishes, confirms and acknowledgments; the order of redeliveries; delivery limits and dead letters; full queues; timeouts and heartbeats; broker crashes; throughput |
| PostgreSQL | Concurrent inserts of one key; a crash between any two handler steps; lost updates, row locks, deadlocks and serializable isolation |
| JetStream, Redis Streams, beanstalkd, SQS | Lease expiry and renewal; crashes; lost acknowledgments; the order of reads |
| Kafka | Offsets after a crash or rebalance; poll timeouts; producer retries; partitioning |
| Redis as a cache | Concurrent, expired and released claims; the keys that survive a crash |

### RabbitMQ and PostgreSQL

Replicas that die together have no single right count. When one signal killed three replicas, twice, a message had 3 to 6 deliveries in 50 runs.
RabbitMQ can pass the message to a dead replica before it notices that connection's end, and that counts as an attempt.
The simulator gives the lowest count. The highest is that of a rolling stop, one attempt for each replica, so leave room for it in `max_attempts`.

### Totals in PostgreSQL

Every final balance matches. The tests leave out two known differences:

- `PG.serializable.snapshot`: With two debits of 60 from 100, PostgreSQL reads from the transaction's snapshot, fails the update, and declines the debit on the retry.
  A simulated read sees the latest commit, so the first attempt declines it.
- `PG.deadlock.opposite_order`: PostgreSQL aborted the first waiter, whose `deadlock_timeout` expires first. The simulator aborts the second at once.
)";

// The IDs of all measured recordings that a comparison checked.
std::set<std::string> measured_ids(const std::vector<Finding>& findings) {
  std::set<std::string> ids;
  for (const Finding& finding : findings) {
    if (finding.is_derived) continue;
    ids.insert(finding.records.begin(), finding.records.end());
  }
  return ids;
}

std::size_t count_of(const System* system, const std::set<std::string>& ids) {
  return static_cast<std::size_t>(std::count_if(
      ids.begin(), ids.end(), [system](const std::string& id) { return system_of(id) == system; }));
}

std::string summary(const std::set<std::string>& ids) {
  std::size_t recorded = 0;
  std::size_t real = 0;
  std::string table = "\n| System | Recorded on | Compared | Recorded |\n| --- | --- | --- | --- |\n";
  for (const System* system : kSystems) {
    const std::size_t compared = count_of(system, ids);
    recorded += system->recorded;
    if (system->is_real) real += compared;
    table += "| " + std::string(system->name) + " | " + std::string(system->recorded_on) + " | " +
             std::to_string(compared) + " | " + std::to_string(system->recorded) + " |\n";
  }
  return "## The simulator\n\nThe tests compare the simulator with **" + std::to_string(ids.size()) + " of " +
         std::to_string(recorded) +
         " recordings** of brokers, PostgreSQL and Redis, and fail on a mismatch.\nOf those compared, " +
         std::to_string(real) + " come from real servers and " + std::to_string(ids.size() - real) +
         " from an emulator or a mock broker. The tests generate the rest of this page.\n" + table;
}

std::string derived_section(const std::vector<Finding>& findings) {
  std::size_t variants = 0;
  for (const Finding& finding : findings) variants += finding.is_derived ? finding.records.size() : 0;
  return "\n## Derived counts, not measured\n\n"
         "The scenarios in [scenarios/incidents](../scenarios/incidents) model reported production failures; "
         "each file names its source.\n"
         "For " +
         std::to_string(variants) +
         " of their variants, [a test](../tests/sim/fidelity/incidents_test.cpp) checks the deliveries, "
         "effects, dead "
         "letters and lost writes.\n"
         "The expected values are derived from each system's rules. They are not recordings, and the figures "
         "above exclude them.\n";
}

// The results of `try` take too long to measure here, so the page keeps its own text above this heading.
std::string trial_section() {
  const std::string stored = testing::file_text(testing::source_path("docs/fidelity.md"));
  const std::size_t end = stored.find("## The simulator\n");
  REQUIRE(end != std::string::npos);
  return stored.substr(0, end);
}

std::string page() {
  const std::vector<Finding> findings = fidelity::findings();
  return trial_section() + summary(measured_ids(findings)) + kLimitsAndBehaviours + real_workers::markdown() +
         derived_section(findings);
}

}  // namespace

TEST_CASE("each record of a real broker is compared or left out for a reason", "[large]") {
  const std::set<std::string> compared = measured_ids(fidelity::findings());
  std::set<std::string> stored;
  for (const std::string& id : real_broker::ids_of_file()) stored.insert(id);
  for (const std::string& id : measured::ids_of(real_lease_offset::kFile)) stored.insert(id);
  for (const std::string& id : measured::ids_of(real_redis::kFile)) stored.insert(id);
  for (const std::string& id : measured::ids_of(real_postgres::kFile)) stored.insert(id);
  for (const std::string& id : measured::ids_of(real_broker::kReplicaCrashesFile)) stored.insert(id);
  for (const std::string& id : measured::ids_of(real_broker::kTwoQueuesFile)) stored.insert(id);
  CHECK(compared == stored);
  for (const System* system : kSystems) {
    INFO(system->name);
    std::size_t left_out = 0;
    for (const LeftOut& each : kLeftOut) left_out += each.system == system ? each.records : 0;
    CHECK(count_of(system, compared) + left_out == system->recorded);
  }
}

TEST_CASE("the page on fidelity is current", "[large]") {
  const std::string path = testing::source_path("docs/fidelity.md");
  const std::string text = page();
  if (std::getenv("ACKBOARD_WRITE_DOCS") != nullptr) std::ofstream(path) << text;
  INFO("docs/fidelity.md is stale. To refresh it: ACKBOARD_WRITE_DOCS=1 ./dev test \"the page on fidelity\"");
  CHECK((testing::file_text(path) == text));
}

}  // namespace ackboard::fidelity_test
