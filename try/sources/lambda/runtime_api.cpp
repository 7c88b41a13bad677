#include "try/sources/lambda/runtime_api.hpp"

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

std::string unix_millis_in(Elapsed time) {
  return std::to_string((std::chrono::system_clock::now().time_since_epoch() + time) / Millis(1));
}

std::vector<Job*> jobs_of(const LambdaBatch& batch) {
  std::vector<Job*> jobs;
  for (const LambdaMessage* const message : batch) jobs.push_back(message->job);
  return jobs;
}

}  // namespace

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
  const std::int64_t shift = history.runs.back().is_next_day ? kClockShift : 0;
  const Fields event = event_for(invocation.batch, {options, region, std::time(nullptr) + shift});
  return {
      200,
      json_text(event),
      {{"Lambda-Runtime-Aws-Request-Id", invocation.id},
       {"Lambda-Runtime-Deadline-Ms", unix_millis_in(std::chrono::seconds(function.timeout_seconds + shift))},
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
    ++message->receives;
    ++message->job->attempts;
    message->job->is_out = true;
  }
  const std::vector<Job*> jobs = jobs_of(invocation.batch);
  environment->run->last_delivered = jobs.front()->number;
  co_await injector.at_each(MomentKind::delivered, jobs, connection);
  environment->last_job = jobs.front();
  co_return event_of(invocation, environment->variables["AWS_REGION"]);
}

bool RuntimeApi::is_sent_again(const HttpRequest& request, Job& job, Run& run) {
  const bool is_error = request.target.ends_with("/error");
  const int status = gateway_status(trigger, is_error ? std::nullopt : std::optional(request.body));
  if (status < 400 && !is_retried_by_caller(status, options)) return false;
  const bool is_retried = run.is_baseline() || is_retried_by_caller(status, options);
  last_status = status;
  run.response = request.body;
  run.trouble = "API Gateway responded to " + job.name() + " with status " + std::to_string(status);
  recorder.trace(run, "API Gateway responds with status " + std::to_string(status) +
                          (is_retried ? ", so the caller will retry." : ", so the caller gives up."));
  if (is_retried && !job.first_rejected_at) job.first_rejected_at = loop.now();
  return is_retried;
}

LambdaBatch RuntimeApi::successes_in(const HttpRequest& request, const LambdaBatch& batch, Run& run) {
  if (trigger.retrier == Retrier::caller)
    return is_sent_again(request, *batch.front()->job, run) ? LambdaBatch() : batch;
  const bool is_error = request.target.ends_with("/error");
  std::set<std::string> failures;
  for (const LambdaMessage* const message : batch) failures.insert(message->id);
  if (!is_error) failures = function.failures_in(request.body, failures);
  if (!is_error && !failures.empty() && !function.states_reporting)
    traits.assumptions["lambda:ReportBatchItemFailures"] = {
        "your mapping has ReportBatchItemFailures, without which AWS deletes the messages that the handler "
        "reports",
        "Check your template, and add --function ReportBatchItemFailures=true or =false."};
  LambdaBatch successes;
  for (LambdaMessage* const message : batch) {
    Job& job = *message->job;
    if (!failures.contains(message->id)) {
      successes.push_back(message);
      continue;
    }
    const std::string what = (!is_error                           ? "a batch item failure for "
                              : trigger.retrier == Retrier::queue ? "an error for the batch of "
                                                                  : "an error for ") +
                             job.name();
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
  const Condition is_subscribed = [&] { return environment->is_subscribed; };
  co_await waiter.until_started(environment, Timeouts::kBaselineProgress, is_subscribed);
  co_return environment->is_subscribed && !environment->is_dead;
}

Task<> RuntimeApi::invoke(ConsumerPointer environment, LambdaBatch batch) {
  Run& run = *environment->run;
  invocations_[environment] =
      Invocation{trigger.retrier == Retrier::lambda ? batch.front()->request_id : random_uuid(), batch};
  loop.notify();
  Elapsed left = std::chrono::seconds(function.timeout_seconds);
  while (is_busy(environment) && !environment->is_dead && loop.is_ok()) {
    const Elapsed before = loop.now();
    co_await loop.changed();
    if (!supervisor.is_probing) left -= loop.now() - before;
    if (left > Millis(0) || !is_busy(environment)) continue;
    has_timed_out = true;
    run.trouble = "the handler timed out after " + std::to_string(function.timeout_seconds) + " s";
    recorder.trace(run, "The invocation times out, and Lambda ends its environment.");
    supervisor.kill(*environment);
  }
  invocations_.erase(environment);
  for (LambdaMessage* const message : batch) message->job->is_out = false;
}

}  // namespace ackboard::trial
