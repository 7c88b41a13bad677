// What the numbers of a queue and its consumers imply, and what their scenario leaves out.
#include <algorithm>

#include "io/import/imported_queue.hpp"
#include "io/text/layout.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard::infra {
namespace {

using Sentences = std::vector<std::string>;

constexpr std::int64_t kLargestSmallBatch = 10, kAdvisedReceives = 5, kAdvisedTimeouts = 6;
constexpr std::int64_t kLongestLambdaSeconds = 900, kHighestMaxConcurrency = 1000;

std::string seconds_text(std::int64_t seconds) { return exact_text(Duration(std::chrono::seconds(seconds))); }

std::string whole_text(std::int64_t number) { return number_text(static_cast<std::uint64_t>(number)); }

std::string time_per_message(std::int64_t timeout, std::int64_t batch) {
  const Duration share = Duration(std::chrono::seconds(timeout)) / batch;
  const std::string exact = exact_text(share), rounded = rounded_text(share);
  return exact.size() <= rounded.size() ? exact : "about " + rounded;
}

Sentences timing_findings(const QueueNumbers& queue, const ConsumerNumbers& own) {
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
  if (*own.timeout > kLongestLambdaSeconds)
    found.emplace_back("the timeout exceeds Lambda's limit of 15 min.");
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

Sentences batch_findings(const QueueNumbers& queue, const ConsumerNumbers& own) {
  Sentences found;
  const std::int64_t batch = own.batch.value_or(1);
  if (batch > 1 && own.reports_failures == false) {
    found.push_back("without ReportBatchItemFailures, one failed message redelivers up to " +
                    whole_text(batch - 1) +
                    (batch == 2 ? " other that succeeded." : " others that succeeded."));
  }
  if (queue.is_fifo == true && (batch > kLargestSmallBatch || own.window.value_or(0) > 0)) {
    found.emplace_back("Lambda allows a FIFO queue at most 10 messages in a batch, and no batching window.");
  } else if (batch > kLargestSmallBatch && own.window == 0) {
    found.emplace_back(
        "Lambda allows more than 10 messages in a batch only with a batching window of at least 1 s.");
  }
  if (own.max_concurrency == 1) found.emplace_back("Lambda requires a maximum concurrency of at least 2.");
  if (own.max_concurrency > kHighestMaxConcurrency && own.max_concurrency != kNoLimit)
    found.emplace_back("Lambda allows a maximum concurrency of at most 1,000.");
  return found;
}

bool can_be_throttled(const ConsumerNumbers& own) {
  return own.reserved_concurrency && own.max_concurrency && *own.reserved_concurrency < *own.max_concurrency;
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
    add_about(all, consumer.name, timing_findings(queue.numbers, own));
    add_about(all, consumer.name, batch_findings(queue.numbers, own));
    if (can_be_throttled(own)) {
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

Sentences omissions_of(const std::string& file, const ImportedQueue& queue) {
  Sentences all;
  const auto leave_out = [&](const Property& property, bool matters, const std::string& consequence) {
    if (!property.is_unresolved() && !(property.is_stated() && matters)) return;
    const std::string doubt =
        property.is_unresolved() ? " It is also unresolved: " + property.remark + "." : "";
    all.push_back(property.path + " (" + location_text(file, property.place) + "): " + consequence + doubt);
  };
  leave_out(queue.queue.delay, queue.numbers.delay != 0, "the scenario delivers without a delay.");
  if (queue.numbers.is_fifo == true) {
    leave_out(queue.queue.deduplication_scope, queue.queue.deduplication_scope.text != "queue",
              "the scenario deduplicates across all message groups.");
    all.emplace_back(
        "The producer chooses message groups and deduplication IDs. The scenario gives each job its own; set "
        "\"message_groups\" on the queue if jobs share groups.");
  }
  for (const ImportedConsumer& consumer : queue.consumers) {
    const Mapping& mapping = consumer.mapping;
    leave_out(mapping.enabled, false, "the scenario assumes that the mapping is enabled.");
    leave_out(mapping.window, consumer.numbers.window != 0,
              "the scenario does not wait to fill a batch. On AWS, that wait uses up visibility time.");
    leave_out(mapping.filter, true,
              "the scenario handles every message. Lambda deletes those that do not match.");
    leave_out(mapping.pollers, true, "the scenario's concurrency does not depend on pollers.");
    leave_out(mapping.function.capacity_provider, true,
              "the scenario kills a function at its timeout. On Managed Instances, its code can keep running "
              "beside the retry.");
    leave_out(mapping.function.durable, true, "the scenario has no checkpoints or replays.");
    if (can_be_throttled(consumer.numbers))
      leave_out(mapping.function.reserved_concurrency, true,
                "the scenario limits concurrency, but never throttles.");
    for (const std::string& caveat : mapping.caveats) {
      if (std::find(all.begin(), all.end(), caveat) == all.end()) all.push_back(caveat);
    }
  }
  return all;
}

}  // namespace ackboard::infra
