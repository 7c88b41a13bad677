// A response lists the same topics and partitions as its request, so most handlers fill in the request.
#include "try/sources/kafka/kafka_proxy.hpp"

#include <algorithm>

#include "try/core/net/address.hpp"
#include "try/process/external.hpp"
#include "try/sources/kafka/offers.hpp"
#include "try/sources/kafka/topics.hpp"

namespace ackboard::trial::kafka {
namespace {

// Other clients call their assignment strategies "range", "roundrobin" and the like.
bool is_from_kafkajs(const Fields& join) {
  const Fields& protocols = join.at("protocols");
  return !protocols.empty() && text_at(protocols.front(), "name") == "RoundRobinAssigner";
}

}  // namespace

RunLog& Proxy::log_of(const Run& run) {
  const auto [found, is_new] = logs_.try_emplace(run.index, loop, broker_);
  if (is_new && run.is_reused) found->second.follow(std::prev(found)->second);
  return found->second;
}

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
  const bool is_flexible = is_known && api->is_flexible(version);
  Fields response;
  if (key == static_cast<int>(ApiKey::api_versions)) {
    response = offered_versions(is_known);
    if (!is_known) version = 0;
  } else if (is_known) {
    if (is_flexible) skip_tagged_fields(rest);  // those of the header
    Fields request = decode(api->request, version, rest, is_flexible);
    request["version"] = version;
    request["client"] = header.at("client");
    if (api->key == ApiKey::metadata && version == 0 && request["topics"].empty())
      request["topics"] = nullptr;  // all topics
    response = co_await respond(api->key, request, connection);
    if (api->key == ApiKey::produce && number_at(request, "acks") == 0) co_return !response.is_null();
  } else {
    loop.refuse(unknown_request_error(key, version));
  }
  if (response.is_null()) co_return false;
  const std::string bytes = with_size(encode(kResponseHeader, 0, header, is_flexible) +
                                      encode(api->response, version, response, is_flexible));
  co_return co_await write_bytes(connection->socket, bytes);
}

Task<Fields> Proxy::respond(ApiKey key, Fields request, ConnectionPointer connection) {
  const int fenced = number_at(request, "version") >= 2 ? kProducerFenced : kInvalidEpoch;
  if (key == ApiKey::join_group || key == ApiKey::group_heartbeat) traits.further.rebalances = true;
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
    case ApiKey::transaction_offsets:
      co_return co_await commit(request, connection);
    case ApiKey::offset_fetch:
      co_return co_await committed_offsets(request, connection);
    case ApiKey::find_coordinator:
      co_return own_address(*connection);
    case ApiKey::join_group:
      if (is_from_kafkajs(request)) traits.client_library = "KafkaJS";
      co_return co_await coordinator.join(request, connection);
    case ApiKey::sync_group:
      co_return co_await coordinator.sync(request);
    case ApiKey::heartbeat:
      co_return object_with("error", coordinator.heartbeat(request));
    case ApiKey::leave_group:
      co_return coordinator.leave(request);
    case ApiKey::group_heartbeat:
      co_return co_await group_heartbeat(request, connection);
    case ApiKey::add_partitions:
      co_return with_error(request, transactions.begin(request, fenced));
    case ApiKey::add_offsets:
      co_return object_with("error", transactions.begin(request, fenced));
    case ApiKey::end_transaction:
      co_return co_await end_transaction(request, fenced, connection);
    case ApiKey::init_producer_id:
      if (!text_at(request, "transaction").empty())
        co_return transactions.init(request, connection->consumer);
      [[fallthrough]];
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

// Creates missing topics, and gives each topic an ID. Without leader epochs, a client does not ask to
// validate its offsets.
Task<Fields> Proxy::metadata(Fields request, ConnectionPointer connection) {
  has_listed_topics = has_listed_topics || field_at(request, "topics").is_null();
  auto& known = coordinator.topics;
  Fields names = request["topics"], unknown;
  names.clear();
  for (Fields& topic : request["topics"]) {
    for (const auto& [name, info] : known) {
      if (info.id == text_at(topic, "id")) topic["name"] = name;
    }
    (text_at(topic, "name").empty() ? unknown : names).push_back(topic);
  }
  request["topics"] = names;
  Fields response = co_await broker_.metadata(request);
  if (response.is_null()) co_return response;
  for (Fields& topic : response["topics"]) {
    if (number_at(topic, "error") != 0) continue;
    TopicInfo& info = known[text_at(topic, "name")];
    if (info.id.empty()) info.id = "ackboard" + encode("number:8", 0, object_with("number", known.size()));
    info.partitions = std::ssize(topic["partitions"]);
    topic["id"] = info.id;
  }
  for (Fields& topic : unknown) {
    topic["error"] = kUnknownTopicId;
    topic["partitions"] = Fields::array();
    response["topics"].push_back(topic);
  }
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

Task<Fields> Proxy::group_heartbeat(Fields request, ConnectionPointer connection) {
  if (!text_at(request, "pattern").empty()) {
    loop.refuse(
        "your consumer has the broker match its topics with a regular expression. Subscribe by name, or set "
        "group.protocol to classic for the trial");
    co_return Fields();
  }
  if (!request["topics"].empty()) co_await metadata(request, connection);
  co_return co_await coordinator.group_heartbeat(request, connection);
}

}  // namespace ackboard::trial::kafka
