// What the numbers of a queue and its consumers imply.
#include <algorithm>

#include "io/import/imported_queue.hpp"
#include "io/text/layout.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard::infra {
namespace {

using Sentences = std::vector<std::string>;

constexpr std::int64_t kLargestSmallBatch = 10, kAdvisedReceives = 5, kAdvisedTimeouts = 6;
constexpr std::int64_t kHighestMaxConcurrency = 1000;
// From Lambda's API (CreateFunction, Timeout).
constexpr std::int64_t kLongestLambdaSeconds = 1'800, kLongestManagedSeconds = 5'400;

std::string seconds_text(std::int64_t seconds) { return exact_text(Duration(std::chrono::seconds(seconds))); }

std::string whole_text(std::int64_t number) { return number_text(static_cast<std::uint64_t>(number)); }

std::string time_per_message(std::int64_t timeout, std::int64_t batch) {
  const Duration share = Duration(std::chrono::seconds(timeout)) / batch;
  const std::string exact = exact_text(share), rounded = rounded_text(share);
  return exact.size() <= rounded.size() ? exact : "about " + rounded;
}

bool may_be_set(const Property& property) { return property.is_stated() || property.is_unresolved(); }

Sentences timing_findings(const QueueNumbers& queue, const ImportedConsumer& consumer) {
  const ConsumerNumbers& own = consumer.numbers;
  if (!own.timeout) return {};
  Sentences found;
  const std::string timeout = seconds_text(*own.timeout);
  if (own.batch == 1) {
    found.push_back("a message times out above " + timeout + ".");
  } else if (own.batch) {
    found.push_back("a full batch times out above " + time_per_message(*own.timeout, *own.batch) +
                    " per message (" + whole_text(*own.batch) + " messages, one after another, in " +
                    timeout + ").");
  }
  const std::int64_t longest = may_be_set(consumer.mapping.function.capacity_provider)
                                   ? kLongestManagedSeconds
                                   : kLongestLambdaSeconds;
  if (*own.timeout > longest)
    found.push_back("the timeout exceeds Lambda's limit of " + seconds_text(longest) + ".");
  if (!queue.visibility) return found;
  const std::string visibility = seconds_text(*queue.visibility);
  const std::int64_t window = own.window.value_or(0), advised = kAdvisedTimeouts * *own.timeout + window;
  if (*own.timeout > *queue.visibility) {
    found.push_back(
        "the timeout of " + timeout + " exceeds the visibility timeout of " + visibility +
        ". SQS can redeliver a message that is still running, and Lambda refuses to create such a mapping.");
  } else if (*queue.visibility < advised) {
    found.push_back("the visibility timeout of " + visibility + " is below the " + seconds_text(advised) +
                    " that AWS recommends (six times the timeout" +
                    (window > 0 ? ", plus the batching window)." : ")."));
  }
  return found;
}

Sentences batch_findings(const QueueNumbers& queue, const ImportedConsumer& consumer) {
  const ConsumerNumbers& own = consumer.numbers;
  Sentences found;
  const std::int64_t batch = own.batch.value_or(1);
  if (batch > 1 && own.reports_failures == false) {
    found.push_back("without ReportBatchItemFailures, one failed message redelivers up to " +
                    whole_text(batch - 1) +
                    (batch == 2 ? " other that succeeded." : " others that succeeded."));
  }
  const bool is_provisioned = may_be_set(consumer.mapping.pollers);
  if (queue.is_fifo == true && !is_provisioned &&
      (batch > kLargestSmallBatch || own.window.value_or(0) > 0)) {
    found.emplace_back(
        "without provisioned mode, Lambda allows a FIFO queue at most 10 messages in a batch, and no "
        "batching "
        "window.");
  } else if (batch > kLargestSmallBatch && own.window == 0) {
    found.emplace_back(
        "Lambda allows more than 10 messages in a batch only with a batching window of at least 1 s.");
  }
  if (own.max_concurrency == 1) found.emplace_back("Lambda requires a maximum concurrency of at least 2.");
  if (own.max_concurrency > kHighestMaxConcurrency && own.max_concurrency != kNoLimit)
    found.emplace_back("Lambda allows a maximum concurrency of at most 1,000.");
  return found;
}

Sentences redrive_findings(const QueueNumbers& queue) {
  if (queue.has_redrive == false) {
    return {"without a redrive policy, SQS retries a failing message until it expires" +
            (queue.retention ? " after " + seconds_text(*queue.retention) : "") + ", and then deletes it." +
            (queue.is_fifo == true ? " Until then it blocks its message group." : "")};
  }
  if (!queue.max_receives) return {};
  Sentences found;
  const std::int64_t receives = *queue.max_receives;
  if (receives < kAdvisedReceives) {
    found.push_back("SQS dead-letters a message after " +
                    counted(static_cast<std::size_t>(receives), "receive") +
                    ", even if only its batch failed. AWS recommends at least 5.");
  }
  if (queue.visibility && queue.retention && receives * *queue.visibility >= *queue.retention) {
    found.push_back("a failing message expires after " + seconds_text(*queue.retention) +
                    ", before it can reach the dead-letter queue after " +
                    seconds_text(receives * *queue.visibility) + ".");
  }
  return found;
}

void add_about(Sentences& all, const std::string& name, const Sentences& sentences) {
  const std::string subject = name + ": ";
  for (const std::string& sentence : sentences) all.push_back(subject + sentence);
}

}  // namespace

Sentences findings_of(const ImportedQueue& queue) {
  Sentences all;
  for (const ImportedConsumer& consumer : queue.consumers) {
    const ConsumerNumbers& own = consumer.numbers;
    add_about(all, consumer.name, timing_findings(queue.numbers, consumer));
    add_about(all, consumer.name, batch_findings(queue.numbers, consumer));
    if (own.can_be_throttled()) {
      add_about(all, consumer.name,
                {"the mapping can poll for more invocations than the reserved concurrency of " +
                 whole_text(own.reserved_concurrency.value_or(0)) +
                 " allows. A throttled message uses up a receive without running."});
    }
    if (consumer.mapping.function.async_dead_letters.is_stated()) {
      add_about(all, consumer.name,
                {"the function's own dead-letter queue gets no messages from SQS; only the queue's redrive "
                 "policy applies."});
    }
  }
  add_about(all, queue.name, redrive_findings(queue.numbers));
  return all;
}

}  // namespace ackboard::infra
