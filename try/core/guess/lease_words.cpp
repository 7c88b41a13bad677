#include "try/core/guess/lease_words.hpp"

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>

#include "try/core/guess/evidence.hpp"
#include "try/core/guess/expected_state.hpp"

namespace ackboard::trial {
namespace {

// Whether the row is not yet what a payment leaves without faults, and the relay has not given up on it.
bool is_unfinished_row(const History& history, const RowChange& row) {
  const auto is_given_up = [&](const auto& column) {
    return role_of_column(row.place, column.first) == ColumnRole::status &&
           has_word(column.second, " dead discarded abandoned cancelled canceled ");
  };
  if (std::ranges::any_of(row.after, is_given_up)) return false;
  Owners payments;
  for (const Job& job : history.fault_free().jobs) payments.insert(job.id);
  const ChangeSum usual = sum_of_changes(history.fault_free(), payments);
  return !usual.contains(row.place) ||
         std::ranges::any_of(usual.at(row.place).columns, [&](const auto& each) {
           const auto& [name, sum] = each;
           return role_of_column(row.place, name) != ColumnRole::bookkeeping &&
                  sum.is_missing_in(row.after, name);
         });
}

// Whether a query compares this future time with the present. Where no SQL is visible, the consumer must have
// set it ahead in every time zone.
bool is_set_as_deadline(const History& history, const RowChange& row, const std::string& column,
                        const RunClock& clock) {
  const std::string& value = row.after.at(column);
  if (history.traits.deadline_columns.contains(boost::to_lower_copy(column)))
    return clock.seconds_until(value, row, TimeUse::maybe_deadline) > 0;
  const bool sees_sql = history.traits.sees_commits && !info_at(history, row.place).is_key_value;
  const bool is_new =
      column != kExpiryColumn && (!row.before.contains(column) || row.before.at(column) != value);
  // The clock is rounded down to a second, and the consumer may round up.
  return !sees_sql && is_new && names_work_of_relay(row.place) &&
         clock.seconds_until(value, row, TimeUse::stamp) >= 2;
}

std::string delay_in(const History& history, const RowChange& row, const RunClock& clock) {
  constexpr double kLongestDelaySeconds = 12 * 3'600;  // a later time is business data, or a retention period
  const bool is_key = info_at(history, row.place).is_key_value;
  if (row.after.contains(kExpiryColumn) && names_lock(row.place.name))
    return "the key " + row.place.name + " has not expired";
  for (const auto& [column, value] : row.after) {
    const std::optional<double> ahead = clock.seconds_until(value, row, TimeUse::maybe_deadline);
    if (!ahead) continue;
    const std::string name = row.place.name + "." + column;
    if (names_deadline(is_key ? name : column)) {
      if (*ahead > 0 && *ahead < kLongestDelaySeconds) return name + " is still in the future";
    } else if (history.traits.aged_columns.contains(boost::to_lower_copy(column))) {
      return "your consumer selects rows by the age of " + name;
    } else if (!history.traits.sees_commits && names_lock(column)) {  // no SQL shows how it is used
      return name + " may be the start of a lease";
    } else if (*ahead < kLongestDelaySeconds && is_set_as_deadline(history, row, column, clock)) {
      return name + " is still in the future";
    }
  }
  return "";
}

// The lock at which the payment's latest delivery ended, if it has one.
const RowChange* refused_lock_of(const History& history, const Run& run, const Job& job) {
  const auto lock = std::ranges::find_if(run.stores.rows, [&](const RowChange& row) {
    return row.owner == job.id && !row.after.empty() && info_at(history, row.place).is_key_value &&
           names_lock(row.place.name) && !job.requests.empty() && job.requests.back().delivery > 1 &&
           writes_to(job.requests.back(), row.place);
  });
  return lock == run.stores.rows.end() ? nullptr : &*lock;
}

}  // namespace

std::optional<bool> guess_expiry(const History& history, const Job& job, const RowChange& row) {
  const Run& run = history.runs.at(job.run);
  const std::int64_t now_s = run.stores.unix_time_s;
  if (has_word(row.place.name, " log audit history activity attempt ")) return std::nullopt;
  if (const RowChange* const lock = refused_lock_of(history, run, job);
      lock != nullptr && lock->place.store != row.place.store &&
      delay_in(history, row, clock_of(history, run)).empty())
    return std::nullopt;  // a mere timestamp in another store does not end that lock
  return std::ranges::any_of(row.after, [now_s](const auto& column) {
    const std::string& value = column.second;
    return column.first == kExpiryColumn || time_in(value, now_s) ||
           time_in(value.substr(value.rfind(':') + 1), now_s);
  });
}

std::string guess_delay(const History& history, const RowChange& row, const RunClock& clock) {
  return is_unfinished_row(history, row) ? delay_in(history, row, clock) : "";
}

bool names_deadline(const std::string& name) {
  return has_word(name,
                  " until expire expiry expiration deadline next retry run after available visible due "
                  "schedule scheduled delayed vt ") &&
         !has_word(name, " last ");
}

bool names_work_of_relay(const StorePlace& place) { return has_word(place.name, " outbox job task queue "); }

bool names_trace_of_retry(const std::string& column, const ColumnSum& sum) {
  return has_word(column, sum.is_number() ? " attempt retry retries tries " : " error ");
}

bool shares_only_business_rows(const History& history) {
  return std::ranges::all_of(sum_of_changes(history.fault_free(), {0}), [&](const auto& each) {
    return role_in(history, history.baseline.stores->rule, each.first, each.second) == PlaceRole::business;
  });
}

}  // namespace ackboard::trial
