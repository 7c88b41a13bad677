// A contract says what one message does, and which differences a fault may cause. docs/try-contract.md has
// the format.
#pragma once

#include <optional>
#include <string_view>

#include "io/document/document.hpp"
#include "try/core/allowance.hpp"
#include "try/core/facts.hpp"

namespace ackboard::trial {

// The selectors that name no column.
inline constexpr const char *kAnyRow = "*", *kNewRow = "new", *kDeletedRow = "deleted";

// "outbox[type=order.delayed]" or "orders.status".
struct PlacePattern {
  std::string name, selector{};

  [[nodiscard]] std::string text() const { return selector.empty() ? name : name + "[" + selector + "]"; }
  [[nodiscard]] std::string column() const { return selector.substr(0, selector.find('=')); }
  [[nodiscard]] bool selects_value() const { return selector.find('=') != std::string::npos; }
  // Whether the row has the selected value. In that value, * stands for any text, and null for no value.
  [[nodiscard]] bool selects(const Values& row) const;
};
PlacePattern pattern_of(const std::string& text);
// A * in the pattern stands for any text without one of the separators.
bool matches_pattern(std::string_view pattern, std::string_view text, std::string_view separators = "");

struct ContractEffect {
  PlacePattern place;
  std::optional<double> number{};  // of requests or new rows, or the change of a number
  std::string value{};             // otherwise the final value
};

struct Acceptance {
  PlacePattern place;
  std::set<Allowance> kinds;
};

struct Contract {
  std::vector<ContractEffect> effects;
  std::vector<Acceptance> accepted;
};

// The path of each problem starts with "contract".
std::vector<Problem> read_contract(const Node& root, Contract& contract);
// An empty text is an empty contract.
std::vector<Problem> read_contract(std::string_view text, Contract& contract);

}  // namespace ackboard::trial
