// How QueueState tells the jobs of --enqueue from those that the consumer adds, where payloads are encoded.
#include <algorithm>
#include <array>

#include "try/core/guess/queue_state.hpp"

namespace ackboard::trial {
namespace {

std::string payload_column_of(const Values& row) {
  return std::ranges::max_element(row, {}, [](const auto& cell) { return cell.second.size(); })->first;
}

// By importance: the words that differ, the difference in the payload's length, and the small numbers that
// differ. IDs and times differ between all rows.
using RowDistance = std::array<std::size_t, 3>;

RowDistance distance_between_rows(const RowValues& row, const Values& model) {
  const std::string payload = payload_column_of(model);
  const std::size_t size = cell_or_empty(row, payload).size(), usual_size = model.at(payload).size();
  RowDistance distance{0, std::max(size, usual_size) - std::min(size, usual_size), 0};
  for (const auto& [column, value] : model) {
    if (column == payload || !can_be_state(value) || cell_or_empty(row, column) == value) continue;
    ++(value.find_first_of("0123456789") == value.npos ? distance.front() : distance.back());
  }
  return distance;
}

RowDistance distance_to_nearest_row(const RowValues& row, const std::vector<Values>& models) {
  RowDistance nearest = distance_between_rows(row, models.front());
  for (const Values& model : models) nearest = std::min(nearest, distance_between_rows(row, model));
  return nearest;
}

}  // namespace

void QueueState::learn_follow_ups(const RowChanges& rows) {
  follow_ups_.clear();
  for (const auto& each : homes_) {
    const StorePlace& place = each.first;
    const Home& home = each.second;
    const auto info = stores_.places.find(place);
    if (!home.is_encoded || home.enqueued != 1 || info == stores_.places.end() || info->second.is_key_value)
      continue;
    // The further rows in a log of states are no new jobs.
    if (std::ranges::any_of(
            rows, [&](const RowChange& row) { return row.place == place && is_earlier_state(row, rows); }))
      continue;
    FollowUps found;
    for (const RowChange& row : rows) {
      if (is_new_row_of(row, first_job_) && row.before.empty() && row.place == place)
        found.rows.push_back(row.after.copy());
    }
    const auto row_with_same = [&](const std::vector<std::string>& columns) {
      return std::ranges::find_if(found.rows, [&](const Values& row) {
        return !columns.empty() && std::ranges::all_of(columns, [&](const std::string& column) {
          return row.contains(column) && home.first.contains(column) &&
                 row.at(column) == home.first.at(column);
        });
      });
    };
    // A queue may move a job to a new row.
    auto job = row_with_same(info->second.key);
    if (job == found.rows.end()) job = row_with_same({payload_column_of(home.first)});
    if (job != found.rows.end()) {
      found.job = *job;
      found.rows.erase(job);
    }
    if (!found.rows.empty()) follow_ups_[place] = std::move(found);
  }
}

std::map<StorePlace, QueueState::EncodedRows> QueueState::encoded_rows_of(JobId job, const RowChanges& rows,
                                                                          std::size_t times) const {
  std::map<StorePlace, EncodedRows> places;
  for (const auto& [place, usual] : follow_ups_) {
    std::vector<Values> jobs{homes_.at(place).first};
    if (usual.job) jobs.push_back(*usual.job);
    EncodedRows& found = places[place];
    RowChanges doubtful;
    for (const RowChange& row : rows) {
      if (!is_new_row_of(row, job) || !row.before.empty() || row.place != place) continue;
      const RowDistance to_job = distance_to_nearest_row(row.after, jobs),
                        to_follow_up = distance_to_nearest_row(row.after, usual.rows);
      (to_job < to_follow_up    ? found.jobs
       : to_job == to_follow_up ? doubtful
                                : found.follow_ups)
          .push_back(row);
    }
    // Where both kinds look alike, only their numbers count. A unique index may have rejected a second job.
    for (std::size_t index = 0; index < doubtful.size(); ++index) {
      const bool can_spare = found.follow_ups.size() + doubtful.size() - index > usual.rows.size();
      const bool is_job = usual.job && (found.jobs.empty() || (found.jobs.size() < times && can_spare));
      (is_job ? found.jobs : found.follow_ups).push_back(doubtful[index]);
    }
  }
  return places;
}

}  // namespace ackboard::trial
