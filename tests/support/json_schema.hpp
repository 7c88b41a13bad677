// Judges JSON by a JSON schema, with valijson.
#pragma once

#include <memory>
#include <nlohmann/json.hpp>
#include <string>

namespace valijson {
class Schema;
class Validator;
}  // namespace valijson

namespace ackboard::testing {

class JsonSchema {
 public:
  explicit JsonSchema(const nlohmann::json& schema);
  ~JsonSchema();
  JsonSchema(const JsonSchema&) = delete;
  JsonSchema& operator=(const JsonSchema&) = delete;

  // Why it is not valid, a line for each fault; empty: it is.
  [[nodiscard]] std::string faults_of(const nlohmann::json& document) const;

 private:
  std::unique_ptr<valijson::Schema> schema_;
  std::unique_ptr<valijson::Validator> validator_;  // it caches the compiled patterns
};

// A file of the checkout; comments are left out.
nlohmann::json json_of_file(const std::string& path);

}  // namespace ackboard::testing
