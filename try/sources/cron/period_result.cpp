#include "try/sources/cron/period_result.hpp"

#include <algorithm>
#include <chrono>
#include <cmath>

#include "try/core/compare/run_comparison.hpp"
#include "try/core/compare/standard.hpp"
#include "try/core/net/trial_time.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

std::chrono::day day_of_month(double unix_time_s) {
  const std::chrono::sys_days day(std::chrono::days(std::llround(std::floor(unix_time_s / kDaySeconds))));
  return std::chrono::year_month_day(day).day();
}

// A serial number or a duration differs between any two payments.
bool is_same_for_each_payment(const History& history, const StorePlace& place, const Fact& fact,
                              const std::string& column) {
  const Habits& habits = history.baseline.standard->own;
  if (!habits.contains(place)) return false;
  const PlaceMeasures& all = habits.at(place).measures;
  const auto& measures = fact.action == Fact::Action::added ? all.of_added : all.of_changed;
  return measures.contains(column) && measures.at(column).measure <= Measure::exact;
}

}  // namespace

PeriodResult::PeriodResult(const History& history, const Run& run, std::time_t due) {
  const auto due_s = static_cast<double>(due);
  for (const auto& [place, facts] :
       facts_of(history, run, {run.jobs.front().id}, history.baseline.standard->rule)) {
    if (place.store == kMailStore) continue;
    const std::size_t sums = sums_.size();
    for (const Fact& fact : facts) {
      for (const auto& [column, cell] : fact.columns) {
        if (!cell.after) continue;
        const FactValue& value = *cell.after;
        const std::string name = place.name + "." + column;
        if (value.unix_time_s && *value.unix_time_s > static_cast<double>(run.stores.unix_time_s) &&
            !value.is_present) {
          // A date alone counts from the start of the day.
          const double days = (*value.unix_time_s - due_s) / kDaySeconds;
          const Date date{value.written, value.written.size() == kDateShape.size() ? std::ceil(days) : days,
                          day_of_month(*value.unix_time_s) == day_of_month(due_s)};
          if (date.days > dates_[name].days) dates_[name] = date;
        } else if (!value.days && amount_in(value.written) &&
                   is_same_for_each_payment(history, place, fact, column)) {
          sums_[name] = net_change(facts, column);
        }
      }
    }
    if (sums_.size() == sums)
      sums_[place.name] = static_cast<double>(std::ranges::count(facts, Fact::Action::added, &Fact::action));
  }
}

void PeriodResult::ask_about(const PeriodResult& on_time, Millis period, bool has_recurred,
                             TrialAssumptions& questions) const {
  // With a period below a day, midnight can fall anywhere in either run.
  const double period_days = std::chrono::duration<double>(period).count() / kDaySeconds;
  for (const auto& [name, date] : dates_) {
    const auto usual = on_time.dates_.find(name);
    const double slack = period_days < 1 && date.written.size() == kDateShape.size() ? 1.5 : period_days / 2;
    if (usual == on_time.dates_.end() || date.written == usual->second.written ||
        std::abs(date.days - usual->second.days) < slack ||
        (date.keeps_day_of_month && usual->second.keeps_day_of_month))
      continue;
    questions["late run:" + name] = {"a missed run rightly moves " + name,
                                     "Count each date from the due date, and not from today."};
  }
  if (!has_recurred) return;
  std::map<std::string, double> all = on_time.sums_;
  for (const auto& sum : sums_) all.try_emplace(sum.first, 0);
  for (const auto& [name, usual] : all) {
    const double actual = sums_.contains(name) ? sums_.at(name) : 0;
    if (!is_same_number(actual, usual))
      questions["late run:" + name] = {
          name + " rightly adds up to " + number_text(actual) + " instead of " + number_text(usual) +
              " after a missed run",
          "Let a late run do the work of each period since the last one, exactly once."};
  }
}

std::size_t additions_of(const Run& run) {
  const Job& job = run.jobs.front();
  std::size_t count = job.mails;
  for (const auto& operation : job.charges) count += operation.second.size();
  for (const RowChange& row : run.stores.rows) count += row.owner == job.id && row.before.empty() ? 1U : 0U;
  return count;
}

bool repeats_mail_at_once(const History& history, const Job& job) {
  const std::vector<AcceptedMail>& usual = history.fault_free().jobs.back().accepted_mails;
  return std::ranges::any_of(job.accepted_mails, [&](const AcceptedMail& mail) {
    return std::ranges::count(job.accepted_mails, mail.fields, &AcceptedMail::fields) >
           std::max<std::ptrdiff_t>(1, std::ranges::count(usual, mail.form, &AcceptedMail::form));
  });
}

bool has_dated_key(const Job& job) {
  const auto now_s = static_cast<double>(trial_unix_time());
  const Present present{now_s, now_s};
  return std::ranges::any_of(job.sights,
                             [&](const Sight& each) { return date_shapes_in(each.key, present).any(); });
}

}  // namespace ackboard::trial
