#include "verdict/sweep/sweep.hpp"

#include <algorithm>
#include <atomic>
#include <expected>

#include "io/document/spot.hpp"
#include "io/text/nearest.hpp"
#include "io/text/quoted_text.hpp"
#include "sim/run_on_threads.hpp"

namespace ackboard {
namespace {

std::expected<void, InputError> check_minimize(const std::string& name, const Scenario& scenario) {
  if (name.empty()) return {};
  std::vector<std::string_view> names = names_of(measure_kinds());
  for (const MeasureKind* measure : measures_of_effects(scenario.variants.front().board))
    names.push_back(measure->name);
  if (!std::ranges::contains(names, name))
    return std::unexpected(argument_error("--minimize: there is no measure named " + in_quotes(name),
                                          nearest_name(name, names)));
  if (find_measure_kind(name)->unit == Unit::truth)
    return std::unexpected(
        argument_error("--minimize: " + in_quotes(name) + " is yes or no; make it a goal instead"));
  return {};
}

std::optional<std::size_t> best_row(const std::vector<SweepRow>& rows, const MeasureKind* measure) {
  std::optional<std::size_t> best;
  for (std::size_t at = 0; at < rows.size(); ++at) {
    const std::optional<std::int64_t> value = rows[at].find(measure)->largest;
    if (rows[at].conclusion == Conclusion::pass && value &&
        (!best || value < rows[*best].find(measure)->largest))
      best = at;
  }
  return best;
}

ExitStatus status_of_rows(const std::vector<SweepRow>& rows) {
  const auto has = [&rows](Conclusion conclusion) {
    return std::any_of(rows.begin(), rows.end(),
                       [conclusion](const SweepRow& row) { return row.conclusion == conclusion; });
  };
  if (has(Conclusion::error)) return ExitStatus::internal_fault;
  if (has(Conclusion::pass)) return ExitStatus::all_met;
  return has(Conclusion::inconclusive) ? ExitStatus::inconclusive : ExitStatus::goal_missed;
}

}  // namespace

Sweep::Sweep(const SweepPlan& plan, Reader read) : plan_(plan), read_(read) {
  for (const SweepAxis& axis : plan.axes)
    points_ = std::min(points_ * axis.values.size(), kMostSweepRows + 1);
  validity_ = validate();
}

std::vector<std::string> Sweep::values_at(std::size_t point) const {
  std::vector<std::string> values(plan_.axes.size());
  for (std::size_t axis = values.size(); axis-- > 0; point /= plan_.axes[axis].values.size())
    values[axis] = plan_.axes[axis].values[point % plan_.axes[axis].values.size()];
  return values;
}

ScenarioFile Sweep::read_at(std::size_t point) const {
  ReadOptions options = plan_.read;
  const std::vector<std::string> values = values_at(point);
  for (std::size_t axis = 0; axis < values.size(); ++axis)
    options.set.emplace_back(plan_.axes[axis].path, values[axis]);
  return read_(plan_.file, plan_.text, options);
}

std::expected<void, InputError> Sweep::validate() {
  const char* const too_many =
      "the sweep has more than 10,000 rows; vary fewer values, or choose a --variant";
  if (points_ > kMostSweepRows) return std::unexpected(argument_error(too_many));
  for (std::size_t point = 0; point < points_; ++point) {
    const ScenarioFile file = read_at(point);
    if (!file.scenario) return std::unexpected(error_in(file, file.problems));
    const Scenario& scenario = *file.scenario;
    if (point == 0) {
      name_ = scenario.name;
      variants_ = scenario.variants.size();
      notes_ = scenario.notes;
      if (auto checked = check_minimize(plan_.minimize, scenario); !checked) return checked;
    }
    if (scenario.variants.size() != variants_)
      return std::unexpected(argument_error("--vary cannot add or remove a variant"));
    if (points_ * variants_ > kMostSweepRows) return std::unexpected(argument_error(too_many));
    // Only a note that every row has, such as a varied setting that does nothing, is worth printing.
    std::erase_if(notes_, [&scenario](const Problem& note) {
      return std::none_of(scenario.notes.begin(), scenario.notes.end(),
                          [&note](const Problem& each) { return each.path == note.path; });
    });
  }
  return {};
}

// A row's result depends on nothing but its number.
std::optional<SweepRow> Sweep::run_row(std::size_t number, RowRun run) const {
  const Scenario scenario = read_at(number / variants_).scenario.value();
  run.first_seed = scenario.seed;
  run.also = scenario.show;
  if (!plan_.minimize.empty()) run.also.push_back(find_measure_kind(plan_.minimize));
  std::optional<SweepRow> row = run_sweep_row(scenario.variants[number % variants_], run);
  if (row) row->values = values_at(number / variants_);
  return row;
}

void Sweep::run(SweepRows& rows, std::uint32_t shard, std::uint32_t shards, const Context& context) const {
  rows.resize(points_ * variants_);
  std::vector<std::size_t> open;
  for (std::size_t at = 0; at < rows.size(); ++at) {
    if (!rows[at] && at % shards + 1 == shard) open.push_back(at);
  }
  if (open.empty()) return;
  // The threads share the seeds of one row if there are enough, because rows may differ much in length.
  const std::size_t threads = context.threads;
  const std::size_t for_rows = plan_.seeds >= 4 * threads ? 1 : std::min(threads, open.size());
  std::atomic<std::size_t> next{0}, runs{0};
  const RowRun run{.seeds = plan_.seeds,
                   .also = {},
                   .threads = threads / for_rows,
                   .is_stopped = [&context] { return context.is_interrupted(); },
                   .on_run =
                       [&] {
                         context.progress({++runs, open.size() * plan_.seeds});
                       }};
  context.progress({0, open.size() * plan_.seeds});
  run_on_threads(for_rows, [&](std::size_t /*thread*/) {
    for (std::size_t at = next++; at < open.size() && !context.is_interrupted(); at = next++)
      rows[open[at]] = run_row(open[at], run);
  });
}

SweepResult Sweep::result(SweepRows rows) const {
  SweepResult result{
      .file = plan_.file, .scenario = name_, .paths = {}, .seeds = plan_.seeds, .notes = notes_};
  for (const SweepAxis& axis : plan_.axes) result.paths.push_back(axis.path);
  for (std::optional<SweepRow>& row : rows) result.rows.push_back(std::move(row.value()));
  if (!plan_.minimize.empty()) {
    result.minimize = find_measure_kind(plan_.minimize);
    result.best = best_row(result.rows, result.minimize);
  }
  result.status = status_of_rows(result.rows);
  return result;
}

}  // namespace ackboard
