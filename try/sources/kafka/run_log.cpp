#include "try/sources/kafka/run_log.hpp"

#include "try/core/net/trial_time.hpp"
#include "try/sources/kafka/transactions.hpp"

namespace ackboard::trial::kafka {
namespace {

// A restarted process has as many groups as the one before. So a new group ID replaces one that has not
// returned.
void drop_replaced_groups(Partition& partition, const ConsumerPointer& process) {
  std::ptrdiff_t new_groups = 0, absent = 0;
  for (const Cursor& each : partition.cursors) {
    if (each.is_awaited && each.reader == process && !each.has_offset) ++new_groups;
    if (each.is_awaited && each.reader != process) ++absent;
  }
  for (Cursor& each : partition.cursors) {
    if (absent <= new_groups && each.reader && (each.reader->is_dead || each.reader->is_retired))
      each.is_awaited = false;
  }
}

}  // namespace

// A record on a topic that the consumer does not read needs no commit.
bool LogEntry::is_uncommitted() const {
  return job != nullptr && cursor->is_awaited && offset >= cursor->committed &&
         (!is_from_consumer || cursor->reader) &&
         (!transaction || transaction->state == Transaction::State::committed);
}

void RunLog::follow(RunLog& earlier) {
  partitions.swap(earlier.partitions);  // a fetch in progress keeps its pointers
  for (auto& [name, each] : partitions) each.start = each.end;
}

Task<Partition*> RunLog::partition(PartitionName name) {
  if (!partitions.contains(name)) {
    const Fields latest;
    const Fields result = co_await broker_.call_partition(ApiKey::list_offsets, name, latest);
    const std::int64_t end = std::max<std::int64_t>(0, number_at(result, "offset"));
    partitions.try_emplace(name, Partition{end, end, std::list(1, Cursor{end})});
  }
  co_return &partitions.at(name);
}

Task<Fields> RunLog::append(PartitionName name, std::string batch, std::vector<Job*> jobs,
                            bool is_from_consumer, std::shared_ptr<const Transaction> transaction) {
  Partition* const target = co_await partition(name);
  const Fields request = object_with("records", std::move(batch));
  const Fields result = co_await broker_.call_partition(ApiKey::produce, name, request);
  if (number_at(result, "error") != 0) co_return result;
  std::int64_t offset = number_at(result, "offset");
  const Millis now = trial_unix_millis();
  for (Job* const job : jobs) {
    const std::size_t number = entries.size();
    for (Cursor& cursor : target->cursors)
      entries.push_back(LogEntry{target, &cursor, offset, number, job, is_from_consumer, transaction, now});
    ++offset;
    if (job != nullptr) update(*job);
  }
  target->end = std::max(target->end, offset);
  co_return result;
}

// The groups of a run's first process have committed all earlier records. A further group counts only once it
// fetches, because a lag monitor asks for offsets too.
Cursor& RunLog::cursor_of(Partition& partition, const std::string& group, const ConsumerPointer& process) {
  Cursor& first = partition.cursors.front();
  if (first.group.empty()) first.group = group;
  const auto known = std::ranges::find(partition.cursors, group, &Cursor::group);
  if (known != partition.cursors.end()) return *known;
  Cursor& added = partition.cursors.emplace_back(Cursor{partition.start, group});
  added.has_offset = process->run->hits == 0 && process->run->exits == 0;
  added.is_awaited = false;
  for (LogEntry entry : std::list(entries)) {
    if (std::exchange(entry.cursor, &added) != &first) continue;
    entry.released_to = entry.holder = nullptr;
    entries.push_back(std::move(entry));
  }
  return added;
}

// A new connection belongs to the group that has just asked for its offset, or that has lost its connection.
Cursor& RunLog::begin_fetch(Partition& partition, const ConnectionPointer& connection,
                            const std::string& client, std::int64_t offset) {
  const ConsumerPointer& process = connection->consumer;
  const auto is_this = [&](const auto& each) { return each.lock() == connection; };
  const auto is_open = [&](const auto& each) {
    const ConnectionPointer other = each.lock();
    return other && other->consumer == process && !other->has_hung_up();
  };
  Cursor& cursor = *std::ranges::max_element(partition.cursors, {}, [&](const Cursor& each) {
    return std::tuple(std::ranges::any_of(each.connections, is_this), each.reader == process,
                      each.client == client, each.asked_at, std::ranges::none_of(each.connections, is_open));
  });
  if (process->is_retired) return cursor;
  cursor.fetcher = process;
  cursor.is_awaited = true;
  if (cursor.reader == process) cursor.asked_at.reset();
  if (std::ranges::any_of(cursor.connections, is_this)) return cursor;
  if (!cursor.has_offset) cursor.committed = std::min(offset, partition.end);
  cursor.connections.push_back(connection);
  for (Cursor& each : partition.cursors) each.is_awaited = each.is_awaited && !each.connections.empty();
  drop_replaced_groups(partition, process);
  update_all();
  return cursor;
}

std::vector<LogEntry*> RunLog::uncommitted() {
  std::vector<LogEntry*> found;
  for (LogEntry& entry : entries) {
    if (entry.is_uncommitted()) found.push_back(&entry);
  }
  std::ranges::sort(found, {},
                    [](const LogEntry* each) { return std::tie(each->number, each->cursor->group); });
  return found;
}

void RunLog::update_all() {
  for (const LogEntry& entry : entries) {
    if (entry.job != nullptr) update(*entry.job);
  }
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
