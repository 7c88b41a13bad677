// The table of a scenario before it is laid out: one row a measure, one cell a variant.
#pragma once

#include <string>
#include <vector>

#include "io/text/layout.hpp"
#include "verdict/run/scenario_run.hpp"

namespace ackboard {

inline constexpr const char* kLimitOfBoth = "With `both`, only the position \"on\" decides the exit status.";

struct ComparisonCell {
  std::string value;     // "10.1 s"
  std::string verdict;   // "pass", "fail"; empty without a goal
  std::string goal;      // only where it is not the goal of the row
  Ink ink = Ink::plain;  // of the verdict
};

struct ComparisonRow {
  std::string label;                  // "Completion time"
  std::string goal;                   // of all variants that have one; "differs" if they do not agree
  std::vector<ComparisonCell> cells;  // one for each title
};

struct Comparison {
  std::vector<std::string> titles;
  std::vector<ComparisonRow> rows;
  std::vector<std::string> definitions{};  // of the row labels that need one
};

// The measures that a goal speaks of, those that the scenario names, and what went wrong.
Comparison comparison_of(const ScenarioResult& scenario);

// Lays a comparison out for a terminal.
//
// All variants stand side by side where that fits. Where it does not, titles are broken into lines, then the
// variants are split over several tables, and on a very narrow terminal they become lists one after the
// other.
std::string comparison_text(const Comparison& comparison, const Style& style);

}  // namespace ackboard
