#include "try/core/guess/queue_state.hpp"

#include <algorithm>
#include <stdexcept>

#include "try/core/contract.hpp"
#include "try/core/guess/names.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

using EntryStatus = QueueEntry::Status;

bool fits_one_of(const RowValues& row, const std::vector<Values>& patterns) {
  return std::ranges::any_of(patterns, [&](const Values& pattern) {
    return std::ranges::all_of(pattern, [&](const auto& cell) {
      return row.contains(cell.first) && matches_pattern(cell.second, row.at(cell.first));
    });
  });
}

// Each queue numbers its own jobs, so the set must be beside the job.
bool is_among_failures(const RowChange& job, const KnownQueue& library, const RowChanges& rows) {
  return !library.failures.empty() && std::ranges::any_of(rows, [&](const RowChange& row) {
    if (!lists_job(row, library.failures, job)) return false;
    const std::string set = cell_or_empty(row.after, "key");
    return set.substr(0, set.rfind(':') + 1) + row.after.at("member") == job.after.at("key");
  });
}

std::optional<QueueEntry> library_entry(const RowChange& row, const LibraryPlace& place,
                                        const RowChanges& rows) {
  const KnownQueue& library = *place.library;
  if (!place.has_jobs || !library.is_job(row.after)) return std::nullopt;
  const bool is_done = fits_one_of(row.after, library.done),
             is_given_up = fits_one_of(row.after, library.given_up);
  if (is_done && is_given_up)
    throw std::logic_error("a completed job of " + library.name + " counts as given up");
  QueueEntry entry{row, is_done ? EntryStatus::done : EntryStatus::pending, &library, row.place.name};
  if (is_given_up || is_among_failures(row, library, rows)) entry.status = EntryStatus::given_up;
  for (const std::string& column : library.queue) entry.queue += " " + cell_or_empty(row.after, column);
  return entry;
}

// "value.data" for "value.data.order", because each queue has its own payload and options.
std::set<std::string> fields_of_job(const Values& row) {
  std::set<std::string> fields;
  for (const auto& cell : row)
    fields.insert(cell.first.substr(0, cell.first.find('.', cell.first.find('.') + 1)));
  return fields;
}

}  // namespace

QueueState::Marks QueueState::marks_of(const RowChange& row) const {
  const Values& first = homes_.at(row.place).first;
  const auto info = stores_.places.find(row.place);
  Marks marks;
  for (const auto& [column, value] : row.after) {
    const auto old = first.find(column);
    if (old != first.end() && old->second == value) continue;
    const ColumnRole role = role_of_column(row.place, column);
    const bool is_id = role == ColumnRole::identifier ||
                       (info != stores_.places.end() && info->second.unique.contains(column));
    const bool varies = is_id || role == ColumnRole::bookkeeping || has_word(column, " count ct ");
    if (can_be_state(value) && (!varies || names_state(column))) {
      marks[column] = value;
    } else if (old == first.end()) {
      marks[column] = "*";
    }
  }
  for (const auto& each : first) {
    if (!row.after.contains(each.first)) marks[each.first] = std::nullopt;
  }
  if (std::ranges::any_of(marks, [](const auto& each) { return names_state(each.first); }))
    std::erase_if(marks, [](const auto& each) { return !names_state(each.first); });
  return marks;
}

// The queues of one library have keys with the same prefix, and jobs with the same fields.
bool QueueState::may_be_next_queue(const StorePlace& place) const {
  const auto info = stores_.places.find(place);
  return info != stores_.places.end() && info->second.is_key_value &&
         std::ranges::any_of(homes_, [&](const auto& each) {
           const auto& [first, home] = each;
           return home.enqueued > 0 && first.store == place.store &&
                  name_space_of(first.name) == name_space_of(place.name) &&
                  fields_of_job(home.first) == fields_of_job(homes_.at(place).first);
         });
}

// Beside a library's job, the other rows are the application's.
bool QueueState::holds_jobs(const StorePlace& place) const {
  const Home& home = homes_.at(place);
  if (has_library_job_) return false;
  if (home.enqueued > 0 || home.is_emptied) return true;
  return (first_job_ == 0 || may_be_next_queue(place)) && !home.finished.empty() &&
         !home.finished.contains({});
}

// Whether the rows in this place, or a reader's position, show by themselves that a job is finished.
bool QueueState::shows_end(const StorePlace& place) const {
  const Home& home = homes_.at(place);
  return home.is_emptied || !home.finished.contains({}) || (cursor_ && cursor_->of == place);
}

// Returns nothing unless only another table can say whether the job of this row is finished.
std::optional<EntryStatus> QueueState::status_elsewhere(const RowChange& row, const RowChanges& all) const {
  if (shows_end(row.place)) return std::nullopt;
  // A missing state must not count as a finished job.
  for (const RowLink& link : links_) {
    if (link.job_place == row.place && homes_.contains(link.place) && !homes_.at(link.place).is_emptied &&
        shows_end(link.place) &&
        std::ranges::none_of(all, [&](const RowChange& each) { return link.joins(row, each); }))
      return EntryStatus::pending;
  }
  std::optional<EntryStatus> status;
  for (const auto& [place, receipt] : receipts_) {
    if (receipt.link.job_place != row.place) continue;
    std::multiset<Values> found;
    for (const RowChange& each : all) {
      if (!receipt.link.joins(row, each)) continue;
      const Values words = words_of_receipt(each);
      // A worker may insert the row when it claims the job, and fill the other columns at the end.
      const bool is_partial = std::ranges::any_of(receipt.rows, [&](const Values& whole) {
        return words.size() < whole.size() &&
               std::ranges::all_of(words, [&](const auto& cell) { return whole.contains(cell.first); });
      });
      if (receipt.rows.contains(words) || !(is_partial || has_unfinished_state(each))) found.insert(words);
    }
    if (found.size() < receipt.rows.size()) return EntryStatus::pending;
    if (status != EntryStatus::unusual)
      status = std::ranges::includes(found, receipt.rows) ? EntryStatus::done : EntryStatus::unusual;
  }
  return status;
}

// A queue may log each state of a job in a new row. An earlier row then says nothing, even if a timer changes
// it.
bool QueueState::is_earlier_state(const RowChange& row, const RowChanges& all) const {
  const auto link = std::ranges::find(links_, row.place, &RowLink::place);
  if (link == links_.end() || !has_unfinished_state(row)) return false;
  const auto home = homes_.find(row.place);
  if (home == homes_.end() || home->second.enqueued != 1 || home->second.updates_state) return false;
  const std::string key = single_key_of(row.place, stores_);
  const auto number_of = [&](const RowChange& each) { return amount_in(cell_or_empty(each.after, key)); };
  return number_of(row) && std::ranges::any_of(all, [&](const RowChange& each) {
           return each.place == row.place && number_of(each) > number_of(row) &&
                  cell_or_empty(each.after, link->column) == cell_or_empty(row.after, link->column);
         });
}

std::optional<EntryStatus> QueueState::inferred_status(const RowChange& row, const RowChanges& all) const {
  const auto found = homes_.find(row.place);
  const auto info = stores_.places.find(row.place);
  const bool is_key = info != stores_.places.end() && info->second.is_key_value;
  if (is_key && has_payment_in_key(row) && (found == homes_.end() || found->second.enqueued == 0))
    return std::nullopt;
  // Only a fault puts a job into the list of retries.
  if (found == homes_.end()) {
    const bool is_beside_queue = std::ranges::none_of(homes_, [&](const auto& each) {
      return each.second.enqueued > 0 && each.first.store != row.place.store;
    });
    return is_key && is_beside_queue && !has_library_job_ ? std::optional(EntryStatus::unusual)
                                                          : std::nullopt;
  }
  const Home& home = found->second;
  if (!holds_jobs(row.place)) return std::nullopt;
  if (row.after.contains(kStreamStateColumn)) return EntryStatus::pending;
  if (is_earlier_state(row, all)) return EntryStatus::done;
  if (const std::optional<EntryStatus> status = status_elsewhere(row, all)) return status;
  if (cursor_ && cursor_->of == row.place) {
    const bool is_passed = std::ranges::any_of(all, [&](const RowChange& each) {
      return each.place == cursor_->place && amount_in(cell_or_empty(each.after, cursor_->column)) >=
                                                 amount_in(cell_or_empty(row.after, cursor_->key));
    });
    return is_passed ? EntryStatus::done : EntryStatus::pending;
  }
  const auto has_mark = [&](const auto& mark) {
    const auto& [column, value] = mark;
    return value ? row.after.contains(column) && (*value == "*" || *value == row.after.at(column))
                 : !row.after.contains(column);
  };
  if (std::ranges::any_of(home.finished,
                          [&](const Marks& marks) { return std::ranges::all_of(marks, has_mark); }))
    return EntryStatus::done;
  const Marks marks = marks_of(row);
  const auto is_usual = [&](const auto& mark) {
    return mark.second == "*" || std::ranges::any_of(home.unfinished, [&](const Marks& seen) {
             return seen.contains(mark.first) && seen.at(mark.first) == mark.second;
           });
  };
  // The words of another payload are unusual too, but only in a state do they say anything.
  const bool has_new_state = std::ranges::any_of(
      marks, [&](const auto& each) { return names_state(each.first) && !is_usual(each); });
  return has_new_state ? EntryStatus::unusual : EntryStatus::pending;
}

QueueEntries QueueState::entries_of(JobId job, const RowChanges& rows) const {
  QueueEntries entries;
  for (const RowChange& row : rows) {
    if (!is_new_row_of(row, job)) continue;
    if (const std::optional<LibraryPlace> place = library_of(stores_, row.place)) {
      if (std::optional<QueueEntry> entry = library_entry(row, *place, rows))
        entries.push_back(std::move(*entry));
    } else if (const std::optional<EntryStatus> status = inferred_status(row, rows)) {
      entries.push_back({row, *status, nullptr, row.place.name});
    }
  }
  return entries;
}

bool QueueState::can_tell_finished() const {
  bool has_entries = false;
  for (const auto& [place, home] : homes_) {
    if (home.enqueued == 0 || has_library_job_) continue;
    if (shows_end(place) || !receipts_.empty()) return true;
    has_entries = true;
  }
  return !has_entries;
}

bool QueueState::is_taken(const QueueEntry& entry) const {
  if (entry.row.after.contains(kStreamStateColumn))
    return entry.row.after.at(kStreamStateColumn) == kClaimedEntry;
  if (entry.library == nullptr) return homes_.contains(entry.row.place) && !marks_of(entry.row).empty();
  return std::ranges::any_of(entry.row.after, [](const auto& cell) {
    return names_state(cell.first) && has_word(cell.second, " running doing active started ");
  });
}

}  // namespace ackboard::trial
