// What workers did on real systems is what their boards do today. docs/fidelity.md says how it was recorded.
#include <fstream>
#include <map>

#include "io/scenario/scenario.hpp"
#include "tests/support/catch.hpp"
#include "try/kinds.hpp"
#include "try/model/own_worker.hpp"
#include "try/model/simulated.hpp"

using namespace ackboard::trial;

namespace {

std::string text_of(const std::string& file) {
  std::ifstream stream(ACKBOARD_SOURCE_DIR "/" + file);
  return {std::istreambuf_iterator<char>(stream), {}};
}

// "kill after the commit of job 1", as the fault that it is.
std::map<std::string, TrialFault> faults_by_name() {
  std::map<std::string, TrialFault> faults;
  for (int kind = 0; kind <= static_cast<int>(MomentKind::settled); ++kind) {
    for (std::uint32_t count = 1; count <= 4; ++count) {
      for (const FaultAction action :
           {FaultAction::kill, FaultAction::cut, FaultAction::fail, FaultAction::twin}) {
        const TrialFault fault{action, {static_cast<MomentKind>(kind), 1, count}};
        faults[fault_name({fault}, RabbitMq::kKind)] = fault;
      }
    }
  }
  return faults;
}

std::map<std::string, Outcome> outcomes_by_text() {
  return {{"holds", Outcome::holds}, {"twice", Outcome::twice}, {"lost", Outcome::lost}};
}

// The trial of a worker, as it was recorded.
TrialAnswer answer_of(const Json& worker) {
  static const auto faults = faults_by_name();
  static const auto outcomes = outcomes_by_text();
  TrialAnswer answer;
  answer.source = &RabbitMq::kKind;
  answer.sees_commits = true;
  const std::string steps = worker.at("steps");
  answer.counts_charges = steps.find("\"call\"") != std::string::npos;
  answer.counts_rows = steps.find("\"effect\"") != std::string::npos;
  for (const auto& [name, outcome] : worker.at("faults").items()) {
    TrialRow& row = answer.rows.emplace_back();
    row.name = name;
    row.faults = {faults.at(name)};
    row.outcome = outcomes.at(outcome);
  }
  return answer;
}

}  // namespace

TEST_CASE("boards take each fault as workers did that do the same steps on real systems", "[slow]") {
  const Json record = Json::parse(text_of("tests/data/real-workers.json"));
  std::map<std::string, TrialAnswer> answers;  // by steps
  for (const Json& worker : record.at("workers")) answers[worker.at("steps")] = answer_of(worker);
  std::size_t boards = 0, compared = 0;
  for (const Json& each : record.at("boards")) {
    const std::string name = each.at("board");
    const std::size_t comma = name.find(", ");
    const auto read = ackboard::read_scenario(text_of(name.substr(0, comma)), {});
    REQUIRE(read);
    for (const ackboard::Variant& variant : read->variants) {
      if (variant.name != name.substr(comma + 2)) continue;
      const auto found = answers.find(own_worker_of(variant.board, "/nowhere", {}).steps);
      INFO(name << ": if its handler has changed, record it again as docs/fidelity.md describes");
      CHECK(found != answers.end());
      if (found == answers.end()) continue;
      const Json document = Json::parse(ackboard::document_text(variant.document));
      const auto simulated = simulate_faults({document, each.at("part")}, found->second);
      ++boards;
      for (std::size_t row = 0; row < simulated.size(); ++row) {
        INFO(name << ": " << found->second.rows[row].name);
        if (!simulated[row]) continue;
        ++compared;
        CHECK(*simulated[row] == found->second.rows[row].outcome);
      }
    }
  }
  CHECK(boards == record.at("boards").size());
  CHECK(compared == 1'725);  // a fault that the simulator stops modeling would lower this
}

TEST_CASE("a board with a step that the built-in worker lacks is left out") {
  const auto read = ackboard::read_scenario(R"({"version": 1, "name": "claim",
    "board": {"shop": {"kind": "users", "jobs": 1}, "queue": {"kind": "broker"}, "redis": {"kind": "cache"},
              "worker": {"kind": "worker", "handler": [{"step": "claim", "ttl": "1 h"}, "effect", "ack"]}},
    "links": [{"from": "shop", "to": "queue", "protocol": "amqp"},
              {"from": "queue", "to": "worker", "protocol": "amqp"},
              {"from": "worker", "to": "redis", "protocol": "resp"}]})",
                                            {});
  REQUIRE(read);
  CHECK(own_worker_of(read->variants.front().board, "/nowhere", {}).why_not ==
        "the handler has the step claim");
  const auto services = ackboard::read_scenario(text_of("tests/data/services/retry-topics.json"), {});
  REQUIRE(services);
  CHECK(own_worker_of(services->variants.front().board, "/nowhere", {})
            .why_not.starts_with("the board has topics"));
}
