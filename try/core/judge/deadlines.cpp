#include "try/core/judge/deadlines.hpp"

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <cmath>

#include "try/core/compare/run_clock.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

// By column, how far each time that the run wrote into the row lies ahead. A past time gives 0.
std::map<std::string, Millis> times_ahead(const History& history, const Run& run, const RowChange& row) {
  std::map<std::string, Millis> times;
  const RunClock clock = clock_of(history, run);
  for (const auto& cell : row.after) {
    const bool is_date = cell.second.size() == kDateShape.size() && has_shape(cell.second, kDateShape);
    if (cell.first == kExpiryColumn || std::ranges::count(row.before, cell) > 0) continue;
    const bool is_compared = history.traits.deadline_columns.contains(boost::to_lower_copy(cell.first));
    // A date is due once it has begun both in UTC and in the consumer's zone.
    auto ahead = clock.seconds_until(is_date ? cell.second + "T00:00:00Z" : cell.second, row,
                                     is_compared ? TimeUse::maybe_deadline : TimeUse::stamp);
    const auto offset = static_cast<double>(clock.utc_offset_s);
    if (ahead && is_date) ahead = *ahead <= std::max(offset, 0.0) ? 0 : *ahead - std::min(offset, 0.0);
    // The time of a snapshot is rounded down to a second, and the consumer may round up.
    if (ahead) times[cell.first] = std::chrono::seconds(*ahead < 2 ? 0 : std::llround(std::ceil(*ahead)));
  }
  return times;
}

std::string status_words_of(const RowChange& row) {
  std::string state = row.place.name;
  for (const auto& [column, value] : row.after) {
    const bool is_status = value.size() == 1 || value.find_first_of("0123456789 ") == value.npos;
    state.append(" ").append(column).append("=").append(is_status ? value : "");
  }
  return state;
}

// How the payments without faults end in one place.
class UsualRows {
 public:
  void add(const History& history, const Run& run, const RowChange& row) {
    most_rows_ = std::max(most_rows_, ++rows_[row.owner]);
    ++count_;
    for (const auto& [column, value] : row.after) values_[column].insert(value);
    for (const auto& [column, ahead] : times_ahead(history, run, row)) {
      if (ahead > Millis(0)) future_columns_.insert(column);
    }
  }

  [[nodiscard]] std::size_t most_rows() const { return most_rows_; }
  [[nodiscard]] bool has_future_time(const std::string& column) const {
    return future_columns_.contains(column);
  }

  // Whether the row differs from all usual rows in a null, a flag, or a word such as their status.
  // Other numbers may count attempts. Unlike in a lease's row, a value where there usually is none counts
  // too.
  [[nodiscard]] bool is_unfinished(const RowChange& row) const {
    const auto is_new = [this](const auto& cell) { return !values_.contains(cell.first); };
    return std::ranges::any_of(row.after, is_new) || std::ranges::any_of(values_, [&](const auto& each) {
             const auto& [column, values] = each;
             if (!row.after.contains(column)) return values.size() == count_;
             const std::string &usual = *values.begin(), &value = row.after.at(column);
             const bool is_word = !usual.empty() && usual.find_first_of("0123456789") == usual.npos;
             return values.count(usual) == count_ && value != usual &&
                    (is_word || value == "0" || usual == "0");
           });
  }

 private:
  std::map<JobId, std::size_t> rows_;
  std::size_t most_rows_ = 0, count_ = 0;
  std::map<std::string, std::multiset<std::string>> values_;
  std::set<std::string> future_columns_;
};

std::map<StorePlace, UsualRows> usual_rows_of(const History& history, const Run& run) {
  std::map<StorePlace, UsualRows> places;
  for (const Run& each : history.runs) {
    if (each.index >= history.fault_free_runs && (each.index != run.reference || &each == &run)) continue;
    for (const RowChange& row : each.stores.rows) {
      if (!row.after.empty()) places[row.place].add(history, each, row);
    }
  }
  return places;
}

}  // namespace

std::vector<LeftWork> work_left_in_stores(const History& history, const Run& run) {
  std::map<StorePlace, UsualRows> places = usual_rows_of(history, run);
  std::map<std::pair<StorePlace, JobId>, std::size_t> counts;
  for (const RowChange& row : run.stores.rows) counts[{row.place, row.owner}] += row.after.empty() ? 0U : 1U;
  std::vector<LeftWork> left;
  for (const RowChange& row : run.stores.rows) {
    const UsualRows& usual = places[row.place];
    const auto job = std::ranges::find(run.jobs, row.owner, &Job::id);
    if (row.after.empty() || (job != run.jobs.end() && !run.owes(*job))) continue;
    // A shared row may be a heartbeat, whose deadline never comes, or the record of a start.
    if (row.owner == 0 && !row.before.empty() && usual.most_rows() == 0) continue;
    const bool may_be_extra = job != run.jobs.end() && counts.at({row.place, row.owner}) > usual.most_rows(),
               is_odd = usual.most_rows() == 0 || (row.owner != 0 && usual.is_unfinished(row)) ||
                        (may_be_extra && may_have_relay(history));
    if (is_odd && !row.after.contains(kExpiryColumn))
      left.push_back({row.place.name, Millis(0), false, status_words_of(row)});
    for (const auto& [column, ahead] : times_ahead(history, run, row)) {
      const std::string name = row.place.name + "." + column;
      if (ahead > Millis(0) && (is_odd || may_be_extra || !usual.has_future_time(column))) {
        left.push_back({name, ahead});
      } else if (is_odd && history.traits.aged_columns.contains(boost::to_lower_copy(column))) {
        left.push_back({name, Millis(0), true});
        const double until_aged = clock_of(history, run).seconds_until_aged(history.traits, row, column);
        if (until_aged > 0) left.push_back({name, std::chrono::seconds(std::llround(until_aged))});
      }
    }
  }
  return left;
}

bool outlasts_left_work(const Run& run) {
  if (!run.is_serial() || run.faults.empty() || run.hits == 0 || run.has_hopeless_job() || run.is_next_day)
    return false;
  // Other runs are compared with these, and would not wait for the same rows.
  return !run.is_reference() && !(run.has_sequence() && is_extra(run.faults.front().action));
}

bool may_leave_timer(const Run& run) {
  if (run.faults.size() != 1) return false;
  const TrialFault& fault = run.faults.front();
  const MomentKind step = fault.moment.kind;
  return (fault.action == FaultAction::cut || is_error(fault.action)) &&
         (step == MomentKind::requested || step == MomentKind::charged ||
          (step == MomentKind::committed && fault.moment.count == 1));
}

}  // namespace ackboard::trial
