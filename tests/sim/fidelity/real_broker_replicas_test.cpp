// How many deliveries a quorum queue counts when the replicas of a consumer are killed.
#include <string>

#include "tests/sim/fidelity/fidelity.hpp"
#include "tests/sim/fidelity/real_broker.hpp"
#include "tests/support/boards.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/searches.hpp"

namespace ackboard::real_broker_replicas_test {
namespace {

// The broker serves the replicas in turn, so in a rolling stop each dies while it holds the message.
std::string simulated_deliveries(const nlohmann::json& setup) {
  const bool is_rolling = setup.at("rolling");
  const int replicas = setup.at("replicas");
  nlohmann::json patch = {{"board", {{"queue", {{"tries", 21}}}, {"worker", {{"replicas", replicas}}}}}};
  for (int crash = 0; crash < setup.at("crashes").get<int>(); ++crash) {
    for (int replica = 1; replica <= (is_rolling ? replicas : 1); ++replica)
      patch["faults"].push_back({{"kind", "crash"},
                                 {"part", is_rolling ? "worker " + std::to_string(replica) : "worker"},
                                 {"at", std::to_string(2000 * crash + 100 * replica) + " ms"}});
  }
  return std::to_string(
      run_board(testing::finding("model/two-crashes-use-five-attempts"), patch.dump()).count("deliveries"));
}

}  // namespace

COMPARISON("each replica that dies while it holds a message costs one delivery") {
  for (const char* id : {"RK.alone", "RK.rolling"}) {
    const auto [setup, observed] = measured::row(real_broker::kReplicaCrashesFile, id);
    nlohmann::json simulated;
    simulated[simulated_deliveries(setup)] = setup.at("runs");
    fidelity::agree("runs by deliveries", simulated, observed.at("runs_by_deliveries"));
  }
}

COMPARISON("replicas that die together cost at least one delivery") {
  const auto [setup, observed] = measured::row(real_broker::kReplicaCrashesFile, "RK.together");
  const nlohmann::json& runs = observed.at("runs_by_deliveries");
  const std::string simulated = simulated_deliveries(setup);
  fidelity::agree_nearly("runs by deliveries", simulated, runs, simulated == runs.begin().key());
}

}  // namespace ackboard::real_broker_replicas_test
