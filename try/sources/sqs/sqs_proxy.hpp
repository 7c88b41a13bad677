// The proxy between a consumer and the emulator. It reports deliveries, deletions and sent messages, and also
// the requests to other AWS services, which arrive at the same address.
#pragma once

#include "try/sources/sqs/sqs_queue.hpp"

namespace ackboard::trial {

inline constexpr std::array kSqsSendErrors{
    ServiceError{.trace = "SQS returns an error that SDKs do not retry (403)."}};
inline constexpr std::array kSqsEntryErrors{
    ServiceError{.trace = "SQS responds with status 200, and lists the entries under Failed."}};
inline constexpr std::array kAwsErrors{
    ServiceError{.trace = "The service returns an error that SDKs do not retry (403).", .can_last = true}};

inline constexpr InjectionPoint kSqsPublishPoint{MomentKind::published,
                                                 PointFaults::duplicate,
                                                 "at the publish",
                                                 "after it sent a message for {} but before SQS received it",
                                                 "Your consumer sends a message for {}",
                                                 "message for {}",
                                                 false,
                                                 kSqsSendErrors,
                                                 "when it sent a message for {}"};
inline constexpr InjectionPoint kSqsEntryPoint{MomentKind::batch_entry,
                                               PointFaults::none,
                                               "at the batch entry",
                                               "when it sent a batch with a message for {}",
                                               "The batch has an entry for {}",
                                               "entry for {}",
                                               false,
                                               kSqsEntryErrors};
inline constexpr std::string_view kSqsRetryWindow =
    "SQS can redeliver a message for 4 days by default, and for at most 14.";
inline constexpr InjectionPoint kAwsRequestPoint{MomentKind::aws_requested,
                                                 PointFaults::none,
                                                 "at the AWS request",
                                                 "when it called an AWS service for {}",
                                                 "Your consumer calls an AWS service for {}",
                                                 "call for {}",
                                                 false,
                                                 kAwsErrors};

// Points AWS SDKs to the port. The made-up credentials keep them from looking for real ones.
void add_aws_variables(Consumer& consumer, std::uint16_t port, const std::string& region);

class SqsProxy : private SourceContext {
 public:
  SqsProxy(const SourceContext& context, SqsQueue& queue) : SourceContext(context), queue_(queue) {}

  Task<> serve(ConnectionPointer connection);
  // Whether the consumer is waiting for a message.
  [[nodiscard]] bool is_polled_by(const Consumer& consumer) const { return polling_.contains(&consumer); }
  [[nodiscard]] const std::string& other_queue() const { return other_queue_; }

 private:
  struct Exchange {
    HttpRequest request;
    ConnectionPointer connection;
    Fields parameters{};
    std::string queue{};  // the name of the queue in the request
  };
  using Response = std::optional<HttpAnswer>;  // nothing if the connection must end

  Task<Response> respond(Exchange exchange);
  Task<Response> forward(Exchange exchange);
  Task<Response> receive(Exchange exchange);
  Task<bool> hand_over(Fields messages, ConnectionPointer connection);
  Task<Response> remove(Exchange exchange);
  Task<Response> change_visibility(Exchange exchange);
  Task<Response> send(Exchange exchange);
  Task<Response> call_other_service(Exchange exchange);

  SqsQueue& queue_;
  std::multiset<const Consumer*> polling_;
  bool is_receiving_ = false;
  std::string other_queue_;  // one that the consumer reads, but that --sqs does not name
};

// The URL of a queue at the proxy's port.
std::string url_at_proxy(const std::string& queue_url, std::uint16_t port);

}  // namespace ackboard::trial
