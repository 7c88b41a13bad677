// How QueueState learns from the runs without faults where a job is, and what shows its end.
#include <algorithm>
#include <boost/algorithm/string/predicate.hpp>
#include <stdexcept>

#include "try/core/guess/names.hpp"
#include "try/core/guess/queue_state.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

// Whether this is a later version of the first row, in another state.
bool is_in_later_state(const RowChange& row, const Values& first, const std::string& key) {
  return first.contains(key) && cell_or_empty(row.after, key) == first.at(key) &&
         std::ranges::any_of(first, [&](const auto& cell) {
           return names_state(cell.first) && cell_or_empty(row.after, cell.first) != cell.second;
         });
}

}  // namespace

void QueueState::learn_enqueued(JobId job, const RowChanges& written) {
  first_job_ = job;
  RowChanges rows = written;
  learn_links(job, rows);
  follow_links(rows);
  for (const RowChange& row : rows) {
    if (!is_new_row_of(row, job) || !row.before.empty() || library_of(stores_, row.place)) continue;
    ++homes_.try_emplace(row.place, Home{row.after.copy()}).first->second.enqueued;
    if (!row.after.contains(kStreamStateColumn) && has_only_encoded_payment(row) &&
        !may_be_business_row(row)) {
      record_places_.insert(row.place);
      homes_.at(row.place).is_encoded = true;
    }
  }
  learn_step(job, rows);
  for (auto& each : homes_) each.second.is_touched = false;  // --enqueue wrote all these rows
}

void QueueState::learn_links(JobId job, const RowChanges& rows) {
  for (const RowChange& row : rows) {
    if (row.owner != 0 || !row.before.empty() || may_be_business_row(row) || library_of(stores_, row.place))
      continue;
    for (const RowChange& entry : rows) {
      if (!is_new_row_of(entry, job) || !entry.before.empty() || library_of(stores_, entry.place) ||
          std::ranges::count(links_, row.place, &RowLink::place) > 0)
        continue;
      if (const std::optional<RowLink> link = link_between(entry, row, stores_)) links_.push_back(*link);
    }
  }
}

// The owners are kept, because a queue may delete a payload before the job's state.
void QueueState::follow_links(RowChanges& rows) {
  for (const RowLink& link : links_) {
    for (const RowChange& row : rows) {
      if (row.place == link.job_place && row.owner != 0 && row.after.contains(link.job_column))
        linked_owners_[{link.place, row.after.at(link.job_column)}] = row.owner;
    }
    for (RowChange& row : rows) {
      if (row.place != link.place || row.owner != 0) continue;
      const auto known = linked_owners_.find({link.place, cell_or_empty(row.after, link.column)});
      if (known != linked_owners_.end()) row.owner = known->second;
    }
  }
}

void QueueState::check_invariants() const {
  const auto is_enqueued = [this](const StorePlace& place) {
    return homes_.contains(place) && homes_.at(place).enqueued > 0;
  };
  const auto require = [](bool holds, const char* error) {
    if (!holds) throw std::logic_error(error);
  };
  for (const auto& [place, home] : homes_) {
    require(home.enqueued == 0 || first_job_ != 0, "a queue has enqueued rows without --enqueue");
    require(!home.first.empty(), "a queue's place has never had a job");
    require(!home.is_encoded || (home.enqueued > 0 && record_places_.contains(place)),
            "an encoded payload is in no queue");
  }
  for (const RowLink& link : links_)
    require(link.place != link.job_place && is_enqueued(link.job_place), "a job's state has no payload");
  for (const auto& [place, receipt] : receipts_)
    require(is_enqueued(receipt.link.job_place) && !receipt.rows.empty(), "a job's receipt is incomplete");
  require(!cursor_ || is_enqueued(cursor_->of), "a reader's position belongs to no queue");
  require(!cursor_ || side_places_.contains(cursor_->place), "a reader's position counts as an effect");
  for (const auto& [place, follow_ups] : follow_ups_)
    require(is_enqueued(place) && !follow_ups.rows.empty(), "a follow-up job is in no queue");
  for (const auto& [link, owner] : linked_owners_)
    require(owner != 0 && std::ranges::count(links_, link.first, &RowLink::place) == 1,
            "a job's state has no owner or no link");
}

void QueueState::learn_step(JobId job, const RowChanges& rows) {
  std::set<StorePlace> places;
  for (const RowChange& row : rows) {
    usual_places_.insert(row.place);
    if (!is_new_row_of(row, job) || library_of(stores_, row.place)) continue;
    places.insert(row.place);
    learn_result(row);
    Home& home = homes_.try_emplace(row.place, Home{row.after.copy()}).first->second;
    home.unfinished.insert(marks_of(row));
    if (job == first_job_ && is_in_later_state(row, home.first, single_key_of(row.place, stores_)))
      home.updates_state = true;
    if (home.enqueued > 0 || (may_be_next_queue(row.place) && !has_payment_in_key(row)))
      learn_side_places(row, rows);
    if (job == first_job_ && home.enqueued == 1 && row.after.copy() != home.first) home.is_touched = true;
    if (job == first_job_ && home.enqueued > 1) home.is_touched = home.is_touched || !marks_of(row).empty();
  }
  for (auto& [place, home] : homes_) {
    if (job == first_job_ && home.enqueued > 0) home.is_emptied = !places.contains(place);
  }
  std::map<std::string, std::size_t> open;
  for (const QueueEntry& entry : entries_of(job, rows)) {
    has_library_job_ = has_library_job_ || entry.library != nullptr;
    if (entry.is_open()) ++open[entry.queue];
    if (!entry.is_open()) served_.insert(entry.queue);
  }
  for (const auto& [queue, count] : std::exchange(open_entries_[job], open)) {
    if (open[queue] < count) served_.insert(queue);
  }
  check_invariants();
}

void QueueState::learn_finished(JobId job, const RowChanges& rows) {
  learn_step(job, rows);
  for (auto& [place, home] : homes_) {
    home.is_emptied = true;
    for (const RowChange& row : rows) {
      if (!is_new_row_of(row, job) || row.place != place) continue;
      home.is_emptied = false;
      if (!is_earlier_state(row, rows)) home.finished.insert(marks_of(row));
      if (home.enqueued == 1 && !home.is_touched) learn_cursor(row, rows);
    }
  }
  const bool shows_any_end = std::ranges::any_of(
      homes_, [this](const auto& each) { return each.second.enqueued > 0 && shows_end(each.first); });
  if (job == first_job_) learn_follow_ups(rows);
  receipts_.clear();
  for (const RowChange& row : rows) {
    if (is_new_row_of(row, job)) learn_result(row);
    if (!shows_any_end && is_new_row_of(row, job) && homes_.contains(row.place) &&
        homes_.at(row.place).enqueued == 1)
      learn_receipts(row, rows);
  }
  check_invariants();
}

// An effect can refer to its job too, but more work may follow it. So the table must be named like a queue's.
void QueueState::learn_receipts(const RowChange& entry, const RowChanges& rows) {
  for (const RowChange& row : rows) {
    const auto home = homes_.find(row.place);
    if (!row.before.empty() || may_be_business_row(row) ||
        (home != homes_.end() && home->second.enqueued > 0) ||
        (name_space_of(row.place.name) != name_space_of(entry.place.name) &&
         !has_word(row.place.name, " job task result run execution attempt ")))
      continue;
    if (const std::optional<RowLink> link = link_between(entry, row, stores_))
      receipts_.try_emplace(row.place, Receipt{*link, {}}).first->second.rows.insert(words_of_receipt(row));
  }
}

void QueueState::forget_finished() {
  for (auto& each : homes_) each.second.finished.clear();
}

// A counter of the application can equal the key too, so the query that finds a job must read the column.
void QueueState::learn_cursor(const RowChange& entry, const RowChanges& rows) {
  const auto info = stores_.places.find(entry.place);
  if (info == stores_.places.end() || info->second.key.size() != 1) return;
  const std::string& key = info->second.key.front();
  for (const RowChange& row : rows) {
    std::vector<std::string> changed;
    for (const auto& [column, value] : row.after) {
      if (cell_or_empty(row.before, column) != value && !names_moment(column)) changed.push_back(column);
    }
    const auto reads_both = [&](const std::string& sql) {
      return boost::icontains(sql, entry.place.name) && boost::icontains(sql, row.place.name) &&
             boost::icontains(sql, changed.front());
    };
    if (row.owner != 0 || row.before.empty() || changed.size() != 1 ||
        !amount_in(row.after.at(changed.front())) ||
        row.after.at(changed.front()) != cell_or_empty(entry.after, key) ||
        std::ranges::none_of(stores_.job_lookups, reads_both))
      continue;
    cursor_ = {row.place, entry.place, changed.front(), key};
    side_places_.insert(row.place);
  }
}

}  // namespace ackboard::trial
