// The proxy's handlers of the requests that read records and offsets.
#include <algorithm>

#include "try/sources/kafka/kafka_proxy.hpp"

namespace ackboard::trial::kafka {
namespace {

// In a pipeline of topics, a payment takes its next step as soon as the one before is committed.
bool is_next_step(const History& history, RunLog& log, const LogEntry& entry) {
  if (!entry.is_from_consumer || !history.fault_free().jobs.front().is_retry) return false;
  const std::vector<LogEntry*> open = log.uncommitted();
  return *std::ranges::find(open, entry.job, &LogEntry::job) == &entry;
}

}  // namespace

// A read_committed consumer sees nothing from the first record of an open transaction on.
std::int64_t Proxy::readable_end(const RunLog& log, const Partition& partition, bool reads_committed) {
  for (const LogEntry& entry : log.entries) {
    if (reads_committed && entry.partition == &partition && entry.transaction &&
        transactions.must_await(*entry.transaction))
      return entry.offset;
  }
  return partition.end;
}

// A lookup by time finds the first record that is not older, or none.
Task<Fields> Proxy::list_offsets(Fields request, ConnectionPointer connection) {
  constexpr int kLatest = -1, kNone = -1;
  RunLog& log = log_of(*connection->consumer->run);
  const std::vector<PartitionFields> wanted = partitions_in(request);
  for (const PartitionFields& each : wanted) {
    const Partition* const partition = co_await log.partition(each.name);
    const Millis time(number_at(each.fields, "time"));
    const auto found = std::ranges::find_if(log.entries, [&](const LogEntry& entry) {
      return entry.partition == partition && entry.unix_time >= time;
    });
    const bool is_found = time.count() >= 0 && found != log.entries.end();
    each.fields["time"] = is_found ? found->unix_time.count() : kNone;
    each.fields["offset"] = is_found            ? found->offset
                            : time.count() >= 0 ? kNone
                            : time.count() == kLatest
                                ? readable_end(log, *partition, number_at(request, "isolation") != 0)
                                : partition->start;
  }
  co_return request;
}

Task<> Proxy::fill_in_offsets(Fields& group, const Fields& request, ConsumerPointer consumer) {
  const std::vector<PartitionFields> wanted = partitions_in(group);
  const std::string name = text_at(group, "group"), client = text_at(request, "client");
  std::vector<Partition*> partitions;
  for (const PartitionFields& each : wanted) {
    Partition* const partition = co_await log_of(*consumer->run).partition(each.name);
    partitions.push_back(partition);
  }
  // Groups with the same client ID begin to fetch one after the other, so that their fetches can be told
  // apart.
  const auto has_other_beginning = [&](const Partition* partition) {
    return std::ranges::any_of(partition->cursors, [&](const Cursor& other) {
      return other.group != name && other.reader == consumer && other.client == client && other.asked_at &&
             loop.since(*other.asked_at) < Timeouts::kGrace;
    });
  };
  while (std::ranges::any_of(partitions, has_other_beginning)) co_await loop.changed();
  for (std::size_t i = 0; i < wanted.size(); ++i) {
    Cursor& cursor = log_of(*consumer->run).cursor_of(*partitions[i], name, consumer);
    if (number_at(request, "stable") != 0 && transactions.has_pending_offset(cursor)) {
      wanted[i].fields["error"] = kUnstableOffset;
      continue;
    }
    if (cursor.has_offset) wanted[i].fields["offset"] = cursor.committed;
    wanted[i].fields["metadata"] = cursor.metadata;
    if (consumer->is_retired) continue;
    cursor.reader = consumer;
    note_reader(wanted[i].name.first);
    cursor.client = client;
    cursor.asked_at = loop.now();
  }
}

Task<Fields> Proxy::committed_offsets(Fields request, ConnectionPointer connection) {
  if (request.contains("group")) co_await fill_in_offsets(request, request, connection->consumer);
  for (Fields& group : request["groups"]) co_await fill_in_offsets(group, request, connection->consumer);
  co_return request;
}

Task<std::vector<LogEntry*>> Proxy::fetch_partition(const PartitionFields& wanted, const Cursor& cursor,
                                                    bool reads_committed, ConsumerPointer consumer) {
  const PartitionName& name = wanted.name;
  Fields& fields = wanted.fields;
  RunLog& log = log_of(*consumer->run);
  const Partition* const partition = co_await log.partition(name);
  if (name.first != input.first) other_topic = name.first;
  fields["start"] = partition->start;
  fields["end"] = partition->end;
  const std::int64_t end = readable_end(log, *partition, reads_committed);
  fields["stable"] = end;
  std::vector<LogEntry*> entries;
  if (number_at(fields, "offset") > partition->end) {
    fields["error"] = kOutOfRange;
    co_return entries;
  }
  if (name == input && !std::exchange(consumer->is_subscribed, true)) loop.notify();
  for (LogEntry& entry : log.entries) {
    if (entry.cursor != &cursor || consumer->is_retired || entry.offset >= end) continue;
    if (reads_committed && entry.transaction && entry.transaction->state == Transaction::State::aborted)
      continue;
    if (entry.offset >= number_at(fields, "offset")) {
      entries.push_back(&entry);
    } else {  // the consumer has this record, or has skipped it
      entry.released_to = entry.holder = consumer;
    }
  }
  if (entries.empty()) co_return entries;
  const LogEntry& next = *entries.front();
  if (next.due > loop.now_with_skips() ||
      (next.is_uncommitted() && next.released_to != consumer && !is_next_step(history, log, next)))
    co_return std::vector<LogEntry*>();
  const Fields request = object_with("offset", next.offset);
  const Fields result = co_await broker_.call_partition(ApiKey::fetch, name, request);
  const std::string records = text_at(result, "records");
  if (records.empty()) {
    loop.refuse("the broker did not return a record of " + name.first + " (Kafka error " +
                text_at(result, "error") + ")");
    co_return std::vector<LogEntry*>();
  }
  const Batch batch = first_batch(records);
  fields["records"] = std::string(batch.bytes);
  std::erase_if(entries, [&](const LogEntry* entry) { return entry->offset >= batch.end; });
  co_return entries;
}

// The fetches of a record by the groups of one process are one delivery.
Task<bool> Proxy::deliver(LogEntry& entry, ConnectionPointer connection) {
  constexpr std::uint32_t kQuickDeliveries = 4;
  const ConsumerPointer consumer = connection->consumer;
  Job& job = *entry.job;
  Run& run = recorder.run_of(job);
  run.last_delivered = job.number;
  const auto has_record = [&](const LogEntry& other) {
    return other.number == entry.number && other.holder == consumer;
  };
  if (!entry.holder && std::ranges::any_of(log_of(*consumer->run).entries, has_record)) {
    consumer->last_job = &job;
    job.last_seen_at = loop.now();
    if (run.is_serial())
      recorder.trace(run, "The group " + entry.cursor->group + " fetches " + job.name() + " too.");
    co_return true;
  }
  if (entry.holder == consumer) ++job.seeks;
  const bool is_awaited = injector.has_lasting_error(job) || run.has_hopeless_job();
  if (++job.attempts > kQuickDeliveries && !is_awaited)
    entry.due = loop.now_with_skips() + Timeouts::kSlowAttempt;
  co_return co_await injector.at(MomentKind::delivered, &job, connection);
}

// The proxy does the long polling, and ends it early if another request is waiting behind it.
Task<Fields> Proxy::fetch(Fields request, ConnectionPointer connection) {
  const bool reads_committed = number_at(request, "isolation") != 0;
  std::map<PartitionName, const Cursor*> cursors;
  const ConsumerPointer consumer = connection->consumer;
  const std::vector<PartitionFields> wanted = partitions_in(request);
  // After a start or a seek, librdkafka first polls without that partition, and adds it only to the next
  // request.
  polls_without_input_ =
      std::ranges::count(wanted, input, &PartitionFields::name) > 0 ? 0 : polls_without_input_ + 1;
  const Elapsed end =
      loop.now_with_skips() + (polls_without_input_ == 1 ? Timeouts::kFastPoll
                                                         : std::clamp(Millis(number_at(request, "wait")),
                                                                      Timeouts::kPoll, Timeouts::kSlowPoll));
  std::vector<LogEntry*> entries;
  for (const PartitionFields& each : wanted) {
    Partition* const partition = co_await log_of(*consumer->run).partition(each.name);
    cursors[each.name] = &log_of(*consumer->run)
                              .begin_fetch(*partition, connection, text_at(request, "client"),
                                           number_at(each.fields, "offset"));
  }
  for (ErrorCode closed; loop.is_ok() && !connection->has_hung_up();) {
    for (const PartitionFields& each : wanted) {
      const std::vector<LogEntry*> found =
          co_await fetch_partition(each, *cursors.at(each.name), reads_committed, consumer);
      entries.insert(entries.end(), found.begin(), found.end());
    }
    const bool has_error = std::ranges::any_of(
        wanted, [](const PartitionFields& each) { return each.fields.contains("error"); });
    if (!entries.empty() || has_error || loop.now_with_skips() >= end ||
        connection->socket.available(closed) > 0)
      break;
    co_await loop.changed();
  }
  std::erase_if(entries, [](const LogEntry* entry) { return entry->job == nullptr; });
  for (LogEntry* const entry : entries) {
    const bool may_pass = co_await deliver(*entry, connection);
    if (!may_pass) co_return Fields();
  }
  for (LogEntry* const entry : entries) {
    entry->released_to = entry->holder = consumer;
    log_of(*consumer->run).update(*entry->job);
  }
  request.erase("session");
  co_return request;
}

}  // namespace ackboard::trial::kafka
