#include "tests/sim/fidelity/fidelity.hpp"

#include <utility>

#include "tests/support/catch.hpp"

namespace ackboard::fidelity {
namespace {

struct Log {
  std::vector<void (*)()> comparisons;
  std::string record;
  Finding finding;
};

Log& log() {
  static Log log;
  return log;
}

}  // namespace

void begin_record(std::string_view id) { log().record = id; }

void begin_derived(std::string_view name) {
  log().record = name;
  log().finding.is_derived = true;
}

void agree(std::string_view what, const nlohmann::json& simulated, const nlohmann::json& real) {
  INFO(log().record << ": " << what);
  CHECK(simulated == real);
  log().finding.records.insert(log().record);
}

void agree_nearly(std::string_view what, const nlohmann::json& simulated, const nlohmann::json& real,
                  bool is_near) {
  INFO(log().record << ": " << what << " is " << simulated << ", not " << real);
  CHECK(is_near);
  log().finding.records.insert(log().record);
}

Registered::Registered(void (*compare)()) { log().comparisons.push_back(compare); }

std::vector<Finding> findings() {
  std::vector<Finding> all;
  for (const auto compare : log().comparisons) {
    log().finding = {};
    compare();
    if (!log().finding.records.empty()) all.push_back(std::exchange(log().finding, {}));
  }
  return all;
}

}  // namespace ackboard::fidelity
