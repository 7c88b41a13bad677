#include "try/services/aws/sqs_requests.hpp"

#include <expected>
#include <format>

#include "io/text/unit_text.hpp"

namespace ackboard::trial {

// Emulators check no signature, but read the region and the service from it.
HttpRequest sqs_request(const std::string& action, const Fields& parameters, int port,
                        const std::string& region) {
  HttpRequest request{"POST", "/", json_text(parameters), {}, false};
  request.fields = {{"Host", "127.0.0.1:" + std::to_string(port)},
                    {"Content-Type", "application/x-amz-json-1.0"},
                    {"X-Amz-Target", "AmazonSQS." + action},
                    {"X-Amz-Date", "20250101T000000Z"},
                    {"Authorization", "AWS4-HMAC-SHA256 Credential=ackboard/20250101/" + region +
                                          "/sqs/aws4_request, SignedHeaders=host, Signature=0"}};
  return request;
}

HttpRequest sqs_attributes_request(const std::string& queue_url, int port, const std::string& region) {
  return sqs_request("GetQueueAttributes",
                     {{"QueueUrl", queue_url}, {"AttributeNames", Fields::array({"All"})}}, port, region);
}

std::expected<void, std::string> check_sqs_queue_is_empty(const std::string& queue, const Fields& response) {
  std::uint64_t messages = 0;
  for (const std::string state : {"", "NotVisible", "Delayed"}) {
    const std::string count =
        text_at(field_at(response, "Attributes"), "ApproximateNumberOfMessages" + state);
    messages += std::strtoull(count.c_str(), nullptr, 10);
  }
  if (messages == 0) return {};
  return std::unexpected(
      std::format("the queue {} is not empty: it has {}. Use another queue or emulator, or add --disposable "
                  "if its messages may be lost",
                  queue, counted(messages, "message")));
}

std::string sqs_store_name(const std::string& queue) { return "--sqs " + queue; }

}  // namespace ackboard::trial
