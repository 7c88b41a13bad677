#include "cli/sweep/sweep.hpp"

#include <algorithm>
#include <atomic>
#include <ostream>
#include <sstream>

#include "cli/file_conflicts.hpp"
#include "cli/input.hpp"
#include "cli/problems.hpp"
#include "cli/progress.hpp"
#include "cli/sweep/sweep_output.hpp"
#include "cli/sweep/sweep_row.hpp"
#include "cli/sweep/sweep_shard.hpp"
#include "io/document/spot.hpp"
#include "io/text/nearest.hpp"
#include "sim/search/run_on_threads.hpp"

namespace ackboard {
namespace {

// Numbers the combinations of values. The last axis changes fastest.
class SweepGrid {
 public:
  explicit SweepGrid(const SweepPlan& plan) : plan_(plan) {
    for (const SweepAxis& axis : plan.axes) size_ = std::min(size_ * axis.values.size(), kMostSweepRows + 1);
  }

  [[nodiscard]] std::size_t size() const { return size_; }

  [[nodiscard]] std::vector<std::string> values_at(std::size_t point) const {
    std::vector<std::string> values(plan_.axes.size());
    for (std::size_t axis = values.size(); axis-- > 0; point /= plan_.axes[axis].values.size())
      values[axis] = plan_.axes[axis].values[point % plan_.axes[axis].values.size()];
    return values;
  }

  [[nodiscard]] ScenarioFile read_at(std::size_t point) const {
    ReadOptions options = plan_.read;
    const std::vector<std::string> values = values_at(point);
    for (std::size_t axis = 0; axis < values.size(); ++axis)
      options.set.emplace_back(plan_.axes[axis].path, values[axis]);
    return scenario_of_text(plan_.file, plan_.text, options);
  }

 private:
  const SweepPlan& plan_;
  std::size_t size_ = 1;
};

class Sweep {
 public:
  Sweep(const SweepArguments& arguments, Console& console)
      : arguments_(arguments), plan_(arguments.plan), console_(console), grid_(arguments.plan) {}

  ExitStatus run() {
    if (const std::optional<ExitStatus> refusal = validate()) return *refusal;
    rows_ = arguments_.known;
    rows_.resize(grid_.size() * variants_);
    if (!run_rows()) {
      console_.error << "ackboard: the sweep was interrupted, so it has no result\n";
      return ExitStatus::interrupted;
    }
    if (arguments_.shards == 0) return write_result();
    console_.out << sweep_shard_text(plan_, rows_);
    return ExitStatus::all_met;
  }

 private:
  ExitStatus refuse(const std::string& message, const std::string& nearest = {}) {
    return report_bad_input(message, nearest, arguments_.format, console_);
  }

  // Reads every combination before any of them runs.
  std::optional<ExitStatus> validate() {
    const char* const too_many =
        "the sweep has more than 10,000 rows; vary fewer values, or choose a --variant";
    if (grid_.size() > kMostSweepRows) return refuse(too_many);
    if (const std::string conflict = report_file_conflict(arguments_.reports, {plan_.file});
        !conflict.empty())
      return refuse(conflict);
    if (const auto problems = why_reports_are_unwritable(arguments_.reports); !problems.empty())
      return refuse(problems.front());
    for (std::size_t point = 0; point < grid_.size(); ++point) {
      const ScenarioFile file = grid_.read_at(point);
      if (!file.scenario)
        return report_problems(file.file, file.name, file.text, file.problems, arguments_.format, console_);
      if (point == 0) {
        name_ = file.scenario->name;
        variants_ = file.scenario->variants.size();
        if (const std::optional<ExitStatus> refusal = check_minimize(*file.scenario)) return refusal;
      }
      if (file.scenario->variants.size() != variants_) return refuse("--vary cannot add or remove a variant");
      if (grid_.size() * variants_ > kMostSweepRows) return refuse(too_many);
      keep_notes_of_all_rows(*file.scenario, point == 0);
    }
    return std::nullopt;
  }

  std::optional<ExitStatus> check_minimize(const Scenario& scenario) {
    if (plan_.minimize.empty()) return std::nullopt;
    std::vector<std::string_view> names = names_of(measure_kinds());
    for (const MeasureKind* measure : measures_of_effects(scenario.variants.front().board))
      names.push_back(measure->name);
    if (std::find(names.begin(), names.end(), plan_.minimize) == names.end())
      return refuse("--minimize: there is no measure named " + in_quotes(plan_.minimize),
                    nearest_name(plan_.minimize, names));
    if (find_measure_kind(plan_.minimize)->unit == Unit::truth)
      return refuse("--minimize: " + in_quotes(plan_.minimize) + " is yes or no; make it a goal instead");
    return std::nullopt;
  }

  // A note that every row has, such as a varied setting that does nothing, is worth printing.
  void keep_notes_of_all_rows(const Scenario& scenario, bool is_first) {
    if (is_first) notes_ = scenario.notes;
    std::erase_if(notes_, [&](const Problem& note) {
      return std::none_of(scenario.notes.begin(), scenario.notes.end(),
                          [&](const Problem& each) { return each.path == note.path; });
    });
  }

  // Returns false if a signal stopped the sweep. Each row's result depends on nothing but its number.
  bool run_rows() {
    std::vector<std::size_t> open;
    for (std::size_t at = 0; at < rows_.size(); ++at) {
      if (rows_[at].is_null() && (arguments_.shards == 0 || at % arguments_.shards + 1 == arguments_.shard))
        open.push_back(at);
    }
    if (open.empty()) return true;
    const InterruptWatch watch;
    std::atomic<std::size_t> next{0}, runs{0};
    const std::size_t all_runs = open.size() * plan_.seeds;
    const ProgressLine progress(console_, [&](std::chrono::milliseconds passed) {
      return bar_text(runs, all_runs) + " " + number_text(runs) + " of " + number_text(all_runs) + " runs, " +
             std::to_string(passed.count() / 1000) + " s";
    });
    // The threads share the seeds of one row if there are enough, because rows may differ much in length.
    const std::size_t threads = arguments_.threads;
    const std::size_t for_rows = plan_.seeds >= 4 * threads ? 1 : std::min(threads, open.size());
    run_on_threads(for_rows, [&](std::size_t /*thread*/) {
      for (std::size_t at = next++; at < open.size() && !interrupted(); at = next++)
        rows_[open[at]] = run_row(open[at], threads / for_rows, [&runs] { ++runs; });
    });
    return !interrupted();
  }

  [[nodiscard]] Json run_row(std::size_t number, std::size_t threads,
                             const std::function<void()>& on_run) const {
    const Scenario scenario = grid_.read_at(number / variants_).scenario.value();
    const Variant& variant = scenario.variants[number % variants_];
    RowRun run{scenario.seed, plan_.seeds, scenario.show, threads, interrupted, on_run};
    if (!plan_.minimize.empty()) run.also.push_back(find_measure_kind(plan_.minimize));
    Json row = {
        {"variant", variant.name}, {"values", grid_.values_at(number / variants_)}, {"seed", scenario.seed}};
    row.update(run_sweep_row(variant, run).value_or(Json::object()));
    return row;
  }

  // The first passing row with the least value on its worst seed.
  [[nodiscard]] Json best_row() const {
    Json best, least;
    for (std::size_t at = 0; at < rows_.size() && !plan_.minimize.empty(); ++at) {
      const Json& value = rows_[at].at("measures").at(plan_.minimize).at("largest");
      if (rows_[at].at("verdict") != "pass" || value.is_null() || (!best.is_null() && value >= least))
        continue;
      best = at;
      least = value;
    }
    return best;
  }

  [[nodiscard]] ExitStatus status() const {
    const auto has = [this](const char* verdict) {
      return std::any_of(rows_.begin(), rows_.end(),
                         [verdict](const Json& row) { return row.at("verdict") == verdict; });
    };
    if (has("error")) return ExitStatus::internal_fault;
    if (has("pass")) return ExitStatus::all_met;
    return has("inconclusive") ? ExitStatus::inconclusive : ExitStatus::goal_missed;
  }

  ExitStatus write_result() {
    Json paths = Json::array();
    for (const SweepAxis& axis : plan_.axes) paths.push_back(axis.path);
    const Json result = {{"schema_version", kSchemaVersion},
                         {"engine", kEngine},
                         {"command", "sweep"},
                         {"status", static_cast<int>(status())},
                         {"file", plan_.file},
                         {"scenario", name_},
                         {"paths", std::move(paths)},
                         {"seeds", plan_.seeds},
                         {"minimize", plan_.minimize.empty() ? Json() : Json(plan_.minimize)},
                         {"best", best_row()},
                         {"rows", rows_},
                         {"notes", notes_json(notes_)}};
    const auto text_in = [&result](const ReportFormat& format) {
      if (format.name != "json") return format.name == "csv" ? sweep_csv(result) : sweep_html(result);
      std::ostringstream text;
      write_json(text, result);
      return text.str();
    };
    if (arguments_.format == Format::text) {
      console_.error << notes_text(plan_.file, notes_, console_.error_style);
      Console beside = fill_standard_output(arguments_.reports) ? console_.with_text_beside() : console_;
      beside.out << sweep_text(result, beside.out_style);
    } else if (!fill_standard_output(arguments_.reports)) {
      write_json(console_.out, result);
    }
    const std::vector<std::string> problems = write_reports(arguments_.reports, text_in, console_.out);
    for (const std::string& problem : problems) console_.error << "ackboard: " << printable(problem) << '\n';
    return problems.empty() ? status() : worse(status(), ExitStatus::bad_input);
  }

  const SweepArguments& arguments_;
  const SweepPlan& plan_;
  Console& console_;
  SweepGrid grid_;
  std::string name_;
  std::size_t variants_ = 1;
  std::vector<Problem> notes_;
  std::vector<Json> rows_;
};

}  // namespace

ExitStatus run_sweep(const SweepArguments& arguments, Console& console) {
  return Sweep(arguments, console).run();
}

}  // namespace ackboard
