#include "verdict/baseline/baseline.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <string_view>
#include <system_error>

#include "io/json/stored_values.hpp"
#include "io/text/layout.hpp"
#include "io/text/older_names.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"
#include "io/values/goal_text.hpp"
#include "verdict/baseline/harmed_effects.hpp"
#include "verdict/baseline/old_values.hpp"
#include "verdict/baseline/search_changes.hpp"
#include "verdict/baseline/traffic.hpp"
#include "verdict/baseline/weakening.hpp"
#include "verdict/run/run_words.hpp"

namespace ackboard {
namespace {

// "scenarios/a.json" and "./scenarios/a.json" are one file. Taking it for a new one would hide a weakened
// goal.
std::filesystem::path normal_path(const std::string& file) {
  std::error_code failed;
  const std::filesystem::path whole = std::filesystem::absolute(file, failed);
  return (failed ? std::filesystem::path(file) : whole).lexically_normal();
}

std::string value_words(const MeasureKind& measure, const Json& value) {
  return measure_text(measure, amount_of_json(measure.unit, value));
}

// "Duplicates 0, now 3".
std::string change_words(const MeasureKind& measure, const Json& before, const Json& now) {
  std::string old_text = value_words(measure, before), new_text = value_words(measure, now);
  if (old_text == new_text) {  // they differ in what tables leave out
    old_text = json_line(before);
    new_text = json_line(now);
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

  void add(const Json& before, FileFindings& file) {
    where_ = file.name;
    if (!file.problems.empty()) {
      if (!before.contains("errors")) regress("the file can no longer be run");
      return;
    }
    const Json old_variants = before.value("variants", Json::array());
    for (Subject& variant : file.subjects) {
      where_ = file.name + ", variant " + in_quotes(variant.title);
      const Json* old = find_by(old_variants, "name", variant.name);
      if (old != nullptr) add_variant(*old, variant);
      if (old == nullptr) add_new(variant);
    }
    for (const Json& old : old_variants) {
      if (of_all_variants_ && std::none_of(file.subjects.begin(), file.subjects.end(),
                                           [&old](const Subject& each) { return old["name"] == each.name; }))
        add_missing_variant(old, file);
    }
    where_ = file.name;
    if (file.search == nullptr) return;
    for (const std::string& how : how_search_is_weaker(member_of(before, "search"), file.search->options))
      lose(how);
  }

  void add_new_file(FileFindings& file) {
    where_ = file.name;
    if (!file.problems.empty()) regress("the file is new and cannot be run");
    for (Subject& variant : file.subjects) {
      where_ = file.name + ", variant " + in_quotes(variant.title);
      add_new(variant);
    }
  }

  // Of a file that was not run: whether it is gone from beside those that were.
  void add_not_run(const std::string& file, const Findings& report) {
    namespace fs = std::filesystem;
    std::error_code failed;
    const fs::path folder = normal_path(file).parent_path();
    const bool was_beside =
        std::any_of(report.files.begin(), report.files.end(),
                    [&](const FileFindings& each) { return normal_path(each.file).parent_path() == folder; });
    where_ = file;
    if (was_beside && !fs::exists(file, failed)) return lose("the file was removed");
    not_run.push_back(file);
  }

  std::vector<std::string> regressions, moved, not_run, lost_checks;
  std::vector<std::string> margins;  // those that shrank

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

  void note_change(Subject& variant, const std::string& what, std::vector<std::string>& list) const {
    variant.changes.push_back(what);
    list.push_back(where_ + ": " + what);
  }

  void add_new(Subject& variant) {
    for (Check& check : variant.checks) {
      if (!check.passes() && !check.is_unfinished()) regress(check, "the variant is not in the baseline");
    }
  }

  void add_variant(const Json& old, Subject& variant) {
    add_old_values(old, variant);
    if (variant.variant->is_for_comparison) return;
    const std::string before = old.value("verdict", ""), now(verdict_name(variant));
    const bool was_fine = before == name_of(Verdict::meets) || before == name_of(Verdict::misses_as_expected);
    if (before == name_of(Verdict::meets) && now == name_of(Verdict::misses_as_expected))
      lose("the variant passed in the baseline and is now expected to fail");
    for (Check& check : variant.checks) {
      if (check.passes() || check.is_unfinished()) continue;
      if (was_fine) {
        regress(check, before == name_of(Verdict::meets) ? "the variant passed in the baseline"
                                                         : "the variant failed as expected in the baseline");
      } else if (check.measure != nullptr) {
        add_missed(old, variant, check);
      } else if (before != now) {
        regress(check, "the verdict in the baseline was " + in_quotes(before));
      } else if (variant.doubts.size() > member_of(old, "inconclusive_because").size()) {
        regress(check, "the baseline was inconclusive for fewer reasons");
      }
      check.is_known = check.regression.empty() && !check.is_unjudged();
    }
    if (variant.search != nullptr)
      add_search(member_of(old, "search"), variant, before == name_of(Verdict::misses));
    const Differences differences = differences_in_demands(old, variant);
    for (const std::string& regression : differences.regressions) lose(regression);
    for (const std::string& change : differences.changes) note_change(variant, change, moved);
    if (variant.run != nullptr) add_moved(old, variant);
  }

  // A known failure must not hide a new one.
  void add_search(const Json& before, Subject& variant, bool was_failing) {
    for (const std::string& margin : shrunk_margins(before, variant.margins))
      note_change(variant, margin, margins);
    for (const std::string& point : newly_unreached(before, *variant.search))
      note_change(variant, "the search no longer reaches " + point, moved);
    const bool is_told = std::any_of(variant.checks.begin(), variant.checks.end(),
                                     [](const Check& check) { return !check.regression.empty(); });
    if (!was_failing || is_told) return;
    const std::vector<std::string> unsafe = newly_unsafe_faults(before, *variant.search);
    if (!unsafe.empty()) lose("faults that were safe in the baseline now violate a goal: " + listed(unsafe));
  }

  // Marking a known failure as expected is no regression, although a search then skips the variant.
  void add_missing_variant(const Json& old, const FileFindings& file) {
    const std::string name = old.value("name", ""), variant = "the variant " + in_quotes(name);
    where_ = file.name;
    const auto has_it = [&name](const std::vector<std::string>& names) {
      return std::find(names.begin(), names.end(), name) != names.end();
    };
    if (file.search != nullptr && has_it(file.search->without_goals))
      return lose(variant + " has no goals any more");
    if (file.search == nullptr || !has_it(file.search->left_out)) return lose(variant + " was removed");
    if (old.value("verdict", "") != name_of(Verdict::misses) && member_of(old, "expect") != "miss")
      lose(variant + " is now expected to fail, and is no longer searched");
  }

  // If an effect is worse, the check gets the counterexample of that effect.
  void add_effects(const Json& old, Subject& variant, Check& check) {
    const EffectChanges changes = changes_of_effects(old, variant, *check.measure);
    variant.gone.insert(variant.gone.end(), changes.gone.begin(), changes.gone.end());
    if (changes.worse.empty()) return;
    if (const BrokenGoal* const found = changes.counterexample) {
      check.faults = found->faults;
      check.cause = joined(found->causes, " ");
      check.explanation = found->explanation;
    }
    regress(check, listed(changes.worse));
  }

  void add_missed(const Json& old, Subject& variant, Check& check) {
    const MeasureKind& measure = *check.measure;
    const Json* before = find_by(member_of(old, "goals"), "measure", report_name(measure));
    const std::vector<GoalResult>& goals = variant.goals;
    const GoalResult& result = *std::find_if(
        goals.begin(), goals.end(), [&](const GoalResult& each) { return each.goal.measure == &measure; });
    const Json old_value = before != nullptr ? before->value("value", Json()) : Json();
    // A run has no counterexamples, so both are null there.
    const Json old_size = before != nullptr ? member_of(*before, "fault_count") : Json();
    const Json size = check.fault_count ? Json(*check.fault_count) : Json();
    if (before == nullptr) {
      regress(check, "the goal is not in the baseline");
    } else if ((*before)["met"] != false) {
      regress(check, check.fault_count ? "the baseline has no counterexample for this goal"
                                       : "the baseline met the goal with " + value_words(measure, old_value));
    } else if (size.is_number() && old_size.is_number() && size < old_size) {
      regress(check, "the baseline needed " + json_line(old_size) + " faults" + " for that");
    } else if (size == old_size &&
               member_of(*before, "first_jobs") == (check.first_jobs > 0 ? Json(check.first_jobs) : Json()) &&
               is_worse(result.goal, amount_of_json(measure.unit, old_value), result.value) &&
               measure_text(measure, result.value) != value_words(measure, old_value)) {
      regress(check, "worse than the baseline's " + value_words(measure, old_value));
    } else {
      add_effects(old, variant, check);
    }
  }

  void add_moved(const Json& old, Subject& variant) {
    const Json old_measures = old.value("measures", Json::object());
    for (const MeasureResult& result : variant.run->report.measures) {
      const std::string name = report_name(*result.measure);
      const Json now = amount_json(result.measure->unit, result.value);
      if (!old_measures.contains(name) || old_measures[name].value("value", Json()) == now) continue;
      const std::string change =
          change_words(*result.measure, old_measures[name].value("value", Json()), now);
      moved.push_back(where_ + ": " + change);
      if (std::count(overview_measures().begin(), overview_measures().end(), result.measure) == 0)
        variant.changes.push_back(change);
    }
  }

  bool of_all_variants_;
  std::string where_;  // file and variant, for people
};

}  // namespace

void add_baseline_json(Json& json, const Subject& variant) {
  add_traffic_json(json, variant.variant->board);
  Json harms = harmed_effects_json(variant);
  if (harms.is_null()) return;
  json["harmed_effects"] = std::move(harms);
  if (variant.search != nullptr) json["faults_for_effects"] = variant.search->faults_for_effects;
}

std::vector<std::string> variants_known_to_fail(const Baseline& baseline, FileFindings file) {
  const Json& files = baseline.report["files"];
  const auto before = std::find_if(files.begin(), files.end(), [&file](const Json& each) {
    return normal_path(each.value("file", "")) == normal_path(file.file);
  });
  if (before == files.end()) return {};
  Comparing(false).add(*before, file);
  std::vector<std::string> names;
  for (const Subject& variant : file.subjects) {
    const auto is_known = [](const Check& check) { return check.is_known; };
    const auto is_new = [](const Check& check) { return !check.passes() && !check.is_known; };
    if (std::any_of(variant.checks.begin(), variant.checks.end(), is_known) &&
        std::none_of(variant.checks.begin(), variant.checks.end(), is_new))
      names.push_back(variant.name);
  }
  return names;
}

void compare_with(const Baseline& baseline, Findings& report, bool of_all_variants) {
  Comparing comparing(of_all_variants);
  std::map<std::filesystem::path, const Json*> old_files;
  for (const Json& before : baseline.report["files"])
    old_files.emplace(normal_path(before.value("file", "")), &before);
  for (FileFindings& file : report.files) {
    const auto before = old_files.find(normal_path(file.file));
    if (before != old_files.end()) {
      comparing.add(*before->second, file);
    } else {
      comparing.add_new_file(file);
    }
  }
  for (const Json& before : baseline.report["files"]) {
    const std::string name = before.is_object() ? before.value("file", "") : "";
    const bool was_run = std::any_of(
        report.files.begin(), report.files.end(),
        [&name](const FileFindings& file) { return normal_path(file.file) == normal_path(name); });
    if (!was_run) comparing.add_not_run(name, report);
  }
  // Margins come first, because the terminal and the Markdown report show only the first changes.
  comparing.moved.insert(comparing.moved.begin(), comparing.margins.begin(), comparing.margins.end());
  report.baseline = {baseline.file,
                     std::move(comparing.regressions),
                     std::move(comparing.moved),
                     std::move(comparing.not_run),
                     std::move(comparing.lost_checks),
                     !comparing.margins.empty()};
}

void accept_known_failures(Findings& report) {
  for (FileFindings& file : report.files) {
    for (Subject& variant : file.subjects) {
      for (Check& check : variant.checks) check.is_accepted = check.is_known;
    }
  }
  if (!report.baseline.regressions.empty()) {
    report.status = worse(report.status, ExitStatus::goal_missed);
  } else if (report.status == ExitStatus::goal_missed || report.status == ExitStatus::inconclusive) {
    report.status = report.has_unfinished_search() ? ExitStatus::budget_ended : ExitStatus::all_met;
  }
}

}  // namespace ackboard
