// The records and committed offsets of the current run. The consumer sees no other records.
//
// Several groups get each record in the order of their names, and the last commit acknowledges it.
#pragma once

#include <list>

#include "try/sources/kafka/kafka_broker.hpp"

namespace ackboard::trial::kafka {

struct Transaction;

// The position of one group in one partition.
struct Cursor {
  std::int64_t committed = 0;
  std::string group{}, metadata{};  // the latter is the text of its last commit
  bool has_offset = true;           // false for a group ID that is new after a restart
  bool is_awaited = true;           // the run waits for its commits
  ConsumerPointer reader{};         // the process that last asked for its committed offset
  ConsumerPointer fetcher{};        // the process that last began to fetch
  // A fetch names no group, so these identify it.
  std::string client{};
  std::optional<Elapsed> asked_at{};  // set from the request for the offset until the next fetch
  std::vector<std::weak_ptr<Connection>> connections{};
};

struct Partition {
  std::int64_t start = 0, end = 0;
  std::list<Cursor> cursors{};  // at least one, which has no group until one asks for it
};

// One record as one group sees it.
struct LogEntry {
  Partition* partition = nullptr;
  Cursor* cursor = nullptr;
  std::int64_t offset = 0;
  std::size_t number = 0;  // counts the records of all partitions
  Job* job = nullptr;
  bool is_from_consumer = false;
  std::shared_ptr<const Transaction> transaction{};
  Millis unix_time{0};                      // when it was produced
  ConsumerPointer released_to{}, holder{};  // the process that may fetch it, and the last one that did
  Elapsed due{0};                           // it is not delivered again before this time

  [[nodiscard]] bool is_uncommitted() const;
};

class RunLog {
 public:
  RunLog(Loop& loop, Broker& broker) : loop_(loop), broker_(broker) {}

  // Takes over the groups of the run before, whose process goes on.
  void follow(RunLog& earlier);
  // A partition starts where the broker's ended when the run first used it.
  Task<Partition*> partition(PartitionName name);
  // Produces a batch that has one record for each of `jobs`, and returns the broker's result.
  Task<Fields> append(PartitionName name, std::string batch, std::vector<Job*> jobs, bool is_from_consumer,
                      std::shared_ptr<const Transaction> transaction);
  Cursor& cursor_of(Partition& partition, const std::string& group, const ConsumerPointer& process);
  // Finds the group that fetches over this connection, and records the fetch.
  Cursor& begin_fetch(Partition& partition, const ConnectionPointer& connection, const std::string& client,
                      std::int64_t offset);
  // Sorted by record, and then by group.
  [[nodiscard]] std::vector<LogEntry*> uncommitted();
  // Sets `is_out` and `is_settled` from the job's records.
  void update(Job& job);
  void update_all();

  std::list<LogEntry> entries;
  std::map<PartitionName, Partition> partitions;

 private:
  Loop& loop_;
  Broker& broker_;
};

}  // namespace ackboard::trial::kafka
