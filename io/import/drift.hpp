// Compares a scenario with what an import would write today.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "io/import/imported_queue.hpp"
#include "io/scenario/scenario_file.hpp"

namespace ackboard::infra {

struct Difference {
  enum class Kind : std::uint8_t {
    drift,
    unverified,  // the infrastructure leaves a stated value, or a possible consumer, unresolved
    open,        // neither knows the value
    ignored,     // the user asked not to compare it
  };

  Kind kind;
  std::string path;                      // "board.Orders.lease"
  Place place;                           // in the scenario
  std::string scenario, infrastructure;  // the two values; empty if there is none
  std::string message;
};

struct Drift {
  std::string file;                 // of the scenario
  std::vector<std::string> queues;  // the full names of the imported queues that it models
  std::size_t compared = 0;         // values
  std::vector<Difference> differences{};
  std::vector<std::string> uncompared{};  // sentences on settings that an older import did not write
  std::set<std::string> paths{};          // that --ignore can name

  enum class Agreement : std::uint8_t { agrees, unverified, drifts };  // from best to worst
  [[nodiscard]] Agreement agreement() const;
};

// The file's own board must agree, and so must a variant that should pass, since only those fail a CI job.
// `ignored` has paths of parts or parameters. Precondition: the file has a scenario.
Drift find_drift(const Import& imported, const ScenarioFile& file, const std::vector<std::string>& ignored);

}  // namespace ackboard::infra
