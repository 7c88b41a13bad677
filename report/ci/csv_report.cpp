// RFC 4180, with the line ends that spreadsheets and scripts both take.
#include <algorithm>
#include <string>
#include <string_view>

#include "io/json/json.hpp"
#include "io/text/older_names.hpp"
#include "io/text/quoted_text.hpp"
#include "report/ci/ci_reports.hpp"
#include "report/text/sweep_text.hpp"

namespace ackboard {
namespace {

std::string row(std::initializer_list<std::string> fields) {
  std::string text;
  for (const std::string& each : fields) text += (text.empty() ? "" : ",") + each;
  return text + "\n";
}

std::string csv_number(const Json& number) { return number.is_null() ? "" : json_line(number); }

std::string measure_row(const FileFindings& file, const Subject& variant, const MeasureResult& result) {
  const auto& goals = variant.goals;
  const auto goal = std::find_if(goals.begin(), goals.end(), [&](const GoalResult& each) {
    return each.goal.measure == result.measure && each.is_shown();
  });
  const bool has_goal = goal != goals.end();
  // With several seeds, a goal has its worst value and a measure has that of the first seed.
  const Json value = amount_json(result.measure->unit, has_goal ? goal->value : result.value);
  return row({kEngine, csv_field(file.file), csv_field(file.scenario), csv_field(variant.name),
              std::string(verdict_name(variant)), report_name(*result.measure), csv_number(value),
              std::string(unit_name(*result.measure)), has_goal ? csv_field(goal->goal.text) : "",
              !has_goal ? "" : (goal->met ? "yes" : "no")});
}

// A goal has a value only if it is violated: that of the counterexample, whose faults are the note.
std::string search_rows(const FileFindings& file, const Subject& variant) {
  const std::string start = std::string(kEngine) + "," + csv_field(file.file) + "," +
                            csv_field(file.scenario) + "," + csv_field(variant.name) + "," +
                            std::string(verdict_name(variant));
  std::string text;
  for (const GoalResult& each : variant.goals) {
    if (!each.is_shown()) continue;
    const MeasureKind& measure = *each.goal.measure;
    const auto check =
        std::find_if(variant.checks.begin(), variant.checks.end(),
                     [&measure](const Check& one) { return one.measure == &measure && !one.passes(); });
    const Json value = amount_json(measure.unit, each.value);
    const char* const unviolated = variant.is_decided() ? "yes" : "";
    text += row({start, report_name(measure), csv_number(value), std::string(unit_name(measure)),
                 csv_field(each.goal.text), each.met ? unviolated : "no",
                 check == variant.checks.end() ? "" : csv_field(counterexample_of(*check))});
  }
  for (const ExplainedMargin& margin : variant.margins) {
    text += row({start, csv_field(margin_name(margin)), json_line(duration_json(margin.safe_up_to)), "s", "",
                 "", csv_field(margin_sentence(margin))});
  }
  for (const std::string& note : variant.coverage)
    text += row({start, "coverage", "", "", "", "", csv_field(note)});
  return text;
}

std::string search_csv(const Findings& report) {
  std::string text = row({"engine", "file", "scenario", "variant", "verdict", "measure", "value", "unit",
                          "goal", "met", "note"});
  for (const FileFindings& file : report.files) {
    if (file.subjects.empty())
      text += row({kEngine, csv_field(file.file), csv_field(file.scenario), "",
                   file.is_skipped ? "skipped" : "not_judged", "", "", "", "", "", ""});
    for (const Subject& variant : file.subjects) text += search_rows(file, variant);
  }
  return text;
}

std::string csv_interval(const std::optional<RateInterval>& interval) {
  return interval ? "," + json_line(interval->low) + "," + json_line(interval->high) : ",,";
}

}  // namespace

std::string csv_field(std::string_view text) {
  std::string shown = printable(text);
  // A spreadsheet would take it for a formula.
  const std::size_t start = shown.find_first_not_of(' ');
  if (start != std::string::npos && std::string_view("=+-@").find(shown[start]) != std::string_view::npos)
    shown.insert(shown.begin(), '\'');
  if (shown.find_first_of(",\"") == std::string::npos) return shown;
  std::string quoted = "\"";
  for (const char letter : shown) quoted += letter == '"' ? std::string("\"\"") : std::string(1, letter);
  return quoted + "\"";
}

std::string csv_report(const Findings& report) {
  if (report.is_search()) return search_csv(report);
  std::string text =
      row({"engine", "file", "scenario", "variant", "verdict", "measure", "value", "unit", "goal", "met"});
  for (const FileFindings& file : report.files) {
    if (!file.problems.empty())
      text += row({kEngine, csv_field(file.file), "", "", "not_judged", "", "", "", "", ""});
    for (const Subject& variant : file.subjects) {
      for (const MeasureResult& result : variant.run->report.measures)
        text += measure_row(file, variant, result);
    }
  }
  return text;
}

std::string sweep_csv(const SweepResult& sweep) {
  const std::vector<const MeasureKind*> columns = sweep_columns(sweep);
  std::string text = "engine,file,scenario,variant";
  for (const std::string& path : sweep.paths) text += "," + csv_field(path);
  text += ",verdict,best,seeds,failed_seeds,per_seed_low,per_seed_high,jobs";
  for (const MeasureKind* column : columns) {
    text.append(",").append(column->name);
    if (!is_count_of_harm(*column)) continue;
    for (const char* end : {"_total", "_per_job_low", "_per_job_high"})
      text.append(",").append(column->name).append(end);
  }
  const std::string start =
      std::string("\n") + kEngine + "," + csv_field(sweep.file) + "," + csv_field(sweep.scenario) + ",";
  std::size_t number = 0;
  for (const SweepRow& each : sweep.rows) {
    text += start + csv_field(each.variant);
    for (const std::string& value : each.values) text += "," + csv_field(value);
    text += "," + std::string(conclusion_name(each.conclusion)) +
            (sweep.best == number++ ? ",yes," : ",no,") + std::to_string(sweep.seeds) + "," +
            std::to_string(each.failed_seeds) + csv_interval(each.per_seed) + "," + std::to_string(each.jobs);
    for (const MeasureKind* column : columns) {
      const SweepMeasure cell = each.find(column) != nullptr ? *each.find(column) : SweepMeasure();
      text += "," + csv_number(amount_json(column->unit, cell.worst));
      if (is_count_of_harm(*column))
        text += "," + csv_number(value_or_null(cell.total)) + csv_interval(cell.per_job);
    }
  }
  return text + '\n';
}

}  // namespace ackboard
