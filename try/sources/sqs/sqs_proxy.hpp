// The proxy in front of the emulator if a source uses SQS. It also reports deliveries, deletions and retries.
#pragma once

#include "try/services/aws/aws_proxy.hpp"
#include "try/sources/sqs/sqs_queue.hpp"

namespace ackboard::trial {

inline constexpr std::array kSqsSendErrors{
    ServiceError{.trace = "SQS returns an error that SDKs do not retry (403)."}};
inline constexpr std::array kSqsEntryErrors{
    ServiceError{.trace = "SQS responds with status 200, and lists the entries under Failed."}};

inline constexpr InjectionPoint kSqsPublishPoint{MomentKind::published,
                                                 PointFaults::kill_child,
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
inline constexpr InjectionPoint kSqsUnnamedEntryPoint = kSqsEntryPoint.unnamed(MomentKind::unnamed_entry);
inline constexpr std::string_view kSqsRetryWindow =
    "SQS can redeliver a message for 4 days by default, and for at most 14.";

class SqsProxy : public AwsProxy {
 public:
  SqsProxy(const SourceContext& context, SqsQueue& queue) : AwsProxy(context), queue_(queue) {}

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
  using Response = AwsResponse;

  Task<Response> respond(HttpRequest request, ConnectionPointer connection) override;
  Task<Response> forward(Exchange exchange);
  Task<Response> receive(Exchange exchange);
  Task<bool> hand_over(Fields messages, ConnectionPointer connection);
  Task<Response> remove(Exchange exchange);
  Task<Response> change_visibility(Exchange exchange);
  Task<Response> send(Exchange exchange);

  SqsQueue& queue_;
  std::multiset<const Consumer*> polling_;
  bool is_receiving_ = false;
  std::string other_queue_;  // one that the consumer reads, but that --sqs does not name
};

}  // namespace ackboard::trial
