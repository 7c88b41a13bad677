// Finds the unknown and misplaced keys of a CloudFormation or SAM template.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "io/document/document.hpp"

namespace ackboard::infra {

struct StrayKey {
  // What ignoring the key would cost. AWS adds keys, so one that resembles nothing that is read is harmless.
  enum class Harm : std::uint8_t { none, wrong_setting, hidden_consumer };

  std::string resource;  // its logical ID; empty if the key concerns all resources
  Problem problem;
  Harm harm = Harm::none;
};

std::vector<StrayKey> stray_keys(const Node& root);

// Whether `written` differs from `key` by a typing error.
bool is_misspelling(std::string_view written, std::string_view key);

}  // namespace ackboard::infra
