#include "try/sources/enqueue/stored_queue.hpp"

#include <algorithm>
#include <sstream>

#include "try/core/guess/change_sum.hpp"
#include "try/core/popped_jobs.hpp"

namespace ackboard::trial {
namespace {

constexpr const char* kNeedsUnfinished =
    "needs --unfinished COMMAND, which prints the jobs that are waiting, delayed or active";

}  // namespace

StoredQueue::StoredQueue(const SourceContext& context) : SourceContext(context) {
  if (options.setting("proxy").empty() && options.setting("database").empty()) {
    loop.refuse("--enqueue needs the store of the queue: add --proxy redis=127.0.0.1:6379 or --database URL");
  } else if (command_.empty() && possible_libraries(options).empty()) {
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

Task<> StoredQueue::find(const Job& first) {
  const std::string id = std::to_string(first.id);
  if (!command_.empty()) {
    const std::optional<std::string> output = co_await supervisor.run_command("unfinished", command_);
    // A blocking pop takes the job even while its worker is frozen, and no second worker can get it.
    if (was_popped(first)) traits.further.redelivers = false;
    if (output && output->find(id) == output->npos && !was_popped(first))
      loop.refuse(
          "the --unfinished command does not print " + id_text(first.id) +
          " after --enqueue has added it. Check both commands, and stop any other worker of the queue");
    co_return;
  }
  for (const QueueLibrary& library : possible_libraries(options)) {
    const std::optional<std::string> output = co_await supervisor.run_command("", library.list, true);
    const std::size_t at = output ? output->find(id) : std::string::npos;
    if (at == std::string::npos) continue;
    const std::size_t start = output->rfind('\n', at) + 1;
    name_ = output->substr(start, output->find('\t', start) - start);
    library_ = library;
    if (const std::string jobs = lines_of_queue(*output); std::ranges::count(jobs, '\n') > 1)
      loop.fail(TrialEnd::bad_input, "the queue is not empty. Remove its jobs", jobs);
    co_return;
  }
  loop.refuse("after --enqueue, no queue of BullMQ or pg-boss holds " + id_text(first.id) +
              ". Check that command, stop any other worker of the queue, and install redis-cli or psql. Any "
              "other queue " +
              kNeedsUnfinished);
}

std::string StoredQueue::lines_of_queue(const std::string& listing) const {
  const std::string start = name_ + '\t';
  std::string found;
  std::istringstream lines(listing);
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with(start)) (found += line) += '\n';
  }
  return found;
}

Task<std::optional<std::string>> StoredQueue::run_script(std::string script) {
  script.insert(0, "QUEUE=" + shell_word(name_) + "; ");
  const std::optional<std::string> output = co_await supervisor.run_command("", script, true);
  if (!output)
    loop.refuse("cannot access the queue of " + library_->name +
                ". Check that its server is running, or add --unfinished");
  co_return output;
}

// Another queue may hold a job that the worker has added for the same payment.
Task<std::vector<Job*>> StoredQueue::unfinished(std::vector<Job*> jobs) {
  std::optional<std::string> output;
  if (library_) {
    output = co_await run_script(library_->list);
    if (output) output = lines_of_queue(*output);
  } else {
    output = co_await supervisor.run_command("unfinished", command_);
  }
  std::erase_if(
      jobs, [&](const Job* job) { return output && output->find(std::to_string(job->id)) == output->npos; });
  co_return jobs;
}

Task<bool> StoredQueue::may_have_lease(const Run& run) {
  if (library_ || traits.has_proxy || !history.stores.unread.empty() || !traits.aged_columns.empty())
    co_return true;
  co_await supervisor.stores.update();
  for (const RowChange& row : run.stores.rows) {
    for (const auto& column : row.after) {
      if (time_in(column.second, run.stores.unix_time_s)) co_return true;
    }
  }
  co_return run.stores.rows.empty();
}

Task<> StoredQueue::expire(Run& run) {
  if (!library_) co_return;
  co_await run_script(library_->expire);
  recorder.trace(run, "Ackboard lets the queue's active jobs time out.");
}

}  // namespace ackboard::trial
