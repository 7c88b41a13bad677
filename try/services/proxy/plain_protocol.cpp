#include "try/services/proxy/plain_protocol.hpp"

#include <boost/algorithm/string/predicate.hpp>

#include "try/services/request_log.hpp"

namespace ackboard::trial {
namespace {

// "POST" in HTTP, "insert" in MongoDB or MySQL. Any other word could be data, so it is not shown.
std::string request_name(std::string_view bytes) {
  if (is_http_request(bytes)) return std::string(bytes.substr(0, bytes.find(' ')));
  const std::string form = request_form(bytes), word = form.substr(0, form.find(' '));
  const bool is_command = boost::icontains(
      " select insert update delete replace begin start commit rollback find findAndModify aggregate "
      "commitTransaction ",
      " " + word + " ");
  return is_command ? word : "request";
}

void add_other_result(TranscriptLine& line, std::string_view response) {
  using Mark = TranscriptLine::Mark;
  if (!response.starts_with("HTTP/1.")) return add_result(line, "answered", Mark::none);
  const std::string status(response.substr(response.find(' ') + 1, 3));
  const bool is_empty = response.ends_with("\r\n[]") || boost::contains(response, "\r\n[]\r\n");
  add_result(line, status + (is_empty ? ", 0 items" : ""),
             status >= "400" ? Mark::error
             : is_empty      ? Mark::empty
                             : Mark::found);
}

}  // namespace

std::string PlainProtocol::target_of(std::string_view request) const {
  if (is_http_request(request)) {
    const std::string_view rest = request.substr(request.find(' ') + 1);
    return std::string(rest.substr(0, rest.find_first_of(" ?")));
  }
  if (!is_mongo_request(request)) return "";
  const MongoMessage message(request);
  return field_at(message.fields, message.name).is_string() ? text_at(message.fields, message.name) : "";
}

// Each request of a worker may be a write.
Job* PlainProtocol::queued_job_of(std::string_view request) {
  if (!unnamed_.has_stored_queue() && !unnamed_.has_worker()) return nullptr;
  return unnamed_.job_of(*client_->consumer->run, {server_.name + " " + request_form(request)}, loop.now());
}

std::optional<ProxyRequest> PlainProtocol::read_request(std::string& bytes) {
  // Further bytes continue the request. They may be the first that name the job.
  const bool continues = unanswered_.has_value(), is_signal = has_size_of_signal(bytes);
  const std::string name = request_name(bytes);
  ProxyRequest request = new_request(name, service_);
  if (!is_signal && (!continues || unanswered_->job == nullptr))
    request.job = job_of(bytes, "", boost::icontains(bytes, "commit"));
  if (!is_signal && !continues && request.job == nullptr) request.queued_job = queued_job_of(bytes);
  const bool has_point = show(request, name, bytes);
  if (!has_point && !continues) pass_over(name, bytes, is_signal);
  // Only the name of a request is kept, because its bytes may hold a login.
  if (request.job != nullptr)
    log_request(recorder.run_of(*request.job), *request.job, {Request::Kind::read, request.shown});
  if (is_transcribed(history))
    request.transcribed =
        continues ? unanswered_->transcribed : transcribe_request(request, name, bytes, is_signal);
  return request;
}

void PlainProtocol::await_response(ProxyRequest request) {
  if (request.job != nullptr || !unanswered_) unanswered_ = std::move(request);
}

// The only error of these protocols is HTTP's, which the forwarder sends before this call.
Task<std::string> PlainProtocol::release_request(ProxyRequest request, std::string bytes,
                                                 const ServiceError* /*error*/) {
  await_response(std::move(request));
  co_return bytes;
}

Task<std::optional<ProxyResponse>> PlainProtocol::read_response(std::string bytes) {
  ProxyResponse response;
  if (unanswered_) response.request = std::move(*unanswered_);
  unanswered_.reset();
  if (response.request.transcribed) add_other_result(*response.request.transcribed, bytes);
  response.bytes = std::move(bytes);
  co_return response;
}

// Only a driver's monitor repeats its greeting.
std::optional<ProxyRequest> MongoProtocol::read_request(std::string& bytes) {
  const bool follows_hello = std::exchange(command_, MongoMessage(bytes)).is_hello();
  if (follows_hello && command_.is_hello()) return std::nullopt;
  return PlainProtocol::read_request(bytes);
}

Task<std::string> MongoProtocol::release_request(ProxyRequest request, std::string bytes,
                                                 const ServiceError* /*error*/) {
  await_response(std::move(request));
  co_await mongo_.before_command(command_, *client_);
  co_return bytes;
}

Task<std::optional<ProxyResponse>> MongoProtocol::read_response(std::string bytes) {
  return PlainProtocol::read_response(mongo_.pass_reply(command_, bytes, *client_));
}

}  // namespace ackboard::trial
