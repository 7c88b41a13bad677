#include "gui/logic/suggested_fix.hpp"

#include <chrono>
#include <utility>

#include "gui/logic/session.hpp"
#include "gui/logic/step_words.hpp"
#include "io/document/node_edit.hpp"
#include "io/text/say.hpp"
#include "io/values/goal_text.hpp"
#include "verdict/repair/repair.hpp"

namespace ackboard {
namespace {

std::optional<QuickRepair> repair_within(std::chrono::seconds time, const Variant& variant,
                                         std::uint64_t seed, bool (*allows)(const Remedy&)) {
  ScreenOptions options;
  options.search.seed = seed;
  options.search.threads = 1;
  options.search.most_faults = 1;
  options.search.kinds.assign(searched_fault_kinds().begin(), searched_fault_kinds().end());
  options.search.stop = [end = std::chrono::steady_clock::now() + time] {
    return std::chrono::steady_clock::now() > end;
  };
  return quick_repair(variant, std::move(options), allows, 300);
}

}  // namespace

std::optional<SuggestedFix> suggest_fix(const Session& session, std::chrono::seconds time) {
  const std::optional<Variant> variant = session.variant_now();
  if (!variant) return std::nullopt;
  const auto unfixed = [](const std::optional<QuickRepair>& found) {
    return found ? found->repair.screening.violated.size() : SIZE_MAX;
  };
  std::optional<QuickRepair> found = repair_within(time / 2, *variant, session.seed(), nullptr);
  if (unfixed(found) > 0) {
    std::optional<QuickRepair> wider =
        repair_within(time / 2, *variant, session.seed(), [](const Remedy&) { return true; });
    if (unfixed(wider) < unfixed(found)) found = std::move(wider);
  }
  if (!found) return std::nullopt;
  SuggestedFix fix{session.scenario(), {}, {}, {}};
  for (const char* section : {"board", "links"})
    set_member(fix.scenario, section, node_at(found->repair.design.variant.document, section));
  for (const Remedy& change : found->repair.changes) {
    if (!change.is_foreign) {
      fix.changes.push_back(change.reason);
      continue;
    }
    for (const ParamSetting& setting : change.settings)
      fix.assumptions.push_back(
          say("{1} This fix sets its “{2}” to {3}. Check that the real system can do that.",
              {change.reason, with_words(setting.name), setting.value}));
  }
  for (const MeasureKind* measure : found->repair.screening.violated)
    fix.unfixed.push_back(measure != nullptr ? label_text(*measure) : say("the run never settles"));
  return fix;
}

}  // namespace ackboard
