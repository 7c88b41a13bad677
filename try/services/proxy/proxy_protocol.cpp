#include "try/services/proxy/proxy_protocol.hpp"

#include "io/text/quoted_text.hpp"
#include "try/services/proxy/redis_tables.hpp"

namespace ackboard::trial {

bool is_http_request(std::string_view bytes) {
  const std::string_view line = bytes.substr(0, bytes.find("\r\n"));
  return line.ends_with(" HTTP/1.1") || line.ends_with(" HTTP/1.0");
}

std::string request_form(std::string_view bytes) {
  constexpr std::size_t kShortestWord = 4, kMostBytes = 200;
  std::string form, word;
  for (const char each : std::string(bytes.substr(0, kMostBytes)) + " ") {
    if (std::isalnum(static_cast<unsigned char>(each)) != 0) {
      word += each;
      continue;
    }
    if (word.size() >= kShortestWord && word.find_first_of("0123456789") == word.npos) form += word + " ";
    word.clear();
  }
  return form.empty() ? std::to_string(bytes.size()) : form;
}

bool has_size_of_signal(std::string_view request) {
  constexpr std::size_t kLongestSignal = 9;
  return request.size() <= kLongestSignal;
}

ProxyRequest ProxyProtocol::new_request(const std::string& name, ServiceId service) const {
  ProxyRequest request;
  request.sight.operation = name + " to " + server_.name;
  request.sight.service = service;
  return request;
}

// A request that names no job belongs to the job in progress. A poll belongs to none, because it would
// create injection points that never recur.
Job* ProxyProtocol::job_of(std::string_view bytes, const std::string& command, bool commits) {
  traits.last_query_at = loop.now();
  if (Job* const named = recorder.job_named_in(bytes)) return uncommitted_ = named;
  if (commits && uncommitted_ != nullptr) return std::exchange(uncommitted_, nullptr);
  Run& run = *client_->consumer->run;
  const bool is_in_progress = run.is_serial() && run.current() != nullptr && run.current()->is_in_progress();
  const std::string form = command + request_form(bytes);
  if (!is_in_progress && run.is_baseline()) server_.routine.insert(form);
  return is_in_progress && !server_.routine.contains(form) ? run.current() : nullptr;
}

bool ProxyProtocol::show(ProxyRequest& request, const std::string& name, std::string_view bytes) const {
  const Job* job = request.job != nullptr ? request.job : request.queued_job;
  if (request.special) job = request.special->job;
  if (job == nullptr) return false;
  request.shown = name + " " + shown_target(bytes, job->id) + "to " + server_.name;
  return true;
}

// Targets that differ only in their IDs count as one request, in every protocol.
void ProxyProtocol::pass_over(const std::string& name, std::string_view bytes, bool is_routine) {
  if (!client_->consumer->run->is_baseline()) return;
  const std::string target = is_routine ? "" : shown_target(bytes, history.fault_free().jobs.front().id);
  injector.pass_over(*client_->consumer, name + " " + redis_key_form(target) + "to " + server_.name,
                     is_routine);
}

// The argument of a signal such as AUTH is no target.
TranscriptEntry ProxyProtocol::transcribe_request(const ProxyRequest& request, const std::string& name,
                                                  std::string_view bytes, bool is_signal) {
  if (!is_transcribed(history)) return nullptr;
  const Job& job = request.job != nullptr ? *request.job : history.fault_free().jobs.front();
  const QueueStep& step = request.sight.queue;
  return transcribe(*this, {.peer = server_.name,
                            .request = name + " " + (is_signal ? "" : shown_target(bytes, job.id)),
                            .result = kNoAnswer,
                            .is_routine = is_signal || (step.is_of_library && !step.stores_job)});
}

// A long word with a digit may be a token, so it is hidden.
std::string ProxyProtocol::shown_target(std::string_view request, JobId id) const {
  constexpr std::size_t kShortestToken = 12, kLongestTarget = 120;
  const std::string target = target_of(request);
  std::string shown, word;
  for (const char each : with_ids_named(target, id) + " ") {
    if (std::isalnum(static_cast<unsigned char>(each)) != 0 || each == '-' || each == '_') {
      word += each;
      continue;
    }
    const bool is_token = word.size() >= kShortestToken && word.find_first_of("0123456789") != word.npos;
    (shown += is_token ? "*" : word) += each;
    word.clear();
  }
  if (shown.size() > kLongestTarget) return valid_utf8(shown.substr(0, kLongestTarget)) + "... ";
  return target.empty() ? "" : valid_utf8(shown);
}

}  // namespace ackboard::trial
