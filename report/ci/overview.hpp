// The table of a folder before it is laid out: a row for each file and variant. All of it is plain text.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "report/text/comparison.hpp"
#include "verdict/baseline/old_values.hpp"
#include "verdict/findings/findings.hpp"

namespace ackboard {

struct OverviewCell : ComparisonCell {
  std::string before{};         // the value in the baseline, if that was another
  std::string_view standing{};  // see standing_of()

  // "77.7 s → 175 s".
  [[nodiscard]] std::string change() const { return before.empty() ? value : before + " → " + value; }
  // The word after the value: "fail", "new", "known" or "gone". Empty for a value that needs no attention.
  [[nodiscard]] std::string_view mark() const;
};

struct OverviewRow {
  const FileFindings* file = nullptr;
  std::string variant;  // its name; empty if the row is about the whole file
  std::string verdict;
  Ink ink = Ink::plain;               // red if the row keeps its file from passing
  std::vector<OverviewCell> cells{};  // one for each of overview_measures(), with its own goal
  std::string other_violations{};     // the violated goals, if no cell shows one
  const Subject* subject = nullptr;
};

// After a search, a cell has the value in its counterexample, or says that the goal was met.
std::vector<OverviewRow> overview_of(const Findings& report);

// "Completion time 77.7 s → 175 s", for each of overview_measures() that has changed since the baseline.
std::vector<std::string> changed_measures(const OverviewRow& row);

// The searched variants of one file side by side, with a row for each goal.
Comparison comparison_of_search(const FileFindings& file);

}  // namespace ackboard
