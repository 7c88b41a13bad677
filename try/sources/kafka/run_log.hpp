// The records and committed offsets of the current run. The consumer sees no other records.
#pragma once

#include <deque>

#include "try/sources/kafka/kafka_broker.hpp"

namespace ackboard::trial::kafka {

struct Partition {
  std::int64_t start = 0, end = 0, committed = 0;
  std::string group{}, metadata{};  // the group that reads it, and the text of its last commit
  ConsumerPointer reader{};         // the process that last asked for its committed offset
  ConsumerPointer fetcher{};        // the process that last began to fetch from it
};

struct LogEntry {
  Partition* partition = nullptr;
  std::int64_t offset = 0;
  Job* job = nullptr;
  bool is_from_consumer = false;
  Millis unix_time{0};                      // when it was produced
  ConsumerPointer released_to{}, holder{};  // the process that may fetch it, and the last one that did
  Elapsed due{0};                           // it is not delivered again before this time

  // A record on a topic that the consumer does not read needs no commit.
  [[nodiscard]] bool is_uncommitted() const {
    return job != nullptr && offset >= partition->committed && (!is_from_consumer || partition->reader);
  }
};

class RunLog {
 public:
  RunLog(Loop& loop, Broker& broker) : loop_(loop), broker_(broker) {}

  // A partition starts where the broker's ended when the run first used it.
  Task<Partition*> partition(PartitionName name);
  // Produces a batch that has one record for each of `jobs`, and returns the broker's result.
  Task<Fields> append(PartitionName name, std::string batch, std::vector<Job*> jobs, bool is_from_consumer);
  [[nodiscard]] std::vector<LogEntry*> uncommitted();
  // Sets `is_out` and `is_settled` from the job's records.
  void update(Job& job);

  std::deque<LogEntry> entries;  // in the order in which they were produced
  std::map<PartitionName, Partition> partitions;

 private:
  Loop& loop_;
  Broker& broker_;
};

}  // namespace ackboard::trial::kafka
