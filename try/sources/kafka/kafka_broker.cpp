#include "try/sources/kafka/kafka_broker.hpp"

#include <sys/stat.h>
#include <sys/wait.h>

#include <boost/algorithm/string/predicate.hpp>
#include <fstream>

#include "io/files/whole_file.hpp"
#include "try/core/net/address.hpp"
#include "try/live/option_values.hpp"
#include "try/process/start_deadline.hpp"
#include "try/sources/kafka/record_batch.hpp"
#include "try/sources/kafka/topics.hpp"
#include "try/sources/source_files.hpp"

namespace ackboard::trial::kafka {
namespace {

constexpr int kDefaultPort = 9092;

// Each request's layout takes the fields that it has from this object.
Fields request_for(const PartitionName& name, Fields partition) {
  constexpr int kMostBytes = 1 << 20;
  partition["index"] = name.second;
  partition["max_bytes"] = kMostBytes;
  Fields request{{"acks", -1}, {"timeout", Timeouts::kResponse.count()}, {"max_bytes", kMostBytes}};
  request["topics"][0]["name"] = name.first;
  request["topics"][0]["partitions"][0] = std::move(partition);
  return request;
}

std::string request_bytes(const Api& api, int version, const Fields& request) {
  const Fields header{{"key", static_cast<int>(api.key)}, {"version", version}, {"client", "ackboard"}};
  return with_size(encode(kRequestHeader, 0, header) + encode(api.request, version, request));
}

// The mock's log is new in each trial, but a consumer's store may remember the offsets of earlier trials. So
// the log starts at a number that grows faster than trials send records, and fits a 32-bit column.
std::int64_t first_offset_of_mock() {
  constexpr Millis kTimePerOffset{10};
  constexpr std::int64_t kOffsets = 1'000'000'000;
  return std::chrono::system_clock::now().time_since_epoch() / kTimePerOffset % kOffsets;
}

void move_offsets(Fields& partition, std::int64_t distance) {
  for (const char* const name : {"offset", "start", "end", "stable"}) {
    if (partition.contains(name) && number_at(partition, name) >= 0)  // -1 means none
      partition[name] = number_at(partition, name) + distance;
  }
}

}  // namespace

Broker::Broker(const TrialContext& context) : TrialContext(context), url_(options.setting("broker")) {
  if (options.setting("broker").empty()) return;
  if (const auto checked = check_kafka_url(url_); !checked) {
    loop.refuse(checked.error());
  } else {
    url_.host = resolve_allowed("the broker", url_.host, options, loop);
  }
}

Broker::~Broker() {
  if (mock_ <= 0 || !mock_guard_) return;
  kill_group(mock_);
  waitpid(mock_, nullptr, 0);
  mock_guard_->forget(mock_);
}

std::string Broker::title() const { return "the Kafka broker at " + address(); }

std::string Broker::address() const {
  return url_.host + ":" + std::to_string(url_.port.value_or(kDefaultPort));
}

Task<> Broker::start_mock() {
  first_offset_ = first_offset_of_mock();
  const ProcessGuard& guard = mock_guard_.emplace();
  const std::string address = mock_output_ = guard.folder() + "/address", errors = guard.folder() + "/errors";
  mock_input_ = guard.folder() + "/topics";
  if (mkfifo(mock_input_.c_str(), S_IRUSR | S_IWUSR) != 0)
    throw std::runtime_error("cannot create " + mock_input_);
  const FilePointer out(std::fopen(address.c_str(), "w"), std::fclose),
      error(std::fopen(errors.c_str(), "w"), std::fclose);
  if (!out || !error) throw std::runtime_error("cannot write " + address);
  const Launch command{{"python3", "-c", source_file("mock_cluster"), mock_input_},
                       {},
                       fileno(out.get()),
                       fileno(error.get())};
  const Launched launched = launch(command, guard);
  if (launched.fault == 0) mock_ = launched.group;
  StartDeadline deadline(loop.now(), Timeouts::kBaselineProgress);
  const auto is_busy = [this] { return activity_of(mock_).is_running; };
  while (mock_ > 0 && loop.is_ok() && !deadline.has_passed(loop.now(), is_busy)) {
    co_await loop.sleep(Timeouts::kFastPoll);
    const std::string line = read_whole_file(address).value_or("");
    url_ = Url(line);
    if (line.ends_with('\n')) co_return;
    if (waitpid(mock_, nullptr, WNOHANG) == mock_) guard.forget(std::exchange(mock_, -1));
  }
  loop.fail(
      TrialEnd::bad_input,
      "cannot start librdkafka's mock cluster. Install python3 and librdkafka (on Debian: apt-get install "
      "python3 librdkafka1), or name a running test broker: --broker kafka://127.0.0.1:9092",
      read_whole_file(errors).value_or(""));
}

// The mock cluster does not know the request CreateTopics.
Task<> Broker::create_in_mock(std::string name, std::int64_t partitions) {
  const auto is_created = [&] {
    return boost::contains(read_whole_file(mock_output_).value_or(""), '\n' + name + '\n');
  };
  if (is_created()) co_return;
  std::fstream pipe(mock_input_);
  pipe << name << ' ' << partitions << '\n' << std::flush;
  for (const Elapsed end = loop.now() + Timeouts::kResponse; !is_created() && loop.now() < end;)
    co_await loop.sleep(Timeouts::kRetirePoll);
}

Task<std::int64_t> Broker::create_topic(std::string name, std::int64_t partitions) {
  constexpr std::int64_t kInvalidTopic = 17, kInvalidPartitions = 37;
  if (!is_topic_name(name)) co_return kInvalidTopic;
  if (partitions < 1 || partitions > kMostPartitions) co_return kInvalidPartitions;
  Fields request = object_with("timeout", Timeouts::kResponse.count());
  request["topics"][0] = object_with("name", name);
  request["topics"][0]["count"] = partitions;
  request["topics"][0]["copies"] = 1;
  Fields response;
  if (mock_ > 0) {
    co_await create_in_mock(name, partitions);
  } else if (versions_.contains(ApiKey::create_topics)) {
    response = co_await call(ApiKey::create_topics, request);
  }
  Fields cluster = co_await metadata(request);
  const std::int64_t missing = number_at(cluster["topics"][0], "error"),
                     refusal = number_at(response["topics"][0], "error");
  co_return missing == 0 || refusal == 0 || refusal == kTopicExists ? missing : refusal;
}

Task<Fields> Broker::metadata(Fields request) {
  const auto is_being_created = [](const Fields& topic) {
    return number_at(topic, "error") == kUnknownTopic || number_at(topic, "error") == kNoLeader;
  };
  request["creates"] = 1;
  for (const Elapsed end = loop.now() + Timeouts::kGrace;;) {
    const Fields response = co_await call(ApiKey::metadata, request);
    if (std::ranges::none_of(field_at(response, "topics"), is_being_created) || loop.now() > end)
      co_return response;
    co_await loop.sleep(Timeouts::kPoll);
  }
}

Task<> Broker::negotiate() {
  const Fields nothing;
  const Fields response = co_await call(ApiKey::api_versions, nothing);
  for (const Fields& offer : field_at(response, "apis")) {
    const Api* const api = find_api(offer.at("key").get<int>());
    if (api == nullptr) continue;
    const int version = std::min(api->first_flexible - 1, offer.at("newest").get<int>());
    if (version >= api->oldest && version >= number_at(offer, "oldest")) versions_[api->key] = version;
  }
}

Task<std::uint64_t> Broker::count_records(std::string topic) {
  constexpr int kEarliest = -2;
  co_await negotiate();
  Fields request = object_with("creates", 0);
  request["topics"][0]["name"] = topic;
  Fields cluster = co_await call(ApiKey::metadata, request);
  const Fields partitions = cluster["topics"][0]["partitions"], earliest = object_with("time", kEarliest),
               latest;
  std::int64_t records = 0;
  for (const Fields& partition : partitions) {
    const PartitionName name(topic, number_at(partition, "index"));
    const Fields start = co_await call_partition(ApiKey::list_offsets, name, earliest);
    const Fields end = co_await call_partition(ApiKey::list_offsets, name, latest);
    records += std::max<std::int64_t>(0, number_at(end, "offset") - number_at(start, "offset"));
  }
  co_return static_cast<std::uint64_t>(records);
}

Task<> Broker::open() {
  if (options.setting("broker").empty()) co_await start_mock();
  if (loop.is_ok()) co_await negotiate();
  const Topics topics(options);
  for (const auto& topic : topics.partitions) {
    std::int64_t error = 0;
    if (loop.is_ok()) error = co_await create_topic(topic.first, topic.second);
    if (error != 0)
      loop.refuse(title() + " has no topic " + topic.first + " (Kafka error " + std::to_string(error) +
                  "). Create it first");
  }
  const PartitionName first(options.setting("kafka"), 0);
  const Fields latest;
  Fields request = object_with("creates", 1);
  request["topics"][0]["name"] = first.first;
  // A topic that the request creates has no leader at first.
  for (const Elapsed end = loop.now() + Timeouts::kResponse; loop.is_ok() && loop.now() < end;) {
    Fields cluster = co_await call(ApiKey::metadata, request);
    if (cluster["brokers"].size() > 1)
      co_return loop.refuse(
          title() + " is one of several in its cluster. Use a single test broker, or remove --broker");
    node = number_at(cluster["brokers"][0], "node");
    const Fields partition = co_await call_partition(ApiKey::list_offsets, first, latest);
    if (number_at(partition, "error") == 0) co_return;
    co_await loop.sleep(Timeouts::kPoll);
  }
  loop.refuse(title() + " has no topic " + first.first + ". Create it first");
}

Task<Fields> Broker::call(ApiKey key, Fields request) {
  if (key != ApiKey::api_versions && !versions_.contains(key)) {
    loop.refuse(title() +
                " shares no protocol version with Ackboard, which speaks those of Kafka 0.11 to 2.3. Remove "
                "--broker");
    co_return Fields();
  }
  const Api& api = *find_api(static_cast<int>(key));
  const auto socket = std::make_shared<tcp::socket>(loop.io());
  asio::steady_timer timeout(loop.io(), Timeouts::kProgress);
  timeout.async_wait([socket](ErrorCode cancelled) {
    if (!cancelled) socket->close(cancelled);
  });
  const auto port = static_cast<std::uint16_t>(url_.port.value_or(kDefaultPort));
  const ErrorCode error = co_await connect_to(*socket, url_.host, port);
  if (error) {
    loop.refuse("cannot connect to " + title() + ": " + error.message());
    co_return Fields();
  }
  const std::string bytes = request_bytes(api, versions_[key], request);
  co_await write_bytes(*socket, bytes);
  try {
    std::string buffer;
    const std::optional<std::string> message = co_await read_message(*socket, buffer);
    if (!message) throw Malformed();
    std::string_view rest = *message;
    decode(kResponseHeader, 0, rest);
    co_return decode(api.response, versions_[key], rest);
  } catch (const Malformed&) {
    loop.refuse(title() + " sent no valid response. Use a listener without TLS or SASL");
  }
  co_return Fields();
}

Task<Fields> Broker::call_partition(ApiKey key, PartitionName name, Fields partition) {
  move_offsets(partition, -first_offset_);
  const Fields request = request_for(name, std::move(partition));
  Fields response = co_await call(key, request);
  Fields result = response["topics"][0]["partitions"][0];
  if (result.is_null()) result["error"] = kUnknownTopic;
  result["index"] = name.second;
  move_offsets(result, first_offset_);
  if (const std::string records = text_at(result, "records"); !records.empty())
    result["records"] = first_batch_moved(records, first_offset_);
  co_return result;
}

}  // namespace ackboard::trial::kafka
