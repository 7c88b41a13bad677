// Judges JSON by a JSON schema, with Python's library jsonschema.
#pragma once

#include <nlohmann/json.hpp>
#include <string>

namespace ackboard::testing {

class JsonSchema {
 public:
  explicit JsonSchema(const nlohmann::json& schema) : schema_(schema.dump()) {}

  // Why it is not valid, a line for each fault; empty: it is.
  [[nodiscard]] std::string faults_of(const nlohmann::json& document) const;

 private:
  std::string schema_;
};

// A file of the checkout; comments are left out.
nlohmann::json json_of_file(const std::string& path);

}  // namespace ackboard::testing
