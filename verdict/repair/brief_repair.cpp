#include "verdict/repair/brief_repair.hpp"

#include <algorithm>
#include <atomic>
#include <map>
#include <tuple>

#include "verdict/repair/proposals.hpp"

namespace ackboard {
namespace {

constexpr std::size_t kBriefDesigns = 200;

// Slow workers in a row get faster only together. Each list gives all of them more threads than the one
// before.
std::vector<std::vector<Remedy>> more_threads_for_all(const Board& board) {
  std::vector<std::vector<Remedy>> lists;
  std::map<std::string, std::size_t> counts;
  for (Remedy& each : candidate_changes(board)) {
    const bool is_consumer = board.parts[index(*board.find_part(each.part))].role == Role::consumer;
    const bool adds_threads = is_consumer && (each.topic == "concurrency" || each.topic == "workers");
    if (!adds_threads || (each.helps & kTooSlow) == 0) continue;
    const std::size_t step = counts[each.part]++;
    lists.resize(std::max(lists.size(), step + 1));
    lists[step].push_back(std::move(each));
  }
  std::erase_if(lists, [](const std::vector<Remedy>& each) { return each.size() < 2; });
  return lists;
}

auto rank_of_lead(const Repair& lead) {
  return std::tuple(!lead.screening.passes, !lead.changes.front().ends_waste, lead.changes.size());
}

// The best design whose confirmation the budget has cut short, and that no run has failed.
std::optional<BriefRepair> best_lead(RepairSearch& search) {
  std::vector<Repair> leads = search.leads();
  std::stable_sort(leads.begin(), leads.end(), [](const Repair& one, const Repair& other) {
    return rank_of_lead(one) < rank_of_lead(other);
  });
  Screener& screen = search.screener();
  for (Repair& lead : leads) {
    if (!screen.is_stopped() && screen.replay_all(lead.design)) continue;
    if (lead.screening.passes || screen.passes_at_one_job(lead.design))
      return BriefRepair{BriefRepair::Standing::unchecked, std::move(lead)};
  }
  return std::nullopt;
}

std::optional<BriefRepair> search_within(const Variant& variant, ScreenOptions options,
                                         const BriefLimits& brief, const RepairLimits& limits,
                                         const JudgedSearch* failed) {
  std::atomic<std::uint64_t> spent{0};
  std::uint64_t allowed = brief.events;
  // With one thread, the budget always ends at the same event.
  options.search.threads = 1;
  options.search.spent_events = &spent;
  options.search.stop = [&, stop = options.search.stop] { return spent > allowed || (stop && stop()); };
  options.search.progress = nullptr;
  options.search.stage = nullptr;
  RepairSearch search(variant, std::move(options), limits);
  std::vector<Repair> repairs = search.run(failed);
  allowed = spent + brief.events;
  std::optional<BriefRepair> found =
      repairs.empty() ? best_lead(search)
                      : BriefRepair{BriefRepair::Standing::confirmed, std::move(repairs.front())};
  if (brief.spent_events != nullptr) *brief.spent_events += spent;
  return found;
}

}  // namespace

bool can_be_set(const Remedy& change) {
  const auto removes = [](const ParamSetting& setting) { return setting.value == "null"; };
  return !change.is_foreign && !change.change_structure &&
         std::none_of(change.settings.begin(), change.settings.end(), removes);
}

std::optional<BriefRepair> brief_repair(const Variant& variant, ScreenOptions options, BriefLimits limits,
                                        const JudgedSearch* failed, const std::vector<Remedy>& start) {
  RepairLimits within{.repairs = 1,
                      .is_brief = true,
                      .designs = kBriefDesigns,
                      .allows = limits.allows,
                      .start = start,
                      .ends_at_leads = !limits.confirms};
  std::optional<BriefRepair> found = search_within(variant, options, limits, within, failed);
  if (!found || found->repair.added_cost == 0) return found;
  within.is_free = true;
  // The budget may have cut a search of the first round short.
  options.searches = ScreenOptions{}.searches;
  std::optional<BriefRepair> free = search_within(variant, std::move(options), limits, within, failed);
  return free && free->standing <= found->standing ? free : found;
}

std::optional<Repair> repair_of_run(const Variant& variant, SearchOptions options) {
  options.most_faults = 0;
  std::vector<RepairLimits> tries(1, {.repairs = 1,
                                      .confirms = false,
                                      .work = kLimitsOfAdvice.events,
                                      .designs = kBriefDesigns,
                                      .is_free = true,
                                      .allows = can_be_set});
  for (std::vector<Remedy>& start : more_threads_for_all(variant.board)) {
    RepairLimits& only_that = tries.emplace_back(tries.front());
    only_that.start = std::move(start);
    only_that.designs = 0;
  }
  tries.emplace_back(tries.front()).is_free = false;
  for (const RepairLimits& limits : tries) {
    std::vector<Repair> repairs = RepairSearch(variant, {options, true}, limits).run();
    if (!repairs.empty()) return std::move(repairs.front());
  }
  return std::nullopt;
}

}  // namespace ackboard
