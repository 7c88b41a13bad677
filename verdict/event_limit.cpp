#include "verdict/event_limit.hpp"

#include <algorithm>

#include "io/text/layout.hpp"
#include "io/text/unit_text.hpp"
#include "sim/search/search.hpp"

namespace ackboard {
namespace {

// Returns the longest of the original durations.
Duration shorten_finite_faults(Board& board) {
  constexpr Duration kShort = 1s;
  Duration longest{};
  for (Fault& fault : board.faults) {
    if (fault.question != Question::asking_again && fault.amount != kEndless) {
      longest = std::max(longest, fault.amount);
      fault.amount = std::min(fault.amount, kShort);
    }
    if (std::optional<Duration>& end = fault.select.to) {
      const Duration start = fault.select.from.value_or(0s);
      longest = std::max(longest, *end - start);
      end = start + std::min(*end - start, kShort);
    }
  }
  return longest;
}

// With short faults, the run ends after the last of them has begun.
bool ends_during_finite_fault(const Variant& variant, const RunReport& report) {
  Board board = variant.board;
  const Duration longest = shorten_finite_faults(board);
  if (longest <= 1s) return false;
  const Outcome brief = run_without_fingerprint(board, report.seed, {}).outcome;
  return brief.ending != Ending::event_limit && report.outcome.ended_at < later(brief.ended_at, longest);
}

bool may_still_be_met(const GoalResult& result, Time now) {
  if (result.met) return true;
  const Goal& goal = result.goal;
  const std::int64_t so_far =
      result.value.value_or(goal.measure->name == "completion_time" ? (now - kStart).count() : 0);
  return goals_on_harm({goal}, Ending::until) == 0 && (!goal.most || so_far <= *goal.most);
}

}  // namespace

std::string advice_on_retries(const Board& board) {
  std::vector<std::string> settings;
  for (const Part& part : board.parts) {
    if (part.role == Role::consumer && find_duration(part, "requeue_after") == 0s)
      add_once(settings, "board." + part.drafted + ".requeue_after");
  }
  return settings.empty() ? R"(limit the retries with "max_attempts", or delay them for longer)"
                          : "delay the retries with " + listed(settings);
}

std::optional<std::string> excuse_event_limit(const Variant& variant, RunReport& report) {
  const auto is_open = [&](const GoalResult& each) {
    return may_still_be_met(each, report.outcome.ended_at);
  };
  if (report.outcome.ending != Ending::event_limit || report.met || report.interrupted ||
      !std::ranges::all_of(report.goals, is_open) || !ends_during_finite_fault(variant, report))
    return std::nullopt;
  for (GoalResult& each : report.goals) each.met = true;
  report.met = true;
  return "the run reached the simulator's event limit at " + rounded_text(report.outcome.ended_at - kStart) +
         ", before a fault was over; " + advice_on_retries(variant.board);
}

}  // namespace ackboard
