#include "try/core/judge/leases.hpp"

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>

#include "try/core/compare/run_clock.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/guess/change_sum.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/judge/scheduled_work.hpp"

namespace ackboard::trial {
namespace {

constexpr std::int64_t kLongestLeaseSeconds =
    std::int64_t{12} * 3'600;  // a later time is business data, or a retention period

// Whether the row lacks a value that every payment of the fault-free runs ends with.
bool lacks_final_value(const History& history, const RowChange& row) {
  PlaceSum usual;
  for (std::size_t index = 0; index < history.fault_free_runs; ++index) {
    const Run& run = history.runs.at(index);
    for (const Job& job : run.jobs) usual.add(sum_at(sum_of_changes(run, {job.id}), row.place), 1);
  }
  return usual.columns.empty() || std::ranges::any_of(usual.columns, [&](const auto& each) {
           return each.second.is_missing_in(row.after, each.first);
         });
}

// A lock's value may start with its owner, as in "worker-1:1767225600". A date alone is too coarse for a
// lease.
std::optional<double> lease_seconds_in(const std::string& value, const RowChange& row,
                                       const RunClock& clock) {
  if (value.find('-') != value.npos && value.find(':') == value.npos) return std::nullopt;
  return clock.seconds_until(time_in(value, clock.now_s) ? value : value.substr(value.rfind(':') + 1), row,
                             TimeUse::maybe_deadline);
}

// Describes the row's lease: a key's lifetime, or a time that the consumer's SQL compares with the clock.
// Where no SQL is visible, any time in the near future counts. Returns an empty string if the row has no
// lease.
std::string lease_in(const History& history, const RowChange& row, const RunClock& clock,
                     bool counts_age = true) {
  const Traits& traits = history.traits;
  const PlaceInfo& info = info_at(history, row.place);
  if (row.after.contains(kExpiryColumn)) return "the key " + row.place.name + " has not expired";
  const bool sees_sql = traits.sees_commits && !info.is_key_value && traits.sqlite_files.empty() &&
                        !history.stores.is_written_by_request(row.place);
  for (const auto& [column, value] : row.after) {
    const std::optional<double> ahead = lease_seconds_in(value, row, clock);
    if (!ahead) continue;
    const std::string name = row.place.name + "." + column, in_sql = boost::to_lower_copy(column);
    const bool is_deadline = traits.deadline_columns.contains(in_sql),
               is_aged = !is_deadline && traits.aged_columns.contains(in_sql);
    if (*ahead >= kLongestLeaseSeconds && (counts_age || !is_deadline)) continue;
    // The time of a snapshot is rounded down to a second.
    if (*ahead >= 1 && (is_deadline || is_aged || !sees_sql)) return name + " is still in the future";
    if ((is_aged && counts_age) || clock.seconds_until_aged(traits, row, column) > 0)
      return "your consumer selects rows by the age of " + name;
  }
  return "";
}

// Application code may compare the time in an unfinished row, if it asks for a later delivery.
bool may_start_lease(const History& history, const Job& job, const RowChange& row) {
  const auto is_time = [&](const auto& column) {
    return lease_seconds_in(column.second, row, clock_of(history, history.runs.at(job.run))).has_value();
  };
  return job.is_wanted_later && history.traits.deadline_columns.empty() &&
         !info_at(history, row.place).unique.empty() && std::ranges::any_of(row.after, is_time) &&
         lacks_final_value(history, row);
}

// Whether the job lacks a charge that comes before the acknowledgment without faults.
bool lacks_charge_of_handler(const History& history, const Job& job) {
  return job.charges.empty() && std::ranges::all_of(history.fault_free().jobs, [](const Job& usual) {
           return std::ranges::find(usual.sights, MomentKind::requested, &Sight::kind) <
                  std::ranges::find(usual.sights, MomentKind::settled, &Sight::kind);
         });
}

// A lease that made the handler skip a redelivery is the bug, and no excuse.
bool is_for_relay(const History& history, const Job& job) {
  const bool polls = history.traits.looks_up_work, works_late = works_after_ack(history);
  if (job.attempts <= 1 || (polls && works_late)) return true;
  return polls || (works_late && !lacks_charge_of_handler(history, job));
}

// Retries may leave a higher count, and a text such as their last error where there usually is none.
bool may_be_trace_of_retry(const ColumnSum& found, const ColumnSum& usual) {
  return found.is_number() ? usual.is_number() && found.gain > usual.gain
                           : found.has_text && usual.values.empty();
}

// Whether each shared number, which may be the position of a relay, has moved as far as it does without
// faults.
bool has_usual_shared_rows(const History& history, const Run& run) {
  const Run& reference = history.runs.at(history.fault_free_runs - 1);
  const auto owed = std::ranges::count_if(run.jobs, [&](const Job& job) { return run.owes(job); });
  const double scale = static_cast<double>(owed) / static_cast<double>(reference.jobs.size());
  const ChangeSum found = sum_of_changes(run, {0});
  for (const auto& [place, usual] : sum_of_changes(reference, {0})) {
    bool has_number = false;
    for (const auto& [name, column] : usual.columns) {
      if (!column.is_number()) continue;
      if (!is_same_number(sum_at(found, place).column(name).net(), scale * column.net())) return false;
      has_number = true;
    }
    if (!has_number) return false;
  }
  return true;
}

// `usual` and `other` are two payments without faults.
bool ends_alike(const PlaceSum& found, const PlaceSum& usual, const PlaceSum& other) {
  const auto is_alike = [&](const auto& each) {
    const ColumnSum &column = found.column(each.first), &right = usual.column(each.first);
    if (may_be_trace_of_retry(column, right)) return true;
    return is_same_number(column.filled, right.filled) && is_same_shift(column.days, right.days, 1) &&
           (right.has_time || right.values != other.column(each.first).values ||
            column.values == right.values);
  };
  return is_same_number(found.added, usual.added) && is_same_number(found.removed, usual.removed) &&
         std::ranges::all_of(found.columns, is_alike) && std::ranges::all_of(usual.columns, is_alike);
}

// A row that is only claimed can look like a finished one, but no commit has followed its work.
bool ends_with_commit(const Job& job) {
  const auto last = std::find_if(job.sights.rbegin(), job.sights.rend(), [](const Sight& each) {
    return each.kind != MomentKind::delivered && each.kind != MomentKind::acknowledged &&
           each.kind != MomentKind::settled;
  });
  return last != job.sights.rend() && last->kind == MomentKind::committed;
}

}  // namespace

std::optional<bool> leaves_expiring_state(const History& history, const Run& run) {
  std::optional<bool> expires;
  for (const RowChange& row : run.stores.rows) {
    const auto job = std::ranges::find_if(run.jobs, [&](const Job& each) {
      return !each.is_settled && (row.owner == each.id || row.owner == each.account);
    });
    if (job == run.jobs.end()) continue;
    if (row.place.store == kFileStore) return std::nullopt;  // its contents may be a lease
    if (!lease_in(history, row, clock_of(history, run)).empty() || may_start_lease(history, *job, row))
      return true;
    if (row.owner != 0) expires = false;
  }
  // The lease may be in a store that Ackboard cannot read.
  return history.stores.unread.empty() && history.traits.other_servers.empty() ? expires : std::nullopt;
}

std::string relay_delay(const History& history, const Job& job) {
  if (!history.traits.has_relay || !job.is_settled) return "";
  const Run& run = history.runs.at(job.run);
  const RunClock clock = clock_of(history, run);
  for (const RowChange& row : run.stores.rows) {
    if (row.owner != job.id || !is_for_relay(history, job)) continue;
    std::string delay = lacks_final_value(history, row) ? lease_in(history, row, clock) : "";
    if (!delay.empty()) return delay;
  }
  return "";
}

// An unknown age proves nothing at the horizon, and neither does a key that outlives every finished payment
// too.
std::string work_due_later(const History& history, const Run& run) {
  for (const Job& job : run.jobs) {
    if (job.is_settled && job.missed.empty()) continue;
    if (!job.due_later.empty()) return job.due_later;
    for (const RowChange& row : run.stores.rows) {
      if ((row.owner != job.id && row.owner != job.account) || row.owner == 0 ||
          !lacks_final_value(history, row))
        continue;
      if (std::string lease = lease_in(history, row, clock_of(history, run), false); !lease.empty())
        return lease;
    }
  }
  return "";
}

// Before the horizon, the age of any time may end a lock. A lock for the whole job is ruled out once the
// latest payment has had its effects.
std::string why_work_may_return(const History& history, const Run& run) {
  const Job& latest = run.jobs.at(run.last_delivered - 1);
  const bool may_be_locked = !has_own_effect(history, latest) || !missing_effects(history, latest).empty(),
             is_at_horizon = run.horizon > Millis(0);
  const RunClock clock = clock_of(history, run);
  for (const RowChange& row : run.stores.rows) {
    if (row.owner == 0 ? !may_be_locked : !lacks_final_value(history, row)) continue;
    if (row.after.contains(kExpiryColumn)) return "the key " + row.place.name + " has not expired";
    for (const auto& cell : row.after) {
      const std::optional<double> ahead = lease_seconds_in(cell.second, row, clock);
      if (!ahead || std::ranges::count(row.before, cell) > 0) continue;
      const std::string name = row.place.name + "." + cell.first;
      if (*ahead > 1) return name + " is still in the future";
      if (!is_at_horizon || clock.seconds_until_aged(history.traits, row, cell.first) > 0)
        return "a lock may expire by the age of " + name;
    }
  }
  const Traits& traits = history.traits;
  const bool sees_all = traits.watches_files && !traits.has_unwatched_state && traits.other_servers.empty() &&
                        history.stores.unread.empty();
  return is_at_horizon || sees_all ? ""
                                   : "a lock that Ackboard cannot read, such as a file, may still expire";
}

bool has_finished_rows(const History& history, const Run& run) {
  const Run& first = history.fault_free();
  const ChangeSum usual = sum_of_changes(first, {first.jobs.front().id}),
                  other = sum_of_changes(first, {first.jobs.back().id});
  if (usual.empty() || !history.stores.unread.empty() || !has_usual_shared_rows(history, run)) return false;
  return std::ranges::all_of(run.jobs, [&](const Job& job) {
    const ChangeSum found = sum_of_changes(run, {job.id});
    const auto is_alike = [&](const auto& each) {
      return ends_alike(sum_at(found, each.first), sum_at(usual, each.first), sum_at(other, each.first));
    };
    return !run.owes(job) || (ends_with_commit(job) && std::ranges::all_of(found, is_alike) &&
                              std::ranges::all_of(usual, is_alike));
  });
}

}  // namespace ackboard::trial
