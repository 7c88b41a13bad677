// How QueueState finds the time of a job's next attempt.
#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>

#include "try/core/guess/lease_words.hpp"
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
  const std::string in_sql = boost::to_lower_copy(column), name = column.substr(column.rfind('.') + 1);
  if (history.traits.deadline_columns.contains(in_sql) || names_deadline(name))
    return TimeUse::maybe_deadline;
  if (has_word(name, " started created updated enqueued ")) return std::nullopt;
  // Code that Ackboard cannot read may wait for any other time that lies ahead in every time zone.
  return TimeUse::stamp;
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
