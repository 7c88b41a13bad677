// Ackboard as a C++ library: read a scenario and simulate its variants. Link the CMake target
// ackboard::ackboard. This header needs C++17, and later versions only add to it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace ackboard::api {

enum class Verdict {
  pass,          // the run met every goal
  fail,          // the run violated a goal
  inconclusive,  // the run met its goals but proves nothing, for example because a fault never occurred
};

struct VariantResult {
  std::string name;  // "default" in a scenario without variants
  std::string label;
  Verdict verdict = Verdict::inconclusive;
  bool expected_to_fail = false;     // the scenario says "expect": "fail"; this does not change the verdict
  std::vector<std::string> reasons;  // the violated goals, or why the run is inconclusive
  // By the names in docs/reference.md. Times are nanoseconds, money is millionths of a USD, ratios are
  // billionths and rates are millionths per second. A measure that has no value in this run is absent.
  std::map<std::string, std::int64_t> measures;
  std::uint64_t fingerprint = 0;  // a hash of the whole trace, the same on every machine
};

struct Options {
  std::optional<std::uint64_t> seed;  // replaces the scenario's seed
};

// The scenario is not valid. what() has one line for each error: "LINE:COLUMN: PATH: MESSAGE".
class ScenarioError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

// Simulates each variant once, with the scenario's own faults, and returns the results in the order of the
// file. `scenario` is the content of a scenario file. Throws ScenarioError if it is not valid, and
// std::logic_error if the engine detects a bug of its own. Several threads may call this at once.
std::vector<VariantResult> run(std::string_view scenario, const Options& options = {});

// The version of the library, such as "0.2.0".
std::string_view version();

}  // namespace ackboard::api
