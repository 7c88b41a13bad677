// Serves the consumer's requests to AWS: finds the payment of each, injects faults, and records messages.
#pragma once

#include "try/live/service.hpp"
#include "try/services/aws/dynamo_snapshot.hpp"
#include "try/services/aws/fifo_window.hpp"
#include "try/services/unnamed_reads.hpp"

namespace ackboard::trial {

void lead_to_aws_proxy(Consumer& consumer, std::uint16_t port, const TrialOptions& options);
// An SDK may send its next request to the host in a queue's URL.
void keep_queue_at_proxy(HttpAnswer& response, Consumer& consumer);

class AwsProxy : public Service, protected ServiceContext {
 public:
  explicit AwsProxy(const ServiceContext& context) : ServiceContext(context) {}

  void attach(const ConsumerPointer& consumer) override;
  void inspect(const Consumer& consumer) override;
  [[nodiscard]] std::string obstacles() const override;
  Task<> read_store(Snapshot& snapshot) override { return reader_.read(snapshot); }
  Task<> serve(ConnectionPointer connection);

 protected:
  virtual Task<AwsResponse> respond(HttpRequest request, ConnectionPointer connection);
  void record_unnamed_message(const std::string& destination, const std::string& body,
                              const std::string& deduplication_id);

  FifoWindow fifo_{*this};

 private:
  struct Step {
    HttpRequest request;
    ConnectionPointer connection;
    AwsCall call{request};
    std::string form{};                         // "PutItem orders to dynamodb"
    Job *job = nullptr, *queued_job = nullptr;  // the latter for a worker's write that names no payment
    Job* reader = nullptr;                      // stands in for `job` in such a read
    bool is_named = false;
  };
  struct Token {
    Fields items;
    bool is_of_next_day = false;
  };

  void find_job(Step& step);
  void note_uncompared(const Step& step, const std::string& place, const char* reason);
  void note_response(const Step& step, const HttpAnswer& response);
  Task<bool> pass(MomentKind point, const Step& step);
  Task<AwsResponse> inject_and_execute(Step& step);
  Task<AwsResponse> execute(const Step& step);
  Task<AwsResponse> execute_once(const Step& step);
  Task<AwsResponse> execute_partly(Step& step);

  AwsEmulator emulator_{options, loop};
  PowertoolsRecords powertools_;
  DynamoReader reader_{loop, emulator_, powertools_};
  UnnamedWrites unnamed_{options, traits};
  UnnamedReads reads_;
  std::set<std::string> routine_;        // the forms of requests that the consumer sends while it has no job
  std::map<std::string, Token> tokens_;  // of the transactions that succeeded
  bool is_used_ = false, is_in_transaction_ = false;
};

}  // namespace ackboard::trial
