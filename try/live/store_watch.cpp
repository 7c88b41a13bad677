#include "try/live/store_watch.hpp"

#include <algorithm>
#include <ctime>

#include "try/core/compare/expiring_keys.hpp"
#include "try/core/net/trial_time.hpp"
#include "try/core/values.hpp"
#include "try/live/older_rows.hpp"
#include "try/live/queue_watch.hpp"
#include "try/live/service.hpp"
#include "try/live/time_zone.hpp"

namespace ackboard::trial {
namespace {

// A relay may finish the payments that an earlier trial left behind, and a cleanup may delete them.
bool is_from_earlier_trial(const RowChange& change) {
  const auto names_payment = [&](const auto& column) {
    const std::string& value = column.second;
    const bool stays = change.before.empty() || change.after.empty() ||
                       std::ranges::find(change.before, column) != change.before.end();
    return stays && find_id(value, [&](JobId id) {
             return value.find(id_text(id)) != value.npos ||
                    value.find(fill_template("{uuid}", id)) != value.npos;
           });
  };
  return change.owner == 0 &&
         std::ranges::any_of(change.after.empty() ? change.before : change.after, names_payment);
}

// A payment of an earlier attempt owns no row, because a shared one may name it too. A key is certain.
bool has_key_of_closed(const RowChange& change, const Snapshot& snapshot, const Recorder& recorder) {
  const auto table = snapshot.tables.find(change.place);
  return table != snapshot.tables.end() && std::ranges::any_of(change.after, [&](const auto& column) {
           return std::ranges::count(table->second->info.key, column.first) > 0 &&
                  find_id(column.second, [&](JobId id) { return recorder.is_closed(id); });
         });
}

// A shared balance can name the payment that created its row.
// Any number that goes on counting is a balance.
bool changes_amount(const RowChange& change) {
  return std::ranges::any_of(change.after, [&](const auto& column) {
    const auto old = change.before.find(column.first);
    if (old == change.before.end() || old->second == column.second) return false;
    const std::time_t now = trial_unix_time();
    return amount_in(old->second).value_or(0) != 0 && amount_in(column.second) &&
           std::abs(time_in(column.second, now).value_or(0) - static_cast<double>(now)) > 2 * kDaySeconds;
  });
}

// A missing change of a shared row is recorded for the run's first payment, whichever one a relay delays.
bool was_delayed(const Run& run, JobId owner) {
  const auto job = std::ranges::find(run.jobs, owner, &Job::id);
  return job != run.jobs.end() && !job->delay.empty() &&
         std::ranges::any_of(run.jobs, [](const Job& each) { return !each.missed.empty(); });
}

bool was_unfinished(const Run& run, JobId owner) {
  if (was_delayed(run, owner)) return true;
  return std::ranges::any_of(run.jobs, [owner](const Job& job) {
    return (job.id == owner || job.account == owner) && (!job.missed.empty() || !job.is_settled);
  });
}

void append_change(std::vector<RowChange>& rows, const RowChange& change) {
  const auto earlier = std::ranges::find_if(rows, [&](const RowChange& each) {
    return !change.before.empty() && each.place == change.place && each.after == change.before;
  });
  if (earlier == rows.end()) {
    rows.push_back(change);
  } else {
    earlier->after = change.after;
  }
}

}  // namespace

StoreWatch::StoreWatch(const TrialContext& context)
    : TrialContext(context), queue_(std::make_shared<QueueWatch>(context, *this)) {}

Task<Snapshot> StoreWatch::read() {
  if (CompareRule(options.setting("compare")).ignores_everything()) co_return Snapshot();
  co_return co_await read_all();
}

Task<Snapshot> StoreWatch::read_all() {
  while (is_reading_) co_await loop.sleep(Millis(1));  // each store has one session
  const TimeBooking booking(TimeSink::ackboard);
  is_reading_ = true;
  Snapshot snapshot;
  for (Service* const service : services_) co_await service->read_store(snapshot);
  is_reading_ = false;
  note_older_rows(options, snapshot, known_);
  queue_->recognize(snapshot);
  co_return snapshot;
}

Task<> StoreWatch::begin(Run& run) {
  for (const Job& job : run.jobs) {
    for (const JobId id : {job.id, job.account == 0 ? job.id : job.account}) {
      run_of_id_[id] = run.index;
      known_.insert(id);
    }
  }
  if (run.is_baseline() || run_ != nullptr || !options.setting("setup").empty()) last_ = co_await read();
  start_ = last_;
  run_ = &run;
  kept_.clear();
}

std::vector<RowChange> StoreWatch::changes_of_run() {
  std::vector<RowChange> fresh = changes_between(start_, last_, known_, &skipped_), all = kept_;
  std::erase_if(fresh, [this](const RowChange& each) {
    return recorder.is_closed(each.owner) || (each.owner == 0 && has_key_of_closed(each, last_, recorder));
  });
  if (all.empty()) return fresh;
  for (const RowChange& change : fresh) append_change(all, change);
  std::erase_if(all, [](const RowChange& each) { return each.before == each.after; });
  return all;
}

Task<> StoreWatch::keep_changes() {
  last_ = co_await read();
  kept_ = changes_of_run();
  start_ = last_;
  history.stores.unread.insert(last_.unread.begin(), last_.unread.end());
  for (const StorePlace& place : skipped_) history.stores.unread.emplace(place, kTooManyChanges);
}

Task<> StoreWatch::drop_new_changes() {
  last_ = co_await read();
  start_ = last_;
}

Task<> StoreWatch::update() {
  if (run_ == nullptr) co_return;
  last_ = co_await read();
  if (run_ == nullptr) co_return;
  run_->stores = {{}, trial_unix_time(), run_->stores.late_payments, consumer_utc_offset(options)};
  late_.clear();
  skipped_.clear();
  for (RowChange& change : changes_of_run()) {
    const bool is_late = change.owner != 0 && run_of_id_.at(change.owner) != run_->index;
    const bool is_shared = changes_amount(change) &&
                           (is_late ? !was_unfinished(history.runs[run_of_id_.at(change.owner)], change.owner)
                                    : change.owner == 0);
    if (is_shared) change.owner = 0;
    if (change.owner == 0 && history.stores.periodic.contains(change.place)) continue;
    if (is_shared || !is_from_earlier_trial(change))
      (is_late && !is_shared ? late_ : run_->stores.rows).push_back(std::move(change));
  }
  record_catalog();
  for (const RowChange& row : run_->stores.rows) {
    const auto info = history.stores.places.find(row.place);
    if (run_->is_baseline() && info != history.stores.places.end())
      allow_names_of(row, info->second, options.before->texts);
  }
  queue_->separate(*run_, last_);
  queue_->remove_queue_state(late_);
}

Task<bool> StoreWatch::end(bool may_fail) {
  if (run_ == nullptr) co_return true;
  co_await update();
  if (may_fail && last_.unread != start_.unread) co_return false;
  history.stores.unread.insert(last_.unread.begin(), last_.unread.end());
  // Before the first run, the consumer may not have created its database yet.
  if (!run_->is_baseline()) history.stores.unread.insert(start_.unread.begin(), start_.unread.end());
  std::erase_if(history.stores.unread, [this](const auto& each) { return covered_[each.first]; });
  for (const StorePlace& place : skipped_) history.stores.unread.emplace(place, kTooManyChanges);
  for (auto* const changes : {&run_->stores.rows, &late_}) {
    for (RowChange& change : *changes) {
      change.before.share(cells_);
      change.after.share(cells_);
    }
  }
  record_late_changes();
  for (const auto& [operation, snapshot] : std::exchange(marks_, {})) {
    if (operation == kFirstDelivery && snapshot.unread != last_.unread) continue;
    if (operation == kFirstDelivery) history.stores.after[operation];
    RowChanges changes = changes_between(snapshot, last_, known_);
    queue_->remove_queue_state(changes);
    for (const RowChange& change : changes) {
      std::set<std::string>& columns = history.stores.after[operation].columns[change.place];
      for (const auto& column : change.after) {
        if (std::ranges::find(change.before, column) == change.before.end()) columns.insert(column.first);
      }
    }
  }
  run_ = nullptr;
  co_return true;
}

Task<> StoreWatch::mark(std::string operation) {
  Snapshot snapshot = co_await read();
  marks_.insert_or_assign(operation, std::move(snapshot));
}

Task<std::optional<std::string>> StoreWatch::run_sql(std::string script) {
  std::optional<std::string> output;
  for (Service* const service : services_) {
    if (!output) output = co_await service->run_sql(script);
  }
  co_return output;
}

Task<> StoreWatch::expire_keys() {
  co_await update();
  if (run_ == nullptr) co_return;
  const std::vector<RowChange> rows = expiring_rows(history, *run_);
  for (const RowChange& row : rows) {
    for (Service* const service : services_) co_await service->expire_key(row);
  }
}

Task<bool> StoreWatch::has_lock_wait() {
  bool is_waiting = false;
  for (Service* const service : services_) {
    if (!is_waiting) is_waiting = co_await service->has_lock_wait();
  }
  co_return is_waiting;
}

void StoreWatch::record_catalog() {
  for (const auto& [place, table] : last_.tables) {
    PlaceInfo& info = history.stores.places[place];
    const PlaceInfo earlier = std::exchange(info, table->info);
    info.is_drained = earlier.is_drained;
    info.lifetime_s = std::max(info.lifetime_s, earlier.lifetime_s);
  }
}

// A new row counts for its payment however late it comes. Other changes to the rows of a finished payment
// are maintenance, such as archiving.
void StoreWatch::record_late_changes() {
  std::set<JobId> finished_late;
  for (const RowChange& change : late_) {
    Run& earlier = history.runs[run_of_id_.at(change.owner)];
    if (was_delayed(earlier, change.owner)) finished_late.insert(change.owner);
    // Work that has missed the horizon is lost, although the restart for a later run may set it off.
    if (run_->is_next_day || earlier.end == RunEnd::horizon) continue;
    const bool is_awaited = was_unfinished(earlier, change.owner);
    if (change.after.empty()) {
      history.stores.places[change.place].is_drained = true;
    } else if (change.before.empty() || is_awaited) {
      append_change(earlier.stores.rows, change);
      if (is_awaited) finished_late.insert(change.owner);
    }
  }
  run_->stores.late_payments += static_cast<std::uint32_t>(finished_late.size());
}

}  // namespace ackboard::trial
