// A client of the broker that stores the records: the one of --broker, or librdkafka's mock cluster.
#pragma once

#include "try/core/url.hpp"
#include "try/live/source.hpp"
#include "try/sources/kafka/kafka_socket.hpp"

namespace ackboard::trial::kafka {

class Broker : private TrialContext {
 public:
  explicit Broker(const TrialContext& context);
  ~Broker();
  Broker(const Broker&) = delete;
  Broker& operator=(const Broker&) = delete;

  // Returns when the topics of --kafka and --topics are ready, or fails the trial.
  Task<> open();
  // Counts the records in all partitions of the broker of --broker. Call this instead of open().
  Task<std::uint64_t> count_records(std::string topic);
  // Uses the newest version that both sides know. Returns null, and fails the trial, without a response.
  Task<Fields> call(ApiKey key, Fields request);
  // Returns an error code. A topic that exists stays as it is, and is no error.
  Task<std::int64_t> create_topic(std::string name, std::int64_t partitions);
  // Creates missing topics if the broker allows it, and waits a little until they have leaders.
  Task<Fields> metadata(Fields request);
  // Sends a Produce, Fetch or ListOffsets for one partition, and returns that partition's result.
  Task<Fields> call_partition(ApiKey key, PartitionName name, Fields partition);
  [[nodiscard]] std::string address() const;  // HOST:PORT

  std::int64_t node = 0;

 private:
  Task<> start_mock();
  Task<> create_in_mock(std::string name, std::int64_t partitions);
  Task<> negotiate();
  [[nodiscard]] std::string title() const;

  Url url_;
  std::map<ApiKey, int> versions_;
  std::optional<ProcessGuard> mock_guard_;
  pid_t mock_ = -1;
  std::string mock_input_, mock_output_;  // paths
  std::int64_t first_offset_ = 0;         // call_partition() adds it to the broker's own offsets
};

}  // namespace ackboard::trial::kafka
