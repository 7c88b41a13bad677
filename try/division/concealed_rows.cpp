#include "try/division/concealed_rows.hpp"

#include <algorithm>
#include <ctime>

#include "try/core/compare/effects.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/compare/standard.hpp"
#include "try/core/guess/names.hpp"

namespace ackboard::trial {
namespace {

using PlaceColumn = std::pair<StorePlace, std::string>;

bool has_any_digit(const std::string& text) { return text.find_first_of("0123456789") != std::string::npos; }

bool is_only_time(const std::string& value) {
  return value.find_first_not_of("0123456789+-:. TZUC") == std::string::npos &&
         time_in(value, std::time(nullptr));
}

class RowConcealer {
 public:
  explicit RowConcealer(History& history) : history_(history) {
    for (const Run& run : history.runs) {
      for (const Job& job : run.jobs) ids_.insert({job.id, job.account});
      for (const RowChange& row : run.stores.rows) note_shown_values(row);
    }
    ids_.erase(0);
  }

  void conceal() {
    for (const Habits* const habits :
         {&history_.baseline.standard->own, &history_.baseline.standard->shared}) {
      for (const auto& [place, habit] : *habits) {
        for (const auto& [name, how] : habit.measures.of_changed)
          column_at(place, pattern_of(name).name).is_counter = how.measure == Measure::change;
      }
    }
    const auto cells = std::make_shared<RowValues::Pool>();
    for (Run& run : history_.runs) {
      for (RowChange& row : run.stores.rows) {
        for (RowValues* const side : {&row.after, &row.before}) {
          Values values = side->copy();
          for (auto& [name, value] : values) value = concealed(column_at(row.place, name), value);
          *side = std::move(values);
          side->share(cells);
        }
      }
    }
  }

 private:
  struct Column {
    bool is_secret = false, is_status = false;
    bool is_counter = false;  // the judge adds up its changes
    std::set<std::string> shown{};
    std::map<std::string, std::string> labels{};
  };

  Column& column_at(const StorePlace& place, const std::string& name) {
    const auto [known, is_new] = columns_.try_emplace({place, name});
    if (is_new)
      known->second = {may_be_secret(place, name), role_of_column(place, name) == ColumnRole::status};
    return known->second;
  }

  // A report shows a row's keys and what has changed.
  void note_shown_values(const RowChange& row) {
    for (const auto& [one, other] :
         {std::pair(&row.before, &row.after), std::pair(&row.after, &row.before)}) {
      for (const auto& [name, value] : *one) {
        Column& column = column_at(row.place, name);
        const bool is_changed = !other->contains(name) || other->at(name) != value;
        if (!column.is_secret && (is_changed || info_at(history_, row.place).unique.contains(name)))
          column.shown.insert(value);
      }
    }
  }

  // Whether the judge reads the value, and does not only compare it.
  static bool has_meaning(const Column& column, const std::string& value) {
    constexpr std::size_t kLongestFlag = 2, kLongestStatus = 30;
    if (value.size() <= kLongestFlag || value == "true" || value == "false" || value == "null") return true;
    if (has_any_digit(value)) return is_only_time(value) || (column.is_counter && number_in(value));
    if (value.size() > kLongestStatus) return false;
    if (column.is_secret && !column.is_status && words_in(value).size() > 1) return false;
    return column.is_status || means_pending(value) || means_paid(value) || means_done(value);
  }

  // Payment IDs stay, in rows and as the placeholders of expected values. So does the time in "owner:time".
  std::string concealed(Column& column, const std::string& value) const {
    if (column.shown.contains(value) || has_meaning(column, value)) return value;
    std::vector<std::string> kept{"{id}", "{number}"};
    if (const auto id = find_id(value, [this](JobId each) { return ids_.contains(each); }))
      kept = {id_text(*id), std::to_string(*id)};
    if (const std::size_t colon = value.rfind(':');
        colon != std::string::npos && is_only_time(value.substr(colon + 1)))
      kept.push_back(value.substr(colon));
    for (const std::string& part : kept) {
      const std::size_t at = value.find(part);
      if (at == std::string::npos) continue;
      const std::string start = concealed(column, value.substr(0, at));
      return start + part + concealed(column, value.substr(at + part.size()));
    }
    return column.labels.try_emplace(value, "***" + std::to_string(column.labels.size()) + "*").first->second;
  }

  History& history_;
  std::set<JobId> ids_;
  std::map<PlaceColumn, Column> columns_;
};

// A word, number, time, path or payment ID could also be a name or a value that the judge reads.
bool looks_like_token(const std::string& value, const History& history) {
  constexpr std::size_t kShortestToken = 8;
  const auto is_of_trial = [&](JobId id) {
    return std::ranges::any_of(
        history.runs, [id](const Run& run) { return std::ranges::count(run.jobs, id, &Job::id) > 0; });
  };
  return value.size() >= kShortestToken && has_any_digit(value) && !words_in(value).empty() &&
         !value.starts_with('/') && !is_only_time(value) && !means_paid(value) &&
         !find_id(value, is_of_trial);
}

// How often the fault-free runs show each value of each secret column. An unchanged value counts twice.
std::map<PlaceColumn, std::map<std::string, int>> secret_values_of(const History& history) {
  std::map<PlaceColumn, std::map<std::string, int>> columns;
  for (const Run& run : history.runs) {
    if (run.index >= history.fault_free_runs) break;
    for (const RowChange& row : run.stores.rows) {
      for (const auto& [name, value] : row.before) ++columns[{row.place, name}][value];
      for (const auto& [name, value] : row.after) ++columns[{row.place, name}][value];
    }
  }
  std::erase_if(columns,
                [](const auto& each) { return !may_be_secret(each.first.first, each.first.second); });
  return columns;
}

}  // namespace

void conceal_rows(History& history) {
  if (history.baseline.standard) RowConcealer(history).conceal();
}

std::vector<std::pair<std::string, std::string>> stored_tokens(const History& history) {
  std::vector<std::pair<std::string, std::string>> tokens;
  // Each column has its own numbers, so that the labels agree between shards with other numbers of rows.
  for (std::size_t columns = 0; const auto& [column, counts] : secret_values_of(history)) {
    const std::string start = "***" + std::to_string(columns++) + ".";
    for (std::size_t number = 0; const auto& [value, count] : counts) {
      if (count > 1 && looks_like_token(value, history))
        tokens.emplace_back(value, start + std::to_string(number++) + "*");
    }
  }
  std::ranges::stable_sort(tokens, std::greater(), [](const auto& each) { return each.first.size(); });
  return tokens;
}

}  // namespace ackboard::trial
