// The result of a sweep as a table, as CSV and as a page with plots.
#pragma once

#include <string>
#include <vector>

#include "cli/json.hpp"
#include "cli/terminal.hpp"

namespace ackboard {

// The measures that have a column: those that the file or the command names, and implied goals that a row
// misses.
struct SweepColumn {
  std::string name, label;
};
std::vector<SweepColumn> sweep_columns(const Json& sweep);

// The words that the terminal and the page share. The table's first line is its head.
std::string sweep_headline(const Json& sweep);
std::vector<std::vector<std::string>> sweep_table(const Json& sweep);
std::vector<std::string> sweep_remarks(const Json& sweep);
// The path without "board.".
std::string short_path(const Json& path);

std::string sweep_text(const Json& sweep, const Style& style);
std::string sweep_csv(const Json& sweep);
std::string sweep_html(const Json& sweep);

}  // namespace ackboard
