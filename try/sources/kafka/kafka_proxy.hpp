// The broker as the consumer sees it. The proxy decodes every request, and reports fetches, offset commits
// and produced records to the injector.
#pragma once

#include "try/sources/kafka/coordinator.hpp"
#include "try/sources/kafka/record_batch.hpp"
#include "try/sources/kafka/run_log.hpp"

namespace ackboard::trial::kafka {

class Proxy : private SourceContext {
 public:
  Proxy(const SourceContext& context, Broker& broker) : SourceContext(context), broker_(broker) {}

  Task<> serve(ConnectionPointer connection);
  RunLog& log_of(const Run& run) { return logs_.try_emplace(run.index, loop, broker_).first->second; }

  const PartitionName input{options.setting("kafka"), 0};
  std::string other_topic;         // one that the consumer reads, but that --kafka does not name
  bool has_listed_topics = false;  // the consumer asked for all of them, so it may not name one that it needs

 private:
  // Returns false if the connection must end.
  Task<bool> exchange(std::string message, ConnectionPointer connection);
  // These return null if the connection must end.
  Task<Fields> respond(ApiKey key, Fields request, ConnectionPointer connection);
  Task<Fields> metadata(Fields request, ConnectionPointer connection);
  Task<Fields> create_topics(Fields request);
  Task<Fields> list_offsets(Fields request, ConnectionPointer connection);
  Task<Fields> committed_offsets(Fields request, ConnectionPointer connection);
  Task<Fields> fetch(Fields request, ConnectionPointer connection);
  Task<Fields> commit(Fields request, ConnectionPointer connection);
  Task<Fields> produce(Fields request, ConnectionPointer connection);

  // Fills in the response for one partition, and returns the records in it.
  Task<std::vector<LogEntry*>> fetch_partition(PartitionName name, Fields& fields, ConsumerPointer consumer);
  std::vector<Job*> jobs_in(const std::vector<Record>& records);
  [[nodiscard]] Fields own_address(const Connection& connection) const;

  Broker& broker_;
  std::size_t polls_without_input_ = 0;  // in a row
  Coordinator coordinator_{loop};
  std::map<std::size_t, RunLog> logs_;
};

}  // namespace ackboard::trial::kafka
