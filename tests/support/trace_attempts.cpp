#include "tests/support/trace_attempts.hpp"

#include <algorithm>
#include <map>
#include <utility>

namespace ackboard {
namespace {

// Of a delivery, and made neither by its broker nor on its way.
bool is_made_by_a_worker(What what) {
  switch (what) {
    case What::stored:
    case What::sent:
    case What::delivery_lost:
    case What::received:
    case What::discarded:
    case What::settled:
    case What::settled_nothing:
    case What::lease_ended:
    case What::returned:
    case What::rejected:
    case What::dead_lettered:
    case What::dropped:
    case What::lost_in_crash:
    case What::skipped:
    case What::reopened:
    case What::renewed:
    case What::renewal_ended:
    case What::send_failed:
    case What::key_forgotten:
      return false;
    default:
      return true;
  }
}

// What led to the stop: a lost connection or a crash. Did the attempt itself lead to that?
bool is_own_doing(std::span<const Entry> trace, const Entry& stop) {
  EntryId at = stop.cause;
  while (at != kNoEntry) {
    const Entry& entry = entry_of(trace, at);
    if (entry.what == What::timed_out) return false;
    if (entry.what != What::connection_lost && entry.what != What::crashed) {
      return entry.message == stop.message && entry.delivery == stop.delivery &&
             is_made_by_a_worker(entry.what);
    }
    at = entry.cause;
  }
  return false;
}

}  // namespace

std::vector<TraceAttempt> attempts_of(std::span<const Entry> trace) {
  std::vector<TraceAttempt> attempts;
  std::map<std::pair<MessageId, std::uint32_t>, std::size_t> open;  // one attempt for each delivery
  std::map<std::pair<JobId, QueueId>, std::uint32_t> numbers;
  for (std::size_t at = 0; at < trace.size(); ++at) {
    const Entry& entry = trace[at];
    if (entry.message == kNoMessage || entry.delivery == 0 || !is_made_by_a_worker(entry.what)) continue;
    if (entry.what == What::attempt_started) {
      open[{entry.message, entry.delivery}] = attempts.size();
      attempts.push_back(
          {entry.part, entry.job, entry.message, entry.delivery, ++numbers[{entry.job, entry.queue}], {}});
    }
    const auto found = open.find({entry.message, entry.delivery});
    if (found == open.end()) continue;  // slow on its way
    TraceAttempt& attempt = attempts[found->second];
    if (attempt.ended || attempt.stopped) continue;  // what it asked of others goes on, and so does its batch
    attempt.made.push_back(EntryId{static_cast<std::uint32_t>(at + 1)});
    attempt.repeat = attempt.repeat || entry.what == What::suppressed;
    attempt.threw = attempt.threw || entry.what == What::threw;
    attempt.ended = attempt.ended || entry.what == What::attempt_ended;
    if (entry.what != What::attempt_stopped) continue;
    attempt.stopped = true;
    attempt.stopped_by_itself = is_own_doing(trace, entry);
  }
  return attempts;
}

bool asks_nobody(const BoardHandler& handler) {
  return std::ranges::all_of(handler.steps, [](const BoardStep& step) { return step.link == kNoLink; });
}

const BoardHandler& handler_of(std::span<const Entry> trace, const Board& board,
                               const TraceAttempt& attempt) {
  return *board.handler_at(entry_of(trace, attempt.made.front()));
}

// Each step that is done says so in one entry. Only a commit says more: one entry for each effect that counts
// now.
std::vector<EntryId> steps_done(std::span<const Entry> trace, const TraceAttempt& attempt) {
  std::vector<EntryId> steps;
  std::size_t pending = 0, committing = 0;
  for (const EntryId id : attempt.made) {
    switch (entry_of(trace, id).what) {
      case What::effect_done:
        ++pending;
        steps.push_back(id);
        break;
      case What::transaction_committed:
        committing = pending;
        pending = 0;
        steps.push_back(id);
        break;
      case What::applied:
      case What::applied_again:
      case What::unchanged:
      case What::rewritten:
        committing > 0 ? void(--committing) : steps.push_back(id);
        break;
      case What::transaction_begun:
      case What::key_not_found:
      case What::key_recorded:
      case What::key_taken_up:
      case What::result_saved:
      case What::acknowledged:
      case What::marked:
        steps.push_back(id);
        break;
      case What::failed:  // what follows is no step: its delivery is settled by the way
      case What::suppressed:
        return steps;  // what follows is no step: a repeat is acknowledged by the way
      default:
        if (const std::string_view name = name_of(entry_of(trace, id).what);
            name == "claimed" || name == "claim_completed")
          steps.push_back(id);
    }
  }
  return steps;
}

// A step begins at once when the one before it is done, unless the attempt was over then.
std::size_t effects_begun(std::span<const Entry> trace, const Board& board, const TraceAttempt& attempt) {
  const std::vector<BoardStep>& steps = handler_of(trace, board, attempt).steps;
  const std::size_t done = steps_done(trace, attempt).size();
  std::size_t begun = 0;
  for (std::size_t at = 0; at < done; ++at) begun += std::size_t{steps[at].kind->role == StepRole::applies};
  const bool lacks_effect = std::any_of(attempt.made.begin(), attempt.made.end(), [trace](EntryId id) {
    return entry_of(trace, id).what == What::effect_missing;
  });
  const bool is_over =
      (attempt.ended || attempt.repeat || attempt.stopped_by_itself || lacks_effect) && !attempt.threw;
  const bool went_on = !is_over && done < steps.size();
  return begun + std::size_t{went_on && steps[done].kind->role == StepRole::applies};
}

std::map<HandlingKey, Duration> handling_times(std::span<const Entry> trace, const Board& board) {
  std::map<HandlingKey, Duration> times;
  for (const TraceAttempt& attempt : attempts_of(trace)) {
    const std::vector<BoardStep>& steps = handler_of(trace, board, attempt).steps;
    if (!asks_nobody(handler_of(trace, board, attempt))) continue;
    const std::vector<EntryId> done = steps_done(trace, attempt);
    for (std::size_t at = 0; at < done.size(); ++at) {
      // With percentiles, the draw depends on the step's place in its handler.
      if (!steps[at].handling || steps[at].takes.shape == Delay::Shape::percentiles) continue;
      const Entry& entry = entry_of(trace, done[at]);
      const Entry& before = entry_of(trace, entry.cause);
      if (before.what == What::slowed) continue;
      times[{attempt.part, attempt.job, attempt.number}] = entry.at - before.at;
    }
  }
  return times;
}

std::map<JobId, Time> first_publishes(std::span<const Entry> trace) {
  std::map<JobId, Time> times;
  for (const Entry& entry : trace) {
    if (entry.what == What::published) times.emplace(entry.job, entry.at);
  }
  return times;
}

}  // namespace ackboard
