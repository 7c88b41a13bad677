#include "try/sources/enqueue/stored_queue.hpp"

#include <algorithm>

#include "try/core/judge/checker.hpp"
#include "try/core/judge/outages.hpp"
#include "try/core/popped_jobs.hpp"
#include "try/core/values.hpp"
#include "try/services/proxy/proxy_variables.hpp"

namespace ackboard::trial {
namespace {

constexpr const char* kNeedsUnfinished =
    "needs --unfinished COMMAND, which prints the jobs that are waiting, delayed or active";

bool has_readable_store(const TrialOptions& options) {
  return !options.setting("database").empty() ||
         std::ranges::any_of(options.pairs("proxy"), [](const auto& each) {
           const Url url = proxied_url(each.second);
           return names_redis(each.first, url) || url.scheme == "mongodb";
         });
}

bool has_entry_with(const QueueEntries& entries, QueueEntry::Status status) {
  return std::ranges::count(entries, status, &QueueEntry::status) > 0;
}

}  // namespace

StoredQueue::StoredQueue(const SourceContext& context) : SourceContext(context) {
  if (options.setting("proxy").empty() && options.setting("database").empty()) {
    loop.refuse(
        "--enqueue needs the store of the queue: add --proxy redis=temporary or --database temporary");
  } else if (command_.empty() && !has_readable_store(options)) {
    loop.refuse(std::string("a queue in this store ") + kNeedsUnfinished);
  }
}

// A job of an earlier trial would be taken for the current payment. The command may fail here, because the
// worker may not have created the queue yet.
Task<> StoredQueue::check_empty() {
  if (command_.empty()) co_return;
  const std::optional<std::string> output = co_await supervisor.run_command("unfinished", command_, true);
  if (output && output->find_first_not_of(" \t\r\n") != output->npos)
    loop.fail(TrialEnd::bad_input,
              "the queue is not empty: --unfinished must print nothing before a trial. Remove its jobs",
              *output);
}

// A blocking pop takes the job even while its worker is frozen.
Task<> StoredQueue::find(const Job& first) {
  co_await watch_.after_first_enqueue(first);
  if (!command_.empty()) {
    const std::optional<std::string> output = co_await supervisor.run_command("unfinished", command_);
    if (output && output->find(std::to_string(first.id)) == output->npos && !was_popped(first))
      loop.refuse(
          "the --unfinished command does not print " + id_text(first.id) +
          " after --enqueue has added it. Check both commands, and stop any other worker of the queue");
    co_return;
  }
  const QueueEntries entries = watch_.entries_of(first);
  if (entries.empty()) co_await loop.sleep(Timeouts::kPoll);  // the response to a pop may be on its way
  if (entries.empty() && !was_popped(first))
    loop.refuse(
        "after --enqueue, no store that Ackboard reads holds " + id_text(first.id) +
        ". Check that the command uses the server of --database or --proxy, and stop any other worker "
        "of the queue. A queue that compresses or encrypts its jobs " +
        kNeedsUnfinished);
  if (entries.empty() || entries.front().library == nullptr) co_return;
  library_ = library_for(entries.front(), watch_, options);
  first_queue_ = entries.front().queue;
  const QueueEntries others = watch_.entries_of_nobody();
  if (std::ranges::count(others, first_queue_, &QueueEntry::queue) > 0)
    loop.fail(TrialEnd::bad_input, "the queue is not empty. Remove its jobs from " +
                                       entries.front().row.place.name + ", or use a temporary server");
}

std::string StoredQueue::hint() const {
  if (!command_.empty() || history.fault_free().end != RunEnd::progress_deadline) return "";
  return " If a job is meant to wait, or Ackboard misreads its state, list the other jobs with --unfinished.";
}

bool StoredQueue::has_unusual_job(const Run& run) const {
  return command_.empty() && std::ranges::any_of(run.jobs, [this](const Job& job) {
           return has_entry_with(watch_.entries_of(job), QueueEntry::Status::unusual);
         });
}

bool StoredQueue::is_open(const Job& job) {
  const QueueEntries entries = watch_.entries_of(job);
  Run& run = recorder.run_of(job);
  if (first_queue_.empty() && !entries.empty()) first_queue_ = entries.front().queue;  // a pop had hidden it
  // A dead letter counts only if a worker takes it soon.
  const bool is_dead =
      has_entry_with(entries, QueueEntry::Status::given_up) &&
      loop.now_with_skips() - given_up_at_.try_emplace(job.id, loop.now_with_skips()).first->second >
          Timeouts::kLateEffect;
  // After its last retry, a job may stay with another status, or only with its count of attempts.
  const bool is_exhausted = !exhausted_retries(run).empty() && !run.outage.awaits_retry && job.number == 1;
  if (is_exhausted && job.attempts > fault_free_job(history, 1).attempts && outwaited_.contains(job.id) &&
      history.stores.queue_libraries.empty())
    return false;
  const bool is_parked = is_exhausted && !waiter.patience(run).skips() && watch_.due_later(job).empty();
  // Only an interrupted job can wait for a retry. Another may end in a state such as "duplicate".
  const bool may_retry = job.can_succeed() && !is_parked && !outwaited_.contains(job.id) &&
                         !std::ranges::all_of(run.faults, is_extra, &TrialFault::action);
  return std::ranges::any_of(entries, [&](const QueueEntry& entry) {
    if (entry.status == QueueEntry::Status::unusual) return may_retry;
    const bool is_left = is_dead && !watch_.state().is_served(entry.queue) &&
                         !watch_.state().is_taken(entry) && entry.queue != first_queue_;
    return entry.is_open() && !idle_queues_.contains(entry.queue) && !is_left;
  });
}

// A library such as Celery stores a job again just after it has popped it. A burst records no steps.
bool StoredQueue::may_be_in_transit(const Job& job) const {
  return was_popped(history.runs[job.run].is_serial() ? job : history.fault_free().jobs.back()) &&
         (command_.empty() || !history.stores.queue_libraries.empty());
}

Task<std::vector<Job*>> StoredQueue::read_unfinished(std::vector<Job*> jobs) {
  if (command_.empty()) {
    const bool is_read = co_await watch_.read();
    if (is_read) std::erase_if(jobs, [this](const Job* job) { return !is_open(*job); });
    co_return jobs;
  }
  const std::optional<std::string> output = co_await supervisor.run_command("unfinished", command_);
  std::erase_if(
      jobs, [&](const Job* job) { return output && output->find(std::to_string(job->id)) == output->npos; });
  co_return jobs;
}

// How long the job's rows must stay the same to count as final. Returns nothing if they cannot be.
std::optional<Millis> StoredQueue::rest_for(const Job& job) const {
  const QueueState& state = watch_.state();
  QueueEntries entries = watch_.entries_of(job);
  const bool has_begun =
      std::ranges::any_of(job.sights, [](const Sight& each) { return !is_unnamed_step(each.kind); }) ||
      std::ranges::any_of(entries, [&](const QueueEntry& each) { return state.is_taken(each); });
  if (!has_begun && !entries.empty()) return std::nullopt;
  std::erase_if(entries, [](const QueueEntry& each) { return !each.is_open(); });
  for (const QueueEntry& entry : entries) {
    const bool is_in_work =
        entry.library != nullptr
            ? entry.queue == first_queue_ || state.is_served(entry.queue) || state.is_taken(entry)
            : state.is_taken(entry) && has_unfinished_state(entry.row);
    if (is_in_work) return std::nullopt;
  }
  const bool may_follow = std::ranges::any_of(entries, [](const QueueEntry& each) {
    return each.library != nullptr || has_unfinished_state(each.row);
  });
  // A handler may pause between its claim and its work, and the claim need not show in the job's row.
  const bool has_worked = std::ranges::any_of(watch_.rows(), [&](const RowChange& row) {
    return row.owner == job.id && std::ranges::none_of(entries, [&](const QueueEntry& each) {
             return each.row.place == row.place && !state.is_taken(each);
           });
  });
  return may_follow || (!entries.empty() && !has_worked) ? std::max(Timeouts::kLateEffect, options.wait)
                                                         : Timeouts::kBlockedInBaseline;
}

void StoredQueue::accept_end(const Job& job) {
  for (const QueueEntry& entry : watch_.entries_of(job)) {
    if (entry.library == nullptr || !entry.is_open()) continue;
    idle_queues_.insert(entry.queue);
    traits.gaps.insert("the jobs that wait in " + entry.queue + ", which no worker took");
  }
  // Only the end of the first run corrects what a slow job has taught.
  if (job.run == 0) watch_.learn_finished(job);
  if (!watch_.state().can_tell_finished())
    loop.refuse("the rows that --enqueue wrote do not show that " + job.name() +
                " is finished, so this queue " + kNeedsUnfinished);
}

// Without a fault, a job has ended when the worker and the job's rows rest.
Task<bool> StoredQueue::learn_end(const Job& job) {
  const Run& run = recorder.run_of(job);
  const auto rows_of_job = [&] {
    std::vector<RowValues> rows;
    for (const QueueEntry& entry : watch_.entries_of(job)) rows.push_back(entry.row.after);
    return std::pair(rows, run.progress());
  };
  const Elapsed start = loop.now();
  for (Elapsed since = start; loop.is_ok() && loop.since(start) < Timeouts::kBaselineProgress;) {
    const std::optional<Millis> rest = rest_for(job);
    const ConsumerPointer consumer = supervisor.current();
    if (!rest || !consumer || consumer->is_dead) break;
    if (loop.since(since) >= *rest) {
      accept_end(job);
      co_return true;
    }
    const auto before = rows_of_job();
    co_await loop.sleep(Timeouts::kPoll);
    const bool is_read = co_await watch_.read();
    if (!is_read || before != rows_of_job()) since = loop.now();
    if (is_read && !is_open(job) && !history.stores.queue_libraries.empty()) co_return true;
  }
  co_return false;
}

Task<std::vector<Job*>> StoredQueue::unfinished(std::vector<Job*> jobs) {
  std::vector<Job*> left = co_await read_unfinished(jobs);
  const auto is_left = [&](const Job* job) { return std::ranges::count(left, job) > 0; };
  const bool is_in_transit =
      std::ranges::any_of(jobs, [&](const Job* job) { return !is_left(job) && may_be_in_transit(*job); });
  if (is_in_transit) {
    const std::vector<ConsumerPointer> workers = supervisor.all();
    for (const ConsumerPointer& consumer : workers)
      co_await waiter.until_idle(consumer, Timeouts::kAfterJob, Timeouts::kIdleLimit);
    left = co_await read_unfinished(jobs);
  }
  std::vector<Job*> open;
  for (Job* const job : jobs) {
    const Run& run = recorder.run_of(*job);
    const bool is_paused =
        run.is_stalled && run.hits > 0 && run.faults[run.hits - 1].moment.job == job->number;
    // The end of a paused job would count as that of its rival.
    bool is_finished =
        !is_left(job) && !(is_paused && (may_be_in_transit(*job) || run.makes(Move::send_rival)));
    // The first job of an inferred queue can look finished although it only moves to another place.
    const bool is_first = run.is_baseline() && job->number == 1 && history.stores.queue_libraries.empty();
    if (command_.empty() && run.index < history.fault_free_runs && (!is_finished || is_first))
      is_finished = co_await learn_end(*job);
    if (!is_finished) open.push_back(job);
  }
  co_return open;
}

Task<bool> StoredQueue::reach_horizon(std::vector<Job*> jobs) {
  co_await watch_.read();
  bool has_given_up = false;
  for (Job* const job : jobs) {
    job->due_later = watch_.due_later(*job);
    if (command_.empty() && job->due_later.empty() && outwaited_.insert(job->id).second)
      has_given_up = has_given_up || !is_open(*job);
  }
  co_return has_given_up;
}

Task<bool> StoredQueue::may_have_lease(const Run& run) {
  if (!history.stores.queue_libraries.empty() || traits.has_proxy || !history.stores.unread.empty() ||
      !traits.aged_columns.empty())
    co_return true;
  co_await supervisor.stores.update();
  for (const RowChange& row : watch_.rows()) {
    for (const auto& column : row.after) {
      if (time_in(column.second, run.stores.unix_time_s)) co_return true;
    }
  }
  const bool has_no_rows = watch_.rows().empty();
  co_return has_no_rows;
}

Task<> StoredQueue::expire(Run& run) {
  if (library_.expire.empty()) co_return;
  co_await watch_.read();
  std::set<std::string> scripts{library_.expire};
  for (const Job& job : run.jobs) {
    for (const QueueEntry& entry : watch_.entries_of(job))
      scripts.insert(library_for(entry, watch_, options).expire);
  }
  scripts.erase("");
  for (const std::string& script : scripts) {
    const std::optional<std::string> output = co_await supervisor.run_command("", script, true);
    if (!output)
      loop.refuse("cannot end the locks of " + library_.name +
                  ". Install redis-cli or psql, or add --unfinished");
  }
  recorder.trace(run, "Ackboard lets the queue's active jobs time out.");
}

}  // namespace ackboard::trial
