#include "io/text/nearest.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <limits>
#include <utility>
#include <vector>

#include "io/text/older_names.hpp"
#include "io/text/spelling.hpp"

namespace ackboard {
namespace {

constexpr std::size_t kLongestName = 64;    // beyond it, counting edits is slow and says nothing
constexpr std::size_t kShortestPrefix = 3;  // "p" begins too many names
constexpr std::size_t kPrefixCost = 1000;   // worse than any number of edits
constexpr std::size_t kTooFar = std::numeric_limits<std::size_t>::max();

std::string simplified(std::string_view name) {
  std::string out = lower_case(with_plain_spaces(name));
  std::erase_if(out, is_word_separator);
  return out;
}

// Damerau and Levenshtein's distance, in its "optimal string alignment" form: a swap of neighbours is one
// edit. Neither is longer than kLongestName.
std::size_t edits(std::string_view left, std::string_view right) {
  std::array<std::array<std::size_t, kLongestName + 1>, 3> rows{};
  std::size_t* before_last = rows[0].data();
  std::size_t* last = rows[1].data();
  std::size_t* row = rows[2].data();
  for (std::size_t column = 0; column <= right.size(); ++column) last[column] = column;
  for (std::size_t line = 1; line <= left.size(); ++line) {
    row[0] = line;
    for (std::size_t column = 1; column <= right.size(); ++column) {
      const bool same = left[line - 1] == right[column - 1];
      row[column] = std::min({last[column] + 1, row[column - 1] + 1, last[column - 1] + (same ? 0U : 1U)});
      const bool swapped = line > 1 && column > 1 && left[line - 1] == right[column - 2] &&
                           left[line - 2] == right[column - 1];
      if (swapped) row[column] = std::min(row[column], before_last[column - 2] + 1);
    }
    std::swap(before_last, last);
    std::swap(last, row);
  }
  return last[right.size()];
}

// How far the candidate is from the name; kTooFar if it is no likely meaning.
std::size_t cost(const std::string& wrong, const std::string& candidate) {
  if (wrong == candidate) return 0;
  const std::size_t shorter = std::min(wrong.size(), candidate.size());
  const std::size_t longer = std::max(wrong.size(), candidate.size());
  const std::size_t limit = (longer + 1) / 3;
  if (longer <= kLongestName && longer - shorter <= limit) {
    const std::size_t count = edits(wrong, candidate);
    // Of two names that are equally far, the one with the same letters is meant: "wroker" is no "broker".
    const bool is_shuffled =
        std::is_permutation(wrong.begin(), wrong.end(), candidate.begin(), candidate.end());
    if (count <= limit && count < shorter) return 2 * count - (is_shuffled ? 1U : 0U);
  }
  const bool begins = wrong.starts_with(candidate) || candidate.starts_with(wrong);
  return begins && shorter >= kShortestPrefix ? kPrefixCost + longer - shorter : kTooFar;
}

// A word with several meanings has a line for each: the one that is possible at a place is meant there.
constexpr TheirWord kTheirWords[] = {
    {"basic.ack", "ack"},
    {"delete_message", "ack"},
    {"nack", "on_failure"},
    {"nack", "requeue"},
    {"basic.nack", "on_failure"},
    {"reject", "on_failure"},
    {"dead_letter", "reject"},
    {"discard", "reject"},
    {"basic.reject", "on_failure"},
    {"requeue", "on_failure"},
    {"visibility_timeout", "lease"},
    {"ack_deadline", "lease"},
    {"lock_duration", "lease"},
    {"ack_wait", "lease"},
    {"max_poll_records", "batch"},
    {"max_poll_interval", "poll_timeout"},
    {"max_poll_interval_ms", "poll_timeout"},
    {"session_timeout_ms", "session_timeout"},
    {"auto_commit_interval_ms", "commit_every"},
    {"enable_auto_commit", "commit_every"},
    {"auto_offset_reset", "begins_at"},
    {"heartbeat", "renew_every"},
    {"max_receive_count", "max_attempts"},
    {"delivery_limit", "max_attempts"},
    {"max_deliver", "max_attempts"},
    {"max_delivery_attempts", "max_attempts"},
    {"max_delivery_count", "max_attempts"},
    {"retries", "max_attempts"},
    {"retries", "requests"},
    {"max_retries", "requests"},
    {"dlq", "dead_letter_queue"},
    {"dlx", "dead_letter_queue"},
    {"redrive_policy", "dead_letter_queue"},
    {"dead_letter_exchange", "dead_letter_queue"},
    {"dead_letter_topic", "dead_letter_queue"},
    {"delay_seconds", "requeue_after"},
    {"retry_delay", "requeue_after"},
    {"backoff", "requeue_after"},
    {"backoff", "retry_pause"},
    {"qos", "prefetch"},
    {"prefetch_count", "prefetch"},
    {"max_messages", "prefetch"},
    {"batch_size", "batch"},
    {"max_number_of_messages", "batch"},
    {"report_batch_item_failures", "partial_batch_response"},
    {"batch_item_failures", "partial_batch_response"},
    {"threads", "workers"},  // of a provider, whose "concurrency" is a limit on requests
    {"threads", "concurrency"},
    {"instances", "replicas"},
    {"pods", "replicas"},
    {"publisher_confirms", "confirms"},
    {"confirm_select", "confirms"},
    {"idempotency_key", "key"},
    {"idempotency_key", "business_id"},
    {"payment_id", "business_id"},
    {"order_id", "business_id"},
    {"uuid", "fresh"},
    {"deduplication_id", "key"},
    {"unique_constraint", "unique_record"},
    {"unique_index", "unique_record"},
    {"consumer", "worker"},
    {"lambda", "worker"},
    {"function", "worker"},
    {"publisher", "producer"},
    {"client", "producer"},
    {"rabbitmq", "broker"},
    {"rabbitmq", "amqp"},
    {"sqs", "broker"},
    {"postgres", "database"},
    {"postgresql", "database"},
    {"postgres", "sql"},
    {"postgresql", "sql"},
    {"mysql", "database"},
    {"mysql", "sql"},
    {"psp", "payment_provider"},
    {"stripe", "payment_provider"},
    {"kill", "crash"},
    {"restart", "crash"},
    {"partition", "disconnect"},
    {"drop", "lose"},
    {"drop", "reject"},
    {"delay", "slow"},
    {"latency", "slow"},
    {"timeout", "slow"},
    {"error", "fail"},
    {"exception", "fail"},
    {"duplicate", "repeat"},
    {"insert_key", "record"},
    {"http_request", "call"},
    {"charge", "call"},
    {"begin_transaction", "begin"},
    {"insert", "effect"},
    {"update", "effect"},
    {"upsert", "effect"},
    {"write", "effect"},
    {"id_check", "handler"},
    {"steps", "handler"},
    {"latency", "handling_time"},
    {"delay", "handling_time"},
    {"duration", "handling_time"},
    {"processing_time", "handling_time"},
    {"response_time", "handling_time"},
    {"service_time", "handling_time"},
    {"latency", "rtt"},
    {"delay", "rtt"},
    {"round_trip", "rtt"},
    {"rate", "arrivals"},
    {"arrival_rate", "arrivals"},
    {"rps", "arrivals"},
    {"throughput", "arrivals"},
    {"count", "jobs"},
    {"messages", "jobs"},
    {"payments", "jobs"},
    {"price", "monthly_cost"},
    {"budget", "monthly_cost"},
    {"time", "completion_time"},
    {"duration", "completion_time"},
    {"deadline", "completion_time"},
};

// Its name here, if it is a candidate. `is_known`: it is a word of theirs, so its spelling says nothing.
std::string_view translated(const std::string& name, std::span<const std::string_view> candidates,
                            bool& is_known) {
  for (const TheirWord& word : kTheirWords) {
    if (simplified(word.theirs) != name) continue;
    is_known = true;
    const auto found = std::find(candidates.begin(), candidates.end(), word.ours);
    if (found != candidates.end()) return *found;
  }
  return {};
}

// Our name for a long word of theirs with one mistake in it.
std::string_view translated_typo(const std::string& name, std::span<const std::string_view> candidates) {
  constexpr std::size_t kShortestWord = 8, kOneEdit = 2;
  for (const TheirWord& word : kTheirWords) {
    if (name.size() < kShortestWord || name[0] != word.theirs[0]) continue;
    if (cost(name, simplified(word.theirs)) > kOneEdit) continue;
    const auto found = std::find(candidates.begin(), candidates.end(), word.ours);
    if (found != candidates.end()) return *found;
  }
  return {};
}

// "cost" means "monthly_cost", unless another name ends in that word too.
std::string_view only_name_ending_in(std::string_view word, std::span<const std::string_view> candidates) {
  const std::string ending = "_" + lower_case(word);
  std::string_view found;
  for (const std::string_view candidate : candidates) {
    if (word.size() <= kShortestPrefix || !candidate.ends_with(ending) || candidate == found) continue;
    if (!found.empty()) return {};
    found = candidate;
  }
  return found;
}

}  // namespace

std::span<const TheirWord> their_words() { return kTheirWords; }

std::string nearest_name(std::string_view wrong, std::span<const std::string_view> candidates) {
  const std::string name = simplified(wrong);
  if (name.empty()) return {};
  bool is_known = false;
  const std::string_view ours = translated(name, candidates, is_known);
  if (!ours.empty()) return std::string(ours);
  std::string_view nearest;
  std::size_t least = kTooFar;
  for (const std::string_view candidate : candidates) {
    const std::size_t distance = cost(name, simplified(candidate));
    if (is_known && distance > 0 && !candidate.starts_with(wrong)) continue;
    if (distance >= least) continue;
    least = distance;
    nearest = candidate;
  }
  for (const OlderName& row : older_names()) {
    if (is_known || std::count(candidates.begin(), candidates.end(), row.name) == 0) continue;
    if (cost(name, simplified(row.older)) < std::min(least, kPrefixCost)) return std::string(row.name);
  }
  if (nearest.empty() && !is_known) nearest = translated_typo(name, candidates);
  return std::string(nearest.empty() && !is_known ? only_name_ending_in(wrong, candidates) : nearest);
}

}  // namespace ackboard
