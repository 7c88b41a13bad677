#include "try/diagnosis/events.hpp"

#include <algorithm>

namespace ackboard::trial {
namespace {

// "insert into ledger", "SET lock:{id}".
std::string start_of_request(const std::string& request) {
  constexpr std::size_t kLongest = 40;
  const std::string start =
      request.substr(0, std::min({request.find(" ("), request.find(" set "), request.find(" SET "),
                                  request.find(" values"), request.find(" where ")}));
  return start.size() <= kLongest ? start : start.substr(0, start.rfind(' ', kLongest)) + "...";
}

std::pair<EventKinds, std::string> event_in(const StoryLine& line, MomentKind kind) {
  switch (kind) {
    case MomentKind::delivered:
      return {shown::kDeliveries, "delivery"};
    case MomentKind::acknowledged:
      return {shown::kDeliveries, "acknowledgment"};
    case MomentKind::requested:
      return {shown::kCalls, "request to " + line.request};
    case MomentKind::charged:
      return {shown::kCalls, "its execution"};
    case MomentKind::queried:
    case MomentKind::unnamed_query:
    case MomentKind::called:
      return {line.is_read ? shown::kReads : shown::kWrites, start_of_request(line.request)};
    case MomentKind::committed:
    case MomentKind::written:
      return {shown::kWrites, "commit"};
    case MomentKind::mailed:
      return {shown::kSends, "mail"};
    case MomentKind::published:
    case MomentKind::unnamed_publish:
      return {shown::kSends, "publish"};
    default:
      return {0, ""};
  }
}

}  // namespace

std::vector<std::string> events_of_run(const TrialRow& row, EventKinds kinds) {
  constexpr std::ptrdiff_t kMostOnEachSide = 6;  // of the first fault
  std::set<std::uint32_t> jobs(row.broken_jobs.begin(), row.broken_jobs.end());
  for (const TrialFault& fault : row.faults) jobs.insert(fault.moment.job);
  if (row.broken_jobs.empty() && !row.faults.empty()) jobs.insert(row.faults.front().moment.job + 1);
  std::vector<std::string> events;
  std::optional<std::ptrdiff_t> first_fault;
  for (const StoryLine& line : row.story) {
    std::string text;
    if (line.kind == StoryLine::Kind::fault) {
      first_fault = first_fault.value_or(std::ssize(events));
      text = "fault";
    } else if (line.moment && jobs.contains(line.moment->job) &&
               (line.arrives || line.crossing.from >= Party::first_service)) {
      // A fault at a response takes back nothing that the server has done.
      const auto [kind, words] = event_in(line, line.moment->kind);
      if ((kind & kinds) != 0 && !words.empty())
        text = words + (jobs.size() > 1 ? " (payment " + std::to_string(line.moment->job) + ")" : "");
    }
    if (!text.empty() && (events.empty() || events.back() != text)) events.push_back(std::move(text));
  }
  const std::ptrdiff_t middle = first_fault.value_or(0);
  if (std::ssize(events) > middle + kMostOnEachSide + 2) {
    events.erase(events.begin() + middle + kMostOnEachSide + 1, events.end());
    events.emplace_back("...");
  }
  if (middle > kMostOnEachSide + 1) {
    events.erase(events.begin() + 1, events.begin() + middle - kMostOnEachSide);
    events.front() = "...";
  }
  return std::ranges::any_of(row.story, [](const StoryLine& line) { return line.moment.has_value(); })
             ? events
             : std::vector<std::string>();
}

}  // namespace ackboard::trial
