// The proxy's handlers of the requests that produce records, commit offsets and end transactions.
#include <algorithm>

#include "try/core/guess/messages.hpp"
#include "try/sources/kafka/compression.hpp"
#include "try/sources/kafka/kafka_proxy.hpp"

namespace ackboard::trial::kafka {

// A record is acknowledged by the last group that commits it.
Task<bool> Proxy::settle(Offsets offsets, std::shared_ptr<Transaction> transaction,
                         ConnectionPointer connection) {
  const Run& run = *connection->consumer->run;
  RunLog& log = log_of(run);
  const std::vector<LogEntry*> open = log.uncommitted();
  std::vector<Job*> jobs;
  for (const LogEntry* const entry : open) {
    if (!offsets.contains(entry->cursor) || entry->offset >= number_at(offsets.at(entry->cursor), "offset"))
      continue;
    Job& job = *entry->job;
    if (run.is_baseline()) traits.commit_delay = std::max(traits.commit_delay, loop.since(job.last_seen_at));
    job.last_seen_at = loop.now();  // the wait for a commit timer is no step of the handler
    if (std::ranges::count(open, entry->number, &LogEntry::number) == 1) jobs.push_back(&job);
  }
  const bool may_pass = co_await injector.at_each(MomentKind::acknowledged, jobs, connection);
  if (!may_pass || (transaction && transaction->state != Transaction::State::open)) co_return false;
  for (const auto& [cursor, fields] : offsets) {
    cursor->committed = number_at(fields, "offset");
    cursor->metadata = text_at(fields, "metadata");
    cursor->has_offset = true;
  }
  if (transaction) {
    transaction->state = Transaction::State::committed;
    for (const Produced& record : transaction->records) count_effect(record);
  }
  log.update_all();
  co_return co_await injector.at_each(MomentKind::settled, jobs, connection);
}

// Handles OffsetCommit, and TxnOffsetCommit, whose offsets count only when the transaction commits.
Task<Fields> Proxy::commit(Fields request, ConnectionPointer connection) {
  const ConsumerPointer consumer = connection->consumer;
  const std::vector<PartitionFields> wanted = partitions_in(request);
  Offsets offsets;
  for (const PartitionFields& each : wanted) {
    Partition* const partition = co_await log_of(*consumer->run).partition(each.name);
    offsets[&log_of(*consumer->run).cursor_of(*partition, text_at(request, "group"), consumer)] = each.fields;
  }
  std::shared_ptr<Transaction> transaction;
  if (request.contains("transaction")) {
    transaction = transactions.latest(request);
    if (!transaction) co_return with_error(request, transactions.why_none(request));
    if (text_at(request, "member").empty())
      traits.gaps.emplace(
          "instances that each have their own transactional.id (your transactions commit offsets without the "
          "group's member ID, so only a shared transactional.id fences a replaced process)");
  }
  if (const int error = coordinator.check_commit(request); error != 0) {
    recorder.trace(*consumer->run, "Kafka rejects an offset commit, because the group has rebalanced.");
    co_return with_error(request, error);
  }
  if (transaction) {
    for (const auto& [cursor, fields] : offsets) transaction->offsets[cursor] = fields;
    co_return request;
  }
  const bool may_pass = co_await settle(offsets, transaction, connection);
  co_return may_pass ? request : Fields();
}

Task<Fields> Proxy::end_transaction(Fields request, int fenced, ConnectionPointer connection) {
  Run& run = *connection->consumer->run;
  const bool commits = number_at(request, "commits") != 0;
  const std::shared_ptr<Transaction> transaction = transactions.latest(request);
  if (transaction && commits) {
    std::vector<Job*> jobs;
    for (const Produced& record : transaction->records) {
      if (std::ranges::count(jobs, record.job) == 0) jobs.push_back(record.job);
    }
    bool may_pass = co_await injector.at_each(MomentKind::broker_commit, jobs, connection);
    if (may_pass && transaction->state == Transaction::State::open)
      may_pass = co_await settle(transaction->offsets, transaction, connection);
    if (!may_pass) co_return Fields();
  } else if (transaction) {
    transaction->state = Transaction::State::aborted;
    recorder.trace(run, "Your consumer aborts its Kafka transaction.");
    loop.notify();
  }
  // The retry of a request that has taken effect succeeds too.
  if (transactions.latest(request, commits ? Transaction::State::committed : Transaction::State::aborted))
    co_return Fields::object();
  co_return object_with("error", transactions.why_none(request, fenced));
}

std::vector<Job*> Proxy::jobs_in(const std::vector<Record>& records) {
  std::vector<Job*> jobs;
  for (const Record& record : records) {
    std::string text = record.value + ' ' + record.key;
    for (const auto& header : record.headers) (text += ' ') += header.second;
    jobs.push_back(recorder.job_named_in(text));
  }
  return jobs;
}

// One thread can produce a record before another has subscribed to its topic. That record was no effect.
void Proxy::note_reader(const std::string& topic) {
  if (!read_topics_.insert(topic).second) return;
  const std::string destination = "the topic " + topic;
  if (std::ranges::count(history.baseline.destinations, destination) > 0) return;
  Run& run = history.runs.back();
  for (Job& job : run.jobs) {
    job.message_fields.erase(destination);
    if (job.messages.erase(destination) > 0 && run.is_baseline()) usual_topics_.insert(topic);
  }
}

// A record on a topic that the consumer reads is a retry or a further step. Any other record is an effect.
void Proxy::count_effect(const Produced& record) {
  const std::string destination = "the topic " + record.topic;
  if (record.job == nullptr) return injector.unnamed_messages.record(destination, record.value);
  if (read_topics_.contains(record.topic)) {
    // A dead-letter topic can have a listener that only logs. A topic that had the payment before is for
    // retries.
    const Run& run = recorder.run_of(*record.job);
    const auto copies = std::ranges::count_if(log_of(run).entries, [&](const LogEntry& each) {
      return each.job == record.job && each.cursor == &record.partition->cursors.front();
    });
    if (run.is_baseline()) usual_topics_.insert(record.topic);
    if (run.outage.awaits_retry && !usual_topics_.contains(record.topic) && copies <= 1)
      record.job->put_aside.push_back(destination);
    return;
  }
  record_message(*record.job, destination, record.value);
  if (record.job->run > 0 && std::ranges::count(history.baseline.destinations, destination) == 0)
    record.job->put_aside.push_back(destination);
}

// A resent batch gets the result of the first one, and is no further step of its job.
Task<Fields> Proxy::produce_batch(const PartitionFields& wanted, bool is_transactional,
                                  ConnectionPointer connection) {
  const Consumer& consumer = *connection->consumer;
  RunLog& log = log_of(*consumer.run);
  const std::string records = text_at(wanted.fields, "records");
  const Batch batch = first_batch(records);
  const std::vector<Record> decoded = decode_records(decompressed(batch.content, batch.codec), batch.count);
  const std::vector<Job*> jobs = jobs_in(decoded);
  std::pair key(wanted.name, sequence_key(batch));
  // The mock cluster draws producer IDs at random, so two processes can get the same one.
  if (!key.second.empty()) key.second += " " + std::to_string(consumer.group);
  if (!stored_batches_.contains(key)) {
    const bool was_retired = consumer.is_retired;
    bool may_pass = co_await injector.at_each(MomentKind::published, jobs, connection);
    const std::string destination = "the topic " + wanted.name.first;
    for (std::size_t i = 0; may_pass && i < jobs.size(); ++i) {
      if (jobs[i] == nullptr)
        may_pass = co_await injector.at_unnamed_message(destination, decoded[i].value, connection);
    }
    if (!may_pass || consumer.is_retired != was_retired) co_return Fields();
    if (std::exchange(connection->error, {})) co_return object_with("error", kTopicNotAuthorized);
  }
  while (loop.is_ok() && stored_batches_.contains(key) && stored_batches_.at(key).is_null())
    co_await loop.changed();
  const std::shared_ptr<Transaction> transaction =
      is_transactional ? transactions.latest(batch.header) : nullptr;
  if (is_transactional && !transaction) co_return object_with("error", transactions.why_none(batch.header));
  if (!key.second.empty() && !stored_batches_.try_emplace(key).second) co_return stored_batches_.at(key);
  const std::string stored = transaction ? without_transaction(batch) : records;
  const Fields result = co_await log.append(wanted.name, stored, jobs, true, transaction);
  stored_batches_.erase(key);
  if (number_at(result, "error") != 0) co_return result;
  if (!key.second.empty()) stored_batches_[key] = result;
  const Partition* const partition = co_await log.partition(wanted.name);
  for (std::size_t i = 0; i < jobs.size(); ++i) {
    const Produced record{jobs[i], partition, wanted.name.first, decoded[i].value};
    if (transaction) {
      transaction->records.push_back(record);
    } else {
      count_effect(record);
    }
  }
  co_return result;
}

Task<Fields> Proxy::produce(Fields request, ConnectionPointer connection) {
  const bool is_transactional = !text_at(request, "transaction").empty();
  const std::vector<PartitionFields> wanted = partitions_in(request);
  for (const PartitionFields& each : wanted) {
    const Fields result = co_await produce_batch(each, is_transactional, connection);
    if (result.is_null()) co_return result;
    each.fields.update(result);
  }
  co_return request;
}

}  // namespace ackboard::trial::kafka
