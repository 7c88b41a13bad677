#include "try/core/guess/queue_rows.hpp"

#include <algorithm>
#include <boost/algorithm/string/predicate.hpp>

#include "try/core/contract.hpp"
#include "try/core/guess/names.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

bool is_json_member(const std::string& column) { return column.find('.') != column.npos; }

bool cell_names_owner(const RowChange& row, const std::string& value) {
  return row.owner != 0 && value.find(std::to_string(row.owner)) != value.npos;
}

bool has_column_with_word(const RowChange& row, std::string_view words) {
  return std::ranges::any_of(row.after, [&](const auto& cell) {
    return has_word(cell.first.substr(0, cell.first.find('.')), words);
  });
}

bool has_state_column(const RowChange& row) {
  return std::ranges::any_of(row.after, [](const auto& cell) { return names_state(cell.first); });
}

// "job_id" refers to "app_jobs".
bool refers_to_table(const std::string& column, const StorePlace& place) {
  const std::vector<std::string> words = words_in(column);
  return words.size() > 1 && words.back() == "id" &&
         has_word(place.name, " " + words[words.size() - 2] + " ");
}

// Many small numbers are equal by chance, so their columns' names must agree too. Returns 0 for no link.
int strength_of_link(const RowLink& link, const RowChange& row, const StoreCatalog& stores) {
  constexpr std::size_t kShortestRandomId = 16;
  const bool from_job = link.job_column == single_key_of(link.job_place, stores);
  // A job may also refer to a row that many jobs share, such as that of its queue.
  const bool from_row = link.column == single_key_of(link.place, stores) &&
                        (has_state_column(row) || has_word(link.place.name, " job task "));
  if (!from_job && !from_row) return 0;
  if (row.after.at(link.column).size() >= kShortestRandomId) return 4;
  const bool is_beside = name_space_of(link.place.name) == name_space_of(link.job_place.name);
  const bool names_job =
      is_beside && has_state_column(row) && refers_to_table(link.column, {link.job_place.store, "job_task"});
  if (from_job && (names_job || refers_to_table(link.column, link.job_place))) return 3;
  if (from_row && refers_to_table(link.job_column, link.place)) return 2;
  const bool is_same_id = link.column == link.job_column && has_word(link.column, " id uuid ") &&
                          (link.column != "id" || from_row) && from_job;
  return is_same_id && is_beside ? 1 : 0;
}

std::string schema_of_place(const StorePlace& place) {
  return place.name.substr(0, place.name.find('.') + 1);
}

bool is_in_schema_of(const StorePlace& place, const StorePlace& other) {
  return place.store == other.store && schema_of_place(place) == schema_of_place(other);
}

bool is_finished_job_record(const RowChange& row) {
  const std::string table = row.place.name.substr(schema_of_place(row.place).size());
  return has_word(table, " job task workflow ") && has_state_column(row) && !has_unfinished_state(row) &&
         has_column_with_word(row, " attempt retry queue ");
}

}  // namespace

std::string cell_or_empty(const RowValues& row, const std::string& column) {
  return row.contains(column) ? row.at(column) : "";
}

std::string single_key_of(const StorePlace& place, const StoreCatalog& stores) {
  const auto info = stores.places.find(place);
  return info != stores.places.end() && info->second.key.size() == 1 ? info->second.key.front() : "";
}

bool is_new_row_of(const RowChange& row, JobId job) { return row.owner == job && !row.after.empty(); }

bool lists_job(const RowChange& row, const KnownQueue::Names& sets, const RowChange& job) {
  return row.place.store == job.place.store && row.after.contains("member") &&
         cell_or_empty(job.after, "key").ends_with(":" + row.after.at("member")) &&
         std::ranges::any_of(sets,
                             [&](const std::string& each) { return matches_pattern(each, row.place.name); });
}

bool has_payment_in_key(const RowChange& row) {
  return boost::contains(cell_or_empty(row.after, "key"), std::to_string(row.owner));
}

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

bool can_be_state(const std::string& value) {
  constexpr std::size_t kLongestWord = 32;
  return value.size() <= 2 ||
         (value.size() <= kLongestWord && value.find_first_of("0123456789") == value.npos);
}

bool names_state(const std::string& column) {
  return !is_json_member(column) && has_word(column, " status state ");
}

bool has_unfinished_state(const RowChange& row) {
  return std::ranges::any_of(row.after, [](const auto& cell) {
    return names_state(cell.first) &&
           (means_pending(cell.second) ||
            has_word(cell.second,
                     " running doing active executing working progress claimed locked ready available "
                     "scheduled todo enqueued "));
  });
}

std::string name_space_of(const std::string& name) {
  const std::string word = name.substr(0, name.find_first_of(":._"));
  return word.ends_with('s') ? word.substr(0, word.size() - 1) : word;
}

bool may_be_business_row(const RowChange& row) {
  return role_of_place(row.place, {}, {}) == PlaceRole::business ||
         std::ranges::any_of(row.after, [&](const auto& cell) {
           return !is_json_member(cell.first) && role_of_column(row.place, cell.first) == ColumnRole::amount;
         });
}

bool has_only_encoded_payment(const RowChange& row) {
  return row.owner != 0 && std::ranges::none_of(row.after, [&](const auto& cell) {
           return cell_names_owner(row, cell.second);
         });
}

// An application gives the payment a column of its own.
bool is_task_result(const RowChange& row) {
  const auto is_payment_column = [&](const auto& cell) {
    return cell_names_owner(row, cell.second) && !is_json_member(cell.first) &&
           cell.second.find_first_of("[{(\"") == std::string::npos;
  };
  const std::string& name = row.place.name;
  const bool has_outcome =
      has_word(name, " result archive ") ||
      (has_word(name, " job task workflow execution output ") &&
       has_column_with_word(row, " result output outcome success error exception stopped finished failed "));
  return row.owner != 0 && has_outcome && !may_be_business_row(row) &&
         std::ranges::none_of(row.after, is_payment_column);
}

bool RowLink::joins(const RowChange& job, const RowChange& row) const {
  return job.place == job_place && row.place == place && row.after.contains(column) &&
         row.after.at(column) == cell_or_empty(job.after, job_column);
}

std::optional<RowLink> link_between(const RowChange& job, const RowChange& row, const StoreCatalog& stores) {
  if (row.place == job.place || row.place.store != job.place.store) return std::nullopt;
  std::optional<RowLink> best;
  int strongest = 0;
  for (const auto& [job_column, id] : job.after) {
    for (const auto& [column, value] : row.after) {
      if (value != id || value.empty()) continue;
      const RowLink link{row.place, job.place, column, job_column};
      if (const int strength = strength_of_link(link, row, stores); strength > strongest) {
        strongest = strength;
        best = link;
      }
    }
  }
  return best;
}

// The schema must migrate itself and hold no business data, and the consumer itself must finish its jobs.
void QueueSchemas::learn(const std::vector<RowChange>& rows, const StoreCatalog& stores) {
  for (const RowChange& job : rows) {
    const std::string key = single_key_of(job.place, stores);
    if (schema_of_place(job.place).empty() || key.empty() || !is_finished_job_record(job) ||
        library_of(stores, job.place) || is_default_queue_name(job.place.name))
      continue;
    const auto lists_migrations = [&](const auto& each) {
      return is_in_schema_of(each.first, job.place) && has_word(each.first.name, " migration ");
    };
    const auto is_business = [&](const RowChange& row) {
      return is_in_schema_of(row.place, job.place) && may_be_business_row(row);
    };
    if (std::ranges::none_of(stores.places, lists_migrations) || std::ranges::any_of(rows, is_business))
      continue;
    job_keys_[job.place] = key;
    for (const RowChange& row : rows) {
      if (is_in_schema_of(row.place, job.place) && link_between(job, row, stores)) others_.insert(row.place);
    }
  }
}

void QueueSchemas::reduce(RowChange& row) const {
  const auto key = job_keys_.find(row.place);
  // A service can have its own schema too, so a row that may be an effect stays as it is.
  const RowChange last{row.place, {}, row.after.empty() ? row.before : row.after, row.owner};
  const bool names_payment = row.owner != 0 && !has_only_encoded_payment(last);
  if (may_be_business_row(last) || (key == job_keys_.end() && names_payment)) return;
  for (RowValues* const version : {&row.before, &row.after}) {
    Values kept = version->copy();
    std::erase_if(kept, [&](const auto& cell) {
      return key == job_keys_.end() ||
             (cell.first != key->second && !names_state(cell.first) && !cell_names_owner(row, cell.second));
    });
    *version = std::move(kept);
  }
}

}  // namespace ackboard::trial
