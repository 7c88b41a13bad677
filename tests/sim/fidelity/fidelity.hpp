// What real systems did, beside what simulated boards of the same setup do. Each comparison is a test, and
// docs/fidelity.md is written from what they compared.
//
//   COMPARISON("a delivery limit of L is reached by L + 1 deliveries") {
//     const auto [setup, observed] = real_broker::row(id);  // what is compared now is of this record
//     agree("deliveries", run.count("deliveries"), observed.at("deliveries"));
//   }
#pragma once

#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace ackboard::fidelity {

// From here on, what is compared is of that record.
void begin_record(std::string_view id);
// Like begin_record, for expected values that were derived from a system's rules and not measured.
void begin_derived(std::string_view name);

// Fails the test unless both are the same.
void agree(std::string_view what, const nlohmann::json& simulated, const nlohmann::json& real);
// The same for what is measured with a clock: the test itself says how near is near enough.
void agree_nearly(std::string_view what, const nlohmann::json& simulated, const nlohmann::json& real,
                  bool is_near);

struct Registered {
  explicit Registered(void (*compare)());
};

// Everything that one COMPARISON checked.
struct Finding {
  bool is_derived = false;
  std::set<std::string> records;  // the IDs of the recordings
};

// Runs all comparisons again. Returns those that compared something.
std::vector<Finding> findings();

}  // namespace ackboard::fidelity

#define ACKBOARD_COMPARISON(function, rule)                          \
  static void function();                                            \
  static const fidelity::Registered function##_registered{function}; \
  TEST_CASE(rule) { function(); }                                    \
  static void function()
#define ACKBOARD_COMPARISON_OF(number, rule) ACKBOARD_COMPARISON(comparison_##number, rule)
#define ACKBOARD_COMPARISON_AT(number, rule) ACKBOARD_COMPARISON_OF(number, rule)
// A test whose name is the rule that both follow.
#define COMPARISON(rule) ACKBOARD_COMPARISON_AT(__COUNTER__, rule)
