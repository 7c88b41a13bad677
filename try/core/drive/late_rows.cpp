#include "try/core/drive/late_rows.hpp"

#include <algorithm>

#include "try/core/judge/expected_state.hpp"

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

bool is_compared_column(const ExpectedState& state, const LateColumn& column) {
  const auto& places = column.is_shared ? state.shared : state.own;
  const auto found = places.find(column.place);
  if (found == places.end()) return false;
  return column.name.empty() ? found->second.counts_rows : found->second.columns.contains(column.name);
}

bool may_hold_data(const History& history, const CompareRule& rule, const LateColumn& column,
                   const ChangeSum& sum) {
  const PlaceRole role = role_in(history, rule, column.place, sum_at(sum, column.place));
  return rule.says(column.place.name, column.name)
      .value_or(role != PlaceRole::bookkeeping && role != PlaceRole::outbox &&
                role_of_column(column.place, column.name) != ColumnRole::bookkeeping);
}

}  // namespace

LateRows::LateRows(const SourceContext& context, LateColumns known)
    : SourceContext(context), known_(std::move(known)) {
  if (known_.empty()) return;
  traits.rows_come_late = true;
  traits.work_after_ack = watch_time() / 2;  // waits last twice as long
}

// Later runs wait after an acknowledgment only for as long as this one shows work.
Task<> LateRows::watch(Run& run) {
  Elapsed end{0};
  for (const Job& job : run.jobs) end = std::max(end, job.settled_at + watch_time());
  run.is_watched = true;
  const std::size_t events = run.moments.size();
  if (loop.now() >= end) co_return;
  co_await supervisor.stores.update();
  while (loop.is_ok() && loop.now() < end && !waiter.is_over_budget()) {
    co_await loop.sleep(std::min(Timeouts::kAfterFirstJob, std::chrono::ceil<Millis>(end - loop.now())));
    if (!traits.sqlite_files.empty()) co_await look(run);
  }
  const ConsumerPointer consumer = supervisor.current();
  if (consumer && run.moments.size() > events)
    co_await waiter.until_idle(consumer, Timeouts::kAfterFirstJob, Timeouts::kIdleLimit);
  co_await look(run);
}

Task<> LateRows::look(Run& run) {
  std::map<JobId, ChangeSum> before;
  before[0] = sum_of_changes(run, {0});
  for (const Job& job : run.jobs) before[job.id] = sum_of_changes(run, {job.id});
  co_await supervisor.stores.update();
  const ChangeSum shared = sum_of_changes(run, {0});
  const CompareRule rule(options.setting("compare"));
  for (const LateColumn& column : differing_columns(before.at(0), shared, true)) {
    changed_.insert(column);
    // An undone change, such as a released reservation, is in no fault-free end state.
    if (!has_change_in(shared, column) && may_hold_data(history, rule, column, before.at(0)))
      known_.insert(column);
  }
  if (traits.sqlite_files.empty()) co_return;
  // A SQLite commit names no payment, but the rows that it changes do.
  for (Job& job : run.jobs) {
    LateColumns own = differing_columns(before.at(job.id), sum_of_changes(run, {job.id}), false);
    if (own.empty()) continue;
    changed_.merge(own);
    traits.rows_come_late = true;
    job.last_seen_at = loop.now();
  }
}

LateColumns LateRows::relevant() const {
  LateColumns columns = known_;
  for (const LateColumn& column : changed_) {
    if (is_compared_column(*history.baseline.stores, column)) columns.insert(column);
  }
  return columns;
}

// No payment's rows show when shared ones are done, so each wave and each new process gets the whole watch.
Task<> LateRows::until_due(Run& run) {
  if (run.is_baseline()) co_return;
  const bool is_learning =
      run.index < history.fault_free_runs && std::ranges::any_of(changed_, &LateColumn::is_shared);
  if (!is_learning && std::ranges::none_of(relevant(), &LateColumn::is_shared)) co_return;
  if (run.is_blocked) {  // a new process would only meet the hopeless message again
    co_await loop.sleep(watch_time());
    co_return;
  }
  ConsumerPointer consumer;
  for (Elapsed since = loop.now(); loop.since(since) < watch_time();) {
    const bool goes_on = co_await waiter.tick(run);
    if (!goes_on) co_return;
    if (std::exchange(consumer, supervisor.current()) != supervisor.current()) since = loop.now();
  }
  if (consumer) co_await waiter.until_idle(consumer, Timeouts::kAfterFirstJob, Timeouts::kIdleLimit);
}

}  // namespace ackboard::trial
