#include "try/core/compare/fact.hpp"

#include <boost/algorithm/string/replace.hpp>
#include <cctype>
#include <cmath>

#include "try/core/compare/runs.hpp"
#include "try/core/compare/word_pattern.hpp"
#include "try/core/known_queues.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

// Whether a number or a word starts or ends at this index.
bool is_word_boundary(const std::string& text, std::size_t at) {
  const auto sort = [](unsigned char each) {
    return std::isdigit(each) != 0 ? 1 : std::isalpha(each) != 0 ? 2 : 0;
  };
  return at == 0 || at >= text.size() ||
         sort(static_cast<unsigned char>(text[at - 1])) != sort(static_cast<unsigned char>(text[at]));
}

// The days around a run in these shapes, where N stands for the name of a month, and W for that of a weekday.
// Lower case gives the short form.
std::vector<std::string> date_forms(std::int64_t now_s, std::initializer_list<std::string_view> shapes) {
  using namespace std::chrono;
  constexpr std::array kMonths{"January", "February", "March",     "April",   "May",      "June",
                               "July",    "August",   "September", "October", "November", "December"};
  constexpr std::array kWeekdays{"Sunday",   "Monday", "Tuesday", "Wednesday",
                                 "Thursday", "Friday", "Saturday"};
  std::vector<std::map<char, std::string>> dates;
  for (const int shift : {-1, 0, 1, 2}) {
    const year_month_day date(floor<days>(sys_seconds(seconds(now_s))) + days(shift));
    const auto of_year = static_cast<unsigned>(date.month()), of_month = static_cast<unsigned>(date.day());
    const std::string name = kMonths.at(of_year - 1),
                      of_week = kWeekdays.at(weekday(sys_days(date)).c_encoding());
    dates.push_back({{'Y', std::to_string(static_cast<int>(date.year()))},
                     {'M', std::to_string(100 + of_year).substr(1)},
                     {'m', std::to_string(of_year)},
                     {'D', std::to_string(100 + of_month).substr(1)},
                     {'d', std::to_string(of_month)},
                     {'N', name},
                     {'n', name.substr(0, 3)},
                     {'W', of_week},
                     {'w', of_week.substr(0, 3)}});
  }
  std::vector<std::string> forms;
  for (const std::string_view shape : shapes) {
    for (const auto& parts : dates) {
      std::string& form = forms.emplace_back();
      for (const char each : shape) form += parts.contains(each) ? parts.at(each) : std::string(1, each);
    }
  }
  return forms;
}

// A longer form comes before its parts.
const std::vector<std::string>& dates_near(std::int64_t now_s) {
  thread_local std::map<std::int64_t, std::vector<std::string>> by_day;
  std::vector<std::string>& forms = by_day[now_s / static_cast<std::int64_t>(kDaySeconds)];
  if (forms.empty())
    forms = date_forms(
        now_s, {"Y-M-D", "Y/M/D", "D.M.Y", "D/M/Y", "M/D/Y", "m/d/Y", "YMD", "Y-M", "Y/M", "YM", "Y", "N D",
                "N d",   "n D",   "n d",   "n  d",  "D N",   "d N",   "D n", "d n", "N",   "W",  "w"});
  return forms;
}

// Either of two events for a payment may do the work, so the marks that tell their IDs apart are removed.
void remove_event_marks(std::string& text) {
  for (std::size_t at = text.find("4b0a2d", 2); at != text.npos; at = text.find("4b0a2d", at + 1))
    text.replace(at - 2, 2, "ac");
  boost::replace_all(text, "older-", "");
  for (const char* const mark : {"2_", "0_"}) {
    for (std::size_t at = text.find(mark); at != text.npos; at = text.find(mark, at + 1)) {
      if (at == 0 || std::isalnum(static_cast<unsigned char>(text[at - 1])) == 0) text.erase(at, 2);
    }
  }
}

class FactReader {
 public:
  FactReader(const Run& run, const Owners& owners, const CompareRule& rule)
      : run_(run), owners_(owners), rule_(rule) {}

  void add_row(const RowChange& row, const PlaceInfo& info) {
    Fact* const fact =
        add(row, row.place.name, rule_.says(row.place.name).value_or(!belongs_to_library(row.place)));
    for (const std::string& column : info.unique) {
      if (fact == nullptr || !row.after.contains(column) ||
          (!row.before.empty() && fact->columns.contains(column)))
        continue;
      if (const FactValue value = value_of(row.after.at(column)); !value.days)
        fact->keys[column] = value.text;
    }
  }

  void add_sends(const Job& job) {
    for (const auto& [operation, executions] : job.charges) {
      const auto fields = job.charge_fields.find(operation);
      for (std::size_t index = 0; index < executions.size() && !excludes(operation); ++index) {
        Values all = fields == job.charge_fields.end() || index >= fields->second.size()
                         ? Values()
                         : fields->second[index];
        all.insert(executions[index].begin(), executions[index].end());
        add({{kRequestStore, operation}, {}, all, job.id}, operation, true);
      }
    }
    for (const auto& [destination, messages] : job.message_fields) {
      const StorePlace place{kMessageStore, std::string(kMessagePrefix) + destination};
      for (const Values& fields : messages) add({place, {}, fields, job.id}, "message", true);
    }
    for (const AcceptedMail& mail : job.accepted_mails)
      add({{kMailStore, "mail"}, {}, mail.fields, job.id}, "mail", true);
  }

  Facts facts;

 private:
  // "not *" is about the stores.
  [[nodiscard]] bool excludes(const std::string& operation) const {
    return std::ranges::any_of(rule_.entries(), [&](const CompareRule::Entry& entry) {
      return !entry.is_compared && entry.pattern.find('/') != std::string::npos && entry.matches(operation);
    });
  }

  Fact* add(const RowChange& row, const std::string& name, bool is_compared) {
    Fact fact{row.before.empty()  ? Fact::Action::added
              : row.after.empty() ? Fact::Action::deleted
                                  : Fact::Action::changed,
              row.owner};
    const auto counts = [&](const std::string& column) {
      return column != kExpiryColumn && rule_.says(name, column).value_or(is_compared);
    };
    for (const auto& [column, value] : row.after) {
      const auto old = row.before.find(column);
      if ((old == row.before.end() || old->second != value) && counts(column))
        fact.columns[with_placeholders(column)] = {
            old == row.before.end() ? std::nullopt : std::optional(value_of(old->second)), value_of(value)};
    }
    for (const auto& [column, value] : row.before) {
      if (!row.after.empty() && !row.after.contains(column) && counts(column))
        fact.columns[with_placeholders(column)].before = value_of(value);
    }
    if (fact.columns.empty() && (!is_compared || fact.action == Fact::Action::changed)) return nullptr;
    return &facts[row.place].emplace_back(std::move(fact));
  }

  [[nodiscard]] std::string without_job_ids(std::string text) const {
    const auto is_of_run = [this](JobId id) {
      return id != 0 && std::ranges::any_of(
                            run_.jobs, [id](const Job& job) { return job.id == id || job.account == id; });
    };
    while (const std::optional<JobId> id = find_id(text, is_of_run)) {
      if (owners_.contains(0) || owners_.contains(*id)) text = with_ids_named(std::move(text), *id);
      boost::replace_all(text, std::to_string(*id), "{other}");
    }
    if (text.find("{id}") != text.npos || text.find("{number}") != text.npos) remove_event_marks(text);
    return text;
  }

  [[nodiscard]] std::string with_placeholders(const std::string& given) const {
    std::string text = without_job_ids(given);
    for (std::size_t at = 0; at < text.size(); ++at) {
      if (text[at] < '0' || text[at] > 'Z' || !is_word_boundary(text, at)) continue;
      const std::string_view rest = std::string_view(text).substr(at);
      const auto date = std::ranges::find_if(dates_, [&](const std::string& each) {
        return rest.starts_with(each) && is_word_boundary(text, at + each.size());
      });
      if (date != dates_.end()) {
        text.replace(at, date->size(), kAnyDate);
      } else if (has_shape(rest, "00:00")) {
        text.replace(at, rest.find_first_not_of("0123456789:."), kAnyClock);
      }
    }
    return text;
  }

  [[nodiscard]] FactValue value_of(const std::string& stored) const {
    constexpr std::size_t kDigitsOfMonth = 6;
    const bool is_timestamp =
        has_shape(stored, kDateShape) && stored.find_first_not_of("0123456789+-:. TZUC") == stored.npos;
    FactValue value{is_timestamp ? stored : with_placeholders(stored)};
    if (!is_timestamp &&
        (value.text == stored || stored.size() < kDigitsOfMonth || stored.find('.') != stored.npos))
      value.number = amount_in(stored);
    if (value.number) value.text = stored.find('.') == stored.npos ? stored : number_text(*value.number);
    const std::int64_t now_s = run_.stores.unix_time_s;
    const std::optional<double> time = is_timestamp || value.number ? time_in(stored, now_s) : std::nullopt;
    if (!time) return value;
    const double days = (*time - static_cast<double>(now_s)) / kDaySeconds;
    const double zones =
        (is_timestamp && stored.size() == kDateShape.size() ? 27 : 15) / 24.0;  // a date stands for its noon
    value.days = days;
    value.is_present = days > -zones && days < zones + (run_.is_next_day ? 1 : 0);
    return value;
  }

  const Run& run_;
  const Owners& owners_;
  const CompareRule& rule_;
  const std::vector<std::string>& dates_ = dates_near(run_.stores.unix_time_s);
};

}  // namespace

bool belongs_to_library(const StorePlace& place) { return is_default_queue_name(place.name); }

Facts facts_of(const History& history, const Run& run, const Owners& owners, const CompareRule& rule) {
  FactReader reader(run, owners, rule);
  for (const RowChange& row : run.stores.rows) {
    if (owners.contains(row.owner)) reader.add_row(row, info_at(history, row.place));
  }
  for (const Job& job : run.jobs) {
    if (owners.contains(job.id)) reader.add_sends(job);
  }
  return std::move(reader.facts);
}

const std::vector<Fact>& facts_at(const Facts& facts, const StorePlace& place) {
  static const std::vector<Fact> none;
  return facts.contains(place) ? facts.at(place) : none;
}

}  // namespace ackboard::trial
