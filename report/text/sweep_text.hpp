// The result of a sweep as a table.
#pragma once

#include <string>
#include <vector>

#include "io/text/layout.hpp"
#include "verdict/sweep/sweep.hpp"

namespace ackboard {

// The measures that have a column: those that the file or the command names, and implied goals that a row
// misses.
std::vector<const MeasureKind*> sweep_columns(const SweepResult& sweep);

// The words that the terminal and the page share. The table's first line is its head.
std::string sweep_headline(const SweepResult& sweep);
std::vector<std::vector<std::string>> sweep_table(const SweepResult& sweep);
std::vector<std::string> sweep_remarks(const SweepResult& sweep);
// The path without "board.".
std::string short_path(const std::string& path);

std::string sweep_text(const SweepResult& sweep, const Style& style);

}  // namespace ackboard
