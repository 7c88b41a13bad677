// A response lists the same topics and partitions as its request, so most handlers fill in the request.
#include "try/sources/kafka/kafka_proxy.hpp"

#include <algorithm>

#include "try/core/guess/messages.hpp"
#include "try/core/net/address.hpp"
#include "try/process/external.hpp"
#include "try/sources/kafka/compression.hpp"
#include "try/sources/kafka/record_batch.hpp"
#include "try/sources/kafka/topics.hpp"

namespace ackboard::trial::kafka {
namespace {

struct PartitionFields {
  PartitionName name;
  Fields& fields;
};

std::vector<PartitionFields> partitions_in(Fields& message) {
  std::vector<PartitionFields> all;
  if (message["topics"].is_null()) message["topics"] = Fields::array();
  for (Fields& topic : message["topics"]) {
    for (Fields& each : topic["partitions"])
      all.push_back({{text_at(topic, "name"), number_at(each, "index")}, each});
  }
  return all;
}

// A client that asks in a newer version learns only the versions in which it may ask again (KIP-511).
Fields offered_versions(bool is_understood) {
  Fields response = object_with("error", is_understood ? 0 : kUnsupportedVersion);
  for (const Api& api : apis()) {
    if (is_understood || api.key == ApiKey::api_versions)
      response["apis"].push_back(
          {{"key", static_cast<int>(api.key)}, {"oldest", api.oldest}, {"newest", api.newest}});
  }
  return response;
}

// Other clients call their assignment strategies "range", "roundrobin" and the like.
bool is_from_kafkajs(const Fields& join) {
  const Fields& protocols = join.at("protocols");
  return !protocols.empty() && text_at(protocols.front(), "name") == "RoundRobinAssigner";
}

std::string unknown_request_error(int key, int version) {
  constexpr int kSaslHandshake = 17, kConsumerGroupHeartbeat = 68;
  if (key == kSaslHandshake)
    return "your consumer uses SASL. Set security.protocol to PLAINTEXT for the trial";
  if (key == kConsumerGroupHeartbeat) return "set your consumer's group.protocol to classic for the trial";
  return "your consumer sent version " + std::to_string(version) + " of the Kafka request with API key " +
         std::to_string(key) +
         ", which Ackboard does not offer. Let the client negotiate versions or set it to "
         "Kafka 2.1, and turn off administrative requests";
}

}  // namespace

Task<> Proxy::serve(ConnectionPointer connection) {
  try {
    std::string buffer;
    for (bool is_open = true; is_open;) {
      const std::optional<std::string> message = co_await read_message(connection->socket, buffer);
      if (!message || connection->consumer->is_dead) break;
      is_open = co_await exchange(*message, connection);
    }
  } catch (const Malformed&) {
    loop.refuse(
        "cannot read a Kafka request of your consumer. If it uses TLS, set security.protocol to PLAINTEXT "
        "for the trial");
  }
  connection->close();
}

Task<bool> Proxy::exchange(std::string message, ConnectionPointer connection) {
  std::string_view rest = message;
  const Fields header = decode(kRequestHeader, 0, rest);
  const int key = header.at("key").get<int>();
  int version = header.at("version").get<int>();
  const Api* const api = find_api(key);
  const bool is_known = api != nullptr && version >= api->oldest && version <= api->newest;
  Fields response;
  if (key == static_cast<int>(ApiKey::api_versions)) {
    response = offered_versions(is_known);
    if (!is_known) version = 0;
  } else if (is_known) {
    Fields request = decode(api->request, version, rest);
    if (api->key == ApiKey::metadata && version == 0 && request["topics"].empty())
      request["topics"] = nullptr;  // all topics
    response = co_await respond(api->key, request, connection);
    if (api->key == ApiKey::produce && number_at(request, "acks") == 0) co_return !response.is_null();
  } else {
    loop.refuse(unknown_request_error(key, version));
  }
  if (response.is_null()) co_return false;
  const std::string bytes =
      with_size(encode(kResponseHeader, 0, header) + encode(api->response, version, response));
  co_return co_await write_bytes(connection->socket, bytes);
}

Task<Fields> Proxy::respond(ApiKey key, Fields request, ConnectionPointer connection) {
  if (!text_at(request, "transaction").empty() || number_at(request, "is_transaction") != 0) {
    loop.refuse(
        "Kafka transactions are not supported. They do not cover a charge or a database write, so test those "
        "without transactional.id");
    co_return Fields();
  }
  switch (key) {
    case ApiKey::produce:
      co_return co_await produce(request, connection);
    case ApiKey::fetch:
      co_return co_await fetch(request, connection);
    case ApiKey::list_offsets:
      co_return co_await list_offsets(request, connection);
    case ApiKey::create_topics:
      co_return co_await create_topics(request);
    case ApiKey::metadata:
      co_return co_await metadata(request, connection);
    case ApiKey::offset_commit:
      co_return co_await commit(request, connection);
    case ApiKey::offset_fetch:
      co_return co_await committed_offsets(request, connection);
    case ApiKey::find_coordinator:
      co_return own_address(*connection);
    case ApiKey::join_group:
      if (is_from_kafkajs(request)) traits.client_library = "KafkaJS";
      co_return co_await coordinator_.join(request, connection);
    case ApiKey::sync_group:
      co_return co_await coordinator_.sync(request);
    case ApiKey::heartbeat:
      co_return object_with("error", coordinator_.heartbeat(request));
    case ApiKey::leave_group:
      co_return coordinator_.leave(request);
    default:
      co_return co_await broker_.call(key, request);
  }
}

Fields Proxy::own_address(const Connection& connection) const {
  ErrorCode closed;
  return {{"node", broker_.node},
          {"host", advertised_host(options)},
          {"port", connection.socket.local_endpoint(closed).port()}};
}

// Creates missing topics. Without leader epochs, a client does not ask to validate its offsets.
Task<Fields> Proxy::metadata(Fields request, ConnectionPointer connection) {
  has_listed_topics = has_listed_topics || field_at(request, "topics").is_null();
  Fields response = co_await broker_.metadata(request);
  if (response.is_null()) co_return response;
  response["brokers"].clear();
  response["brokers"].push_back(own_address(*connection));
  response["controller"] = broker_.node;
  for (const PartitionFields& each : partitions_in(response)) each.fields.erase("epoch");
  co_return response;
}

Task<Fields> Proxy::create_topics(Fields request) {
  const bool only_validates = number_at(request, "validates") != 0;
  for (Fields& topic : request["topics"]) {
    const std::string name = text_at(topic, "name");
    const std::int64_t placed = std::ssize(field_at(topic, "places")), count = number_at(topic, "count");
    const std::int64_t partitions = count >= 0 ? count : placed > 0 ? placed : kUsualPartitions;
    if (only_validates) continue;
    const std::int64_t error = co_await broker_.create_topic(name, partitions);
    topic["error"] = error;
  }
  co_return request;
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
    each.fields["offset"] = is_found                  ? found->offset
                            : time.count() >= 0       ? kNone
                            : time.count() == kLatest ? partition->end
                                                      : partition->start;
  }
  co_return request;
}

// The first group of a run has committed all earlier records. A process with a new group ID has no offset.
Task<Fields> Proxy::committed_offsets(Fields request, ConnectionPointer connection) {
  RunLog& log = log_of(*connection->consumer->run);
  const std::string group = text_at(request, "group");
  const std::vector<PartitionFields> wanted = partitions_in(request);
  for (const PartitionFields& each : wanted) {
    Partition* const partition = co_await log.partition(each.name);
    if (!partition->reader || partition->group == group) {
      each.fields["offset"] = partition->committed;
      each.fields["metadata"] = partition->metadata;
    } else if (partition->reader == connection->consumer) {
      loop.refuse("two groups of your consumer read the topic " + each.name.first + ". Test one at a time");
    }
    partition->group = group;
    partition->reader = connection->consumer;
  }
  co_return request;
}

Task<std::vector<LogEntry*>> Proxy::fetch_partition(PartitionName name, Fields& fields,
                                                    ConsumerPointer consumer) {
  RunLog& log = log_of(*consumer->run);
  const Partition* const partition = co_await log.partition(name);
  if (name.first != input.first) other_topic = name.first;
  fields["start"] = partition->start;
  fields["end"] = fields["stable"] = partition->end;
  std::vector<LogEntry*> entries;
  if (number_at(fields, "offset") > partition->end) {
    fields["error"] = kOutOfRange;
    co_return entries;
  }
  if (name == input && !std::exchange(consumer->is_subscribed, true)) loop.notify();
  for (LogEntry& entry : log.entries) {
    if (entry.partition != partition || consumer->is_retired) continue;
    if (entry.offset >= number_at(fields, "offset")) {
      entries.push_back(&entry);
    } else {  // the consumer has this record, or has skipped it
      entry.released_to = entry.holder = consumer;
    }
  }
  if (entries.empty()) co_return entries;
  const LogEntry& next = *entries.front();
  if (next.due > loop.now_with_skips() || (next.is_uncommitted() && next.released_to != consumer))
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

// The proxy does the long polling, and ends it early if another request is waiting behind it.
Task<Fields> Proxy::fetch(Fields request, ConnectionPointer connection) {
  constexpr std::uint32_t kQuickDeliveries = 4;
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
    partition->fetcher = consumer;
  }
  for (ErrorCode closed; loop.is_ok() && !connection->has_hung_up();) {
    for (const PartitionFields& each : wanted) {
      const std::vector<LogEntry*> found = co_await fetch_partition(each.name, each.fields, consumer);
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
    Job& job = *entry->job;
    if (entry->holder == consumer) ++job.seeks;
    const bool is_awaited = injector.has_lasting_error(job) || recorder.run_of(job).has_hopeless_job();
    if (++job.attempts > kQuickDeliveries && !is_awaited)
      entry->due = loop.now_with_skips() + Timeouts::kSlowAttempt;
    recorder.run_of(*entry->job).last_delivered = entry->job->number;
    const bool may_pass = co_await injector.at(MomentKind::delivered, entry->job, connection);
    if (!may_pass) co_return Fields();
  }
  for (LogEntry* const entry : entries) {
    entry->released_to = entry->holder = consumer;
    log_of(*consumer->run).update(*entry->job);
  }
  request.erase("session");
  co_return request;
}

Task<Fields> Proxy::commit(Fields request, ConnectionPointer connection) {
  Run& run = *connection->consumer->run;
  RunLog& log = log_of(run);
  const std::vector<PartitionFields> wanted = partitions_in(request);
  if (const int error = coordinator_.check_commit(request); error != 0) {
    recorder.trace(run, "Kafka rejects an offset commit, because the group has rebalanced.");
    for (const PartitionFields& each : wanted) each.fields["error"] = error;
    co_return request;
  }
  std::vector<Job*> jobs;
  std::map<Partition*, Fields> offsets;
  for (const PartitionFields& each : wanted) {
    Partition* const partition = co_await log.partition(each.name);
    offsets[partition] = each.fields;
    for (const LogEntry* const entry : log.uncommitted()) {
      if (entry->partition == partition && entry->offset < number_at(each.fields, "offset"))
        jobs.push_back(entry->job);
    }
  }
  for (Job* const job : jobs) {  // the wait for a commit timer is no step of the handler
    if (run.is_baseline()) traits.commit_delay = std::max(traits.commit_delay, loop.since(job->last_seen_at));
    job->last_seen_at = loop.now();
  }
  bool may_pass = co_await injector.at_each(MomentKind::acknowledged, jobs, connection);
  if (!may_pass) co_return Fields();
  for (const auto& [partition, fields] : offsets) {
    partition->committed = number_at(fields, "offset");
    partition->metadata = text_at(fields, "metadata");
  }
  for (Job* const job : jobs) log.update(*job);
  may_pass = co_await injector.at_each(MomentKind::settled, jobs, connection);
  if (!may_pass) co_return Fields();
  co_return request;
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

// A record on a topic that the consumer reads is a retry or a further step. Any other record is an effect.
Task<Fields> Proxy::produce(Fields request, ConnectionPointer connection) {
  const Consumer& consumer = *connection->consumer;
  RunLog& log = log_of(*consumer.run);
  const std::vector<PartitionFields> wanted = partitions_in(request);
  for (const PartitionFields& each : wanted) {
    const std::string records = text_at(each.fields, "records"), destination = "the topic " + each.name.first;
    const Batch batch = first_batch(records);
    const std::vector<Record> decoded = decode_records(decompressed(batch.content, batch.codec), batch.count);
    const std::vector<Job*> jobs = jobs_in(decoded);
    const bool was_retired = consumer.is_retired;
    const bool may_pass = co_await injector.at_each(MomentKind::published, jobs, connection);
    if (!may_pass || consumer.is_retired != was_retired) co_return Fields();
    if (std::exchange(connection->error, {})) {
      each.fields["error"] = kTopicNotAuthorized;
      continue;
    }
    const Fields result = co_await log.append(each.name, records, jobs, true);
    const Partition* const partition = co_await log.partition(each.name);
    each.fields = result;
    for (std::size_t i = 0; i < jobs.size(); ++i) {
      Job* const job = jobs[i];
      if (job == nullptr || partition->reader || number_at(result, "error") != 0) continue;
      record_message(*job, destination, decoded[i].value);
      if (job->run > 0 && std::ranges::count(history.baseline.destinations, destination) == 0)
        job->put_aside.push_back(destination);
    }
  }
  co_return request;
}

}  // namespace ackboard::trial::kafka
