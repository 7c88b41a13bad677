#include "try/sources/lambda/runtime_api.hpp"

#include <openssl/evp.h>

#include <boost/algorithm/hex.hpp>
#include <random>

#include "try/process/shifted_clock.hpp"
#include "try/services/provider/fields.hpp"

namespace ackboard::trial {
namespace {

// node_runtime.cjs sends this header if the handler would behave differently on Node 24.
constexpr std::string_view kOldHandlerHeader = "Ackboard-Needs-Node-22";
constexpr std::string_view kOldHandlerWarning =
    "Your handler takes a callback or returns no promise, so this result holds only up to nodejs22.x. From "
    "nodejs24.x, Lambda rejects a callback and does not wait for work that is not awaited. Name your "
    "runtime, "
    "as in --function Runtime=nodejs24.x.";

std::string md5_hex(const std::string& text) {
  std::array<unsigned char, 16> digest{};
  EVP_Digest(text.data(), text.size(), digest.data(), nullptr, EVP_md5(), nullptr);
  return boost::algorithm::hex_lower(std::string(digest.begin(), digest.end()));
}

std::string unix_millis_in(Elapsed time) {
  return std::to_string((std::chrono::system_clock::now().time_since_epoch() + time) / Millis(1));
}

Fields message_attributes(const TrialOptions& options, JobId id) {
  Fields attributes = request_fields(fill_template(options.setting("headers"), id));
  for (Fields& value : attributes)
    value = {{"stringValue", plain_text(value)},
             {"dataType", value.is_number() ? "Number" : "String"},
             {"stringListValues", Fields::array()},
             {"binaryListValues", Fields::array()}};
  return attributes.is_object() ? attributes : Fields::object();
}

std::vector<Job*> jobs_of(const LambdaBatch& batch) {
  std::vector<Job*> jobs;
  for (const LambdaMessage* const message : batch) jobs.push_back(message->job);
  return jobs;
}

}  // namespace

std::string random_uuid() {
  constexpr std::string_view kHexDigits = "0123456789abcdef";
  std::random_device random;
  std::string uuid = "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx";
  for (char& digit : uuid) {
    if (digit == 'x') digit = kHexDigits[random() % kHexDigits.size()];
  }
  return uuid;
}

Task<> RuntimeApi::serve(ConnectionPointer connection) {
  HttpRest rest;
  for (;;) {
    const std::optional<HttpRequest> request = co_await read_request(connection->socket, rest);
    if (!request || connection->consumer->is_dead) break;
    HttpAnswer response{404, "{}"};
    if (request->target.ends_with("/runtime/invocation/next")) {
      response = co_await next(connection);
    } else if (request->target.ends_with("/runtime/init/error")) {
      response.status = 202;
      if (connection->consumer->run->is_baseline())
        loop.fail(TrialEnd::guest_failed,
                  "cannot load the handler " + options.setting("lambda") + ": " +
                      text_at(Fields::parse(request->body, nullptr, false), "errorMessage"),
                  supervisor.last_output());
    } else if (request->target.ends_with("/response") || request->target.ends_with("/error")) {
      if (function.runtime.empty() && !request->field(kOldHandlerHeader).empty())
        traits.notes.emplace(kOldHandlerWarning);
      response = co_await finish(*request, connection);
    }
    const bool is_written = co_await write_answer(connection->socket, response, request->keep_alive);
    if (!is_written || !request->keep_alive) break;
  }
  connection->close();
}

HttpAnswer RuntimeApi::event_of(const Invocation& invocation, const std::string& region) const {
  Fields event;
  for (const LambdaMessage* const message : invocation.batch) {
    const Fields attributes{{"ApproximateReceiveCount", std::to_string(message->receives)},
                            {"SentTimestamp", message->sent_at},
                            {"SenderId", "123456789012"},
                            {"ApproximateFirstReceiveTimestamp", message->sent_at}};
    event["Records"].push_back({{"messageId", message->id},
                                {"receiptHandle", random_uuid()},
                                {"body", message->body},
                                {"attributes", attributes},
                                {"messageAttributes", message_attributes(options, message->job->id)},
                                {"md5OfBody", md5_hex(message->body)},
                                {"eventSource", "aws:sqs"},
                                {"eventSourceARN", "arn:aws:sqs:" + region + ":123456789012:payments"},
                                {"awsRegion", region}});
  }
  return {200,
          json_text(event),
          {{"Lambda-Runtime-Aws-Request-Id", invocation.id},
           {"Lambda-Runtime-Deadline-Ms",
            unix_millis_in(std::chrono::seconds(function.timeout_seconds +
                                                (history.runs.back().is_next_day ? kClockShift : 0)))},
           {"Lambda-Runtime-Invoked-Function-Arn",
            "arn:aws:lambda:" + region + ":123456789012:function:ackboard"},
           {"Lambda-Runtime-Trace-Id",
            "Root=1-5bef4de7-ad49b0e87f6ef6c87fc2e700;Parent=9a9197af755a6419;Sampled=0"}}};
}

Task<HttpAnswer> RuntimeApi::next(ConnectionPointer connection) {
  const ConsumerPointer environment = connection->consumer;
  environment->is_subscribed = true;
  loop.notify();
  while (!is_busy(environment) && !connection->has_hung_up()) co_await loop.changed();
  if (connection->has_hung_up()) co_return HttpAnswer();
  const Invocation invocation = invocations_.at(environment);
  for (LambdaMessage* const message : invocation.batch) {
    if (++message->receives == 1) message->sent_at = unix_millis_in(Millis(0));
    ++message->job->attempts;
    message->job->is_out = true;
  }
  const std::vector<Job*> jobs = jobs_of(invocation.batch);
  environment->run->last_delivered = jobs.front()->number;
  co_await injector.at_each(MomentKind::delivered, jobs, connection);
  environment->last_job = jobs.front();
  co_return event_of(invocation, environment->variables["AWS_REGION"]);
}

LambdaBatch RuntimeApi::successes_in(const HttpRequest& request, const LambdaBatch& batch, Run& run) {
  const bool is_error = request.target.ends_with("/error");
  std::set<std::string> failures;
  for (const LambdaMessage* const message : batch) failures.insert(message->id);
  if (!is_error) failures = function.failures_in(request.body, failures);
  LambdaBatch successes;
  for (LambdaMessage* const message : batch) {
    Job& job = *message->job;
    if (!failures.contains(message->id)) {
      successes.push_back(message);
      continue;
    }
    const std::string what =
        (is_error ? "an error for the batch of " : "a batch item failure for ") + job.name();
    recorder.trace(run, "Your handler returns " + what + ".");
    run.trouble = "the handler returned " + what;
    run.response = request.body;
    if (!job.first_rejected_at) job.first_rejected_at = loop.now();
  }
  return successes;
}

Task<HttpAnswer> RuntimeApi::finish(HttpRequest request, ConnectionPointer connection) {
  const ConsumerPointer environment = connection->consumer;
  HttpAnswer response{400, "{}"};
  if (!is_busy(environment) || request.target.find(invocations_.at(environment).id) == std::string::npos)
    co_return response;
  const LambdaBatch successes = successes_in(request, invocations_.at(environment).batch, *environment->run);
  const std::vector<Job*> jobs = jobs_of(successes);
  const bool may_pass = co_await injector.at_each(MomentKind::acknowledged, jobs, connection);
  if (!may_pass) co_return response;
  for (LambdaMessage* const message : successes) {
    message->is_deleted = message->job->is_settled = true;
    message->job->settled_at = loop.now();
  }
  co_await injector.at_each(MomentKind::settled, jobs, connection);
  invocations_.erase(environment);
  loop.notify();
  response.status = 202;
  co_return response;
}

Task<bool> RuntimeApi::until_ready(ConsumerPointer environment) {
  const Elapsed end = loop.now() + Timeouts::kBaselineProgress;
  while (!environment->is_subscribed && !environment->is_dead && loop.is_ok() && loop.now() < end)
    co_await loop.changed();
  co_return environment->is_subscribed && !environment->is_dead;
}

Task<> RuntimeApi::invoke(ConsumerPointer environment, LambdaBatch batch) {
  Run& run = *environment->run;
  invocations_[environment] = Invocation{random_uuid(), batch};
  loop.notify();
  Elapsed left = std::chrono::seconds(function.timeout_seconds);
  while (is_busy(environment) && !environment->is_dead && loop.is_ok()) {
    const Elapsed before = loop.now();
    co_await loop.changed();
    if (!supervisor.is_probing) left -= loop.now() - before;
    if (left > Millis(0) || !is_busy(environment)) continue;
    run.trouble = "the handler timed out after " + std::to_string(function.timeout_seconds) + " s";
    recorder.trace(run, "The invocation times out, and Lambda ends its environment.");
    supervisor.kill(*environment);
  }
  invocations_.erase(environment);
  for (LambdaMessage* const message : batch) message->job->is_out = false;
}

}  // namespace ackboard::trial
