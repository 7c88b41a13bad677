#include "try/core/judge/lost_clock.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>
#include <cmath>

#include "io/text/unit_text.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/judge/message_effects.hpp"

namespace ackboard::trial {
namespace {

bool is_left_unfinished(const History& history, const Job& job) {
  return history.runs.at(job.run).owes(job) &&
         (!job.is_settled || !job.missed.empty() || !missing_effects(history, job).empty());
}

// A stored retry may repeat an effect, although every payment looks finished. The age at which a query
// selects a row is unknown, so the user's --wait stands for it.
void doubt_later_retries(const TrialOptions& options, const History& history, TrialAnswer& answer) {
  const Duration given = parse_duration(options.setting("horizon")).value_or(Duration());
  const Millis horizon = given > Duration() ? std::chrono::duration_cast<Millis>(given) : Timeouts::kHorizon;
  LeftWork latest;
  for (const Run& run : finished_runs(history)) {
    if (!has_lost_clock(history, run) || run.end != RunEnd::finished || !outlasts_left_work(run) ||
        run.has_sequence())
      continue;
    for (const LeftWork& work : stored_retries(history, run)) {
      const bool is_awaited = work.is_due_by_age && options.wait > Millis(0);
      if (!is_awaited && work.due_in >= latest.due_in && work.due_in <= horizon) latest = work;
    }
  }
  if (!latest.place.empty())
    answer.doubts["after a fault, your consumer may still retry at a time that depends on " + latest.place] =
        "Shorten that delay for the trial, and outlast it with " + wait_to_outlast(latest.due_in) + ".";
}

// Only a server of the consumer is an obstacle that an option can remove.
std::string way_back_to_clock(const Traits& traits) {
  std::vector<std::string> servers;
  for (std::string server : traits.other_servers) {
    if (server.starts_with("::ffff:")) boost::erase_first(server, "::ffff:");
    if (std::ranges::count(server, ':') > 1) server.insert(server.rfind(':'), "]").insert(0, "[");
    servers.push_back(std::move(server));
  }
  if (!traits.unix_server.empty()) servers.push_back(traits.unix_server);
  if (servers.empty() || traits.lost_clock.empty()) return "";
  return "To let Ackboard skip time, add --stateless " + boost::join(servers, ",") +
         " if that server holds no state, like a collector of traces. Otherwise replace it with a temporary "
         "server, or with --mock if it is an API.";
}

}  // namespace

bool has_lost_clock(const History& history, const Run& run) {
  return !history.traits.lost_clock.empty() || !run.lost_clock.empty();
}

std::vector<LeftWork> stored_retries(const History& history, const Run& run) {
  const std::vector<LeftWork> left = work_left_in_stores(history, run);
  std::vector<LeftWork> retries;
  for (const LeftWork& work : left) {
    const auto is_its_row = [&](const LeftWork& odd) { return work.place.starts_with(odd.place + "."); };
    const auto is_its_column = [&](const std::string& name) {
      return boost::iends_with(work.place, "." + name);
    };
    if ((work.is_due_by_age || work.due_in > Millis(0)) &&
        (std::ranges::any_of(left, is_its_row) ||
         std::ranges::any_of(history.traits.deadline_columns, is_its_column)))
      retries.push_back(work);
  }
  return retries;
}

// A race that overwrites a value leaves nothing for a timer to do, so it still fails. A sweeper that acts
// only after a crash or an error shows in no other run, so those faults always count.
bool lacks_skipped_wait(const History& history, const Run& run) {
  if (run.horizon > Millis(0) || !has_lost_clock(history, run)) return false;
  return run.is_stuck || run.needs_restart() || run.exits > 0 || run.absorbed_error ||
         std::ranges::any_of(run.jobs, [&](const Job& job) { return is_left_unfinished(history, job); }) ||
         (run.is_serial() && !work_left_in_stores(history, run).empty());
}

Millis lease_left_in(const History& history, const Run& run, const std::vector<RowChange>& rows,
                     const RunClock& clock) {
  constexpr double kLongestLease = 12 * 3'600;  // a later time is business data, or a retention period
  double longest = 0;
  const auto add = [&](double seconds) {
    longest = std::max(longest, seconds < kLongestLease ? seconds : 0);
  };
  for (const RowChange& row : rows) {
    const auto job = std::ranges::find(run.jobs, row.owner, &Job::id);
    if (job == run.jobs.end() || !is_left_unfinished(history, *job)) continue;
    if (row.after.contains(kExpiryColumn)) add(static_cast<double>(info_at(history, row.place).lifetime_s));
    for (const auto& [column, value] : row.after) {
      add(clock.seconds_until(value, row, TimeUse::maybe_deadline).value_or(0));
      add(clock.seconds_until_aged(history.traits, row, column));
    }
  }
  return std::chrono::seconds(longest < 2 ? 0 : std::llround(std::ceil(longest)));
}

// A worker may need another poll after the lease, so the time has a margin.
std::string wait_to_outlast(Millis lease) {
  const auto time = std::chrono::ceil<std::chrono::minutes>(lease * 11 / 10 + std::chrono::seconds(20));
  return lease == Millis(0) ? "--wait" : "--wait " + std::to_string(time.count()) + "min";
}

void describe_lost_clock(const TrialOptions& options, const History& history, TrialAnswer& answer) {
  std::string reason = history.traits.lost_clock;
  if (const auto checked = check_late_effects(history); !checked) {
    if (reason.empty()) reason = history.fault_free().lost_clock;
    answer.doubts["even without a fault, " + checked.error() + ", but your consumer may produce it later"] =
        "If a timer does, shorten it for the trial, or outlast it with --watch. Otherwise add --real-time, "
        "which counts the effect as lost.";
  }
  doubt_later_retries(options, history, answer);
  for (const Run& run : finished_runs(history)) {
    if (reason.empty()) reason = run.lost_clock;
    if (run.waited == Millis(0) || run.horizon > Millis(0)) continue;
    const Millis left =
        std::max(run.lease_in_queue, lease_left_in(history, run, run.stores.rows, clock_of(history, run)));
    if (left > Millis(0)) answer.longest_lease = std::max(answer.longest_lease, run.waited + left);
  }
  answer.has_lost_clock = !reason.empty();
  if (reason.empty()) return;
  answer.clock_fix = way_back_to_clock(history.traits);
  const bool is_advised = !answer.doubts.empty() ||
                          std::ranges::count(runs_of(answer), Outcome::inconclusive, &TrialRow::outcome) > 0;
  answer.notes.push_back(real_time_note(reason) +
                         (is_advised || answer.clock_fix.empty() ? "" : " " + answer.clock_fix));
}

std::string real_time_note(const std::string& reason) {
  return "Ackboard waited in real time, because " + reason + ".";
}

}  // namespace ackboard::trial
