#include "explain/film/film_deliveries.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <vector>

#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"
#include "sim/board.hpp"

namespace ackboard {
namespace {

enum class RedeliveryCause : std::uint8_t { lost_acknowledgment, closed_connection, lease, other };

// The text before and after the list of jobs, for each cause.
constexpr std::array<std::array<std::string_view, 2>, 4> kRedeliveryWords{{
    {" A lost acknowledgment closed its connection, so the broker redelivered all that was unacknowledged on "
     "it: ",
     "."},
    {" A connection closed, so the broker redelivered all that was unacknowledged on it: ", "."},
    {" The broker redelivered ", " when a lease (visibility timeout) ended."},
    {" The broker redelivered ", " without having received an acknowledgment."},
}};

// What happened to the latest delivery of a message.
struct LatestDelivery {
  std::uint32_t number = 0;
  RedeliveryCause cause = RedeliveryCause::other;
  bool was_received = false;
  bool was_started = false;
};

RedeliveryCause cause_of_return(std::span<const Entry> trace, const Entry& returned) {
  const Entry* entry = &returned;
  const auto follows = [&](What what) {
    if (entry->cause == kNoEntry) return false;
    entry = &trace[index(entry->cause) - 1];
    return entry->what == what;
  };
  if (!follows(What::connection_closed)) return RedeliveryCause::other;
  return follows(What::connection_lost) && follows(What::acknowledgment_lost)
             ? RedeliveryCause::lost_acknowledgment
             : RedeliveryCause::closed_connection;
}

std::string count_of_things(std::size_t count, std::string_view one, std::string_view many) {
  return rounded_text(Quantity::count, static_cast<std::int64_t>(count)) + " " +
         std::string(count == 1 ? one : many);
}

// Returns "payment 4", "payments 4, 5 and 6" or "200 payments".
std::string named_jobs(std::vector<JobId> jobs, std::string_view noun) {
  constexpr std::size_t kMostNamed = 6;
  std::sort(jobs.begin(), jobs.end());
  jobs.erase(std::unique(jobs.begin(), jobs.end()), jobs.end());
  const std::string plural = std::string(noun) + "s";
  if (jobs.size() > kMostNamed) return count_of_things(jobs.size(), noun, plural);
  std::vector<std::string> numbers;
  numbers.reserve(jobs.size());
  for (const JobId job : jobs) numbers.push_back(std::to_string(job_number(job)));
  return (jobs.size() == 1 ? std::string(noun) : plural) + " " + listed(numbers);
}

}  // namespace

std::string explain_deliveries(std::span<const Entry> trace, std::string_view noun) {
  std::vector<LatestDelivery> messages;
  std::array<std::vector<JobId>, kRedeliveryWords.size()> redelivered;
  std::vector<JobId> only_prefetched;
  std::size_t all = 0, repeats = 0;
  for (const Entry& entry : trace) {
    if (entry.message == kNoMessage) continue;
    if (index(entry.message) >= messages.size()) messages.resize(index(entry.message) + 1);
    LatestDelivery& latest = messages[index(entry.message)];
    if (entry.what == What::sent) {
      ++all;
      if (latest.number > 0) {
        ++repeats;
        redelivered[static_cast<std::size_t>(latest.cause)].push_back(entry.job);
        if (latest.was_received && !latest.was_started) only_prefetched.push_back(entry.job);
      }
      latest = {.number = entry.delivery};
    }
    if (entry.delivery != latest.number) continue;
    if (entry.what == What::received) latest.was_received = true;
    if (entry.what == What::attempt_started) latest.was_started = true;
    if (entry.what == What::returned) latest.cause = cause_of_return(trace, entry);
    // With a detail, the handler had asked for the delay itself.
    if (entry.what == What::lease_ended && entry.detail == 0) latest.cause = RedeliveryCause::lease;
  }
  if (repeats == 0) return {};
  std::string text = "The " + count_of_things(all, "delivery", "deliveries") + " are " +
                     count_of_things(all - repeats, "first delivery", "first deliveries") + " and " +
                     count_of_things(repeats, "redelivery", "redeliveries") + ".";
  for (std::size_t cause = 0; cause < redelivered.size(); ++cause) {
    if (redelivered[cause].empty()) continue;
    text += kRedeliveryWords[cause][0];
    text += named_jobs(redelivered[cause], noun);
    text += kRedeliveryWords[cause][1];
  }
  if (!only_prefetched.empty())
    text += " The consumer had prefetched " + named_jobs(only_prefetched, noun) +
            ", but had not started the work.";
  return text;
}

}  // namespace ackboard
