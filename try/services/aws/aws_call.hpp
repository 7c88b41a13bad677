// What a request to an AWS service does. This does no I/O.
#pragma once

#include <set>

#include "try/core/net/http_request.hpp"
#include "try/services/provider/fields.hpp"

namespace ackboard::trial {

struct AwsMessage {
  std::string destination;         // "the topic paid"
  std::string id;                  // within its batch
  std::string body, whole;         // `whole` also has its attributes
  std::string deduplication_id{};  // for a FIFO topic or queue
};

struct AwsCall {
  explicit AwsCall(const HttpRequest& request);  // throws LimitExceeded

  // The tables or destinations, separated by spaces.
  [[nodiscard]] std::string targets() const;
  // The expressions of a request to DynamoDB, which have no values.
  [[nodiscard]] std::string expressions() const;
  // The messages that a response with status 200 does not list as failed.
  [[nodiscard]] std::vector<AwsMessage> accepted_messages(const std::string& response) const;

  std::string service, region, action;  // "dynamodb", "us-east-1" and "PutItem"
  Fields parameters;
  bool is_read = false;
  std::set<std::string> tables;
  std::vector<AwsMessage> messages;
};

// Turns an attribute of DynamoDB, such as {"N": "5"}, into plain JSON.
Fields dynamo_value(const Fields& attribute);

}  // namespace ackboard::trial
