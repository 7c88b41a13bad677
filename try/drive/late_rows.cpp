#include "try/drive/late_rows.hpp"

#include <algorithm>

#include "try/core/compare/standard.hpp"

namespace ackboard::trial {
namespace {

LateColumns differing_columns(const ChangeSum& before, const ChangeSum& after, bool is_shared) {
  LateColumns found;
  for (const auto& [from, to] : {std::pair(&before, &after), std::pair(&after, &before)}) {
    for (const auto& [place, sum] : *from) {
      const PlaceSum& other = sum_at(*to, place);
      if (sum.added != other.added || sum.removed != other.removed) found.insert({place, "", is_shared});
      for (const auto& [name, column] : sum.columns) {
        if (column.values != other.column(name).values) found.insert({place, name, is_shared});
      }
    }
  }
  return found;
}

bool has_change_in(const ChangeSum& sum, const LateColumn& column) {
  const PlaceSum& place = sum_at(sum, column.place);
  return column.name.empty() ? place.added + place.removed > 0 : place.columns.contains(column.name);
}

bool is_compared_column(const History& history, const LateColumn& column) {
  const Habits& habits =
      column.is_shared ? history.baseline.standard->shared : history.baseline.standard->own;
  const auto habit = habits.find(column.place);
  if (habit == habits.end()) return false;
  const PlaceTally& step = habit->second.step;
  return std::ranges::any_of(step.changed,
                             [&](const auto& each) { return pattern_of(each.first).name == column.name; }) ||
         (step.rows() + step.deleted > 0 && !habit->second.unread.contains(""));
}

bool may_hold_data(const History& history, const CompareRule& rule, const LateColumn& column) {
  return rule.says(column.place.name, column.name)
      .value_or(rule.says(column.place.name)
                    .value_or(!belongs_to_library(column.place) && !is_short_lived(history, column.place)));
}

bool ends_with_ack(const Job& job) {
  return job.sights.empty() || job.sights.back().kind == MomentKind::settled;
}

// Whether the late commits of earlier payments may have been counted for a later one.
bool has_displaced_commits(const Run& run) {
  const auto commits = [](const Job& job) {
    return count_of(job.seen, MomentKind::committed) + count_of(job.seen, MomentKind::written);
  };
  return std::ranges::any_of(run.jobs, [&](const Job& job) {
    return !ends_with_ack(job) && commits(job) > commits(run.jobs.front());
  });
}

bool starts_at_late_point(const History& history, const Run& run) {
  if (run.faults.empty()) return false;
  const Moment& point = run.faults.front().moment;
  const std::vector<Moment>& usual = history.fault_free().moments;
  const auto found = std::ranges::find(usual, point);
  return found != usual.end() && found > std::ranges::find(usual, Moment{MomentKind::settled, point.job, 1});
}

}  // namespace

// Other runs keep their waves: the next message must be there to overtake a payment, to meet a shutdown, or
// to cover a skipped message with its acknowledgment.
void LateRows::pace(Run& run) const {
  if (!is_paced_ || run.has_race() || run.makes(Move::terminate) || run.makes(Move::rebalance)) return;
  if (!run.is_baseline() && !starts_at_late_point(history, run)) return;
  const std::vector<Wave> waves = std::exchange(run.waves, {});
  const Wave& unusual = waves.at(run.unusual_wave);
  for (const Wave& wave : waves) {
    if (&wave == &unusual) run.unusual_wave = run.waves.size();
    if (wave.is_batch) {
      run.waves.push_back(wave);
    } else {
      for (const Message& message : wave.messages) run.waves.push_back({{message}});
    }
  }
}

Task<> LateRows::until_due(Run& run) {
  constexpr std::size_t kMostLearningPayments = 3;
  const bool is_learning = !run.is_baseline() && run.index < history.fault_free_runs;
  const bool has_shared_change = !periodic_.empty() || std::ranges::any_of(changed_, &LateColumn::is_shared);
  if (!is_paced_ && !(is_learning && has_shared_change)) co_return;
  // These runs send their payments together, and a serial relay needs time for each.
  if (is_learning && is_paced_) {
    for (std::size_t left = kMostLearningPayments; left > 1; --left) co_await outlast_timers(run);
  }
  // The run with two payments lasts longer than the one with three, so that a periodic counter cannot grow
  // evenly with the payments.
  if (is_learning && run.job_count == 2 && (is_paced_ || history.runs[run.index - 1].job_count > 2))
    co_await outlast_timers(run);
  Job* const job = run.is_baseline() ? run.current() : nullptr;
  if (job == nullptr) co_return co_await outlast_timers(run);
  // A timer is no step of the handler, and must not prolong the source's wait for the next payment.
  const Millis longest_step = traits.longest_step;
  const Elapsed last_seen_at = job->last_seen_at;
  co_await outlast_timers(run);
  traits.longest_step = longest_step;
  longest_delay_ = std::max(longest_delay_, job->work_after_ack());
  job->last_seen_at = last_seen_at;
}

// No event marks the end of late work, so the wait begins again with each fault and each new process.
Task<> LateRows::outlast_timers(Run& run) {
  if (run.is_blocked) {  // a new process would only meet the hopeless message again
    co_await loop.sleep(watch_time(), TimeSink::late_work);
    co_return;
  }
  ConsumerPointer consumer;
  for (Patience wait = waiter.idle_patience(run); wait.elapsed() < watch_time();) {
    const bool goes_on = co_await waiter.tick(run, wait, watch_time());
    if (!goes_on) co_return;
    wait.restart_after_fault();
    if (consumer != supervisor.current() || run.is_duplicating || run.is_stalled) wait.restart();
    consumer = supervisor.current();
  }
  if (consumer) co_await waiter.until_idle(consumer, Timeouts::kAfterJob, Timeouts::kIdleLimit);
}

// Later runs wait after an acknowledgment only for as long as this one shows work.
Task<> LateRows::watch(Run& run) {
  run.is_watched = true;
  if (is_paced_) {
    traits.work_after_ack = std::max(traits.work_after_ack, longest_delay_);
    const bool has_no_late_event = ends_with_ack(run.jobs.front());
    if (has_no_late_event) traits.rows_come_late = true;
    if (has_no_late_event || traits.uses_redis)
      traits.gaps.emplace("crashes between background writes that contain no payment ID");
    co_return;
  }
  Elapsed end{0};
  for (const Job& job : run.jobs) end = std::max(end, job.settled_at + watch_time());
  const std::size_t events = run.moments.size();
  if (loop.now() >= end && !has_displaced_commits(run)) co_return;
  co_await supervisor.stores.update();
  const ChangeSum before = sum_of_changes(run, {0});
  const bool began_earlier = has_displaced_commits(run);
  const auto left = std::chrono::ceil<Millis>(end - loop.now());
  for (Patience wait = waiter.idle_patience(run);
       loop.is_ok() && wait.elapsed() < left && !waiter.is_over_budget();) {
    co_await wait.step(std::min(Timeouts::kAfterFirstJob, left - wait.elapsed()), left);
    if (!traits.sqlite_files.empty()) co_await look_at_own_rows(run);
  }
  const ConsumerPointer consumer = supervisor.current();
  if (consumer && run.moments.size() > events)
    co_await waiter.until_idle(consumer, Timeouts::kAfterFirstJob, Timeouts::kIdleLimit);
  co_await learn_shared_rows(run, before, began_earlier);
}

// The first delivery of each message gets the whole watch, and shows how long the later ones must wait.
Task<> LateRows::follow_listed_message(Run& run, Form form) {
  const Job& job = run.jobs.front();
  const bool is_first = watched_forms_.insert(form).second;
  const Millis past = loop.since(job.settled_at),
               left = (is_first ? watch_time() : std::min(2 * longest_listed_delay_, watch_time())) - past;
  Millis delay = job.work_after_ack();
  for (Patience wait = waiter.idle_patience(run); loop.is_ok() && wait.elapsed() < left;) {
    const std::size_t events = run.moments.size();
    co_await wait.step(Timeouts::kFastPoll, left);
    if (run.moments.size() > events) delay = past + wait.elapsed();
    if (run.is_duplicating) wait.restart();  // the rival has late work too
  }
  if (is_first) longest_listed_delay_ = std::max(longest_listed_delay_, delay);
}

// A SQLite commit names no payment, but the rows that it changes do.
Task<> LateRows::look_at_own_rows(Run& run) {
  std::map<JobId, ChangeSum> before;
  for (const Job& job : run.jobs) before[job.id] = sum_of_changes(run, {job.id});
  co_await supervisor.stores.update();
  for (Job& job : run.jobs) {
    LateColumns own = differing_columns(before.at(job.id), sum_of_changes(run, {job.id}), false);
    if (own.empty()) continue;
    changed_.merge(own);
    traits.rows_come_late = true;
    job.last_seen_at = loop.now();
  }
}

// A column that changes again in a second watch belongs to a periodic task.
Task<> LateRows::learn_shared_rows(Run& run, const ChangeSum& before, bool began_earlier) {
  co_await supervisor.stores.update();
  const ChangeSum after = sum_of_changes(run, {0});
  LateColumns late = differing_columns(before, after, true);
  if (late.empty() && began_earlier) {
    changed_.merge(differing_columns({}, after, true));
    if (!traits.sqlite_files.empty())
      changed_.merge(differing_columns({}, sum_of_changes(run, {run.jobs.front().id}), false));
  }
  if (late.empty()) co_return;
  // Commits during the second watch count for no payment.
  const std::uint32_t last_delivered = std::exchange(run.last_delivered, 0);
  co_await outlast_timers(run);
  run.last_delivered = last_delivered;
  co_await supervisor.stores.update();
  const CompareRule rule(options.setting("compare"));
  for (const LateColumn& column : differing_columns(after, sum_of_changes(run, {0}), true)) {
    late.erase(column);
    if (may_hold_data(history, rule, column)) periodic_.insert(column);
  }
  undoes_change_ = std::ranges::any_of(late, [&](const LateColumn& column) {
    return !has_change_in(after, column) && may_hold_data(history, rule, column);
  });
  changed_.merge(late);
}

bool LateRows::needs_pacing() const {
  const auto is_compared = [this](const LateColumn& column) { return is_compared_column(history, column); };
  return undoes_change_ || std::ranges::any_of(changed_, is_compared) ||
         std::ranges::any_of(periodic_, is_compared);
}

}  // namespace ackboard::trial
