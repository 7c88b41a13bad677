#include "try/sources/kafka/run_log.hpp"

namespace ackboard::trial::kafka {

Task<Partition*> RunLog::partition(PartitionName name) {
  if (!partitions.contains(name)) {
    const Fields latest;
    const Fields result = co_await broker_.call_partition(ApiKey::list_offsets, name, latest);
    const std::int64_t end = std::max<std::int64_t>(0, number_at(result, "offset"));
    partitions.try_emplace(name, Partition{end, end, end});
  }
  co_return &partitions.at(name);
}

Task<Fields> RunLog::append(PartitionName name, std::string batch, std::vector<Job*> jobs,
                            bool is_from_consumer) {
  Partition* const target = co_await partition(name);
  const Fields request = object_with("records", std::move(batch));
  const Fields result = co_await broker_.call_partition(ApiKey::produce, name, request);
  if (number_at(result, "error") != 0) co_return result;
  std::int64_t offset = number_at(result, "offset");
  const Millis now = std::chrono::floor<Millis>(std::chrono::system_clock::now().time_since_epoch());
  for (Job* const job : jobs) {
    entries.push_back(LogEntry{target, offset++, job, is_from_consumer, now});
    if (job != nullptr) update(*job);
  }
  target->end = std::max(target->end, offset);
  co_return result;
}

std::vector<LogEntry*> RunLog::uncommitted() {
  std::vector<LogEntry*> found;
  for (LogEntry& entry : entries) {
    if (entry.is_uncommitted()) found.push_back(&entry);
  }
  return found;
}

void RunLog::update(Job& job) {
  const bool was_settled = std::exchange(job.is_settled, true);
  job.is_out = false;
  for (const LogEntry* const entry : uncommitted()) {
    if (entry->job != &job) continue;
    job.is_settled = false;
    job.is_out = job.is_out || entry->holder;
    job.is_retry = job.is_retry || entry->is_from_consumer;
  }
  if (job.is_settled && !was_settled) job.settled_at = loop_.now();
  loop_.notify();
}

}  // namespace ackboard::trial::kafka
