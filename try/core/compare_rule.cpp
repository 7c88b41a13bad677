#include "try/core/compare_rule.hpp"

#include <fnmatch.h>

#include <algorithm>
#include <sstream>

namespace ackboard::trial {

bool CompareRule::Entry::matches(const std::string& name) const {
  return name == pattern || fnmatch(pattern.c_str(), name.c_str(), FNM_CASEFOLD | FNM_NOESCAPE) == 0;
}

CompareRule::CompareRule(const std::string& text) {
  std::istringstream items(text);
  for (std::string item; std::getline(items >> std::ws, item, ',');) {
    item.erase(item.find_last_not_of(" \t\r\n") + 1);
    const bool is_ignored = item.starts_with("not ");
    if (is_ignored) item.erase(0, item.find_first_not_of(' ', 3));
    if (!item.empty()) entries_.push_back({item, !is_ignored});
  }
}

std::optional<bool> CompareRule::says(const std::string& name) const {
  std::optional<bool> said;
  for (const Entry& entry : entries_) {
    if (entry.matches(name)) said = entry.is_compared;
  }
  return said;
}

std::optional<bool> CompareRule::says(const std::string& name, const std::string& column) const {
  std::optional<bool> said;
  for (const Entry& entry : entries_) {
    const std::string whole = (name + '.').append(column);
    if (!entry.matches(name) && (entry.matches(whole) || Entry{entry.pattern + ".*"}.matches(whole)))
      said = entry.is_compared;
  }
  return said;
}

bool CompareRule::ignores_everything() const {
  return says("*") == false && std::ranges::none_of(entries_, &Entry::is_compared);
}

}  // namespace ackboard::trial
