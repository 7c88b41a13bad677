// How QueueState finds the time of a job's next attempt.
#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>

#include "try/core/guess/names.hpp"
#include "try/core/guess/queue_state.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

// The value of a column, or of a member of a JSON text that was not split into columns.
std::string member_in(const RowValues& row, const std::string& name) {
  if (row.contains(name)) return row.at(name);
  const std::string start = '"' + name + "\":\"";
  for (const auto& [column, value] : row) {
    if (column.ends_with("." + name)) return value;
    const std::size_t at = value.find(start);
    if (at != value.npos)
      return value.substr(at + start.size(), value.find('"', at + start.size()) - at - start.size());
  }
  return "";
}

bool names_deadline(const std::string& name) {
  return has_word(name,
                  " until expire expiry expiration deadline next retry run after available visible due "
                  "schedule scheduled delayed vt ") &&
         !has_word(name, " last ");
}

}  // namespace

// Returns nothing if an inferred queue cannot be waiting for the time in this column.
std::optional<TimeUse> QueueState::use_as_due_time(const RowChange& row, const std::string& column,
                                                   const History& history) const {
  // The first job ran although it had such a time ahead of it.
  if (const auto home = homes_.find(row.place);
      home != homes_.end() && home->second.enqueued > 0 && home->second.first.contains(column)) {
    const RunClock first = clock_of(history, history.fault_free());
    if (first.seconds_until(home->second.first.at(column), {}, TimeUse::stamp) > kHourSeconds)
      return std::nullopt;
  }
  // The clock is rounded down to a second. A lead of an hour or more may only be another time zone.
  constexpr double kShortestLead = 2, kLongestClearLead = kHourSeconds - 300,
                   kLongestLease = 12 * kHourSeconds;
  const Traits& traits = history.traits;
  if (traits.deadline_columns.contains(boost::to_lower_copy(column))) return TimeUse::maybe_deadline;
  const auto is_compared = [&](const std::string& each) {
    const std::string in_sql = boost::to_lower_copy(each);
    return traits.deadline_columns.contains(in_sql) || traits.aged_columns.contains(in_sql);
  };
  const auto lead = leads_.find({row.place, column});
  const bool is_seen = lead != leads_.end(), has_clear_lead = is_seen && lead->second < kLongestClearLead;
  if (has_clear_lead && lead->second >= kShortestLead) return TimeUse::maybe_deadline;
  // A job without faults had such a far time too, and the queue's SQL waits for another column.
  if (is_seen && lead->second >= kLongestLease && !is_compared(column) &&
      std::ranges::any_of(row.after, is_compared, &RowValues::Cell::first))
    return std::nullopt;
  // From here on, a time counts if it lies ahead in every time zone. A name only settles a doubt about the
  // zone.
  const std::string name = column.substr(column.rfind('.') + 1);
  if (names_deadline(name)) return TimeUse::maybe_deadline;
  const bool may_be_other_zone =
      !is_compared(column) && !has_clear_lead && has_word(name, " started created updated enqueued ");
  return may_be_other_zone ? std::nullopt : std::optional(TimeUse::stamp);
}

void QueueState::learn_times(JobId job, const RowChanges& rows, const RunClock& clock) {
  for (const RowChange& row : rows) {
    if (!is_new_row_of(row, job)) continue;
    for (const auto& [column, value] : row.after) {
      const std::optional<double> ahead = clock.seconds_until(value, row, TimeUse::stamp);
      if (!ahead) continue;
      double& lead = leads_[{row.place, column}];
      lead = std::max(lead, *ahead);
    }
  }
}

std::optional<std::int64_t> QueueState::due_at(JobId job, const RowChanges& rows, const History& history,
                                               const RunClock& clock) const {
  std::int64_t ahead = 0;
  const auto add = [&](const std::string& value, const RowChange& row, TimeUse use) {
    ahead = std::max(ahead, static_cast<std::int64_t>(clock.seconds_until(value, row, use).value_or(0)));
  };
  for (const QueueEntry& entry : entries_of(job, rows)) {
    if (!entry.is_open()) continue;
    if (entry.library == nullptr) {
      for (const auto& [column, value] : entry.row.after) {
        if (const std::optional<TimeUse> use = use_as_due_time(entry.row, column, history))
          add(value, entry.row, *use);
        ahead = std::max(
            ahead, static_cast<std::int64_t>(clock.seconds_until_aged(history.traits, entry.row, column)));
      }
      continue;
    }
    for (const std::string& name : entry.library->due)
      add(member_in(entry.row.after, name), entry.row, TimeUse::maybe_deadline);
    for (const RowChange& row : rows) {
      if (lists_job(row, entry.library->schedules, entry.row))
        add(cell_or_empty(row.after, "value"), row, TimeUse::maybe_deadline);
    }
  }
  return ahead > 0 ? std::optional(clock.now_s + ahead) : std::nullopt;
}

}  // namespace ackboard::trial
