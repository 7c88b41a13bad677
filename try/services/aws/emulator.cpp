#include "try/services/aws/emulator.hpp"

#include <boost/algorithm/string/predicate.hpp>
#include <cstdlib>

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

AwsEmulator::AwsEmulator(const TrialOptions& options, Loop& loop) : loop_(loop) {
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

Task<AwsResponse> AwsEmulator::forward(HttpRequest request) {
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
