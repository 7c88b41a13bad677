#include "tests/sim/fidelity/real_workers.hpp"

#include <map>
#include <nlohmann/json.hpp>

#include "tests/support/source_files.hpp"

namespace ackboard::real_workers {
namespace {

using nlohmann::json;

// tests/try/real_workers_test.cpp compares each recorded fault with today's simulator.
constexpr const char* kHead = R"(
## Real workers under faults

`ackboard try --all` runs a board's handler in a small Python worker (pika 1.2.0, psycopg2 2.9.5) against RabbitMQ 3.10.8,
PostgreSQL 15.18 and Ackboard's mock payment provider. Each run injects one fault at one injection point: a kill, a connection reset,
an error or a concurrent duplicate. A test checks that each fault has the same outcome in the simulator.
)";

constexpr const char* kCommand = R"(
To record [real-workers.json](../tests/data/real-workers.json) again, with a PostgreSQL database for tests:

```sh
ackboard try --all scenarios --all levels/data --all tests/try/boards --jobs 1 --database postgres://postgres@127.0.0.1/shop_test --report json=tests/data/real-workers.json
```
)";

}  // namespace

std::string markdown() {
  const json record = json::parse(testing::file_text(testing::source_path("tests/data/real-workers.json")));
  std::map<std::string, std::size_t> outcomes;
  for (const json& worker : record.at("workers")) {
    for (const json& outcome : worker.at("faults")) ++outcomes[outcome.get<std::string>()];
  }
  return kHead + ("\nThe recording covers " + std::to_string(record.at("boards").size())) + " boards with " +
         std::to_string(record.at("workers").size()) + " distinct handlers. " +
         std::to_string(outcomes.at("holds")) + " faults cause exactly one effect, " +
         std::to_string(outcomes.at("lost")) + " a missing effect and " +
         std::to_string(outcomes.at("twice")) + " a duplicate.\nThe worker cannot reproduce " +
         std::to_string(record.at("left_out").size()) +
         " other boards, such as those with leases or offsets. The recording gives the reason for each.\n" +
         kCommand;
}

}  // namespace ackboard::real_workers
