#include "try/sources/sqs/sqs_proxy.hpp"

#include <algorithm>

#include "try/core/base64.hpp"
#include "try/core/guess/messages.hpp"
#include "try/services/aws/aws_errors.hpp"
#include "try/services/aws/partial_failure.hpp"

namespace ackboard::trial {
namespace {

// In seconds. Ackboard ends each visibility timeout itself, so the emulator's must not end first.
constexpr int kLongVisibility = 3600;

// The messages of a batch request, or the request itself.
std::vector<Fields*> entries_in(Fields& parameters) {
  if (!field_at(parameters, "Entries").is_array()) return {&parameters};
  std::vector<Fields*> entries;
  for (Fields& entry : parameters["Entries"]) {
    if (entry.is_object()) entries.push_back(&entry);
  }
  return entries;
}

// What the emulator returned for one of those entries. Null if it failed.
Fields result_for(const Fields& entry, const HttpAnswer& response) {
  if (response.status != 200) return {};
  const Fields body = Fields::parse(response.body, nullptr, false);
  if (!entry.contains("Id")) return body.is_object() ? body : Fields::object();
  for (const Fields& result : field_at(body, "Successful")) {
    if (text_at(result, "Id") == text_at(entry, "Id")) return result;
  }
  return {};
}

// Celery encodes the envelope of a task in Base64.
std::string decoded_sqs_body(const Fields& entry) { return bytes_of_base64(text_at(entry, "MessageBody")); }

bool has_celery_eta(const Fields& entry) {
  return field_along(Fields::parse(decoded_sqs_body(entry), nullptr, false), "headers.eta").is_string();
}

HttpAnswer failed_batch(const HttpRequest& request) {
  return {200, with_last_item_failed(AwsCall(request), ""), {{"Content-Type", "application/x-amz-json-1.0"}}};
}

}  // namespace

Task<SqsProxy::Response> SqsProxy::respond(HttpRequest request, ConnectionPointer connection) {
  Exchange exchange{std::move(request), connection};
  const std::string target = exchange.request.field("X-Amz-Target");
  if (!target.starts_with("AmazonSQS.")) {
    if (AwsCall(exchange.request).service != "sqs")
      co_return co_await AwsProxy::respond(exchange.request, connection);
    loop.refuse(
        "your AWS SDK uses the older query protocol of SQS, which is not supported. Update it to a release "
        "from "
        "2024 or later");
    co_return std::nullopt;
  }
  exchange.parameters = request_fields(exchange.request.body);
  const std::string url = text_at(exchange.parameters, "QueueUrl"),
                    action = target.substr(target.find('.') + 1);
  exchange.queue = url.substr(url.rfind('/') + 1);
  if (action.starts_with("SendMessage")) co_return co_await send(exchange);
  if (exchange.queue == queue_.name) {
    if (action == "ReceiveMessage") co_return co_await receive(exchange);
    if (action.starts_with("DeleteMessage")) co_return co_await remove(exchange);
    if (action.starts_with("ChangeMessageVisibility")) co_return co_await change_visibility(exchange);
  }
  if (action == "ReceiveMessage") other_queue_ = exchange.queue;
  Response response = co_await forward(exchange);
  if (response) keep_queue_at_proxy(*response, *connection->consumer);
  co_return response;
}

Task<SqsProxy::Response> SqsProxy::forward(Exchange exchange) {
  if (exchange.queue == queue_.name) exchange.parameters["QueueUrl"] = queue_.url;
  if (!exchange.parameters.is_null()) exchange.request.body = json_text(exchange.parameters);
  // A long poll of another queue must not hold up the trial.
  return exchange.queue == queue_.name ? queue_.emulator.forward_in_turn(exchange.request)
                                       : queue_.emulator.forward(exchange.request);
}

// The proxy does the long polling, so that no message goes to a request whose process is gone. An empty short
// poll takes a second too, because a consumer that polls in a tight loop would never look idle.
Task<SqsProxy::Response> SqsProxy::receive(Exchange exchange) {
  Consumer& consumer = *exchange.connection->consumer;
  consumer.is_subscribed = true;
  // NOLINTNEXTLINE(bugprone-unchecked-string-to-number-conversion): a missing value counts as 0
  const int seconds = std::atoi(text_at(exchange.parameters, "WaitTimeSeconds").c_str());
  const Elapsed end = loop.now() + std::chrono::seconds(std::max(seconds, 1));
  exchange.parameters["WaitTimeSeconds"] = 0;
  exchange.parameters["VisibilityTimeout"] = kLongVisibility;
  const auto is_due = [this](const auto& each) {
    return !each.second.holder && each.second.due <= loop.now();
  };
  const auto poll = polling_.insert(&consumer);
  loop.notify();
  Response response = HttpAnswer{200, "{}", {{"Content-Type", "application/x-amz-json-1.0"}}};
  Fields messages;
  while (messages.empty() && response && response->status == 200 && loop.now() < end) {
    if (consumer.is_dead || exchange.connection->has_hung_up()) break;
    if (consumer.is_retired || consumer.is_paused || is_receiving_ ||
        std::ranges::none_of(queue_.messages, is_due)) {
      co_await loop.changed();
      continue;
    }
    is_receiving_ = true;
    response = co_await forward(exchange);
    is_receiving_ = false;
    if (response) messages = field_at(Fields::parse(response->body, nullptr, false), "Messages");
    if (messages.empty()) co_await loop.sleep(Timeouts::kPoll);
  }
  polling_.erase(poll);
  const bool may_pass = co_await hand_over(messages, exchange.connection);
  if (!may_pass) response.reset();
  co_return response;
}

Task<bool> SqsProxy::hand_over(Fields messages, ConnectionPointer connection) {
  std::vector<Job*> jobs;
  for (const Fields& message : messages) {
    const std::string id = text_at(message, "MessageId");
    Job* const job = queue_.messages.contains(id) ? queue_.messages.at(id).job
                                                  : recorder.job_named_in(text_at(message, "Body"));
    if (job == nullptr) continue;
    ++job->attempts;
    recorder.run_of(*job).last_delivered = job->number;
    queue_.add(id, *job).receipts.push_back(text_at(message, "ReceiptHandle"));
    queue_.set_holder(id, connection->consumer);
    jobs.push_back(job);
  }
  co_return co_await injector.at_each(MomentKind::delivered, jobs, connection);
}

Task<SqsProxy::Response> SqsProxy::remove(Exchange exchange) {
  std::vector<Job*> jobs, settled;
  for (const Fields* const entry : entries_in(exchange.parameters)) {
    const std::string id = queue_.id_of_receipt(text_at(*entry, "ReceiptHandle"));
    if (!id.empty()) jobs.push_back(queue_.messages.at(id).job);
  }
  bool may_pass = co_await injector.at_each(MomentKind::acknowledged, jobs, exchange.connection);
  if (!may_pass) co_return std::nullopt;
  Response response = co_await forward(exchange);
  for (const Fields* const entry : entries_in(exchange.parameters)) {
    const std::string id = queue_.id_of_receipt(text_at(*entry, "ReceiptHandle"));
    if (id.empty() || !response || result_for(*entry, *response).is_null()) continue;
    settled.push_back(queue_.messages.at(id).job);
    queue_.remove(id);
  }
  may_pass = co_await injector.at_each(MomentKind::settled, settled, exchange.connection);
  if (!may_pass) response.reset();
  co_return response;
}

// A timeout of 0 gives the message back. Any other is a heartbeat or a delay, and Ackboard decides when it
// ends.
Task<SqsProxy::Response> SqsProxy::change_visibility(Exchange exchange) {
  for (Fields* const entry : entries_in(exchange.parameters)) {
    if (field_at(*entry, "VisibilityTimeout") != 0) (*entry)["VisibilityTimeout"] = kLongVisibility;
  }
  const Response response = co_await forward(exchange);
  for (const Fields* const entry : entries_in(exchange.parameters)) {
    const std::string id = queue_.id_of_receipt(text_at(*entry, "ReceiptHandle"));
    if (id.empty() || !response || entry->at("VisibilityTimeout") != 0 ||
        result_for(*entry, *response).is_null())
      continue;
    Job& job = *queue_.messages.at(id).job;
    recorder.trace(recorder.run_of(job), "Your consumer makes " + job.name() + " visible again.");
    if (!job.first_rejected_at) job.first_rejected_at = loop.now();
    queue_.set_holder(id, nullptr);
  }
  co_return response;
}

// A message to another queue is an effect. One to the test queue is a retry, which the trial need not wait
// for.
Task<SqsProxy::Response> SqsProxy::send(Exchange exchange) {
  const bool is_retry = exchange.queue == queue_.name;
  const std::vector<Fields*> entries = entries_in(exchange.parameters);
  const std::string destination = "the queue " + exchange.queue;
  std::vector<std::string> unnamed;
  std::vector<Job*> jobs;
  for (Fields* const entry : entries) {
    if (is_retry) entry->erase("DelaySeconds");
    jobs.push_back(recorder.job_named_in(json_text(*entry) + (is_retry ? decoded_sqs_body(*entry) : "")));
    if (jobs.back() == nullptr && !is_retry) unnamed.push_back(text_at(*entry, "MessageBody"));
  }
  bool may_pass = co_await injector.at_each(MomentKind::published, jobs, exchange.connection);
  for (const std::string& body : unnamed) {
    if (may_pass) may_pass = co_await injector.at_unnamed_message(destination, body, exchange.connection);
  }
  if (!may_pass) co_return std::nullopt;
  if (std::exchange(exchange.connection->error, {})) co_return access_denied(exchange.request);
  if (exchange.parameters.contains("Entries")) {
    co_await injector.at_each(MomentKind::batch_entry, jobs, exchange.connection);
    for (const std::string& body : unnamed)
      co_await injector.at_unnamed_message(destination, body, exchange.connection, MomentKind::unnamed_entry);
  }
  if (std::exchange(exchange.connection->error, {})) co_return failed_batch(exchange.request);
  const Response response = co_await forward(exchange);
  for (std::size_t i = 0; response && i < entries.size(); ++i) {
    const Fields result = result_for(*entries[i], *response);
    if (jobs[i] == nullptr && !is_retry && !result.is_null())
      record_unnamed_message(destination, text_at(*entries[i], "MessageBody"),
                             text_at(*entries[i], "MessageDeduplicationId"));
    if (jobs[i] == nullptr || result.is_null()) continue;
    if (!is_retry && fifo_.delivers(*jobs[i], destination, text_at(*entries[i], "MessageDeduplicationId")))
      record_message(*jobs[i], destination, text_at(*entries[i], "MessageBody"));
    if (is_retry) queue_.add(text_at(result, "MessageId"), *jobs[i]).has_eta = has_celery_eta(*entries[i]);
    if (is_retry && !jobs[i]->first_rejected_at) jobs[i]->first_rejected_at = loop.now();
  }
  co_return response;
}

}  // namespace ackboard::trial
