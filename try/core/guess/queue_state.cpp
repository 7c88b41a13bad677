#include "try/core/guess/queue_state.hpp"

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <boost/algorithm/string/predicate.hpp>
#include <stdexcept>

#include "try/core/guess/lease_words.hpp"
#include "try/core/guess/names.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

using EntryStatus = QueueEntry::Status;

bool is_new_row_of(const RowChange& row, JobId job) { return row.owner == job && !row.after.empty(); }

bool has_amount(const RowChange& row) {
  return std::ranges::any_of(row.after, [&](const auto& cell) {
    return role_of_column(row.place, cell.first) == ColumnRole::amount;
  });
}

bool fits_one_of(const RowValues& row, const std::vector<Values>& patterns) {
  return std::ranges::any_of(patterns, [&](const Values& pattern) {
    return std::ranges::all_of(pattern, [&](const auto& cell) {
      return row.contains(cell.first) && matches_pattern(cell.second, row.at(cell.first));
    });
  });
}

// Whether the row is a member of one of these sets, and has the ID at the end of the job's key.
bool lists_job(const RowChange& row, const KnownQueue::Names& sets, const RowChange& job) {
  return row.place.store == job.place.store && row.after.contains("member") &&
         cell_or_empty(job.after, "key").ends_with(":" + row.after.at("member")) &&
         std::ranges::any_of(sets,
                             [&](const std::string& each) { return matches_pattern(each, row.place.name); });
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

// A Redis key with the payment's ID is a lock or a record of the application, unless --enqueue wrote it.
bool has_payment_in_key(const RowChange& row) {
  return boost::contains(cell_or_empty(row.after, "key"), std::to_string(row.owner));
}

// A worker's name and an error's text differ between jobs.
Values words_of_receipt(const RowChange& row) {
  Values words;
  for (const auto& [column, value] : row.after) {
    if (column.find('.') != column.npos) continue;
    const bool is_word = can_be_state(value) && (value.size() > 2 || value == "t" || value == "f") &&
                         !has_word(column, " worker host hostname owner by id message error ");
    words[column] = is_word || names_state(column) ? value : "*";
  }
  return words;
}

// "value.data" for "value.data.order", because each queue has its own payload and options.
std::set<std::string> fields_of_job(const Values& row) {
  std::set<std::string> fields;
  for (const auto& cell : row)
    fields.insert(cell.first.substr(0, cell.first.find('.', cell.first.find('.') + 1)));
  return fields;
}

// Whether a key beside that of a job lists the job's ID, or is the counter that gave it out.
bool is_index_of_jobs(const RowChange& row, const StorePlace& queue, const std::string& id) {
  const std::string prefix = queue.name.substr(0, queue.name.rfind(':') + 1);
  if (prefix.empty() || !row.place.name.starts_with(prefix)) return false;
  if (!row.after.contains("value")) return cell_or_empty(row.after, "member") == id;
  return row.after.at("value") == id && has_word(row.place.name.substr(prefix.size()), " id ");
}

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

// "data" for "data.order".
std::string field_of_member(const std::string& column) { return column.substr(0, column.find('.')); }

bool has_amount_beyond(const RowChange& row, const Values& job) {
  return std::ranges::any_of(row.after, [&](const auto& cell) {
    return !job.contains(cell.first) && role_of_column(row.place, cell.first) == ColumnRole::amount;
  });
}

// Whether a stream's entry has the fields of this job. A retry may add its count and its error.
bool has_fields_of_job(const RowChange& row, const Values& job) {
  const auto fields = [](const Values& values) {
    std::set<std::string> names;
    for (const auto& cell : values) {
      const std::string name = field_of_member(cell.first);
      if (name != kStreamStateColumn && !has_word(name, " attempt retry retries error ")) names.insert(name);
    }
    return names;
  };
  return fields(row.after.copy()) == fields(job) && !has_amount_beyond(row, job);
}

// Whether a stream's entry is a job like this one. Another type of event differs in a field or in a word.
bool is_job_in_stream(const RowChange& row, const Values& job) {
  return job.contains(kStreamStateColumn) && has_fields_of_job(row, job) &&
         std::ranges::all_of(job, [&](const auto& cell) {
           const auto& [column, value] = cell;
           const bool is_word = value.size() > 2 && value != "null" && can_be_state(value);
           return !is_word || column == kStreamStateColumn || cell_or_empty(row.after, column) == value;
         });
}

// Whether the row names its payment only in a copy of a job's payload: the same column with the same members.
bool has_payload_of_job(const RowChange& row, const Values& job) {
  const auto members = [](const Values& values, const std::string& field) {
    std::set<std::string> names;
    for (const auto& cell : values) {
      if (field_of_member(cell.first) == field) names.insert(cell.first);
    }
    return names;
  };
  return !has_amount_beyond(row, job) && std::ranges::all_of(row.after, [&](const auto& cell) {
    const std::string field = field_of_member(cell.first);
    return !boost::contains(cell.second, std::to_string(row.owner)) || job.contains(field) ||
           members(job, field) == members(row.after.copy(), field);
  });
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

void QueueState::learn_enqueued(JobId job, const RowChanges& written) {
  first_job_ = job;
  RowChanges rows = written;
  learn_links(job, rows);
  follow_links(rows);
  for (const RowChange& row : rows) {
    if (!is_new_row_of(row, job) || !row.before.empty() || library_of(stores_, row.place)) continue;
    ++homes_.try_emplace(row.place, Home{row.after.copy()}).first->second.enqueued;
    if (!row.after.contains(kStreamStateColumn) && has_only_encoded_payment(row) && !may_be_business_row(row))
      record_places_.insert(row.place);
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

// An application can have a table of results too, but only a library's repeats the job's arguments.
void QueueState::learn_result(const RowChange& row) {
  const auto is_its_queue = [&](const auto& each) {
    const StorePlace& place = each.first;
    return place != row.place && place.store == row.place.store && holds_jobs(place) &&
           name_space_of(place.name) == name_space_of(row.place.name) &&
           has_payload_of_job(row, each.second.first) &&
           (first_job_ == 0 || !has_only_encoded_payment(row) || record_places_.contains(place));
  };
  const auto home = homes_.find(row.place);
  if ((home == homes_.end() || home->second.enqueued == 0) && is_task_result(row) &&
      std::ranges::any_of(homes_, is_its_queue))
    record_places_.insert(row.place);
}

// A place that a run without faults changes is part of the expected state, so it cannot become the queue's.
void QueueState::learn_after_fault(JobId job, const RowChanges& rows) {
  RowChanges unusual = rows;
  std::erase_if(unusual, [this](const RowChange& row) { return usual_places_.contains(row.place); });
  for (const RowChange& row : rows) {
    if (!is_new_row_of(row, job) || library_of(stores_, row.place)) continue;
    const auto home = homes_.find(row.place);
    if (home != homes_.end() && home->second.enqueued > 0) learn_side_places(row, unusual);
    if (!usual_places_.contains(row.place)) learn_result(row);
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
  }
  for (const RowLink& link : links_)
    require(link.place != link.job_place && is_enqueued(link.job_place), "a job's state has no payload");
  for (const auto& [place, receipt] : receipts_)
    require(is_enqueued(receipt.link.job_place) && !receipt.rows.empty(), "a job's receipt is incomplete");
  require(!cursor_ || is_enqueued(cursor_->of), "a reader's position belongs to no queue");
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
      home.finished.insert(marks_of(row));
      if (home.enqueued == 1 && !home.is_touched) learn_cursor(row, rows);
    }
  }
  const bool shows_any_end = std::ranges::any_of(
      homes_, [this](const auto& each) { return each.second.enqueued > 0 && shows_end(each.first); });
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

// A table of the application can have the job's ID too, so the place must also be named like the queue.
void QueueState::learn_side_places(const RowChange& entry, const RowChanges& rows) {
  constexpr std::size_t kShortestId = 16;
  const auto info = stores_.places.find(entry.place);
  if (info == stores_.places.end() || info->second.key.empty()) return;
  std::string id =
      cell_or_empty(entry.after, entry.after.contains("member") ? "member" : info->second.key.front());
  id.erase(0, id.rfind(':') + 1);
  const auto has_id = [&](const auto& cell) {
    return id.size() >= kShortestId
               ? boost::contains(cell.second, id)
               : cell.second == id && boost::iends_with(cell.first, "id") && cell.first.size() > 2;
  };
  for (const RowChange& row : rows) {
    const auto home = homes_.find(row.place);
    const bool names_only_id = row.owner == 0 ? home == homes_.end()
                                              : has_only_encoded_payment(row) && id.size() >= kShortestId &&
                                                    (home == homes_.end() || home->second.enqueued == 0);
    if (names_only_id && !id.empty() && row.place != entry.place && row.place.store == entry.place.store &&
        name_space_of(row.place.name) == name_space_of(entry.place.name) &&
        (is_index_of_jobs(row, entry.place, id) ||
         (std::ranges::any_of(row.after, has_id) && !has_amount(row) &&
          role_of_place(row.place, {}, {}) != PlaceRole::business)))
      side_places_.insert(row.place);
  }
}

// A result or an error may be stored only after a fault, and a job that is popped at once is never in a row.
bool QueueState::is_side_row(const RowChange& row, const PoppedIds& ids) const {
  if (side_places_.contains(row.place)) return true;
  if (const auto home = homes_.find(row.place);
      home != homes_.end() && home->second.enqueued > 0 && home->second.first.contains(kStreamStateColumn))
    return is_job_in_stream(row, home->second.first);
  if (record_places_.contains(row.place)) return !may_be_business_row(row);
  std::string id = cell_or_empty(row.after, row.after.contains("member") ? "member" : "key");
  id.erase(0, id.find_last_of(":.") + 1);
  return row.owner == 0 && !has_amount(row) && ids.contains(id) &&
         role_of_place(row.place, {}, {}) != PlaceRole::business &&
         name_space_of(ids.at(id)) == name_space_of(row.place.name);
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

// Of a row that the consumer changes, only the copies go: the row itself can be the effect, as an order is.
void QueueState::remove_enqueued(RowChanges& rows, const std::map<JobId, std::size_t>& times,
                                 const std::function<bool(const StorePlace&)>& is_kept) const {
  std::map<std::pair<StorePlace, JobId>, std::size_t> present, removed;
  // Where the enqueued row stays as it is, any other row is one that the consumer has added.
  const auto may_be_enqueued = [&](const RowChange& row) {
    const auto found = homes_.find(row.place);
    if (!row.before.empty() || found == homes_.end() || found->second.enqueued == 0) return false;
    const Home& home = found->second;
    if (home.first.contains(kStreamStateColumn)) return has_fields_of_job(row, home.first);
    return !home.finished.contains({}) || home.finished.size() == 1 || marks_of(row).empty();
  };
  // A stream's jobs come first, so that an event of the consumer is not removed in the place of one.
  std::ranges::stable_partition(rows, [this](const RowChange& row) {
    return homes_.contains(row.place) && is_job_in_stream(row, homes_.at(row.place).first);
  });
  for (const RowChange& row : rows) present[{row.place, row.owner}] += may_be_enqueued(row) ? 1U : 0U;
  std::erase_if(rows, [&](const RowChange& row) {
    if (!may_be_enqueued(row)) return false;
    const Home& home = homes_.at(row.place);
    if (!times.contains(row.owner)) return row.owner == 0 && home.is_emptied && !is_kept(row.place);
    const bool shows_work =
        is_kept(row.place) || (!home.is_emptied && (home.is_touched || !marks_of(row).empty()));
    const std::size_t all = home.enqueued * times.at(row.owner), there = present.at({row.place, row.owner});
    // A unique index may have kept --enqueue from adding a copy.
    const std::size_t most = shows_work ? std::min(all, std::max(there, home.enqueued)) - home.enqueued : all;
    std::size_t& count = removed[{row.place, row.owner}];
    if (count >= most) return false;
    ++count;
    return true;
  });
}

}  // namespace ackboard::trial
