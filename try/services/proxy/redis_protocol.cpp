#include "try/services/proxy/redis_protocol.hpp"

#include <boost/algorithm/string/replace.hpp>

#include "try/services/proxy/redis_errors.hpp"
#include "try/services/proxy/redis_keys.hpp"
#include "try/services/proxy/redis_login.hpp"
#include "try/services/proxy/resp.hpp"

namespace ackboard::trial {

std::size_t RedisProtocol::message_size(std::string_view buffer) const { return resp_size(buffer); }

std::string RedisProtocol::target_of(std::string_view request) const {
  const std::string command = resp_command(request);
  return command.empty() ? "" : resp_key(resp_words(request), command);
}

std::optional<ProxyRequest> RedisProtocol::read_request(std::string& bytes) {
  if (options.started_servers.contains(server_.name)) bytes = with_default_login(std::move(bytes));
  const std::string command = resp_command(bytes);
  if (const auto checked = check_redis_command(options, server_.name, server_.url, command, link_.database);
      !checked) {
    loop.refuse(checked.error());
    client_->close();
    return std::nullopt;
  }
  // A subscription is confirmed by messages that are no replies, one for each channel.
  if (command.ends_with("SUBSCRIBE")) return std::nullopt;
  const bool is_signal = command.empty() ? has_size_of_signal(bytes) : is_resp_housekeeping(command);
  ProxyRequest request = new_request(command, ServiceId::redis);
  if (!is_signal) request.job = job_of(bytes, command, command == "EXEC");
  commands_.follow_command(link_, request, bytes, command);
  if (!show(request, command, bytes))
    pass_over(command, bytes,
              is_signal || request.sight.queue.is_of_library || !needs_redis_data(command, {}));
  request.transcribed = transcribe_request(request, command, bytes, is_signal);
  return request;
}

Task<std::string> RedisProtocol::release_request(ProxyRequest request, std::string bytes,
                                                 const ServiceError* error) {
  const std::string command = resp_command(bytes);
  RedisLink::Sent sent;
  sent.request = std::move(request);
  // A consumer may ask whether the server is healthy, and must not hear that it is.
  const ServiceError* const state = injector.server_state(*client_->consumer->run);
  const bool is_loading = state != nullptr && state->fits == needs_redis_data;
  if (is_loading && !link_.is_in_multi && (command == "PING" || command == "SCRIPT")) error = state;
  sent.shows_loading = is_loading && command == "INFO";
  if (error != nullptr) bytes = RedisCommands::refuse(link_, sent, command, *error);
  commands_.follow_publish(link_, bytes, command);
  const bool is_probed = client_->consumer->run->is_baseline();
  const std::string dry_run = is_probed ? commands_.dry_run_before(link_, sent.request, bytes, command) : "";
  link_.unanswered.push_back(std::move(sent));
  if (is_probed) bytes = dry_run + bytes + commands_.expiry_probes(link_, bytes);
  co_return bytes;
}

std::optional<ProxyResponse> RedisProtocol::response_in(std::string reply) {
  const bool is_push = reply.starts_with('>');
  if (link_.unanswered.empty() || is_push) return ProxyResponse{{}, std::move(reply)};
  RedisLink::Sent sent = std::move(link_.unanswered.front());
  link_.unanswered.pop_front();
  if (sent.is_dry_run) {
    commands_.record_dry_run(sent.request.sight, reply);
    return std::nullopt;
  }
  if (sent.shows_loading) boost::replace_first(reply, "\nloading:0", "\nloading:1");
  if (sent.request.transcribed) add_redis_result(*sent.request.transcribed, reply);
  ProxyRequest request = commands_.follow_reply(link_, std::move(sent.request), reply);
  if (!sent.probed_key.empty()) {
    commands_.record_expiry(sent.probed_key, reply);
    return std::nullopt;
  }
  return ProxyResponse{std::move(request), std::move(sent.refusal.empty() ? reply : sent.refusal)};
}

Task<std::optional<ProxyResponse>> RedisProtocol::read_response(std::string bytes) {
  // A job that carries only the number of a row can arrive before --enqueue has committed that row.
  while (recorder.row_numbers.awaits_rows && loop.is_ok() && recorder.job_or_account_in(bytes) == nullptr &&
         recorder.row_numbers.has_numbers(bytes))
    co_await loop.changed();
  std::optional<ProxyResponse> response = response_in(std::move(bytes));
  if (response) co_await commands_.let_pop_go_first(response->request);
  co_return response;
}

}  // namespace ackboard::trial
