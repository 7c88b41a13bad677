#include "tests/sim/fidelity/fidelity.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "tests/support/catch.hpp"

namespace ackboard::fidelity {
namespace {

struct Comparison {
  std::string_view rule;
  void (*compare)();
};

struct Log {
  std::vector<Comparison> comparisons;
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

Registered::Registered(std::string_view rule, void (*compare)()) {
  log().comparisons.push_back({rule, compare});
}

std::vector<Finding> findings() {
  std::vector<Finding> all;
  for (const Comparison& comparison : log().comparisons) {
    log().finding = {std::string(comparison.rule), false, {}};
    comparison.compare();
    if (!log().finding.records.empty()) all.push_back(std::exchange(log().finding, {}));
  }
  std::sort(all.begin(), all.end(), [](const Finding& one, const Finding& other) {
    return std::tie(*one.records.begin(), one.rule) < std::tie(*other.records.begin(), other.rule);
  });
  return all;
}

}  // namespace ackboard::fidelity
