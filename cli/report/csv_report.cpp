// RFC 4180, with the line ends that spreadsheets and scripts both take.
#include <algorithm>
#include <string>
#include <string_view>

#include "cli/report/formats.hpp"
#include "cli/verdict.hpp"
#include "io/text/quoted_text.hpp"

namespace ackboard {
namespace {

std::string row(std::initializer_list<std::string> fields) {
  std::string text;
  for (const std::string& each : fields) text += (text.empty() ? "" : ",") + each;
  return text + "\n";
}

std::string measure_row(const ReportedFile& file, const ReportedVariant& variant,
                        const MeasureResult& result) {
  const auto& goals = variant.result.report.goals;
  const auto goal = std::find_if(goals.begin(), goals.end(), [&](const GoalResult& each) {
    return each.goal.measure == result.measure && each.is_shown();
  });
  const bool has_goal = goal != goals.end();
  // With several seeds, a goal has its worst value and a measure has that of the first seed.
  const Json value = amount_json(result.measure->unit, has_goal ? goal->value : result.value);
  return row({kEngine, csv_field(file.file), csv_field(file.scenario), csv_field(variant.result.name),
              std::string(name_of(verdict_of(variant.result))), std::string(result.measure->name),
              value.is_null() ? "" : value.dump(), std::string(unit_name(*result.measure)),
              has_goal ? csv_field(goal->goal.text) : "", !has_goal ? "" : (goal->met ? "yes" : "no")});
}

// A goal has a value only if it is violated: that of the counterexample, whose faults are the note.
std::string search_rows(const ReportedFile& file, const ReportedVariant& variant) {
  const std::string start = std::string(kEngine) + "," + csv_field(file.file) + "," +
                            csv_field(file.scenario) + "," + csv_field(variant.result.name) + "," +
                            std::string(verdict_name(variant));
  std::string text;
  for (const GoalResult& each : variant.result.report.goals) {
    if (!each.is_shown()) continue;
    const MeasureKind& measure = *each.goal.measure;
    const auto check =
        std::find_if(variant.checks.begin(), variant.checks.end(), [&measure](const Check& one) {
          return one.measure == &measure && one.outcome != Check::Outcome::passed;
        });
    const Json value = amount_json(measure.unit, each.value);
    const char* const unviolated = variant.is_unfinished ? "" : "yes";
    text += row({start, std::string(measure.name), value.is_null() ? "" : value.dump(),
                 std::string(unit_name(measure)), csv_field(each.goal.text), each.met ? unviolated : "no",
                 check == variant.checks.end() ? "" : csv_field(counterexample_of(*check))});
  }
  for (const Json& margin : variant.margins) {
    const Json where = margin.value("where", Json());
    const std::string name = "margin for " + margin.value("assumption", "") +
                             (where.is_string() ? " of " + where.get<std::string>() : "");
    text += row({start, csv_field(name), margin.value("safe_up_to", Json()).dump(), "s", "", "",
                 csv_field(margin.value("text", ""))});
  }
  return text;
}

std::string search_csv(const Report& report) {
  std::string text = row({"engine", "file", "scenario", "variant", "verdict", "measure", "value", "unit",
                          "goal", "met", "note"});
  for (const ReportedFile& file : report.files) {
    if (file.variants.empty())
      text += row({kEngine, csv_field(file.file), csv_field(file.scenario), "",
                   file.is_skipped ? "skipped" : "not_judged", "", "", "", "", "", ""});
    for (const ReportedVariant& variant : file.variants) text += search_rows(file, variant);
  }
  return text;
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

std::string csv_report(const Report& report) {
  if (report.is_search()) return search_csv(report);
  std::string text =
      row({"engine", "file", "scenario", "variant", "verdict", "measure", "value", "unit", "goal", "met"});
  for (const ReportedFile& file : report.files) {
    if (!file.problems.empty())
      text += row({kEngine, csv_field(file.file), "", "", "not_judged", "", "", "", "", ""});
    for (const ReportedVariant& variant : file.variants) {
      for (const MeasureResult& result : variant.result.report.measures)
        text += measure_row(file, variant, result);
    }
  }
  return text;
}

}  // namespace ackboard
