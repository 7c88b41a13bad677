#include "report/text/comparison.hpp"

#include <algorithm>
#include <array>
#include <string_view>

#include "io/values/goal_text.hpp"
#include "report/text/result_text.hpp"
#include "verdict/run/run_words.hpp"

namespace ackboard {
namespace {

// What is wrong wherever there is any of it, goal or not.
constexpr std::array<std::string_view, 6> kTroubles{
    "duplicates", "lost_writes", "dead_lettered", "error_rate", "false_failures", "partially_applied",
};

// What a table shows where nothing else was asked for.
constexpr std::array<std::string_view, 3> kHeadlines{"duplicates", "completion_time", "lost_writes"};

const GoalResult* goal_of(const VariantResult& variant, const MeasureKind& measure) {
  for (const GoalResult& result : variant.report.goals) {
    if (result.goal.is_implied && result.goal.is_any()) continue;  // suspended by an open value
    if (result.goal.measure == &measure) return &result;           // there is one at most
  }
  return nullptr;
}

bool went_wrong(const ScenarioResult& scenario, std::string_view measure) {
  return std::any_of(
      scenario.variants.begin(), scenario.variants.end(),
      [measure](const VariantResult& each) { return value_of(each.report, measure).value_or(0) != 0; });
}

// What has a goal, what the scenario names, and what went wrong: in the order of all measures, then those of
// one effect.
std::vector<const MeasureKind*> measures_shown(const ScenarioResult& scenario) {
  std::vector<const MeasureKind*> wanted = scenario.show;
  for (const VariantResult& variant : scenario.variants) {
    for (const GoalResult& result : variant.report.goals) {
      if (result.is_shown()) wanted.push_back(result.goal.measure);
    }
    if (!variant.report.outcomes.empty()) wanted.push_back(find_measure_kind("wrong_outcomes"));
  }
  for (const std::string_view name : kTroubles) {
    if (went_wrong(scenario, name)) wanted.push_back(find_measure_kind(name));
  }
  if (wanted.empty()) {
    for (const std::string_view name : kHeadlines) wanted.push_back(find_measure_kind(name));
  }
  std::vector<const MeasureKind*> shown;
  const auto add = [&](const MeasureKind* measure) {
    const bool is_wanted = std::find(wanted.begin(), wanted.end(), measure) != wanted.end();
    if (is_wanted && std::find(shown.begin(), shown.end(), measure) == shown.end()) shown.push_back(measure);
  };
  for (const MeasureKind* measure : measure_kinds()) add(measure);
  for (const MeasureKind* measure : wanted) add(measure);
  return shown;
}

// The goal that all variants share which have one for this measure.
std::string common_goal(const ScenarioResult& scenario, const MeasureKind& measure) {
  std::string common;
  for (const VariantResult& variant : scenario.variants) {
    const GoalResult* result = goal_of(variant, measure);
    if (result == nullptr) continue;
    const std::string text = goal_phrase(result->goal);
    if (!common.empty() && common != text) return "differs";
    common = text;
  }
  return common;
}

Ink ink_of(const VariantResult& variant, bool met) {
  if (met) return Ink::green;
  return variant.may_fail() ? Ink::yellow : Ink::red;
}

ComparisonCell cell_of(const VariantResult& variant, const MeasureKind& measure, const std::string& common) {
  ComparisonCell cell{measure_text(measure, value_of(variant.report, measure.name)), {}, {}, Ink::plain};
  if (const GoalResult* result = goal_of(variant, measure)) {
    cell.value = measure_text(result->goal, result->value);
    cell.verdict = result->met ? "pass" : "fail";
    cell.ink = ink_of(variant, result->met);
    if (goal_phrase(result->goal) != common) cell.goal = goal_phrase(result->goal);
  }
  return cell;
}

// A variant that brings a list of its own does not meet the faults of the file: its column says so.
ComparisonRow faults_row(const ScenarioResult& scenario) {
  ComparisonRow row{"Faults", {}, {}};
  for (const VariantResult& variant : scenario.variants) {
    const std::string count = std::to_string(variant.faults.size());
    row.cells.push_back({variant.replaces_faults ? count + " of its own" : count, {}, {}, Ink::plain});
  }
  return row;
}

// How many jobs ended in each outcome that some variant allows.
void add_outcome_rows(const ScenarioResult& scenario, std::vector<ComparisonRow>& rows) {
  const std::size_t columns = scenario.variants.size();
  for (std::size_t column = 0; column < columns; ++column) {
    for (const OutcomeCount& count : scenario.variants[column].report.outcomes) {
      const std::string label = "Outcome " + printable(count.outcome.name);
      auto row = std::find_if(rows.begin(), rows.end(),
                              [&label](const ComparisonRow& each) { return each.label == label; });
      if (row == rows.end())
        row = rows.insert(row, {label, {}, std::vector(columns, ComparisonCell{"-", {}, {}, Ink::plain})});
      row->cells[column].value = number_text(count.jobs);
    }
  }
}

}  // namespace

Comparison comparison_of(const ScenarioResult& scenario) {
  Comparison comparison;
  for (const VariantResult& variant : scenario.variants)
    comparison.titles.push_back(printable(variant.title()));
  for (const MeasureKind* measure : measures_shown(scenario)) {
    ComparisonRow row{std::string(measure->label), common_goal(scenario, *measure), {}};
    for (const VariantResult& variant : scenario.variants) {
      row.cells.push_back(cell_of(variant, *measure, row.goal));
    }
    comparison.rows.push_back(std::move(row));
  }
  add_outcome_rows(scenario, comparison.rows);
  comparison.definitions = measure_definitions(measures_shown(scenario));
  const bool any_own = std::any_of(scenario.variants.begin(), scenario.variants.end(),
                                   [](const VariantResult& variant) { return variant.replaces_faults; });
  if (any_own) comparison.rows.push_back(faults_row(scenario));
  return comparison;
}

namespace {

std::string item_text(const ComparisonRow& row, const ComparisonCell& cell, const Style& style) {
  std::string text = row.label + ": " + cell.value;
  if (!cell.verdict.empty()) {
    text += ", " + cell.verdict + " (goal: " + (cell.goal.empty() ? row.goal : cell.goal) + ")";
  }
  return inked(style, cell.ink, paragraph("  ", text, style.columns));
}

// One variant after the other, for terminals too narrow for a table.
std::string comparison_list(const Comparison& comparison, const Style& style) {
  std::string text;
  for (std::size_t i = 0; i < comparison.titles.size(); ++i) {
    text +=
        (i == 0 ? "" : "\n") + inked(style, Ink::bold, paragraph("", comparison.titles[i], style.columns));
    for (const ComparisonRow& row : comparison.rows) text += item_text(row, row.cells[i], style);
  }
  return text;
}

// How wide titles may be, from the nicest down. The first with which all variants fit side by side is taken.
constexpr std::array<std::size_t, 6> kTitleLimits{60, 40, 30, 24, 20, 16};

// The same where each table holds some of the variants.
constexpr std::array<std::size_t, 3> kTitleLimitsOfSplit{24, 20, 16};

// A column of a variant: values one below the other, then verdicts one below the other.
struct Column {
  std::vector<std::string> title;  // in lines
  std::size_t value_width = 0;
  std::size_t verdict_width = 0;
  std::size_t width = 0;
};

struct Layout {
  std::size_t label_width = 0;
  std::size_t goal_width = 0;
  std::vector<Column> columns;

  [[nodiscard]] std::size_t margin() const {
    return label_width + (goal_width > 0 ? kColumnGap + goal_width : 0);
  }
  [[nodiscard]] std::size_t width() const {
    std::size_t sum = margin();
    for (const Column& column : columns) sum += kColumnGap + column.width;
    return sum;
  }
};

std::size_t cell_width(const Column& column, const ComparisonCell& cell) {
  std::size_t width = column.value_width;
  if (column.verdict_width > 0) width += kColumnGap + column.verdict_width;
  if (!cell.goal.empty()) width += 1 + display_width("(" + cell.goal + ")");
  return width;
}

Column column_of(const Comparison& comparison, std::size_t variant, std::size_t title_limit) {
  Column column;
  for (const ComparisonRow& row : comparison.rows) {
    const ComparisonCell& cell = row.cells[variant];
    column.value_width = std::max(column.value_width, display_width(cell.value));
    column.verdict_width = std::max(column.verdict_width, display_width(cell.verdict));
  }
  for (const ComparisonRow& row : comparison.rows) {
    column.width = std::max(column.width, cell_width(column, row.cells[variant]));
  }
  column.title = wrapped(comparison.titles[variant], std::max(title_limit, column.width));
  for (const std::string& line : column.title) column.width = std::max(column.width, display_width(line));
  return column;
}

Layout layout_of(const Comparison& comparison, std::size_t title_limit) {
  Layout layout;
  for (const ComparisonRow& row : comparison.rows) {
    layout.label_width = std::max(layout.label_width, display_width(row.label));
    layout.goal_width = std::max(layout.goal_width, display_width(row.goal));
  }
  if (layout.goal_width > 0) layout.goal_width = std::max(layout.goal_width, display_width("goal"));
  for (std::size_t i = 0; i < comparison.titles.size(); ++i) {
    layout.columns.push_back(column_of(comparison, i, title_limit));
  }
  return layout;
}

std::string margin_text(const Layout& layout, std::string_view label, std::string_view goal) {
  std::string text = padded(label, layout.label_width);
  if (layout.goal_width > 0) text += std::string(kColumnGap, ' ') + padded(goal, layout.goal_width);
  return text;
}

std::string cell_text(const Column& column, const ComparisonCell& cell, const Style& style) {
  std::string text = padded(cell.value, column.value_width);
  if (column.verdict_width > 0) {
    text += std::string(kColumnGap, ' ') + inked(style, cell.ink, cell.verdict);
    text += std::string(column.verdict_width - display_width(cell.verdict), ' ');
  }
  if (!cell.goal.empty()) text += " (" + cell.goal + ")";
  return text + std::string(column.width - cell_width(column, cell), ' ');
}

// Titles stand at the bottom of the head, so that they touch their columns.
std::string head_text(const Layout& layout, const Style& style) {
  std::size_t height = 1;
  for (const Column& column : layout.columns) height = std::max(height, column.title.size());
  std::string text;
  for (std::size_t line = 0; line < height; ++line) {
    const bool is_last = line + 1 == height;
    std::string cells = margin_text(layout, "", is_last && layout.goal_width > 0 ? "goal" : "");
    for (const Column& column : layout.columns) {
      const std::size_t above = height - column.title.size();
      const std::string part = line < above ? "" : column.title[line - above];
      cells += std::string(kColumnGap, ' ') + inked(style, Ink::bold, part);
      cells += std::string(column.width - display_width(part), ' ');
    }
    text += without_end_spaces(cells) + "\n";
  }
  return text;
}

std::string table_text(const Comparison& comparison, const Layout& layout, std::size_t first,
                       const Style& style) {
  std::string text = head_text(layout, style) + std::string(layout.width(), '-') + "\n";
  for (const ComparisonRow& row : comparison.rows) {
    std::string line = margin_text(layout, row.label, row.goal);
    for (std::size_t i = 0; i < layout.columns.size(); ++i) {
      line += std::string(kColumnGap, ' ') + cell_text(layout.columns[i], row.cells[first + i], style);
    }
    text += without_end_spaces(line) + "\n";
  }
  return text;
}

// Several tables, each with as many variants as fit, and at least one.
std::string split_text(const Comparison& comparison, const Layout& whole, const Style& style) {
  std::string text;
  for (std::size_t first = 0; first < whole.columns.size();) {
    Layout part{whole.label_width, whole.goal_width, {whole.columns[first]}};
    while (first + part.columns.size() < whole.columns.size()) {
      const Column& next = whole.columns[first + part.columns.size()];
      if (part.width() + kColumnGap + next.width > style.columns) break;
      part.columns.push_back(next);
    }
    text += (first == 0 ? "" : "\n") + table_text(comparison, part, first, style);
    first += part.columns.size();
  }
  return text;
}

bool each_fits(const Layout& layout, std::size_t columns) {
  return std::all_of(layout.columns.begin(), layout.columns.end(), [&](const Column& column) {
    return layout.margin() + kColumnGap + column.width <= columns;
  });
}

}  // namespace

std::string comparison_text(const Comparison& comparison, const Style& style) {
  for (const std::size_t limit : kTitleLimits) {
    const Layout layout = layout_of(comparison, limit);
    if (layout.width() <= style.columns) return table_text(comparison, layout, 0, style);
  }
  for (const std::size_t limit : kTitleLimitsOfSplit) {
    const Layout layout = layout_of(comparison, limit);
    if (each_fits(layout, style.columns)) return split_text(comparison, layout, style);
  }
  return comparison_list(comparison, style);
}

}  // namespace ackboard
