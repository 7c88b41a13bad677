// Owns the history while a trial runs, and finds the job that a request, a query or a message names.
#pragma once

#include "try/core/history.hpp"
#include "try/core/net/loop.hpp"
#include "try/core/popped_jobs.hpp"
#include "try/core/row_numbers.hpp"

namespace ackboard::trial {

class Recorder {
 public:
  explicit Recorder(const Loop& loop) : loop_(loop) {}

  Run& start_run(const FaultSchedule& schedule) {
    Run& run = history.runs.emplace_back();
    static_cast<FaultSchedule&>(run) = schedule;
    run.index = history.runs.size() - 1;
    run.start = loop_.now();
    run.jobs.resize(run.job_count);
    for (std::uint32_t number = 0; Job & job : run.jobs) {
      job.run = run.index;
      job.number = ++number;
      job.role = run.role_of(number);
      job.is_withheld = true;
      job.id = ids_.take();
      jobs_[job.id] = &job;
    }
    if (run.shares_account) {
      run.account.emplace(Job{}).id = ids_.take();
      run.account->run = run.index;
      accounts_[run.account->id] = &*run.account;
      for (Job& job : run.jobs) job.account = job.role == JobRole::fresh ? 0 : run.account->id;
    }
    return run;
  }

  Run& run_of(const Job& job) { return history.runs[job.run]; }

  // Whatever the consumer does for this job from now on is recorded in a copy, and never judged.
  void close(const Job& job) { jobs_[job.id] = &closed_.try_emplace(job.id, job).first->second; }
  // Like close(), for a payment from before the trial began again.
  void close_earlier(JobId id) {
    closed_[id].id = id;
    earlier_[id] = &closed_[id];
  }
  [[nodiscard]] bool is_closed(JobId id) const { return closed_.contains(id); }

  // A text that names only a shared account belongs to the job in progress.
  Job* job_named_in(std::string_view text) {
    Job* named = job_or_account_in(text);
    if (named != nullptr && named->run + 1 == history.runs.size()) ++mentions_;
    return named != nullptr && accounts_.contains(named->id) ? run_of(*named).current() : named;
  }
  // A job that carries only a row's number does not make its request a named one, because that would
  // renumber the faults.
  bool carries_job(std::string_view text) {
    return job_named_in(text) != nullptr || (follows_row_numbers && row_numbers.payment_in(text).has_value());
  }
  Job* job_or_account_in(std::string_view text) {
    for (const auto* const all : {&jobs_, &accounts_, &earlier_}) {
      if (Job* const job = all->empty() ? nullptr : named_in(text, *all)) return job;
    }
    return nullptr;
  }

  // Grows with each request or response that names a payment of the latest run.
  [[nodiscard]] std::size_t mentions() const { return mentions_; }

  void trace(Run& run, std::string text, StoryLine::Kind kind = StoryLine::Kind::note,
             Crossing crossing = {}) const {
    const auto at =
        std::chrono::duration_cast<std::chrono::microseconds>(loop_.now() - run.start + run.skipped);
    run.story.push_back({at, std::move(text), kind, std::move(crossing)});
  }

  History history;
  std::deque<std::shared_ptr<TranscriptLine>> transcript;  // see transcript.hpp
  PoppedIds popped_ids;
  RowNumbers row_numbers;
  bool follows_row_numbers = false;  // in requests; only a job of --enqueue is certain to be a payment's

 private:
  static Job* named_in(std::string_view text, const std::map<JobId, Job*>& all) {
    const auto id = find_id(text, [&](JobId each) { return all.contains(each); });
    return id ? all.at(*id) : nullptr;
  }

  const Loop& loop_;
  JobIds ids_;
  std::size_t mentions_ = 0;
  std::map<JobId, Job*> jobs_, accounts_, earlier_;
  std::map<JobId, Job> closed_;
};

// What every live part of a trial shares.
struct TrialContext {
  const TrialOptions& options;
  Loop& loop;
  Recorder& recorder;
  History& history = recorder.history;
  Traits& traits = history.traits;
};

}  // namespace ackboard::trial
