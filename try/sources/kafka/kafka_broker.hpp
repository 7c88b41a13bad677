// A client of the broker that stores the records: the one of --broker, or librdkafka's mock cluster.
#pragma once

#include "try/core/url.hpp"
#include "try/sources/kafka/kafka_socket.hpp"
#include "try/sources/source.hpp"

namespace ackboard::trial::kafka {

using PartitionName = std::pair<std::string, std::int64_t>;  // the topic and the index

class Broker : private TrialContext {
 public:
  explicit Broker(const TrialContext& context);
  ~Broker();
  Broker(const Broker&) = delete;
  Broker& operator=(const Broker&) = delete;

  // Returns when the topic of --kafka is ready, or fails the trial.
  Task<> open();
  // Uses the newest version that both sides know. Returns null, and fails the trial, without a response.
  Task<Fields> call(ApiKey key, Fields request);
  // Sends a Produce, Fetch or ListOffsets for one partition, and returns that partition's result.
  Task<Fields> call_partition(ApiKey key, PartitionName name, Fields partition);

  std::int64_t node = 0;

 private:
  Task<> start_mock();
  Task<> negotiate();
  [[nodiscard]] std::string title() const;

  Url url_;
  std::map<ApiKey, int> versions_;
  std::optional<ProcessGuard> mock_guard_;
  pid_t mock_ = -1;
  std::int64_t first_offset_ = 0;  // call_partition() adds it to the broker's own offsets
};

}  // namespace ackboard::trial::kafka
