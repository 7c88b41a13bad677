#include "try/core/judge/leases.hpp"

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>

#include "try/core/judge/checker.hpp"
#include "try/core/guess/evidence.hpp"
#include "try/core/guess/expected_state.hpp"

namespace ackboard::trial {
namespace {

bool names_deadline(const std::string& name) {
  return has_word(name,
                  " until expire expiry expiration deadline next retry run after available visible due "
                  "schedule scheduled delayed vt ") &&
         !has_word(name, " last ");
}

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
           if (role_of_column(row.place, name) == ColumnRole::bookkeeping) return false;
           if (!row.after.contains(name)) return sum.times("null") == 0;
           return !sum.has_time && !sum.has_id && sum.values.size() == 1 &&
                  sum.times(row.after.at(name)) == 0;
         });
}

std::string delay_in(const History& history, const RowChange& row, std::int64_t now_s) {
  constexpr double kLongestDelaySeconds = 12 * 3'600;  // a later time is business data, or a retention period
  const bool is_key = info_at(history, row.place).is_key_value;
  if (row.after.contains(kExpiryColumn) && names_lock(row.place.name))
    return "the key " + row.place.name + " has not expired";
  for (const auto& [column, value] : row.after) {
    const std::optional<double> time = time_in(value, now_s);
    if (!time) continue;
    const std::string name = row.place.name + "." + column;
    const double ahead = *time - static_cast<double>(now_s);
    if (names_deadline(is_key ? name : column)) {
      if (ahead > 0 && ahead < kLongestDelaySeconds) return name + " is still in the future";
    } else if (history.traits.aged_columns.contains(boost::to_lower_copy(column))) {
      return "your consumer selects rows by the age of " + name;
    } else if (!history.traits.sees_commits && names_lock(column)) {  // no SQL shows how it is used
      return name + " may be the start of a lease";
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

std::optional<bool> leaves_expiring_state(const History& history, const Run& run) {
  std::optional<bool> expires;
  for (const RowChange& row : run.stores.rows) {
    const auto job = std::ranges::find_if(run.jobs, [&](const Job& each) {
      return !each.is_settled && (row.owner == each.id || row.owner == each.account);
    });
    if (job == run.jobs.end() || has_word(row.place.name, " log audit history activity attempt ")) continue;
    if (const RowChange* const lock = refused_lock_of(history, run, *job);
        lock != nullptr && lock->place.store != row.place.store &&
        delay_in(history, row, run.stores.unix_time_s).empty())
      continue;  // a mere timestamp in another store does not end that lock
    for (const auto& [name, value] : row.after) {
      if (name == kExpiryColumn || time_in(value, run.stores.unix_time_s) ||
          time_in(value.substr(value.rfind(':') + 1), run.stores.unix_time_s))
        return true;
    }
    if (row.owner != 0) expires = false;
  }
  // The lease may be in a store that Ackboard cannot read.
  return history.stores.unread.empty() && history.traits.other_servers.empty() ? expires : std::nullopt;
}

std::string relay_delay(const History& history, const Job& job) {
  if (!history.traits.has_relay || !job.is_settled) return "";
  const StoreChanges& changes = history.runs.at(job.run).stores;
  for (const RowChange& row : changes.rows) {
    // A lease that made the handler skip a redelivery is the bug, and no excuse.
    const bool is_for_relay = job.attempts <= 1 || has_word(row.place.name, " outbox job task queue ") ||
                              (history.traits.looks_up_work && works_after_ack(history));
    if (row.owner != job.id || !is_for_relay || !is_unfinished_row(history, row)) continue;
    if (std::string delay = delay_in(history, row, changes.unix_time_s); !delay.empty()) return delay;
  }
  return "";
}

}  // namespace ackboard::trial
