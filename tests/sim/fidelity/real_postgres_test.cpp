// Compares totals, row locks and conditions on a simulated database with transactions in a real PostgreSQL.
#include "tests/sim/fidelity/real_postgres.hpp"

#include <cstddef>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <string>

#include "sim/entities.hpp"
#include "sim/totals.hpp"
#include "tests/sim/fidelity/fidelity.hpp"
#include "tests/sim/fidelity/measured_rows.hpp"
#include "tests/support/boards.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::real_postgres_test {
namespace {

using nlohmann::json;

std::string duration_of(const json& milliseconds) { return milliseconds.dump() + " ms"; }

bool inserts_rows(const json& setup) { return setup.at("statements").at(0) == "insert_if_absent a"; }

// A step does its work at the end of `takes`, so the pause after a statement belongs to the next step.
json handler_of_client(const json& setup, int client) {
  const json verbs = json::parse(R"({
    "read": {"step": "read"}, "lock": {"step": "read", "lock": true},
    "write": {"step": "effect", "does": "add_to_read"}, "add": {"step": "effect"},
    "add_if_enough": {"step": "effect", "if": "enough"}, "insert_if_absent": {"step": "effect", "unless": "a"}})");
  const std::string pause = duration_of(setup.at("pause_ms"));
  const bool differs = client == 2 && !setup.at("second_statements").is_null();
  json steps = json::array({"begin"});
  for (const json& each : setup.at(differs ? "second_statements" : "statements")) {
    const std::string statement = each;
    const std::size_t space = statement.find(' ');
    json step = verbs.at(statement.substr(0, space));
    step["name"] = statement.substr(space + 1);
    step["takes"] = steps.size() == 1 ? "0 s" : pause;
    steps.push_back(step);
  }
  steps.push_back({{"step", "commit"}, {"takes", pause}});
  steps.push_back("ack");
  return steps;
}

Run run_setup(const json& setup) {
  json scenario = json::parse(R"({"version": 1, "name": "totals", "faults": [],
    "board": {"app": {"kind": "users", "jobs": 1}, "queue": {"kind": "broker"}, "db": {"kind": "database"}},
    "links": [{"from": "app", "to": "queue", "protocol": "amqp"}]})");
  json& board = scenario["board"];
  board["db"]["isolation"] = setup.at("isolation");
  for (int client = 1; client <= setup.at("clients").get<int>(); ++client) {
    const std::string name = "client-" + std::to_string(client);
    board[name] = {{"kind", "worker"},
                   {"prefetch", 1},
                   {"requeue_after", duration_of(setup.at("retry_after_ms"))},
                   {"handler", handler_of_client(setup, client)}};
    scenario["links"].push_back({{"from", "queue"}, {"to", name}, {"protocol", "amqp"}});
    scenario["links"].push_back({{"from", name}, {"to", "db"}, {"protocol", "sql"}});
  }
  const std::string apart = duration_of(setup.at("apart_ms"));
  if (inserts_rows(setup)) {
    scenario["faults"].push_back({{"kind", "repeat"}, {"job", 1}, {"after", apart}});
  } else {
    board["app"].update({{"jobs", setup.at("clients")},
                         {"arrivals", "every " + apart},
                         {"entities", 1},
                         {"amount", setup.at("amount")},
                         {"opening", setup.at("opening")},
                         {"minimum", 0}});
  }
  if (setup.at("first_rolls_back") == true)
    scenario["faults"].push_back({{"kind", "fail"}, {"part", "client-1"}, {"step", "commit"}, {"job", 1}});
  return run_board(scenario.dump());
}

// The final total of the row `a`, which is the first effect of every handler.
std::int64_t final_balance(const Board& board) {
  Simulation simulation(board);
  simulation.run({});
  const JobId job{0};
  return board.users_of(job).opening + simulation.state().totals[cell_of(board, job, 0)].change;
}

// Compares every recording whose ID starts with "PG.<group>.". docs/fidelity.md describes the two known
// differences: the retry in PG.serializable.snapshot, and which client a deadlock aborts.
void compare_group(const std::string& group) {
  std::size_t compared = 0;
  for (const std::string& id : measured::ids_of(real_postgres::kFile)) {
    if (!id.starts_with("PG." + group + ".")) continue;
    ++compared;
    const auto [setup, observed] = measured::row(real_postgres::kFile, id);
    const Run run = run_setup(setup);
    if (inserts_rows(setup)) {
      fidelity::agree("rows", run.count("effects"), observed.at("rows"));
    } else {
      fidelity::agree("balance", final_balance(run.board()), observed.at("balance"));
    }
    if (id == "PG.serializable.snapshot") continue;
    fidelity::agree("serialization failures", run.times(What::conflict),
                    observed.at("serialization_failures"));
    fidelity::agree("deadlocks", run.times(What::deadlock), observed.at("deadlocks"));
    fidelity::agree("attempts", run.count("deliveries"), observed.at("attempts"));
  }
  CHECK(compared > 0);
}

}  // namespace

COMPARISON("an atomic update loses no concurrent debit") { compare_group("atomic"); }

COMPARISON("a locked read waits for an uncommitted update and sees its outcome") {
  compare_group("behind_update");
}

COMPARISON("locking two rows in opposite orders aborts one transaction") { compare_group("deadlock"); }

COMPARISON("a read with FOR UPDATE prevents a lost update") { compare_group("for_update"); }

COMPARISON("under read committed, a write from an unlocked read loses an update") {
  compare_group("lost_update");
}

COMPARISON("a balance check prevents an overdraft only with a lock or under serializable") {
  compare_group("overdraft");
}

COMPARISON("under serializable, the second writer of a row fails, even with a lock or an atomic update") {
  compare_group("serializable");
}

COMPARISON("a concurrent check and insert writes two rows, unless it is serializable") {
  compare_group("unless");
}

}  // namespace ackboard::real_postgres_test
