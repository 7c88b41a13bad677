// Finds the payment of a job that carries only the key of one of its rows, as send_mail.delay(message.pk)
// does.
#pragma once

#include <optional>

#include "try/core/history.hpp"

namespace ackboard::trial {

class RowNumbers {
 public:
  // The members in which the trial's queue libraries keep the arguments of a job.
  void set_argument_names(std::set<std::string> names) { names_ = std::move(names); }
  // Whether a job may need a number: none has named its payment, and the first runs had one that did need it.
  [[nodiscard]] bool is_needed(const History& history) const;

  // Learns the keys of the latest run's rows, and gives each job row without an owner its payment.
  void follow(const History& history, std::vector<RowChange>& rows);

  // Whether the request or response holds a job with a number or a UUID among its arguments.
  [[nodiscard]] bool has_numbers(std::string_view text) const;
  std::optional<JobId> payment_in(std::string_view text);

  // While this is set, the row of a new job may be uncommitted, so no new job gets a payment.
  bool awaits_rows = false;

 private:
  using Numbers = std::set<std::string>;
  struct Row {
    StorePlace place;
    JobId owner;
  };

  [[nodiscard]] Numbers numbers_in(std::string_view text) const;
  [[nodiscard]] Numbers numbers_in(const RowValues& job) const;
  std::optional<JobId> payment_with(const Numbers& numbers);

  std::set<std::string> names_;
  std::size_t run_ = 0;
  bool is_learning_ = true, has_named_job_ = false;
  std::multimap<std::string, Row> rows_;         // by key
  std::map<Numbers, JobId> payments_;            // of the jobs that this run has had
  std::map<StorePlace, std::uint32_t> matches_;  // how often a job had the key of a row there
};

}  // namespace ackboard::trial
