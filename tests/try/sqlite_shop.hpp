// Builds the history of a trial from handlers that are SQL on a real SQLite file.
#pragma once

#include <boost/algorithm/string/replace.hpp>

#include "report/trial/try_report.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/try/run_result.hpp"
#include "tests/try/shop_database.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/judge/leases.hpp"
#include "try/services/sqlite/sqlite_snapshot.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial::end_state_test {

using Texts = std::vector<std::string>;

// In the SQL, {id} stands for the payment, {customer} for its account and {process} for a process ID. Each
// run takes one second.
class Shop {
 public:
  struct Design {
    std::string schema, handler, setup{}, compare{}, at_start{}, contract{};
  };

  explicit Shop(Design design) : design_(std::move(design)) {
    execute("pragma synchronous = off; " + design_.schema, {});
    reader_.add_file(folder_.file("shop.db"));
    options.settings = {{"webhook", "/"}, {"compare", design_.compare}, {"contract", design_.contract}};
    history.has_contract = !design_.contract.empty();
    for (history.fault_free_runs = 0; history.runs.empty() || needs_fault_free_run(history);) {
      add_run(Texts(++history.fault_free_runs == 2 ? 2 : 3, design_.handler));
      history.baseline = baseline_of(options, history);
    }
    history.is_counted = true;
  }

  // What a run is found to have done if payment 1 executes this instead of the handler.
  Result after(const std::string& sql) { return judged(add_run({sql, design_.handler}), FaultAction::kill); }
  Result after_race(const std::string& second) {
    return judged(add_run({design_.handler, second}), FaultAction::race);
  }
  Result after_repeat() { return after(design_.handler + ";" + design_.handler); }

  Result after_burst(std::size_t payments) {
    return judged(add_run(Texts(payments, design_.handler)), FaultAction::race);
  }

  // The trial's clock advances between two runs, or in the next run between its setup and its payments.
  void skip(std::int64_t seconds) {
    skip_in_next_run(seconds);
    add_run({design_.handler});
  }
  void skip_in_next_run(std::int64_t seconds) { skipped_s_ = seconds; }

  void add_control() {
    Run& run = add_run({design_.handler});
    run.is_control = true;
    run.end = RunEnd::finished;
  }

  // Payment 1 executes this on the next day, with that many commits.
  ExitStatus status_on_next_day(const std::string& sql, std::uint32_t commits) {
    Run& run = add_run({sql, design_.handler});
    run.is_next_day = true;
    run.faults = {{FaultAction::next_day, {MomentKind::charged}}};
    run.hits = 1;
    run.jobs[0].seen[MomentKind::written] = commits;
    history.finished = {run.index};
    return status();
  }

  // Payment 1 has executed this, and the wait for a relay to charge it has ended.
  TrialRow after_waiting(const std::string& sql) {
    history.traits.has_relay = true;
    Run& run = add_run({sql, design_.handler});
    run.faults = {{FaultAction::kill, {MomentKind::requested}}};
    run.hits = 1;
    run.jobs[0].charges.clear();
    run.jobs[0].delay = relay_delay(history, run.jobs[0]);
    history.finished = {run.index};
    return row();
  }

  // The whole handler follows the charge.
  Result after_decline(const std::string& sql) {
    for (const RowChange& row : history.fault_free().stores.rows) {
      for (const auto& column : row.after)
        history.stores.after["/charges"].columns[row.place].insert(column.first);
    }
    Run& run = add_run({sql, design_.handler});
    run.target_role = run.jobs[0].role = JobRole::declined;
    run.jobs[0].charges.clear();
    return judged(run, FaultAction::decline);
  }

  // The first of these runs is the reference of the later ones.
  Result after_related(const Texts& handlers) {
    return with_reference(add_run(handlers, true), FaultAction::related);
  }
  Result after_two_events(const std::string& sql) {
    return with_reference(add_run({sql}), FaultAction::late_event);
  }

  [[nodiscard]] TrialAnswer answer() const { return check_history(options, history); }
  [[nodiscard]] ExitStatus status() const { return status_of(answer()); }
  // The judgment of the latest run.
  [[nodiscard]] TrialRow row() const { return answer().rows.at(0); }

  TrialOptions options;
  History history;

 private:
  void execute(std::string sql, const Job& job) {
    boost::replace_all(sql, "{customer}", "cus_" + id_text(job.account == 0 ? job.id : job.account));
    boost::replace_all(sql, "{process}", std::to_string(700 + history.runs.size()));
    database_.execute(fill_template(sql, job.id));
  }

  Job& add_job(Run& run) {
    Job& job = run.jobs.emplace_back();
    job.run = run.index;
    job.number = static_cast<std::uint32_t>(run.jobs.size());
    known_.insert(job.id = next_id_++);
    job.is_settled = true;
    job.seen[MomentKind::written] = job.attempts = 1;
    run.moments.push_back({MomentKind::written, job.number});
    job.charges["/charges"].emplace_back();
    job.sights = {{MomentKind::requested, "/charges"}, {MomentKind::settled}};
    return job;
  }

  Run& add_run(const Texts& handlers, bool shares_account = false) {
    Run& run = history.runs.emplace_back();
    run.index = history.runs.size() - 1;
    while (run.jobs.size() < handlers.size()) execute(design_.setup, add_job(run));
    if (shares_account) {
      const JobId account = run.account.emplace().id = next_id_++;
      known_.insert(account);
      for (Job& job : run.jobs) job.account = account;
    }
    Snapshot start, end;
    reader_.read(start);
    execute(design_.at_start, {});
    Snapshot ready;
    if (run.is_baseline()) reader_.read(ready);
    run.skipped = std::chrono::seconds(skipped_s_);
    database_.unix_time_s += std::exchange(skipped_s_, 0);
    for (const Job& job : run.jobs) execute(handlers[job.number - 1], job);
    reader_.read(end);
    if (run.is_baseline() && !design_.at_start.empty())
      mark_first_delivery(changes_between(ready, end, known_));
    run.stores = {changes_between(start, end, known_), database_.unix_time_s++};
    for (const auto& [place, table] : end.tables) history.stores.places[place] = table->info;
    return run;
  }

  void mark_first_delivery(const std::vector<RowChange>& later) {
    for (const RowChange& row : later) {
      for (const auto& column : row.after)
        history.stores.after[kFirstDelivery].columns[row.place].insert(column.first);
    }
  }

  Result with_reference(Run& run, FaultAction action) {
    if (reference_ == 0) reference_ = run.index;
    run.reference = reference_;
    return judged(run, action);
  }

  Result judged(Run& run, FaultAction action) {
    run.faults = {{action, {MomentKind::settled}}};
    run.hits = 1;
    history.finished = {run.index};
    return result_of(history, run, row());
  }

  Design design_;
  TemporaryFolder folder_;
  ShopDatabase database_{folder_.file("shop.db")};
  SqliteReader reader_{folder_.file("")};
  JobId next_id_ = static_cast<JobId>(100'000'000 + database_.random() % 399'000'000);
  std::set<JobId> known_;
  std::size_t reference_ = 0;
  std::int64_t skipped_s_ = 0;
};

}  // namespace ackboard::trial::end_state_test
