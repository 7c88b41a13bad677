#include "try/core/popped_jobs.hpp"

#include <algorithm>

#include "try/core/known_queues.hpp"

namespace ackboard::trial {
namespace {

// A job can begin in a database, and move to a list later. Steps at the list itself can come in either order.
bool precedes_pop(const std::vector<Sight>& sights, const Moment& moment) {
  const auto pop = std::ranges::find_if(sights, is_destructive_pop, &Sight::operation);
  return party_at(moment.kind) != Party::source && party_at(moment.kind) != party_at(MomentKind::called) &&
         std::ranges::count(sights.begin(), pop, moment.kind, &Sight::kind) >= moment.count;
}

// A pop that returns only the job's ID names no payment. The job is in no list until the library has marked
// it.
bool is_unlisted_at(const History& history, const Moment& moment) {
  const std::vector<Job>& jobs = history.fault_free().jobs;
  const std::vector<Sight>& sights = jobs.at(std::min<std::size_t>(moment.job, jobs.size()) - 1).sights;
  const auto marked =
      std::ranges::find_if(sights, [](const Sight& each) { return each.queue.holds_job != false; });
  return marked != sights.end() && !history.stores.queue_libraries.empty() && uses_destructive_pop(history) &&
         std::all_of(sights.begin(), marked, [](const Sight& each) { return each.queue.is_of_library; }) &&
         std::ranges::count(sights.begin(), marked, moment.kind, &Sight::kind) >= moment.count;
}

// The pop of a job that carries only the number of its row names no payment. An idle worker pops it at once.
bool follows_unnamed_pop(const History& history, const Moment& moment) {
  const KnownQueue* const library = library_with_jobs(history.stores);
  const std::vector<Sight>& sights = history.fault_free().jobs.back().sights;
  const auto push = std::ranges::find_if(sights, [](const Sight& each) { return each.queue.adds_job; });
  return library != nullptr && library->pops_for_good && push != sights.end() &&
         uses_destructive_pop(history) &&
         std::ranges::count(sights.begin(), push + 1, moment.kind, &Sight::kind) < moment.count;
}

}  // namespace

bool is_destructive_pop(const std::string& request) {
  const std::string command = request.substr(0, request.find(' '));
  return command.ends_with("POP") || command.ends_with("ZPOPMIN") || command.ends_with("ZPOPMAX");
}

bool uses_destructive_pop(const History& history) {
  const auto pops = [](const Job& job) {
    return std::ranges::any_of(job.sights, is_destructive_pop, &Sight::operation);
  };
  return std::ranges::any_of(history.traits.unplaced_requests,
                             [](const auto& each) { return is_destructive_pop(each.first); }) ||
         std::ranges::any_of(history.fault_free().jobs, pops);
}

bool was_popped(const Job& job) {
  return std::ranges::any_of(job.sights, [](const Sight& each) {
    return each.kind == MomentKind::called && is_destructive_pop(each.operation);
  });
}

bool is_stored_during_work(const std::vector<Sight>& sights) {
  const auto pop = std::ranges::find_if(sights, is_destructive_pop, &Sight::operation);
  const auto last = std::find_if(sights.rbegin(), std::make_reverse_iterator(pop), [](const Sight& each) {
    return !each.queue.is_of_library && !is_unnamed_step(each.kind) && party_at(each.kind) != Party::source;
  });
  return last.base() != pop && last->queue.holds_job == true;
}

// Where the first run shows nothing, only a library's own requests can lie between the pop and the next
// write.
bool is_popped_at(const History& history, const Moment& moment) {
  const std::vector<Job>& jobs = history.fault_free().jobs;
  if (!was_popped(jobs.back()))
    return is_unlisted_at(history, moment) || follows_unnamed_pop(history, moment);
  if (precedes_pop(jobs.back().sights, moment)) return false;
  if (!is_stored_during_work(jobs.back().sights) || party_at(moment.kind) == Party::source) return true;
  std::uint32_t count = 0;
  for (const Sight& sight : jobs.at(std::min<std::size_t>(moment.job, jobs.size()) - 1).sights) {
    if (sight.kind == moment.kind && ++count == moment.count) return sight.queue.holds_job != true;
  }
  return party_at(moment.kind) == party_at(MomentKind::called);
}

// The responses to a push and to its pop can come in either order, so each cut of a response counts. Among
// several jobs, any one may have been popped just before a kill.
bool may_lose_popped_job(const History& history, const FaultSchedule& schedule, const TrialFault& fault) {
  const FaultKind& kind = kind_of(fault.action);
  const Job& usual = history.fault_free().jobs.back();
  const bool kills = kind.makes(Move::kill) || kind.makes(Move::kill_child);
  if (kills && (schedule.pace != Pace::serial || schedule.has_batch()))
    return was_popped(usual) ||
           is_unlisted_at(history, {usual.sights.empty() ? MomentKind::called : usual.sights.front().kind,
                                    usual.number});
  const bool has_library =
      std::ranges::any_of(usual.sights, [](const Sight& each) { return each.queue.is_of_library; });
  // A Redis that holds no effect serves only the queue, also that of an unknown library.
  const bool has_only_queue =
      std::ranges::none_of(history.fault_free().stores.rows, [&](const RowChange& row) {
        return !history.stores.places.contains(row.place) || history.stores.places.at(row.place).is_key_value;
      });
  const MomentKind point = fault.moment.kind;
  const bool cuts =
      kind.makes(Move::cut) &&
      (point == MomentKind::called || (has_library && point == MomentKind::calling) ||
       (has_only_queue && history.stores.unread.empty() && party_at(point) == party_at(MomentKind::called)));
  // An unknown library's requests look like the application's.
  const bool refuses = kind.makes(Move::fail) &&
                       (point == MomentKind::calling || point == MomentKind::unnamed_calling ||
                        point == MomentKind::unnamed_redis_read) &&
                       !has_library && (has_only_queue || is_stored_during_work(usual.sights));
  return (kills || cuts || refuses) && is_popped_at(history, fault.moment);
}

void add_popped_ids(PoppedIds& ids, const std::string& key, std::string_view payload) {
  constexpr std::size_t kShortest = 24, kLongest = 36, kMostOfJob = 8;
  const std::size_t most = ids.size() + kMostOfJob;
  for (std::size_t start = 0, end = 0; start < payload.size() && ids.size() < most; start = end + 1) {
    end = std::min(payload.find_first_not_of("0123456789abcdef-", start), payload.size());
    if (end - start >= kShortest && end - start <= kLongest)
      ids.emplace(payload.substr(start, end - start), key);
  }
}

}  // namespace ackboard::trial
