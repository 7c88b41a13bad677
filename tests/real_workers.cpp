#include "tests/real_workers.hpp"

#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "tests/cli_session.hpp"

namespace ackboard::real_workers {
namespace {

using nlohmann::json;

// Its program, and the systems that it ran on. tests/try/real_workers_test.cpp compares each row with the
// board of today.
constexpr const char* kHead = R"(
## Workers under faults

`ackboard try --all` runs a small worker (Python, pika 1.2.0, psycopg2 2.9.5) that does the steps of a board's handler on
RabbitMQ 3.10.8, PostgreSQL 15.18 and Ackboard's mock of a payment provider. It is killed, cut off and given the same payment a second
time at each moment that a wire shows, commits too, and each query fails once: one fault in each run. The same faults hit the simulated worker. The columns say how many of the faults
ended how; that each single one ended the same way is tested. Two more runs, on two busy cores, gave the same for all of these boards. To repeat it, with a
PostgreSQL for tests:
`ackboard try --all scenarios --all levels/data --all tests/try/boards --jobs 1 --database postgres://... --report json=tests/data/real-workers.json`.
)";

// "begin, record, call (business_id), commit, ack".
std::string steps_text(const std::string& steps) {
  std::string text;
  for (const json& step : json::parse(steps)) {
    text += (text.empty() ? "" : ", ") + step.at("step").get<std::string>();
    const std::string key = step.value("key", "none");
    if (step.at("step") == "call" && key != "none") text += " (" + key + ")";
  }
  return text;
}

}  // namespace

std::string markdown() {
  const json record = json::parse(testing::file_text(testing::source_path("tests/data/real-workers.json")));
  std::string text = kHead;
  text += "\n" + std::to_string(record.at("boards").size()) + " boards, with " +
          std::to_string(record.at("workers").size()) + " different workers:\n\n";
  text += "| board | steps of its worker | real | simulated |\n| --- | --- | --- | --- |\n";
  for (const json& board : record.at("boards")) {
    text += "| " + board.at("board").get<std::string>() + " | " + steps_text(board.at("steps")) + " | " +
            board.at("real").get<std::string>() + " | " + board.at("simulated").get<std::string>() + " |\n";
  }
  std::map<std::string, std::size_t> reasons;
  for (const json& board : record.at("left_out")) ++reasons[board.at("why").get<std::string>()];
  text += "\nLeft out, for neither this worker nor its broker can do what the board does:\n\n";
  text += "| boards | why |\n| --- | --- |\n";
  for (const auto& [why, count] : reasons) text += "| " + std::to_string(count) + " | " + why + " |\n";
  return text;
}

}  // namespace ackboard::real_workers
