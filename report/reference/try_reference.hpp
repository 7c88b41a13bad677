// What the reference page says about `ackboard try`. A build without that command has it too.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace ackboard {

struct TryActionEntry {
  std::string_view name;  // as in try/core/faults.cpp
  std::string_view meaning;
  std::string_view condition{};  // empty if every trial can have the action
};

struct TryOptionEntry {
  std::string flag;    // with the name of its value; empty if only a file can set the option
  std::string member;  // in a settings file
  std::string meaning;
};

std::span<const TryActionEntry> try_action_entries();
// One entry for each member of try_schema().
std::vector<TryOptionEntry> try_option_entries();

}  // namespace ackboard
