#include "tests/sim/fidelity/measured_rows.hpp"

#include <map>

#include "tests/sim/fidelity/fidelity.hpp"
#include "tests/support/boards.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::measured {
namespace {

const nlohmann::json& rows_of(const std::string& file) {
  static std::map<std::string, nlohmann::json> files;
  const auto found = files.find(file);
  return found != files.end() ? found->second
                              : files.emplace(file, nlohmann::json::parse(text_of_file(file))).first->second;
}

}  // namespace

Row row(const std::string& file, std::string_view id) {
  fidelity::begin_record(id);
  for (const nlohmann::json& item : rows_of(file)) {
    if (item.at("id") == id) return {item.at("setup"), item.at("observed")};
  }
  FAIL(file << " has no row " << id);
  return {};
}

std::vector<std::string> ids_of(const std::string& file) {
  std::vector<std::string> ids;
  for (const nlohmann::json& item : rows_of(file)) ids.push_back(item.at("id"));
  return ids;
}

}  // namespace ackboard::measured
