// The table of a folder before it is laid out: a row for each file and variant. All of it is plain text.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "report/text/comparison.hpp"
#include "verdict/findings/findings.hpp"

namespace ackboard {

// Duplicates, completion time, lost writes and cost.
const std::array<const MeasureKind*, 4>& overview_measures();

struct OverviewRow {
  const FileFindings* file = nullptr;
  std::string variant;  // its name; empty if the row is about the whole file
  std::string verdict;
  Ink ink = Ink::plain;                 // red if the row keeps its file from passing
  std::vector<ComparisonCell> cells{};  // one for each of overview_measures(), with its own goal
  std::string other_violations{};       // the violated goals, if no cell shows one
};

// After a search, a cell has the value in its counterexample, or says that the goal was met.
std::vector<OverviewRow> overview_of(const Findings& report);

// The searched variants of one file side by side, with a row for each goal.
Comparison comparison_of_search(const FileFindings& file);

}  // namespace ackboard
