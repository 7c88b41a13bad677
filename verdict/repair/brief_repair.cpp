#include "verdict/repair/brief_repair.hpp"

#include <algorithm>
#include <atomic>
#include <tuple>

namespace ackboard {
namespace {

constexpr std::size_t kBriefDesigns = 200;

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

}  // namespace

bool can_be_set(const Remedy& change) {
  const auto removes = [](const ParamSetting& setting) { return setting.value == "null"; };
  return !change.is_foreign && !change.change_structure &&
         std::none_of(change.settings.begin(), change.settings.end(), removes);
}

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
