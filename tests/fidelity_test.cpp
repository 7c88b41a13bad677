// docs/fidelity.md is what the comparisons of these tests found.
#include "tests/fidelity.hpp"

#include <cstdlib>
#include <fstream>
#include <span>
#include <string>

#include "tests/catch.hpp"
#include "tests/cli_session.hpp"
#include "tests/real_broker.hpp"
#include "tests/real_lease_offset.hpp"
#include "tests/real_workers.hpp"

namespace ackboard::fidelity_test {
namespace {

constexpr std::size_t kMeasured = 186;  // records in all, of which the file of the tests holds what they use

// Records that no board can state, or that no count depends on.
struct LeftOut {
  std::size_t records;
  const char* what;
  const char* why;
};

constexpr LeftOut kLeftOut[] = {
    {4,
     "A quorum queue that takes more than its limit before it refuses, messages with an age of their own, "
     "and a "
     "retry queue",
     "all messages of a board have one time to live, and a limit is kept at once"},
    {10, "What a broker had on its disk when it was killed a moment later",
     "a broker of a board keeps what it has confirmed, and without confirms nothing: the two ends of that "
     "race"},
    {4, "Clients that recover or acknowledge twice", "a handler of a board does none of that"},
    {4,
     "Races between two transactions without a unique key, decided within microseconds, and a lock of "
     "another row",
     "a board gives one outcome for one order of events, and has no locks besides the key"},
    {7, "Sizes of the record in bytes, and milliseconds of each way to write it",
     "no count depends on them; `takes` states the times"},
    {1, "A client that gives back in an order of its own",
     "a handler of a board gives back what it has just had"},
    {1, "A client that is killed in the middle of writing", "on a board a crash falls between two steps"},
    {2, "Dead letters that are routed to no queue", "a dead-letter queue of a board takes what it is given"},
};

constexpr std::size_t kMeasuredOnOthers = 196;  // the same of lease brokers and a Kafka client

constexpr LeftOut kLeftOutOfOthers[] = {
    {7,
     "JetStream: consumers that are made anew or come late, streams in memory, clients that subscribe one "
     "after the "
     "other",
     "the consumers of a board are there from the start"},
    {10,
     "Redis Streams: trimmed entries, deleted consumers, one's own history, groups that begin late, effects "
     "in Redis",
     "a message of a board stays until it is settled, and a lease is of whoever read last"},
    {3, "beanstalkd: buried and delayed jobs, warnings before a lease ends",
     "no handler of a board buries, and no broker warns"},
    {2, "The emulator of SQS: queues with groups, and one id for two contents",
     "no queue of a board keeps the order of a group"},
    {2, "Kafka consumers that are closed in an orderly way, or keep their position in a database",
     "a process of a board ends by a crash, and a position is committed to the topic"},
    {9,
     "Kafka consumers that seek, commit a position of their own choice, or whose position is no longer there",
     "a consumer of a board commits what it has acknowledged, and a topic keeps what it has stored"},
    {4, "Kafka producers that crash with what they had queued, overtake themselves, or hash keys otherwise",
     "users of a board do not crash, and send one message after the other"},
};

constexpr const char* kHead = R"(# What agrees with real systems

This page is written by the tests. Each table compares records of real systems with simulated boards of the same
setup; a difference fails the build. The real ones are RabbitMQ 3.10.8 and PostgreSQL 15, NATS JetStream 2.9 (`JS`), Redis
Streams 7.0 (`RS`), beanstalkd 1.12 (`BS`), an emulator of SQS (`SQ`) and the Kafka client librdkafka 2.0 with its mock cluster (`KA`, `KG`, `KP`),
each tried with small clients that lose, crash and repeat at known moments. `p4*` is a delivery of message 4 that the broker marks as redelivered.
The incidents are failures that people met in production; each file names its source, and their counts follow
from the rules of the systems that they happened on.
)";

std::size_t sum_of(std::span<const LeftOut> all) {
  std::size_t records = 0;
  for (const LeftOut& each : all) records += each.records;
  return records;
}

std::string table_of(std::span<const LeftOut> all, std::size_t measured, const std::string& systems) {
  std::string text = "\nOf " + std::to_string(measured) + " records of " + systems + ' ' +
                     std::to_string(sum_of(all)) +
                     " are not compared:\n\n| records | what | why |\n| --- | --- | --- |\n";
  for (const LeftOut& each : all)
    text += "| " + std::to_string(each.records) + " | " + each.what + " | " + each.why + " |\n";
  return text;
}

std::string page() {
  std::string text = kHead + fidelity::compared_markdown() + real_workers::markdown();
  text += "\n## What is left out\n" + table_of(kLeftOut, kMeasured, "RabbitMQ and PostgreSQL");
  text += table_of(kLeftOutOfOthers, kMeasuredOnOthers, "lease brokers and a Kafka client");
  return text;
}

}  // namespace

TEST_CASE("each record of a real broker is compared or left out for a reason") {
  CHECK(real_broker::ids_of_file().size() + sum_of(kLeftOut) == kMeasured);
  const std::size_t used = measured::ids_of(real_lease_offset::kFile).size();
  CHECK(used + sum_of(kLeftOutOfOthers) == kMeasuredOnOthers);
}

TEST_CASE("the page on fidelity is current") {
  const std::string path = testing::source_path("docs/fidelity.md");
  const std::string text = page();
  if (std::getenv("ACKBOARD_WRITE_DOCS") != nullptr) std::ofstream(path) << text;
  INFO("docs/fidelity.md is stale. To refresh it: ACKBOARD_WRITE_DOCS=1 ./dev test \"the page on fidelity\"");
  CHECK((testing::file_text(path) == text));
}

}  // namespace ackboard::fidelity_test
