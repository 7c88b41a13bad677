// The error responses of AWS services, in the protocol of the request.
#pragma once

#include "try/core/net/http.hpp"

namespace ackboard::trial {

// An SDK would retry a 5xx by itself, and the consumer's own code would never see the error.
HttpAnswer access_denied(const HttpRequest& request);
// For DynamoDB, SNS and EventBridge.
HttpAnswer aws_throttled(const HttpRequest& request);
// The last item of a transaction conflicts with another transaction. SDKs do not retry this.
HttpAnswer transaction_canceled(const HttpRequest& request);
HttpAnswer token_mismatch(const HttpRequest& request);
// The name of the error in a response, or else its status.
std::string aws_error_name(const HttpAnswer& response);

}  // namespace ackboard::trial
