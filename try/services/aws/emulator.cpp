#include "try/services/aws/emulator.hpp"

#include <boost/algorithm/string/predicate.hpp>
#include <cstdlib>
#include <expected>

#include "try/services/aws/aws_call.hpp"
#include "try/services/aws/sqs_requests.hpp"
#include "try/services/sql/sql_text.hpp"

namespace ackboard::trial {
namespace {

void erase_headers(std::vector<std::pair<std::string, std::string>>& headers, const char* name) {
  std::erase_if(headers, [name](const auto& header) { return boost::iequals(header.first, name); });
}

}  // namespace

void replace_aws_body(HttpAnswer& response, std::string body) {
  response.body = std::move(body);
  erase_headers(response.fields, "x-amz-crc32");
}

AwsEmulator::AwsEmulator(const TrialOptions& options, Loop& loop) : options_(options), loop_(loop) {
  const char* const usual = std::getenv("AWS_ENDPOINT_URL");
  const std::string given = options.setting("emulator");
  const bool has_queue = !options.setting("sqs").empty();
  url_ = Url(given.empty() && usual != nullptr ? usual : given);
  if (url_.host.ends_with(".amazonaws.com") || url_.host.ends_with(".api.aws")) {
    loop.refuse(std::string("the real ") + (has_queue ? "SQS" : "AWS") +
                " is not supported: use a local emulator, such as moto");
  } else if (url_.scheme != "http" || url_.has_bad_port()) {
    loop.refuse(has_queue
                    ? "--sqs needs a running emulator, such as moto: add --emulator http://127.0.0.1:PORT"
                    : "--emulator needs the URL of a running emulator, such as http://127.0.0.1:5000");
  } else {
    url_.host = resolve_allowed("the emulator", url_.host, options, loop);
  }
}

Task<std::expected<void, std::string>> AwsEmulator::check_queue_was_empty(std::string queue_url,
                                                                          std::string region) {
  const std::string queue = queue_url.substr(queue_url.rfind('/') + 1);
  auto& refusals = options_.before->refusals;
  if (!refusals.contains(sqs_store_name(queue))) {
    const AwsResponse response = co_await send(sqs_attributes_request(queue_url, port(), region));
    refusals.try_emplace(
        sqs_store_name(queue),
        check_sqs_queue_is_empty(queue, Fields::parse(response ? response->body : "", nullptr, false)));
  }
  co_return refusals.at(sqs_store_name(queue));
}

// A queue is counted at its first request of any kind, so that the consumer's own messages do not count.
Task<bool> AwsEmulator::spares_older_messages(const HttpRequest* request) {
  const bool is_for_sqs = request->field("X-Amz-Target").starts_with("AmazonSQS.") ||
                          boost::contains(request->field("Authorization"), "/sqs/");
  if (!is_for_sqs || options_.has_disposable_stores()) co_return true;
  const AwsCall call(*request);
  const std::string queue_url = text_at(call.parameters, "QueueUrl");
  if (queue_url.empty()) co_return true;
  const auto checked = co_await check_queue_was_empty(queue_url, call.region);
  if (checked || !is_among(call.action, " ReceiveMessage PurgeQueue DeleteQueue ")) co_return true;
  loop_.refuse(checked.error());
  co_return false;
}

Task<AwsResponse> AwsEmulator::forward(HttpRequest request) {
  const bool may_pass = co_await spares_older_messages(&request);
  if (!may_pass) co_return std::nullopt;
  co_return co_await send(std::move(request));
}

Task<AwsResponse> AwsEmulator::send(HttpRequest request) {
  const auto port = static_cast<std::uint16_t>(url_.port.value_or(80));
  const auto socket = std::make_shared<tcp::socket>(loop_.io());
  asio::steady_timer timeout(loop_.io(), Timeouts::kBaselineProgress);
  timeout.async_wait([socket](ErrorCode cancelled) {
    if (!cancelled) socket->close(cancelled);
  });
  const ErrorCode error = co_await connect_to(*socket, url_.host, port);
  for (const char* const name : {"Expect", "Accept-Encoding", "Transfer-Encoding", "Connection"})
    erase_headers(request.fields, name);
  request.keep_alive = false;
  bool is_sent = false;
  if (!error) is_sent = co_await write_request(*socket, request);
  AwsResponse response;
  if (is_sent) response = co_await read_answer(*socket, request.method == "HEAD");
  for (const char* const name : {"Transfer-Encoding", "Connection"}) {
    if (response) erase_headers(response->fields, name);
  }
  if (!response)
    loop_.refuse("the emulator at " + url_.host + ":" + std::to_string(port) + " does not respond" +
                 (error ? ": " + error.message() : ""));
  co_return response;
}

Task<AwsResponse> AwsEmulator::forward_in_turn(HttpRequest request) {
  for (const std::size_t turn = turns_++; finished_turns_ < turn;) co_await loop_.changed();
  const AwsResponse response = co_await forward(std::move(request));
  ++finished_turns_;
  loop_.notify();
  co_return response;
}

}  // namespace ackboard::trial
