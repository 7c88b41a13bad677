// How QueueState tells a queue's own rows from the effects of the consumer.
#include <algorithm>
#include <boost/algorithm/string/predicate.hpp>

#include "try/core/guess/names.hpp"
#include "try/core/guess/queue_state.hpp"

namespace ackboard::trial {
namespace {

bool has_amount(const RowChange& row) {
  return std::ranges::any_of(row.after, [&](const auto& cell) {
    return role_of_column(row.place, cell.first) == ColumnRole::amount;
  });
}

// Whether a key beside that of a job lists the job's ID, or is the counter that gave it out.
bool is_index_of_jobs(const RowChange& row, const StorePlace& queue, const std::string& id) {
  const std::string prefix = queue.name.substr(0, queue.name.rfind(':') + 1);
  if (prefix.empty() || !row.place.name.starts_with(prefix)) return false;
  if (!row.after.contains("value")) return cell_or_empty(row.after, "member") == id;
  return row.after.at("value") == id && has_word(row.place.name.substr(prefix.size()), " id ");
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
