#include "cli/report/baseline.hpp"

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <string_view>

#include "cli/verdict.hpp"
#include "io/document/strict_json.hpp"
#include "io/files/whole_file.hpp"
#include "io/text/encoding.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"
#include "io/values/goal_text.hpp"

namespace ackboard {
namespace {

// An element of a list by one of its members; null if there is none.
const Json* find_by(const Json& list, const char* member, const Json& value) {
  if (!list.is_array()) return nullptr;
  const auto found = std::find_if(list.begin(), list.end(), [&](const Json& each) {
    return each.is_object() && each.contains(member) && each[member] == value;
  });
  return found == list.end() ? nullptr : &*found;
}

// The inverse of amount_json().
std::optional<std::int64_t> amount_of_json(Unit unit, const Json& value) {
  if (value.is_boolean()) return value.get<bool>() ? 1 : 0;
  if (!value.is_number()) return std::nullopt;
  const double parts = unit == Unit::duration || unit == Unit::ratio ? 1e9
                       : unit == Unit::money || unit == Unit::rate   ? 1e6
                                                                     : 1;
  return std::llround(value.get<double>() * parts);
}

std::string value_words(const MeasureKind& measure, const Json& value) {
  return measure_text(measure, amount_of_json(measure.unit, value));
}

// "Duplicates 0, now 3".
std::string change_words(const MeasureKind& measure, const Json& before, const Json& now) {
  std::string old_text = value_words(measure, before), new_text = value_words(measure, now);
  if (old_text == new_text) {  // they differ in what tables leave out
    old_text = before.dump();
    new_text = now.dump();
  }
  return std::string(measure.label) + " " + old_text + ", now " + new_text;
}

// Whether a value is farther from its goal than the one before. Nothing is farther than what does not exist.
bool is_worse(const Goal& goal, std::optional<std::int64_t> before, std::optional<std::int64_t> now) {
  if (!now || !before) return before.has_value() && !now;
  const auto excess = [&goal](std::int64_t value) {
    const std::int64_t above = goal.most ? value - *goal.most : INT64_MIN;
    return std::max(above, goal.least ? *goal.least - value : INT64_MIN);
  };
  return excess(*now) > excess(*before);
}

class Comparing {
 public:
  explicit Comparing(bool of_all_variants) : of_all_variants_(of_all_variants) {}

  void add(const Json& before, ReportedFile& file) {
    where_ = file.name;
    if (!file.problems.empty()) {
      if (!before.contains("errors")) regress("the file can no longer be run");
      return;
    }
    const Json old_variants = before.value("variants", Json::array());
    for (ReportedVariant& variant : file.variants) {
      where_ = file.name + ", variant " + in_quotes(variant.result.title());
      const Json* old = find_by(old_variants, "name", variant.result.name);
      if (old != nullptr) add_variant(*old, variant);
      if (old == nullptr) add_new(variant);
    }
    for (const Json& old : old_variants) {
      if (!of_all_variants_ || !old.is_object() ||
          find_by(file.json["variants"], "name", old.value("name", Json())))
        continue;
      where_ = file.name;
      lose("the variant " + in_quotes(old.value("name", "")) + " was removed");
    }
  }

  void add_new_file(ReportedFile& file) {
    where_ = file.name;
    if (!file.problems.empty()) regress("the file is new and cannot be run");
    for (ReportedVariant& variant : file.variants) {
      where_ = file.name + ", variant " + in_quotes(variant.result.title());
      add_new(variant);
    }
  }

  // Of a file that was not run: whether it is gone from beside those that were.
  void add_not_run(const std::string& file, const Report& report) {
    namespace fs = std::filesystem;
    std::error_code failed;
    const fs::path folder = fs::path(file).parent_path();
    const bool was_beside =
        std::any_of(report.files.begin(), report.files.end(),
                    [&](const ReportedFile& each) { return fs::path(each.file).parent_path() == folder; });
    where_ = file;
    if (was_beside && !fs::exists(file, failed)) return lose("the file was removed");
    not_run.push_back(file);
  }

  Json regressions = Json::array(), moved = Json::array(), not_run = Json::array();
  std::vector<std::string> lost_checks;

 private:
  void regress(const std::string& what) { regressions.push_back(where_ + ": " + what); }

  void regress(Check& check, const std::string& how) {
    check.regression = how;
    regress(check.message + "; " + how);
  }

  // A regression that no failed check shows.
  void lose(const std::string& what) {
    regress(what);
    lost_checks.push_back(where_ + ": " + what);
  }

  void add_new(ReportedVariant& variant) {
    for (Check& check : variant.checks) {
      if (check.outcome != Check::Outcome::passed) regress(check, "the variant is not in the baseline");
    }
  }

  void add_variant(const Json& old, ReportedVariant& variant) {
    const std::string before = old.value("verdict", ""), now(name_of(verdict_of(variant.result)));
    const bool was_fine = before == name_of(Verdict::meets) || before == name_of(Verdict::misses_as_expected);
    if (before == name_of(Verdict::meets) && now == name_of(Verdict::misses_as_expected))
      lose("the variant passed in the baseline and is now expected to fail");
    const Json old_goals = old.value("goals", Json::array());
    for (Check& check : variant.checks) {
      if (check.outcome == Check::Outcome::passed) continue;
      if (was_fine) {
        regress(check, before == name_of(Verdict::meets) ? "the variant passed in the baseline"
                                                         : "the variant failed as expected in the baseline");
      } else if (check.measure != nullptr) {
        add_missed(find_by(old_goals, "measure", std::string(check.measure->name)), variant, check);
      } else if (before != now) {
        regress(check, "the verdict in the baseline was " + in_quotes(before));
      }
    }
    for (const Json& goal : old_goals) add_changed_goal(goal, variant.result.report.goals);
    add_moved(old, variant);
  }

  // A goal that is gone or was loosened may be all that keeps a variant from missing it.
  void add_changed_goal(const Json& before, const std::vector<GoalResult>& goals) {
    const std::string name = before.value("measure", ""), text = before.value("goal", "");
    const auto now = std::find_if(goals.begin(), goals.end(), [&name](const GoalResult& result) {
      return result.goal.measure->name == name;
    });
    if (now == goals.end()) return lose("the goal on " + name + " was removed");
    if (now->goal.text != text && !(now->goal.is_implied && text.empty()))
      moved.push_back(where_ + ": goal on " + name + " " + in_quotes(text) + ", now " +
                      in_quotes(now->goal.text));
  }

  void add_missed(const Json* before, const ReportedVariant& variant, Check& check) {
    const MeasureKind& measure = *check.measure;
    const std::vector<GoalResult>& goals = variant.result.report.goals;
    const GoalResult& result = *std::find_if(
        goals.begin(), goals.end(), [&](const GoalResult& each) { return each.goal.measure == &measure; });
    const Json old_value = before != nullptr ? before->value("value", Json()) : Json();
    if (before == nullptr || before->value("met", false)) {
      regress(check, before == nullptr ? "the goal is not in the baseline"
                                       : "the baseline met the goal with " + value_words(measure, old_value));
    } else if (is_worse(result.goal, amount_of_json(measure.unit, old_value), result.value)) {
      regress(check, "worse than the baseline's " + value_words(measure, old_value));
    }
  }

  void add_moved(const Json& old, const ReportedVariant& variant) {
    const Json old_measures = old.value("measures", Json::object());
    for (const MeasureResult& result : variant.result.report.measures) {
      const std::string name(result.measure->name);
      const Json now = amount_json(result.measure->unit, result.value);
      if (!old_measures.contains(name) || old_measures[name].value("value", Json()) == now) continue;
      moved.push_back(where_ + ": " +
                      change_words(*result.measure, old_measures[name].value("value", Json()), now));
    }
  }

  bool of_all_variants_;
  std::string where_;  // file and variant, for people
};

bool has_text(const Json& object, const char* member) {
  return object.is_object() && object.contains(member) && object[member].is_string();
}

bool is_list(const Json& object, const char* member, bool (*is_right)(const Json&)) {
  if (!object.contains(member)) return true;
  const Json& list = object[member];
  return list.is_array() && std::all_of(list.begin(), list.end(), is_right);
}

// As far as it is read here. Whoever edited it by hand is told before anything runs.
bool is_report(const Json& report) {
  const auto is_goal = [](const Json& goal) {
    return has_text(goal, "measure") && has_text(goal, "goal") && goal.value("met", Json()).is_boolean();
  };
  const auto is_variant = [](const Json& variant) {
    const bool has_names = has_text(variant, "name") && has_text(variant, "verdict");
    if (!has_names || !variant.value("measures", Json()).is_object()) return false;
    const Json& measures = variant["measures"];
    return std::all_of(measures.begin(), measures.end(), [](const Json& each) { return each.is_object(); });
  };
  if (!has_text(report, "engine") || !report.contains("files")) return false;
  if (!is_list(report, "files", [](const Json& file) { return has_text(file, "file"); })) return false;
  for (const Json& file : report["files"]) {
    if (!is_list(file, "variants", is_variant)) return false;
    for (const Json& variant : file.value("variants", Json::array())) {
      if (!is_list(variant, "goals", is_goal)) return false;
    }
  }
  return true;
}

}  // namespace

Baseline read_baseline(const std::string& file) {
  Baseline baseline{file, {}, {}};
  const std::optional<std::string> text = read_whole_file(file);
  if (!text) {
    baseline.fault = "the baseline " + in_quotes(file) + " cannot be read";
    return baseline;
  }
  baseline.report = Json::parse(strict_json(as_utf8(*text)), nullptr, false, true);
  const Json& report = baseline.report;
  if (has_text(report, "engine") && report.value("schema_version", Json()) != kSchemaVersion) {
    baseline.fault = in_quotes(file) + " has a different schema version, from " +
                     report["engine"].get<std::string>() + "; write it again with --report json=FILE";
  } else if (!is_report(report)) {
    baseline.fault =
        in_quotes(file) + " is not a JSON report of `ackboard run`; write one with --report json=FILE";
  }
  return baseline;
}

Json compared_with(const Baseline& baseline, Report& report, bool of_all_variants) {
  Comparing comparing(of_all_variants);
  for (ReportedFile& file : report.files) {
    const Json* before = find_by(baseline.report["files"], "file", file.file);
    if (before != nullptr) {
      comparing.add(*before, file);
    } else {
      comparing.add_new_file(file);
    }
  }
  for (const Json& before : baseline.report["files"]) {
    const std::string name = before.is_object() ? before.value("file", "") : "";
    const bool was_run = std::any_of(report.files.begin(), report.files.end(),
                                     [&name](const ReportedFile& file) { return file.file == name; });
    if (!was_run) comparing.add_not_run(name, report);
  }
  report.lost_checks = std::move(comparing.lost_checks);
  return {{"file", baseline.file},
          {"regressions", std::move(comparing.regressions)},
          {"moved", std::move(comparing.moved)},
          {"not_run", std::move(comparing.not_run)}};
}

std::string baseline_text(const Json& compared, const Style& style) {
  constexpr std::size_t kMostMoved = 20;
  const std::string name = printable(compared["file"].get<std::string>());
  const std::size_t worse = compared["regressions"].size(), moved = compared["moved"].size();
  std::string text =
      "\n" + inked(style, worse == 0 ? Ink::green : Ink::red,
                   paragraph("",
                             "Compared with " + name + ": " +
                                 (worse == 0 ? "no regressions" : counted(worse, "regression")) + ", " +
                                 counted(moved, "value") + " changed.",
                             style.columns));
  for (const Json& each : compared["regressions"])
    text += paragraph("  regression: ", printable(each.get<std::string>()) + ".", style.columns);
  for (std::size_t at = 0; at < std::min(moved, kMostMoved); ++at)
    text +=
        paragraph("  changed: ", printable(compared["moved"][at].get<std::string>()) + ".", style.columns);
  if (moved > kMostMoved)
    text += "  and " + std::to_string(moved - kMostMoved) + " more; --format json lists them.\n";
  const std::size_t left = compared["not_run"].size();
  if (left > 0)
    text += paragraph(
        "  ",
        counted(left, "file") + " in the baseline " + (left == 1 ? "was" : "were") +
            " not run: " + printable(listed(compared["not_run"].get<std::vector<std::string>>())) + ".",
        style.columns);
  return text;
}

ExitStatus status_since(const Json& compared, const Report& report) {
  if (!compared["regressions"].empty()) return worse(report.status, ExitStatus::goal_missed);
  const bool is_known = report.status == ExitStatus::goal_missed || report.status == ExitStatus::inconclusive;
  return is_known ? ExitStatus::all_met : report.status;
}

}  // namespace ackboard
