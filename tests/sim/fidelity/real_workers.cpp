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
  std::string text = kHead;
  text += "\nThe recording covers " + std::to_string(record.at("boards").size()) + " boards with " +
          std::to_string(record.at("workers").size()) +
          " distinct handlers:\n\n| Outcome | Faults |\n| --- | --- |\n";
  for (const auto& [outcome, count] : outcomes)
    text += "| `" + outcome + "` | " + std::to_string(count) + " |\n";
  text +=
      "\n`holds` means exactly one effect, `lost` a missing effect, and `twice` a duplicate.\nThe worker "
      "cannot reproduce " +
      std::to_string(record.at("left_out").size()) + " other boards:\n\n| Boards | Reason |\n| --- | --- |\n";
  std::map<std::string, std::size_t> reasons;
  for (const json& board : record.at("left_out")) ++reasons[board.at("why").get<std::string>()];
  for (const auto& [why, count] : reasons) text += "| " + std::to_string(count) + " | " + why + " |\n";
  return text + kCommand;
}

}  // namespace ackboard::real_workers
