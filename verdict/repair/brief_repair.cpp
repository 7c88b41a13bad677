#include "verdict/repair/brief_repair.hpp"

#include <algorithm>
#include <atomic>
#include <tuple>

namespace ackboard {
namespace {

constexpr std::size_t kBriefDesigns = 200, kMostComparedLeads = 12;

auto rank_of_lead(const Repair& lead) {
  return std::tuple(lead.screening.violated_in_run.size(), !lead.screening.passes,
                    !lead.changes.front().ends_waste, lead.changes.size());
}

// Of the leads that do no harm of their own, the best leaves the fewest goals violated by single faults.
std::optional<BriefRepair> best_lead(RepairSearch& search) {
  std::vector<Repair> leads = search.leads();
  std::stable_sort(leads.begin(), leads.end(), [](const Repair& one, const Repair& other) {
    return rank_of_lead(one) < rank_of_lead(other);
  });
  std::optional<BriefRepair> best;
  std::size_t fewest = SIZE_MAX;
  for (Repair& lead : std::span(leads).first(std::min(leads.size(), kMostComparedLeads))) {
    const bool is_stopped = search.screener().is_stopped();
    if (fewest == 0 || (is_stopped && best)) break;
    std::optional<Violation> failure = lead.screening.failure;
    if (!failure && !is_stopped) failure = search.screener().replay_all(lead.design);
    if (lead.screening.passes && !failure)
      return BriefRepair{BriefRepair::Standing::unchecked, std::move(lead)};
    if (is_stopped) continue;
    Screening harms = search.screener().compare_with_original(lead.design, *search.original().failure);
    const std::size_t left = harms.violated.size() + kMostSearchedGoals * harms.violated_in_run.size();
    if (failure) add_missing(harms.violated, {failure->measure});
    const bool may_lose =
        !harms.violated.empty() && std::any_of(lead.changes.begin(), lead.changes.end(),
                                               [](const Remedy& change) { return change.may_lose; });
    // A counterexample of a search that has only moved to another point is not removed.
    const bool has_only_moved = search.original().violated_in_run.empty() &&
                                includes(harms.violated, search.original().failure->measure);
    if (!harms.passes || has_only_moved || may_lose || left >= fewest) continue;
    fewest = left;

    const auto standing =
        harms.violated.empty() ? BriefRepair::Standing::unchecked : BriefRepair::Standing::partial;
    harms.passes = false;
    lead.screening = std::move(harms);
    best = {standing, std::move(lead)};
  }
  return best;
}

}  // namespace

std::optional<BriefRepair> brief_repair(const Variant& variant, ScreenOptions options, BriefLimits limits,
                                        const JudgedSearch* failed) {
  std::atomic<std::uint64_t> spent{0};
  std::uint64_t allowed = limits.events;
  // With one thread, the budget always ends at the same event.
  options.search.threads = 1;
  options.search.spent_events = &spent;
  options.search.stop = [&, stop = options.search.stop] { return spent > allowed || (stop && stop()); };
  options.search.progress = nullptr;
  options.search.stage = nullptr;
  RepairSearch search(variant, std::move(options),
                      {.repairs = 1, .is_brief = true, .designs = kBriefDesigns, .allows = limits.allows});
  std::vector<Repair> repairs = search.run(failed);
  if (!repairs.empty()) return BriefRepair{BriefRepair::Standing::confirmed, std::move(repairs.front())};
  allowed = spent + limits.events;
  return best_lead(search);
}

}  // namespace ackboard
