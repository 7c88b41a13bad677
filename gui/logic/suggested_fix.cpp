#include "gui/logic/suggested_fix.hpp"

#include <chrono>

#include "gui/logic/session.hpp"
#include "gui/logic/step_words.hpp"
#include "io/document/node_edit.hpp"
#include "io/text/layout.hpp"
#include "io/text/say.hpp"
#include "io/values/goal_text.hpp"
#include "verdict/repair/scenario_fix.hpp"

namespace ackboard {
namespace {

// A change that leaves a goal violated may only prepare the one that matters, so both are offered together.
std::optional<Repair> whole_change(const Variant& variant, std::uint64_t seed, const SearchPolicy& policy,
                                   const Context& context) {
  std::optional<Repair> first = best_change(variant, seed, policy, context);
  if (!first || first->screening.violated.empty()) return first;
  std::optional<Repair> second = best_change(first->design.variant, seed, policy, context);
  if (!second || second->screening.violated.size() >= first->screening.violated.size()) return first;
  second->changes.insert(second->changes.begin(), first->changes.begin(), first->changes.end());
  return second;
}

}  // namespace

std::optional<SuggestedFix> suggest_fix(const Session& session, bool for_own_faults,
                                        std::uint32_t most_faults, std::chrono::milliseconds budget) {
  const std::optional<Variant> variant = session.variant_now();
  if (!variant) return std::nullopt;
  const Context context{.spent = [budget, start = std::chrono::steady_clock::now()](std::int64_t percent) {
    return std::chrono::steady_clock::now() - start >= budget * percent / 100;
  }};
  const std::optional<Repair> found =
      whole_change(for_own_faults ? *variant : variant_to_search(*variant, false), session.seed(),
                   {.most_faults = most_faults}, context);
  if (!found) return std::nullopt;
  SuggestedFix fix{session.scenario(), {}, {}, {}};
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
              {change.reason, term_words(setting.name), setting.value}));
  }
  for (const MeasureKind* measure : found->screening.violated)
    fix.unfixed.push_back(measure != nullptr ? label_text(*measure) : say("the run never finishes"));
  if (!found->reliance.empty())
    fix.changes.push_back(say("This fix only works while faults are as short as the search assumes."));
  for (const PartCode& each : repair_code(variant->board, found->design.variant.board))
    fix.code.push_back(each.part + ":\n" + joined(each.lines, "\n"));
  return fix;
}

}  // namespace ackboard
