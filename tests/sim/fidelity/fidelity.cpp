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

std::string text_of(const nlohmann::json& value) {
  if (value.is_string()) return value.get<std::string>().empty() ? "none" : value.get<std::string>();
  if (value.is_boolean()) return value.get<bool>() ? "yes" : "no";
  return value.dump();
}

void note(std::string_view what, const nlohmann::json& simulated, const nlohmann::json& real, bool is_exact) {
  std::vector<Compared>& all = log().finding.records[log().record];
  all.push_back({std::string(what), text_of(real), text_of(simulated), is_exact});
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
  note(what, simulated, real, true);
}

void agree_nearly(std::string_view what, const nlohmann::json& simulated, const nlohmann::json& real,
                  bool is_near) {
  INFO(log().record << ": " << what << " is " << simulated << ", not " << real);
  CHECK(is_near);
  note(what, simulated, real, false);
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
    return std::tie(one.records.begin()->first, one.rule) <
           std::tie(other.records.begin()->first, other.rule);
  });
  return all;
}

}  // namespace ackboard::fidelity
