#include "try/live/snapshot.hpp"

#include <algorithm>
#include <boost/crc.hpp>
#include <nlohmann/json.hpp>

#include "try/core/elements.hpp"
#include "try/live/encoded_text.hpp"

namespace ackboard::trial {
namespace {

constexpr int kDeepestMember = 4;
// The list of one payment, and a list that all payments of a burst extend.
constexpr std::size_t kLargeValue = 65'536, kLargestList = 16 * kLargeValue;

// An array counts as its length and its text, so that an element that is appended twice shows.
void add_members(Values& row, const std::string& name, const nlohmann::json& value, int depth) {
  if (value.is_null()) return;
  if (value.is_object() && depth < kDeepestMember) {
    for (const auto& member : value.items())
      add_members(row, name + "." + member.key(), member.value(), depth + 1);
    return;
  }
  if (value.is_array()) row[name + ".length"] = std::to_string(value.size());
  row[name] = value.is_string() ? value.get<std::string>() : value.dump();
}

// Returns nothing for a value that stays one text. A list must keep its form while it grows, so only the
// depth and the members of a large value are limited.
std::optional<Values> members_of_json(const std::string& name, std::string_view text) {
  constexpr int kDeepestJson = 500;
  constexpr std::size_t kMostMembersIfLarge = 100;
  if ((!text.starts_with('{') && !text.starts_with('[')) || text.size() > kLargestList) return std::nullopt;
  int depth = 0;
  bool is_quoted = false;
  for (std::size_t at = 0; at < text.size(); at += text[at] == '\\' ? 2U : 1U) {
    const char each = text[at];
    if (each == '"') is_quoted = !is_quoted;
    if (!is_quoted && (each == '}' || each == ']')) --depth;
    if (!is_quoted && (each == '{' || each == '[') && ++depth > kDeepestJson) return std::nullopt;
  }
  const auto json = nlohmann::json::parse(text, nullptr, false);
  if (!json.is_structured()) return std::nullopt;
  Values members;
  add_members(members, name, json, 0);
  if (text.size() > kLargeValue && members.size() > kMostMembersIfLarge) return std::nullopt;
  return members;
}

Values unpacked(std::string_view packed) {
  Values row;
  for (const auto& [column, value] : packed_cells(packed)) {
    const std::string name(column);
    if (std::optional<Values> members = members_of_json(name, value)) {
      row.merge(*members);
    } else {
      row[name] = value;
    }
  }
  return row;
}

std::vector<Values> all_unpacked(const std::vector<std::string>& packed) {
  std::vector<Values> rows(packed.size());
  std::ranges::transform(packed, rows.begin(), unpacked);
  return rows;
}

Values common_values(const Values& one, const Values& other) {
  Values common;
  std::ranges::set_intersection(one, other, std::inserter(common, common.end()));
  return common;
}

// A list grows with each payment of a trial, so a long one keeps only the elements that were added. Returns
// false for any other change.
bool keep_added_elements(std::string& before, std::string& after) {
  const auto added = added_elements(before, after);
  if (before.empty() || !added || added->empty()) return false;
  std::string rest = "...";
  for (const std::string_view element : *added) rest.append(" ").append(element);
  before = "...";
  after = std::move(rest);
  return true;
}

// Keeps the part where a long value begins to differ. Returns false if that cannot show the whole change.
bool keep_changed_part(std::string& before, std::string& after) {
  const bool was_long = before.size() > kLongestStoredValue / 2;
  const auto common = static_cast<std::size_t>(std::ranges::mismatch(before, after).in1 - before.begin());
  if (common >= kLongestStoredValue) {
    before.replace(0, common, "...");
    after.replace(0, common, "...");
  }
  const auto tail = [](const std::string& text) {
    return text.substr(std::min(text.size(), kLongestStoredValue));
  };
  return was_long && tail(before) == tail(after);
}

std::string summary_of_rest(const std::string& value, JobId owner) {
  // An ID can lie across the cut, so the sum covers the whole value.
  const std::string text = owner == 0 ? value : with_ids_named(value, owner);
  boost::crc_32_type sum;
  sum.process_bytes(text.data(), text.size());
  return std::to_string(value.size() - kLongestStoredValue) + " bytes, sum x" +
         std::to_string(sum.checksum());
}

RowChange shortened_change(const StorePlace& place, Values old_row, Values new_row, JobId owner) {
  std::set<std::string> changed, whole_lists;
  for (auto& [column, after] : new_row) {
    const auto before = old_row.find(column);
    if (before == old_row.end() || before->second == after) continue;
    const bool is_long = after.size() >= kLongestStoredValue;
    if (is_long && keep_added_elements(before->second, after)) {
      if (after.size() <= (owner == 0 ? kLargestList : kLargeValue)) whole_lists.insert(column);
    } else if (!is_long || keep_changed_part(before->second, after)) {
      changed.insert(column);
    }
  }
  for (Values* const row : {&old_row, &new_row}) {
    Values rests;
    for (auto& [column, value] : *row) {
      if (value.size() <= kLongestStoredValue || whole_lists.contains(column)) continue;
      if (!changed.contains(column)) rests[column + kRestOfValue] = summary_of_rest(value, owner);
      value = value.substr(0, kLongestStoredValue);
    }
    row->merge(rests);
  }
  return {place, std::move(old_row), std::move(new_row), owner};
}

class TableDifference {
 public:
  TableDifference(const StorePlace& place, const Table& before, const Table& after,
                  const std::set<JobId>& known, IdSearch search)
      : place_(place),
        info_(after.rows == 0 ? before.info : after.info),
        known_(known),
        search_(search),
        is_one_row_(before.rows == 1 && after.rows == 1),
        before_(before),
        after_(after) {}

  // Returns false if too many rows differ.
  bool append_to(std::vector<RowChange>& changes) {
    const auto removed = rows_only_in(before_, after_), added = rows_only_in(after_, before_);
    if (!removed || !added) return false;
    removed_ = all_unpacked(*removed);
    added_ = all_unpacked(*added);
    if (!(info_.key.empty() && info_.unique.empty()) && !removed_.empty()) pair_by_key(changes);
    if (!info_.is_key_value && !removed_.empty()) pair_by_likeness(changes);
    for (Values& row : removed_) {
      const JobId owner = owner_of(row);
      changes.push_back(shortened_change(place_, std::move(row), {}, owner));
    }
    for (Values& row : added_) {
      const JobId owner = owner_of(row);
      changes.push_back(shortened_change(place_, {}, std::move(row), owner));
    }
    return true;
  }

 private:
  // A unique column decides, because a customer's row can also name the latest payment.
  [[nodiscard]] JobId owner_of(const Values& row) const {
    std::set<JobId> in_unique, in_any;
    for (const auto& [column, value] : row) {
      const bool is_unique = info_.unique.contains(column);
      find_id(search_ == IdSearch::in_text ? value : with_decoded_words(value), [&](JobId id) {
        if (known_.contains(id)) (is_unique ? in_unique : in_any).insert(id);
        return false;
      });
    }
    // An account gets its ID after those of its payments.
    return !in_unique.empty() ? *in_unique.begin() : !in_any.empty() ? *in_any.begin() : 0;
  }

  [[nodiscard]] RowChange update(const Values& before, const Values& after) const {
    return shortened_change(place_, before, after, owner_of(common_values(before, after)));
  }

  // In a table without a primary key, the unique columns identify a row.
  [[nodiscard]] Values key_of(const Values& row) const {
    Values key = row;
    std::erase_if(key, [this](const auto& each) {
      const std::string column = each.first.substr(0, each.first.find('.'));
      return info_.key.empty() ? !info_.unique.contains(column) : std::ranges::count(info_.key, column) == 0;
    });
    return key;
  }

  void pair_by_key(std::vector<RowChange>& changes) {
    std::multimap<Values, Values> old;
    for (const Values& row : std::exchange(removed_, {})) old.emplace(key_of(row), row);
    std::erase_if(added_, [&](const Values& row) {
      const Values key = key_of(row);
      if (key.empty() && info_.key.empty()) return false;
      const auto same = old.extract(key);
      if (same) changes.push_back(update(same.mapped(), row));
      return !same.empty();
    });
    for (auto& each : old) removed_.push_back(std::move(each.second));
  }

  // Finds the updates in a table without a key, and the rows that were replaced under a new serial ID.
  void pair_by_likeness(std::vector<RowChange>& changes) {
    constexpr std::size_t kMostCandidates = 200;
    std::map<JobId, std::vector<Values>> old;
    const auto group_of = [this](const Values& row) {
      return is_one_row_ && info_.key.empty() ? 0 : owner_of(row);
    };
    for (const Values& row : std::exchange(removed_, {})) old[group_of(row)].push_back(row);
    std::erase_if(added_, [&](const Values& row) {
      std::vector<Values>& candidates = old[group_of(row)];
      if (candidates.empty() || candidates.size() > kMostCandidates) return false;
      const auto best = std::ranges::max_element(
          candidates, {}, [&](const Values& each) { return common_values(each, row).size(); });
      changes.push_back(update(*best, row));
      candidates.erase(best);
      return true;
    });
    for (auto& each : old) std::ranges::move(each.second, std::back_inserter(removed_));
  }

  const StorePlace& place_;
  const PlaceInfo& info_;
  const std::set<JobId>& known_;
  IdSearch search_;
  bool is_one_row_;
  const Table &before_, &after_;
  std::vector<Values> removed_, added_;
};

}  // namespace

void Snapshot::add(const StorePlace& place, TableWriter& writer) {
  if (const std::shared_ptr<const Table> table = writer.finish()) {
    tables[place] = table;
  } else {
    unread[place] = kUnwritable;
  }
}

std::vector<RowChange> changes_between(const Snapshot& before, const Snapshot& after,
                                       const std::set<JobId>& known, std::set<StorePlace>* skipped,
                                       IdSearch search) {
  Tables old = before.tables, now = after.tables;
  for (const auto& each : after.initial) {
    if (!before.initial.contains(each.first)) old.insert(each);
  }
  const auto empty = std::make_shared<const Table>();
  for (const auto& each : old) now.emplace(each.first, empty);
  std::vector<RowChange> changes;
  for (const auto& [place, table] : now) {
    const auto& earlier = old.emplace(place, empty).first->second;
    if (earlier == table || before.lacks(place) || after.lacks(place)) continue;
    const bool is_complete = TableDifference(place, *earlier, *table, known, search).append_to(changes);
    if (!is_complete && skipped != nullptr) skipped->insert(place);
  }
  return changes;
}

}  // namespace ackboard::trial
