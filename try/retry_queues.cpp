// Jobs that a worker puts aside after an error: it refuses them into a dead-letter exchange, or publishes a
// copy. From a queue with a time to live they come back, and only then is it known what becomes of them. That
// time is the user's own and is waited for; to shorten it Ackboard would have to change the user's queues.
#include <algorithm>
#include <numeric>

#include "try/harness.hpp"

namespace ackboard::trial {

using namespace std::chrono_literals;

namespace {

constexpr auto kOnItsWay = 1s;  // from one queue to another, on a busy machine

std::uint32_t deliveries_in(const Schedule& schedule) {
  return std::accumulate(schedule.jobs.begin(), schedule.jobs.end(), 0U,
                         [](std::uint32_t sum, const Job& job) { return sum + job.attempts; });
}

std::set<std::string> ways_of(const Schedule& schedule) {
  std::set<std::string> ways;
  for (const Job& job : schedule.jobs) ways.insert(job.put_aside.begin(), job.put_aside.end());
  return ways;
}

}  // namespace

// A policy of the broker can give a queue a dead-letter exchange too, which no wire shows.
void Harness::learn_of_queue(const std::string& queue, const std::string& destination,
                             bool has_dead_letters) {
  if (queue == options_.queue) {
    retries_.keeps_refused = has_dead_letters;
    if (!has_dead_letters) retries_.dead_ends.insert(kRefused);
  } else if (has_dead_letters) {
    retries_.queues.insert(queue);
  } else {
    retries_.dead_ends.insert(destination);
  }
}

// One that is not made in that time is not waited for again.
void Harness::give_up_on_retry(Schedule& schedule) {
  schedule.still_waits = true;
  retries_.patience = 2 * kOnItsWay;
}

// Empty: none of those that are known has a message.
Task<std::string> Harness::filled_retry_queue() {
  const std::set<std::string> queues = retries_.queues;  // more may be declared meanwhile
  for (const std::string& queue : queues) {
    const std::optional<QueueState> state = co_await client_.look_at(queue);
    if (state && state->messages > 0) co_return queue;
  }
  co_return std::string();
}

// True: something was delivered again. Where the guest has declared its retry queues the broker says whether
// they hold anything; else each way out is waited for, until it has once been in vain.
Task<bool> Harness::until_one_is_back(Schedule& schedule) {
  const std::set<std::string> ways = ways_of(schedule);
  const bool is_for_good =
      std::includes(retries_.dead_ends.begin(), retries_.dead_ends.end(), ways.begin(), ways.end());
  if (ways.empty() || (is_for_good && retries_.queues.empty())) co_return false;
  const std::uint32_t before = deliveries_in(schedule);
  const auto since = LoopClock::now();
  for (auto filled_at = since; deliveries_in(schedule) == before;) {
    const bool goes_on = co_await let_moment_pass(schedule);
    if (!goes_on) co_return false;
    const std::string filled = co_await filled_retry_queue();
    const auto now = LoopClock::now();
    if (!filled.empty()) filled_at = now;
    if (deliveries_in(schedule) != before) break;
    if (!retries_.queues.empty() && now - filled_at > kOnItsWay) co_return false;
    if (now - since < retries_.patience) continue;
    if (filled.empty()) retries_.dead_ends.insert(ways.begin(), ways.end());
    if (filled.empty()) co_return false;
    retries_.left_in = filled;
    give_up_on_retry(schedule);
    co_return false;
  }
  retries_.longest_delay = std::max(retries_.longest_delay, LoopClock::now() - since);
  co_return true;
}

// Until all is settled and nothing comes back any more.
Task<> Harness::until_all_are_through(Schedule& schedule) {
  constexpr std::size_t kMostRounds = 6;  // for each job
  const bool is_quiet = &schedule == &schedules_.front();
  for (std::size_t round = 0; round < kMostRounds * schedule.jobs.size(); ++round) {
    co_await until_settled(schedule, is_quiet ? 30s : 15s);
    if (schedule.is_stuck) co_return;
    if (!schedule.is_crowd && schedule.current != nullptr) co_await until_seen_through(*schedule.current);
    if (is_quiet || answer_.end != TrialEnd::tried) co_return;
    const auto is_left = [](const Job& job) { return !job.is_settled; };
    if (std::any_of(schedule.jobs.begin(), schedule.jobs.end(), is_left)) continue;  // it came back at once
    const bool is_back = co_await until_one_is_back(schedule);
    if (!is_back) co_return;
  }
  schedule.is_stuck = true;
  schedule.trouble = "the worker keeps moving a payment to a retry queue";
  if (!retries_.queues.empty()) retries_.left_in = *retries_.queues.begin();
}

}  // namespace ackboard::trial
