// Files of what real systems did: rows with an id, a setup and what was observed.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

namespace ackboard::measured {

struct Row {
  nlohmann::json setup, observed;
};

// A file of this repository, by its path. What is compared from now on is of that row; a test fails if there
// is none.
Row row(const std::string& file, std::string_view id);
// All ids of the file, in its order.
std::vector<std::string> ids_of(const std::string& file);

}  // namespace ackboard::measured
