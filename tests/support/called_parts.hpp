// Shared test boards offer more services than one test calls, and a part that nobody calls prevents a pass.
#pragma once

#include <nlohmann/json.hpp>
#include <string>

#include "io/scenario/blind_spots.hpp"

namespace ackboard::testing {

// Removes the services that a scenario without variants never calls, with their links.
inline std::string without_uncalled_parts(const std::string& scenario) {
  const auto read = read_scenario(scenario, {});
  if (!read || read->states_variants) return scenario;
  const std::vector<std::string> doubts = blind_spots_of(read->variants.front());
  if (doubts.empty()) return scenario;
  auto file = nlohmann::ordered_json::parse(scenario, nullptr, true, true);
  for (const std::string& doubt : doubts) {
    const std::size_t start = doubt.find('.') + 1, end = doubt.find(" is never called");
    if (end == std::string::npos) continue;
    const std::string name = doubt.substr(start, end - start);
    file["board"].erase(name);
    for (std::size_t at = file["links"].size(); at-- > 0;) {
      if (file["links"][at]["to"] == name) file["links"].erase(at);
    }
  }
  return file.dump();
}

}  // namespace ackboard::testing
