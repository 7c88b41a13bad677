// The broker as the consumer sees it. The proxy decodes every request, and reports fetches, offset commits
// and produced records to the injector.
#pragma once

#include "try/sources/kafka/coordinator.hpp"
#include "try/sources/kafka/record_batch.hpp"
#include "try/sources/kafka/transactions.hpp"

namespace ackboard::trial::kafka {

class Proxy : private SourceContext {
 public:
  Proxy(const SourceContext& context, Broker& broker) : SourceContext(context), broker_(broker) {}

  Task<> serve(ConnectionPointer connection);
  RunLog& log_of(const Run& run);

  Coordinator coordinator{loop};
  Transactions transactions{*this};
  const PartitionName input{options.setting("kafka"), 0};
  std::string other_topic;         // one that the consumer reads, but that --kafka does not name
  bool has_listed_topics = false;  // the consumer asked for all of them, so it may not name one that it needs

 private:
  // Returns false if the connection must end.
  Task<bool> exchange(std::string message, ConnectionPointer connection);
  // The handlers return null if the connection must end. A request also has its header's "version" and
  // "client".
  Task<Fields> respond(ApiKey key, Fields request, ConnectionPointer connection);
  Task<Fields> metadata(Fields request, ConnectionPointer connection);
  Task<Fields> create_topics(Fields request);
  Task<Fields> group_heartbeat(Fields request, ConnectionPointer connection);
  [[nodiscard]] Fields own_address(const Connection& connection) const;

  // These are in proxy_reads.cpp.
  Task<Fields> list_offsets(Fields request, ConnectionPointer connection);
  Task<Fields> committed_offsets(Fields request, ConnectionPointer connection);
  Task<> fill_in_offsets(Fields& group, const Fields& request, ConsumerPointer consumer);
  Task<Fields> fetch(Fields request, ConnectionPointer connection);
  // Fills in the response for one partition, and returns the records in it.
  Task<std::vector<LogEntry*>> fetch_partition(const PartitionFields& wanted, const Cursor& cursor,
                                               bool reads_committed, ConsumerPointer consumer);
  Task<bool> deliver(LogEntry& entry, ConnectionPointer connection);
  std::int64_t readable_end(const RunLog& log, const Partition& partition, bool reads_committed);

  // These are in proxy_writes.cpp.
  Task<Fields> commit(Fields request, ConnectionPointer connection);
  Task<Fields> produce(Fields request, ConnectionPointer connection);
  // Returns the result for one partition.
  Task<Fields> produce_batch(const PartitionFields& wanted, bool is_transactional,
                             ConnectionPointer connection);
  Task<Fields> end_transaction(Fields request, int fenced, ConnectionPointer connection);
  // Commits the offsets, and the transaction if there is one. Returns false if the connection must end.
  Task<bool> settle(Offsets offsets, std::shared_ptr<Transaction> transaction, ConnectionPointer connection);
  std::vector<Job*> jobs_in(const std::vector<Record>& records);
  void count_effect(const Produced& record);
  void note_reader(const std::string& topic);

  Broker& broker_;
  std::size_t polls_without_input_ = 0;  // in a row
  std::map<std::size_t, RunLog> logs_;
  // The results for the batches of idempotent producers. One is null while the broker stores its batch.
  std::map<std::pair<PartitionName, std::string>, Fields> stored_batches_;
  std::set<std::string> read_topics_;                // by any process of the trial
  std::set<std::string> usual_topics_{input.first};  // the consumer reads a payment there without a fault
};

}  // namespace ackboard::trial::kafka
