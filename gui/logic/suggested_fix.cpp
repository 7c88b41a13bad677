#include "gui/logic/suggested_fix.hpp"

#include <chrono>

#include "gui/logic/session.hpp"
#include "gui/logic/step_words.hpp"
#include "io/document/node_edit.hpp"
#include "io/text/layout.hpp"
#include "io/text/say.hpp"
#include "verdict/repair/brief_repair.hpp"
#include "verdict/repair/code/code.hpp"
#include "verdict/search/scenario_search.hpp"

namespace ackboard {
namespace {

constexpr std::uint64_t kEventsOfSuggestion = 10'000'000;

// Changes to other people's systems are the last resort. Each search gets half of the time, which ends before
// its events only on a slow machine.
std::optional<BriefRepair> best_change(const Variant& variant, SearchOptions options,
                                       std::chrono::milliseconds budget) {
  auto end = std::chrono::steady_clock::now() + budget / 2;
  options.stop = [&end] { return std::chrono::steady_clock::now() >= end; };
  if (std::optional<BriefRepair> own = brief_repair(variant, {options}, {kEventsOfSuggestion})) return own;
  end += budget / 2;
  // The first search has tried the changes that may lose work, whose dead ends would use up this one too.
  const auto loses_nothing = [](const Remedy& change) { return !change.may_lose; };
  return brief_repair(variant, {options}, {kEventsOfSuggestion, loses_nothing});
}

}  // namespace

std::optional<SuggestedFix> suggest_fix(const Session& session, bool for_own_faults,
                                        std::uint32_t most_faults, std::chrono::milliseconds budget) {
  const std::optional<Variant> variant = session.variant_now();
  if (!variant) return std::nullopt;
  const SearchOptions options = search_options_of(session.seed(), {.most_faults = most_faults}, {});
  const std::optional<BriefRepair> best =
      best_change(for_own_faults ? *variant : variant_to_search(*variant, false), options, budget);
  if (!best || best->standing == BriefRepair::Standing::unchecked) return std::nullopt;
  const Repair* const found = &best->repair;
  SuggestedFix fix{session.scenario(), {}, {}};
  for (const char* section : {"board", "links"})
    set_member(fix.scenario, section, node_at(found->design.variant.document, section));
  for (const Remedy& change : found->changes) {
    if (!change.is_foreign) {
      fix.changes.push_back(change.reason);
      continue;
    }
    for (const ParamSetting& setting : change.settings)
      fix.assumptions.push_back(
          say("{1} This fix sets its “{2}” to {3}. Check that the real system can do that.",
              {change.reason, with_words(setting.name), setting.value}));
  }
  if (!found->reliance.empty())
    fix.changes.push_back(say("This fix only works while faults are as short as the search assumes."));
  for (const PartCode& each : repair_code(variant->board, found->design.variant.board))
    fix.code.push_back(each.part + ":\n" + joined(each.lines, "\n"));
  return fix;
}

}  // namespace ackboard
