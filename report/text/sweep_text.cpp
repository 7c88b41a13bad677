#include "report/text/sweep_text.hpp"

#include <algorithm>
#include <cmath>

#include "io/text/unit_text.hpp"
#include "io/values/goal_text.hpp"
#include "report/text/result_text.hpp"

namespace ackboard {
namespace {

std::string share_text(double share) { return rounded_text(Quantity::ratio, std::llround(share * 1e9)); }

// "16 (0.493% to 1.3%)", "0 (under 0.192%)".
std::string count_with_rate(std::uint64_t count, const std::optional<RateInterval>& interval) {
  if (!interval) return number_text(count);
  return number_text(count) + (count == 0 ? " (under " : " (" + share_text(interval->low) + " to ") +
         share_text(interval->high) + ")";
}

bool has_variants(const SweepResult& sweep) {
  return std::any_of(sweep.rows.begin(), sweep.rows.end(),
                     [&sweep](const SweepRow& row) { return row.variant != sweep.rows[0].variant; });
}

std::string row_settings(const SweepResult& sweep, const SweepRow& row) {
  std::vector<std::string> settings;
  if (has_variants(sweep)) settings.push_back("variant " + row.variant);
  for (std::size_t at = 0; at < sweep.paths.size(); ++at)
    settings.push_back(short_path(sweep.paths[at]) + " = " + row.values[at]);
  return listed(settings);
}

std::string measure_cell(const SweepMeasure* cell) {
  if (cell == nullptr) return "-";
  const std::string text =
      cell->total ? count_with_rate(*cell->total, cell->per_job) : measure_text(*cell->measure, cell->worst);
  return cell->is_met ? text : text + " !";
}

void add_reasons(const SweepResult& sweep, std::vector<std::string>& remarks) {
  constexpr std::size_t kMostReasons = 5;
  std::vector<std::string> seen;
  for (const SweepRow& row : sweep.rows) {
    for (const std::string& reason : row.reasons) {
      if (seen.size() == kMostReasons || std::find(seen.begin(), seen.end(), reason) != seen.end()) continue;
      seen.push_back(reason);
      remarks.push_back("The first row with this problem has " + row_settings(sweep, row) + ": " + reason +
                        ".");
    }
  }
}

}  // namespace

std::string short_path(const std::string& path) {
  return path.starts_with("board.") ? path.substr(path.find('.') + 1) : path;
}

std::vector<const MeasureKind*> sweep_columns(const SweepResult& sweep) {
  std::vector<const MeasureKind*> columns;
  for (const SweepRow& row : sweep.rows) {
    for (const SweepMeasure& each : row.measures) {
      if ((!each.is_implied || !each.is_met) &&
          std::find(columns.begin(), columns.end(), each.measure) == columns.end())
        columns.push_back(each.measure);
    }
  }
  return columns;
}

std::string sweep_headline(const SweepResult& sweep) {
  const auto passing =
      static_cast<std::uint64_t>(std::count_if(sweep.rows.begin(), sweep.rows.end(), [](const SweepRow& row) {
        return row.conclusion == Conclusion::pass;
      }));
  std::string text = sweep.scenario + ": " + number_text(passing) + " of " +
                     counted(sweep.rows.size(), "row") + (passing == 1 ? " passes." : " pass.");
  if (passing == 0 || sweep.minimize == nullptr) return text;
  const std::string name(sweep.minimize->name);
  if (!sweep.best) return text + " None of them has a value for " + name + ".";
  return text + " The best for " + name + " has " + row_settings(sweep, sweep.rows[*sweep.best]) + ".";
}

std::vector<std::vector<std::string>> sweep_table(const SweepResult& sweep) {
  const std::vector<const MeasureKind*> columns = sweep_columns(sweep);
  const bool with_variants = has_variants(sweep), with_seeds = sweep.seeds > 1;
  std::vector<std::vector<std::string>> table(1);
  if (with_variants) table[0].emplace_back("variant");
  for (const std::string& path : sweep.paths) table[0].push_back(short_path(path));
  table[0].emplace_back("result");
  if (with_seeds) table[0].emplace_back("failed seeds");
  for (const MeasureKind* column : columns) table[0].push_back(label_text(*column));
  for (const SweepRow& row : sweep.rows) {
    const bool is_best = sweep.best == table.size() - 1;
    std::vector<std::string>& cells = table.emplace_back();
    if (with_variants) cells.push_back(row.variant);
    cells.insert(cells.end(), row.values.begin(), row.values.end());
    cells.emplace_back(is_best ? "pass, best" : conclusion_name(row.conclusion));
    if (with_seeds) cells.push_back(count_with_rate(row.failed_seeds, row.per_seed));
    for (const MeasureKind* column : columns) cells.push_back(measure_cell(row.find(column)));
  }
  return table;
}

std::vector<std::string> sweep_remarks(const SweepResult& sweep) {
  const std::vector<SweepRow>& rows = sweep.rows;
  const auto seeds = sweep.seeds;
  const auto any_row = [&rows](auto test) { return std::any_of(rows.begin(), rows.end(), test); };
  std::vector<std::string> remarks;
  if (any_row([](const SweepRow& row) { return row.conclusion == Conclusion::fail; }))
    remarks.emplace_back("\"!\" marks a violated goal.");
  if (seeds > 1) {
    remarks.push_back("A row passes only if all " + number_text(seeds) +
                      " seeds pass. Counts of harm are totals; other measures show the worst seed.");
  }
  if (any_row([](const SweepRow& row) { return row.is_random; })) {
    const bool is_same = !any_row([&rows](const SweepRow& row) { return row.jobs != rows[0].jobs; });
    const std::string jobs = is_same ? ", of " + number_text(rows[0].jobs) + " jobs" : "";
    remarks.push_back("Parentheses give the 95% confidence interval of the rate per job" + jobs +
                      (seeds > 1 ? ", or per seed" : "") + ". A count of 0 does not mean never.");
    if (seeds == 1)
      remarks.emplace_back("The result depends on random numbers. Add --seeds 100 to try more seeds.");
  }
  add_reasons(sweep, remarks);
  remarks.emplace_back("Only the file's own faults were injected. Check your choice with `ackboard search`.");
  return remarks;
}

std::string sweep_text(const SweepResult& sweep, const Style& style) {
  std::vector<std::vector<std::string>> table = sweep_table(sweep);
  std::vector<std::size_t> widths(table[0].size());
  for (std::vector<std::string>& line : table) {
    for (std::size_t at = 0; at < line.size(); ++at) {
      line[at] = printable(line[at]);
      widths[at] = std::max(widths[at], display_width(line[at]));
    }
  }
  std::string text = verdict_paragraph(sweep.status, printable(sweep_headline(sweep)), style) + '\n';
  for (const std::vector<std::string>& cells : table) {
    std::string line;
    for (std::size_t at = 0; at < cells.size(); ++at) line += padded(cells[at], widths[at] + kColumnGap);
    text += without_end_spaces(line) + '\n';
    if (&cells == table.data()) text += std::string(display_width(line) - kColumnGap, '-') + '\n';
  }
  std::vector<std::string> remarks = sweep_remarks(sweep);
  for (std::string& remark : remarks) remark = printable(remark);
  return text + titled_list("Notes:", remarks, style);
}

}  // namespace ackboard
