// Ackboard's own requests to SQS, and the refusal of a queue that holds someone's messages.
#pragma once

#include <expected>

#include "try/services/aws/emulator.hpp"
#include "try/services/provider/fields.hpp"

namespace ackboard::trial {

HttpRequest sqs_request(const std::string& action, const Fields& parameters, int port,
                        const std::string& region);
// The request for all attributes of a queue.
HttpRequest sqs_attributes_request(const std::string& queue_url, int port, const std::string& region);
// Fails if the response to sqs_attributes_request() shows a message in the queue.
std::expected<void, std::string> check_sqs_queue_is_empty(const std::string& queue, const Fields& response);
// The key of a queue in BeforeTrial::refusals.
std::string sqs_store_name(const std::string& queue);

}  // namespace ackboard::trial
