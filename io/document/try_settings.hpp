// Recognizes a settings file of `ackboard try`, which has the member "try" of a scenario and no board.
#pragma once

#include <algorithm>

#include "io/document/document.hpp"

namespace ackboard {

inline bool is_settings_file(std::string_view text) {
  const std::optional<Node> root = parse_document(text).root;
  const auto belongs = [](const Member& each) {
    return each.name == "try" || each.name == "$schema" || each.name == "version";
  };
  return root && root->find("try") != nullptr &&
         std::all_of(root->members.begin(), root->members.end(), belongs);
}

}  // namespace ackboard
