// Why several deliveries of a message came back: those that are alike are told once.
#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "explain/story/claims.hpp"
#include "explain/story/comeback.hpp"
#include "explain/story/trouble.hpp"

namespace ackboard {
namespace {

// Deliveries that came back for the same reason.
struct Alike {
  std::string outline;
  std::vector<std::size_t> which;
};

// Runs that alternate are told as few sorts, and of many sorts the first.
constexpr std::size_t kMostRuns = 4, kMostSorts = 5;

std::vector<Alike> in_runs(const std::vector<StoryDraft>& each) {
  std::vector<Alike> runs;
  for (std::size_t at = 0; at < each.size(); ++at) {
    std::string outline = each[at].outline();
    if (runs.empty() || runs.back().outline != outline) runs.push_back({std::move(outline), {}});
    runs.back().which.push_back(at);
  }
  return runs;
}

// In the order in which they first came.
std::vector<Alike> in_sorts(std::vector<Alike> runs) {
  std::vector<Alike> sorts;
  std::map<std::string, std::size_t> place;
  for (Alike& run : runs) {
    const auto [found, is_new] = place.emplace(run.outline, sorts.size());
    if (is_new) {
      sorts.push_back(std::move(run));
    } else {
      std::vector<std::size_t>& which = sorts[found->second].which;
      which.insert(which.end(), run.which.begin(), run.which.end());
    }
  }
  return sorts;
}

void say_alike(StoryDraft& draft, const Chronicle& chronicle, const std::vector<StoryDraft>& each,
               const Alike& alike) {
  draft.clause();
  if (alike.which.size() == 1) {
    const std::size_t at = alike.which.front();
    each.size() > 1 ? draft.say("the {1} time {2}", {ordinal(at + 1), each[at]})
                    : draft.say("{1}", {each[at]});
    return;
  }
  std::vector<EntryId> times;
  for (const std::size_t at : alike.which) {
    const EntryId time = each[at].last_time();
    if (times.empty() || chronicle[times.back()].at != chronicle[time].at) times.push_back(time);
  }
  StoryDraft list(chronicle);
  say_times(list, times, chronicle.goes_on());
  if (alike.which.size() == each.size()) {
    draft.say("each time {1} ({2})", {alike.outline, list});
  } else {
    draft.say("{1} {2} ({3})", {times_text(alike.which.size()), alike.outline, list});
  }
  for (const std::size_t at : alike.which) draft.mention_all(each[at]);
}

// The end of the trace came before the attempt could show why its lease was too short.
bool is_cut(const DeliveryTrack& delivery) {
  if (!delivery.has(What::lease_ended) || !delivery.has(What::attempt_started)) return false;
  if (is_blocked_by_claim(delivery)) return false;
  constexpr std::array kShown{What::acknowledged, What::attempt_ended, What::attempt_stopped};
  return delivery[What::attempt_started] < delivery[What::lease_ended] &&
         std::none_of(kShown.begin(), kShown.end(), [&](What what) { return delivery.has(what); });
}

// A crash is told once, and then only which lease ended by it.
StoryDraft after_what_is_told(const Chronicle& chronicle, const StoryDraft& reason) {
  StoryDraft draft(chronicle);
  draft.mention_all(reason);
  const bool is_crash = chronicle[reason.first_time()].what == What::crashed;
  draft.say(is_crash ? later("its <lease> expired {1} after that crash")
                     : later("its <lease> expired {1} after that"),
            {at_time(reason.last_time())});
  return draft;
}

// What is told already is not told again, and what the trace does not show is not told as a reason of its
// own.
std::vector<StoryDraft> reasons_of(const StoryDraft& draft, const Chronicle& chronicle,
                                   const std::vector<DeliveryTrack>& deliveries) {
  std::vector<StoryDraft> reasons, cut;
  std::set<std::string> shown;
  for (const DeliveryTrack& delivery : deliveries) {
    if (!came_back(delivery)) continue;
    StoryDraft reason(chronicle);
    say_comeback(reason, chronicle, delivery);
    const EntryId root = reason.first_time(), time = reason.last_time();
    const bool is_told = root != kNoEntry && draft.tells(root);
    if (is_told && (root == time || draft.tells(time))) continue;
    const bool is_shown = !is_cut(delivery);
    std::vector<StoryDraft>& into = is_shown ? reasons : cut;
    const bool is_lease = delivery.has(What::lease_ended) && !was_delayed(chronicle, delivery);
    into.push_back(is_told && is_lease ? after_what_is_told(chronicle, reason) : reason);
    if (is_shown) shown.insert(into.back().outline());
  }
  for (StoryDraft& reason : cut) {
    if (shown.empty() || shown.contains(reason.outline())) reasons.push_back(std::move(reason));
  }
  return reasons;
}

}  // namespace

void say_bad_end(StoryDraft& draft, const Chronicle& chronicle, const DeliveryTrack& delivery,
                 EntryId until) {
  const EntryId end = delivery[delivery.has(What::failed) ? What::failed : What::attempt_stopped];
  if (end == kNoEntry || end > until) return;
  StoryDraft why(chronicle);
  (delivery.has(What::failed) ? say_why_failed : say_stop)(why, chronicle, delivery);
  const std::vector<EntryId> known = draft.entries();
  const EntryId root = why.first_time() == kNoEntry ? why.entries().front() : why.first_time();
  const auto is_known = [&](EntryId id) { return std::binary_search(known.begin(), known.end(), id); };
  if (!is_known(root) && !is_known(end)) draft.clause().say("{1}", {why});
}

void say_comebacks(StoryDraft& draft, const Chronicle& chronicle,
                   const std::vector<DeliveryTrack>& deliveries) {
  const std::vector<StoryDraft> each = reasons_of(draft, chronicle, deliveries);
  std::vector<Alike> reasons = in_runs(each);
  if (reasons.size() > kMostRuns) reasons = in_sorts(std::move(reasons));
  std::size_t others = 0;
  for (std::size_t at = 0; at < reasons.size(); ++at) {
    if (at < kMostSorts) {
      say_alike(draft, chronicle, each, reasons[at]);
    } else {
      others += reasons[at].which.size();
    }
  }
  if (others > 0) draft.clause().say("it was redelivered {1} for other reasons", {times_text(others)});
}

}  // namespace ackboard
