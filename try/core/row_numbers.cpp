#include "try/core/row_numbers.hpp"

#include <algorithm>
#include <cctype>

#include "try/core/known_queues.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

bool can_be_row_key(std::string_view word) {
  constexpr std::string_view kUuid =
      "????????"
      "-????"
      "-????"
      "-????"
      "-????????????";
  return (!word.empty() && word.find_first_not_of("0123456789") == word.npos) ||
         (word.size() == kUuid.size() && has_shape(word, kUuid));
}

// PHP's serialize() puts a length before each text, so only properties such as id and orderId count:
// `s:2:"id";i:5;`. The quotes may be escaped.
void add_serialized_keys(std::set<std::string>& keys, std::string_view text) {
  for (std::size_t end = text.find("\";"); end != text.npos; end = text.find("\";", end + 1)) {
    const std::string_view name = text.substr(0, text.substr(0, end).find_last_not_of('\\') + 1);
    std::string_view value = text.substr(end + 2);
    if (!name.ends_with("id") && !name.ends_with("Id") && !name.ends_with("ID")) continue;
    value.remove_prefix(value.starts_with("s:") ? value.find('"') + 1 : value.find(':') + 1);
    value = value.substr(0, value.find_first_of("\\\";"));
    if (can_be_row_key(value)) keys.emplace(value);
  }
}

void add_row_keys(std::set<std::string>& keys, std::string_view text) {
  if (text.starts_with("O:") || text.starts_with("\"O:")) return add_serialized_keys(keys, text);
  std::size_t start = 0;
  for (std::size_t end = 0; end <= text.size(); ++end) {
    if (end < text.size() && (text[end] == '-' || std::isalnum(static_cast<unsigned char>(text[end])) != 0))
      continue;
    if (can_be_row_key(text.substr(start, end - start))) keys.emplace(text.substr(start, end - start));
    start = end + 1;
  }
}

// The JSON value with which the text starts.
std::string_view leading_json_value(std::string_view text) {
  int depth = 0;
  bool is_quoted = false;
  for (std::size_t at = 0; at < text.size(); at += text[at] == '\\' ? 2U : 1U) {
    const char each = text[at];
    if (each == '"') is_quoted = !is_quoted;
    if (is_quoted) continue;
    if (each == '[' || each == '{') ++depth;
    if (each == ']' || each == '}') --depth;
    if (depth < 0 || (each == ',' && depth == 0)) return text.substr(0, at);
  }
  return text;
}

}  // namespace

// The arguments are a member of a JSON object, or a field of a hash in the protocol of Redis.
RowNumbers::Numbers RowNumbers::numbers_in(std::string_view text) const {
  Numbers numbers;
  for (const std::string& name : names_) {
    const std::string member = '"' + name + "\":", field = '\n' + name + "\r\n$";
    if (const std::size_t at = text.find(member); at != text.npos)
      add_row_keys(numbers, leading_json_value(text.substr(at + member.size())));
    if (const std::size_t at = text.find(field); at != text.npos) {
      const std::string_view value = text.substr(text.find('\n', at + field.size()) + 1);
      add_row_keys(numbers, value.substr(0, value.find('\r')));
    }
  }
  return numbers;
}

// A snapshot splits JSON into columns such as "value.headers.argsrepr", and adds the length of each list.
RowNumbers::Numbers RowNumbers::numbers_in(const RowValues& job) const {
  Numbers numbers;
  for (const auto& [column, value] : job) {
    const std::string path = "." + column + ".";
    const auto is_in_path = [&](const std::string& name) { return path.find("." + name + ".") != path.npos; };
    if (std::ranges::none_of(names_, is_in_path)) {
      numbers.merge(numbers_in(std::string_view(value)));
    } else if (!column.ends_with(".length")) {
      add_row_keys(numbers, value);
    }
  }
  return numbers;
}

bool RowNumbers::is_needed(const History& history) const {
  return !names_.empty() && !has_named_job_ &&
         (history.runs.size() <= history.fault_free_runs || !matches_.empty());
}

// Several tables can have a row with one number. The table that has fitted most jobs wins, and then that
// of the latest payment. A job keeps its payment when a later row gets the same number.
std::optional<JobId> RowNumbers::payment_with(const Numbers& numbers) {
  if (payments_.contains(numbers)) return payments_.at(numbers);
  std::vector<Row> candidates;
  for (const std::string& number : numbers) {
    for (auto [each, end] = rows_.equal_range(number); each != end; ++each) {
      if (is_learning_ || matches_.contains(each->second.place)) candidates.push_back(each->second);
    }
  }
  if (candidates.empty() || awaits_rows) return std::nullopt;
  const StorePlace best = std::ranges::max(candidates, {}, [this](const Row& each) {
                            return std::pair(count_of(matches_, each.place), each.owner);
                          }).place;
  std::set<JobId> owners;
  for (const Row& each : candidates) {
    if (each.place == best) owners.insert(each.owner);
  }
  // If the arguments fit several rows of that table, only a payment without a job can be meant.
  if (owners.size() > 1) {
    for (const auto& known : payments_) owners.erase(known.second);
  }
  if (owners.size() != 1) return std::nullopt;
  const JobId payment = *owners.begin();
  for (const Row& each : candidates) {
    if (each.owner == payment) ++matches_[each.place];
  }
  return payments_[numbers] = payment;
}

void RowNumbers::follow(const History& history, std::vector<RowChange>& rows) {
  const auto is_job = [&](const RowChange& row) {
    const std::optional<LibraryPlace> place = library_of(history.stores, row.place);
    return place && place->has_jobs && !row.after.empty() && place->library->is_job(row.after);
  };
  if (!is_needed(history) || history.runs.empty()) return;
  const Run& run = history.runs.back();
  has_named_job_ = matches_.empty() && std::ranges::any_of(rows, [&](const RowChange& row) {
                     return row.owner != 0 && is_job(row);
                   });
  if (std::exchange(run_, run.index) != run.index) payments_.clear();
  is_learning_ = run.index < history.fault_free_runs;
  rows_.clear();
  if (has_named_job_) return;
  for (const RowChange& row : rows) {
    const auto info = history.stores.places.find(row.place);
    if (std::ranges::count(run.jobs, row.owner, &Job::id) == 0 || info == history.stores.places.end() ||
        info->second.key.size() != 1 || library_of(history.stores, row.place))
      continue;
    if (const auto key = row.after.find(info->second.key.front()); key != row.after.end())
      rows_.emplace(key->second, Row{row.place, row.owner});
  }
  for (RowChange& row : rows) {
    if (row.owner == 0 && is_job(row)) row.owner = payment_with(numbers_in(row.after)).value_or(0);
  }
}

bool RowNumbers::has_numbers(std::string_view text) const { return !numbers_in(text).empty(); }

std::optional<JobId> RowNumbers::payment_in(std::string_view text) {
  return rows_.empty() ? std::nullopt : payment_with(numbers_in(text));
}

}  // namespace ackboard::trial
