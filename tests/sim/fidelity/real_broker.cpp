#include "tests/sim/fidelity/real_broker.hpp"

namespace ackboard::real_broker {
namespace {

constexpr const char* kFile = "tests/data/real-broker.json";

}  // namespace

Row row(std::string_view id) { return measured::row(kFile, id); }

std::vector<std::string> ids_of_file() { return measured::ids_of(kFile); }

std::string words(const nlohmann::json& list) {
  std::string text;
  for (const nlohmann::json& word : list) text += (text.empty() ? "" : " ") + word.get<std::string>();
  return text;
}

}  // namespace ackboard::real_broker
