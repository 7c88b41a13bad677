// For five minutes, a FIFO topic or queue accepts a message with a known MessageDeduplicationId, but does not
// deliver it.
#pragma once

#include "io/text/quoted_text.hpp"
#include "try/live/recorder.hpp"
#include "try/services/aws/aws_call.hpp"
#include "try/services/aws/emulator.hpp"

namespace ackboard::trial {

class FifoWindow : private TrialContext {
 public:
  explicit FifoWindow(const TrialContext& context) : TrialContext(context) {}

  // Call this before each request is handled. A queue can deduplicate within each message group.
  Task<> note_groups(const HttpRequest& request, AwsEmulator& emulator) {
    if (!request.field("X-Amz-Target").starts_with("AmazonSQS.SendMessage")) co_return;
    const AwsCall call(request);
    for (const AwsMessage& message : call.messages) {
      const Job* const job = recorder.job_named_in(message.whole);
      if (job == nullptr || message.deduplication_id.empty()) continue;
      if (!scopes_.contains(message.destination)) {
        const HttpRequest query = attributes_request(request, text_at(call.parameters, "QueueUrl"));
        const AwsResponse response = co_await emulator.forward(query);
        if (!response || response->status != 200) co_return;
        scopes_[message.destination] =
            text_at(field_at(request_fields(response->body), "Attributes"), "DeduplicationScope");
      }
      if (scopes_[message.destination] == "messageGroup")
        groups_[{job->id, message.destination, message.deduplication_id}] =
            text_at(request_fields(message.whole), "MessageGroupId");
    }
  }

  // Call this for each accepted message. `id` is empty if it has none.
  bool delivers(const Job& job, const std::string& destination, const std::string& id) {
    constexpr std::chrono::minutes kWindow{5};
    if (id.empty()) return true;
    const Elapsed now = loop.now_with_skips();
    const auto [first, is_new] = first_uses_.try_emplace(
        {destination, groups_[{job.id, destination, id}], id, job.run, recorder.run_of(job).is_next_day});
    if (is_new || now - first->second.at > kWindow) {
      first->second = {now, job.id};
      return true;
    }
    const std::string name = valid_utf8(destination);
    recorder.trace(recorder.run_of(job),
                   "The MessageDeduplicationId is known, so " + name + " drops the message.");
    if (job.run >= history.fault_free_runs) return false;
    if (first->second.job == job.id) {
      traits.assumptions["fifo:" + name] = {"the second message of a payment to " + name + " may be dropped",
                                            "Two messages of one payment to " + name +
                                                " have the same MessageDeduplicationId, so only the first is "
                                                "delivered. If both matter, add the "
                                                "kind of message to that ID."};
    } else {
      traits.certain_losses["message:" + name] = {
          PlainDamage::Kind::lost, job.number,
          "a message to " + name + " is lost, because another payment has used its MessageDeduplicationId"};
    }
    return false;
  }

 private:
  struct Use {
    Elapsed at{0};
    JobId job = 0;
  };

  static HttpRequest attributes_request(HttpRequest send, const std::string& queue_url) {
    for (auto& [name, value] : send.fields) {
      if (value.starts_with("AmazonSQS.")) value = "AmazonSQS.GetQueueAttributes";
    }
    send.body = json_text(Fields{{"QueueUrl", queue_url}, {"AttributeNames", Fields::array({"All"})}});
    return send;
  }

  // By destination, group, ID, run and day. Runs share no IDs, because --setup may restart a sequence.
  std::map<std::tuple<std::string, std::string, std::string, std::size_t, bool>, Use> first_uses_;
  std::map<std::string, std::string> scopes_;                                  // by queue
  std::map<std::tuple<JobId, std::string, std::string>, std::string> groups_;  // by payment, queue and ID
};

}  // namespace ackboard::trial
