// What a scheduled job has done for one payment over several periods. A late run may do the work of two
// periods in one step, so amounts count by their sums.
#pragma once

#include <ctime>
#include <map>
#include <string>

#include "try/core/history.hpp"

namespace ackboard::trial {

class PeriodResult {
 public:
  // Reads the run's first payment, which became due at `due`.
  PeriodResult(const History& history, const Run& run, std::time_t due);

  // Adds a question for each date that differs from `on_time`, and with `has_recurred` for each sum.
  void ask_about(const PeriodResult& on_time, Millis period, bool has_recurred,
                 TrialAssumptions& questions) const;

 private:
  struct Date {
    std::string written;
    double days = 0;  // after the payment became due
    bool keeps_day_of_month = false;
  };

  std::map<std::string, double> sums_;  // by column, or the new rows of a place without numbers
  std::map<std::string, Date> dates_;   // the latest one of each column, if it lies in the future
};

// The number of the first payment's mails, requests and new rows.
std::size_t additions_of(const Run& run);
// Whether the job has one mail more often than one run without faults sends it.
bool repeats_mail_at_once(const History& history, const Job& job);
bool has_dated_key(const Job& job);

}  // namespace ackboard::trial
