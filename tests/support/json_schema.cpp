#include "tests/support/json_schema.hpp"

#include <valijson/adapters/nlohmann_json_adapter.hpp>
#include <valijson/schema.hpp>
#include <valijson/schema_parser.hpp>
#include <valijson/validation_results.hpp>
#include <valijson/validator.hpp>

#include "tests/support/source_files.hpp"

namespace ackboard::testing {

using Adapter = valijson::adapters::NlohmannJsonAdapter;

JsonSchema::JsonSchema(const nlohmann::json& schema)
    : schema_(std::make_unique<valijson::Schema>()), validator_(std::make_unique<valijson::Validator>()) {
  valijson::SchemaParser parser(valijson::SchemaParser::kDraft7);
  parser.populateSchema(Adapter(schema), *schema_);
}

JsonSchema::~JsonSchema() = default;

std::string JsonSchema::faults_of(const nlohmann::json& document) const {
  valijson::ValidationResults results;
  if (validator_->validate(*schema_, Adapter(document), &results)) return {};
  std::string text;
  valijson::ValidationResults::Error error;
  while (results.popError(error)) {
    for (const std::string& step : error.context) text += step;
    text += ": " + error.description + '\n';
  }
  return text;
}

nlohmann::json json_of_file(const std::string& path) {
  return nlohmann::json::parse(file_text(path), nullptr, true, true);
}

}  // namespace ackboard::testing
