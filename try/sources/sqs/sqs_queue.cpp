#include "try/sources/sqs/sqs_queue.hpp"

#include <algorithm>
#include <expected>

#include "try/live/option_values.hpp"
#include "try/services/aws/sqs_requests.hpp"
#include "try/sources/rabbitmq/celery_task.hpp"

namespace ackboard::trial {
namespace {

constexpr std::size_t kLargestBatch = 10;

Fields one_field(const char* name, Fields value) { return Fields::object({{name, std::move(value)}}); }

}  // namespace

// With --lambda there is no test queue, so the name is one that no queue can have.
std::string SqsQueue::checked_name() {
  const std::string given = options.setting("sqs");
  if (const auto checked = check_sqs_option(options); !checked) loop.refuse(checked.error());
  return given.empty() ? " " : given;
}

Task<Fields> SqsQueue::call(std::string action, Fields parameters) {
  if (!url.empty()) parameters["QueueUrl"] = url;
  const HttpRequest request = sqs_request(action, parameters, emulator.port(), region);
  const std::optional<HttpAnswer> response = co_await emulator.forward_in_turn(request);
  if (!response) co_return Fields();
  const Fields body =
      response->body.empty() ? Fields::object() : Fields::parse(response->body, nullptr, false);
  if (response->status == 200 && body.is_object()) co_return body;
  constexpr std::size_t kMostBytes = 200;
  last_error_ = "status " + std::to_string(response->status) + ", " + response->body.substr(0, kMostBytes);
  co_return Fields();
}

Task<> SqsQueue::open() {
  Fields parameters = one_field("QueueName", name);
  Fields queue = co_await call("GetQueueUrl", parameters);
  if (is_fifo()) parameters["Attributes"]["FifoQueue"] = "true";
  if (queue.is_null() && loop.is_ok()) queue = co_await call("CreateQueue", parameters);
  url = text_at(queue, "QueueUrl");
  if (url.empty()) co_return loop.refuse("the emulator cannot create the queue " + name + ": " + last_error_);
  co_await check_attributes(true);
}

Task<> SqsQueue::check_attributes(bool must_be_empty) {
  const Fields parameters = one_field("AttributeNames", Fields::array({"All"}));
  const Fields response = co_await call("GetQueueAttributes", parameters);
  const Fields& attributes = field_at(response, "Attributes");
  const auto checked =
      must_be_empty ? check_sqs_queue_is_empty(name, response) : std::expected<void, std::string>();
  if (!checked && !options.has_disposable_stores()) loop.refuse(checked.error());
  if (!text_at(attributes, "RedrivePolicy").empty())
    loop.refuse("the queue " + name +
                " has a redrive policy. Ackboard redelivers without waiting for the visibility timeout, so "
                "payments would reach the dead-letter queue too early: use a queue without one");
  if (checked || !loop.is_ok()) co_return;
  const Fields purged = co_await call("PurgeQueue", Fields::object());
  if (purged.is_null()) loop.refuse("the emulator cannot purge the queue " + name + ": " + last_error_);
}

Task<bool> SqsQueue::send(Run& run, std::vector<Message> group) {
  const std::vector<Job*> jobs = jobs_of(run, group);
  std::vector<std::pair<std::string, Job*>> sent;
  for (std::size_t start = 0; start < jobs.size(); start += kLargestBatch) {
    Fields parameters;
    for (std::size_t i = start; i < std::min(jobs.size(), start + kLargestBatch); ++i) {
      std::string body = payload_of(options, *jobs[i], group[i].form);
      if (is_celery_task(options.setting("payload")))
        body = in_celery_envelope(with_task_id(body, jobs[i]->id, ++published_), name);
      Fields entry{{"Id", std::to_string(i)}, {"MessageBody", body}};
      if (is_fifo()) entry["MessageGroupId"] = id_text(jobs[i]->id);
      if (is_fifo())
        entry["MessageDeduplicationId"] = message_id_prefix(group[i].form) + id_text(jobs[i]->id);
      parameters["Entries"].push_back(std::move(entry));
    }
    const Fields response = co_await call("SendMessageBatch", parameters);
    for (const Fields& entry : field_at(response, "Successful"))
      sent.emplace_back(text_at(entry, "MessageId"), jobs.at(std::stoul(text_at(entry, "Id"))));
  }
  for (const auto& [id, job] : sent) add(id, *job);
  if (sent.size() != jobs.size())
    loop.refuse("the emulator rejects a message for " + name + ": " + last_error_);
  co_return sent.size() == jobs.size();
}

Task<> SqsQueue::expire(std::string id) {
  Fields parameters = one_field("ReceiptHandle", messages.at(id).receipts.back());
  parameters["VisibilityTimeout"] = 0;
  co_await call("ChangeMessageVisibility", parameters);
  set_holder(id, nullptr);
}

Task<> SqsQueue::delete_all() {
  std::vector<std::string> receipts;
  std::size_t visible = 0;
  for (const auto& [id, message] : std::exchange(messages, {})) {
    if (message.holder) receipts.push_back(message.receipts.back());
    if (!message.holder) ++visible;
  }
  // An emulator may allow PurgeQueue only once a minute, as SQS does.
  for (std::size_t round = 0; round <= visible; ++round) {
    for (const std::string& receipt : std::exchange(receipts, {})) {
      const Fields parameters = one_field("ReceiptHandle", receipt);
      co_await call("DeleteMessage", parameters);
    }
    if (round == visible) break;
    const Fields parameters = one_field("MaxNumberOfMessages", kLargestBatch);
    const Fields response = co_await call("ReceiveMessage", parameters);
    for (const Fields& message : field_at(response, "Messages"))
      receipts.push_back(text_at(message, "ReceiptHandle"));
    if (receipts.empty()) break;
  }
}

void SqsQueue::update(Job& job) {
  if (!std::exchange(job.is_settled, true)) job.settled_at = loop.now();
  job.is_out = false;
  for (const auto& [id, message] : messages) {
    if (message.job != &job) continue;
    job.is_settled = false;
    job.is_out = job.is_out || message.holder;
  }
  loop.notify();
}

SqsMessage& SqsQueue::add(const std::string& id, Job& job) {
  SqsMessage& message = messages.try_emplace(id, SqsMessage{&job}).first->second;
  update(job);
  return message;
}

// From the third redelivery on, the pauses double, so that a lease can expire within a few deliveries.
void SqsQueue::set_holder(const std::string& id, ConsumerPointer holder) {
  const auto found = messages.find(id);
  if (found == messages.end()) return;
  SqsMessage& message = found->second;
  message.holder = std::move(holder);
  const std::uint32_t attempts = message.job->attempts;
  if (attempts > 2)
    message.due = loop.now() + Timeouts::kSlowAttempt * (1U << std::min(attempts - 3, 3U)) / 2;
  update(*message.job);
}

void SqsQueue::remove(const std::string& id) {
  if (const auto removed = messages.extract(id)) update(*removed.mapped().job);
}

std::string SqsQueue::id_of_receipt(const std::string& receipt) const {
  for (const auto& [id, message] : messages) {
    if (std::ranges::count(message.receipts, receipt) > 0) return id;
  }
  return "";
}

}  // namespace ackboard::trial
