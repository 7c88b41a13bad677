// Reads the corrections of --compare.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace ackboard::trial {

// The value of --compare: "credit_log, not orders.visits, not cache:*".
class CompareRule {
 public:
  struct Entry {
    std::string pattern;
    bool is_compared = true;

    [[nodiscard]] bool matches(const std::string& name) const;
  };

  explicit CompareRule(const std::string& text = "");

  // What the last entry for the table or operation says, if there is one.
  [[nodiscard]] std::optional<bool> says(const std::string& name) const;
  // An entry for a JSON column also covers its members.
  [[nodiscard]] std::optional<bool> says(const std::string& name, const std::string& column) const;
  [[nodiscard]] bool ignores_everything() const;
  [[nodiscard]] const std::vector<Entry>& entries() const { return entries_; }

 private:
  std::vector<Entry> entries_;
};

}  // namespace ackboard::trial
