#include "verdict/baseline/effect_search.hpp"

#include <algorithm>
#include <bit>
#include <span>
#include <utility>
#include <vector>

#include "io/counterexample/counterexample.hpp"
#include "io/document/node_edit.hpp"
#include "verdict/baseline/harmed_effects.hpp"

namespace ackboard {
namespace {

// Keeps the counterexample with the fewest faults for each of these measures.
void add_harmed_effects(VariantSearch& search, const Variant& variant, const JudgedSearch& stage,
                        std::span<const MeasureKind* const> measures, const SearchOptions& options) {
  const Variant& searched = searched_variant(stage, variant);
  for (const Break& found : stage.result.breaks) {
    const auto at = static_cast<std::size_t>(std::countr_zero(found.bit));
    if (at >= searched.goals.size() || !std::ranges::contains(measures, searched.goals[at].measure)) continue;
    const auto known = std::ranges::find(search.harmed_effects, searched.goals[at].measure,
                                         [](const BrokenGoal& each) { return each.goal->measure; });
    if (known != search.harmed_effects.end() && known->found.fault_count() <= found.fault_count()) continue;
    BrokenGoal& broken = known != search.harmed_effects.end() ? *known : search.harmed_effects.emplace_back();
    broken = broken_goal(searched, options, found);
    broken.scope = stage.scope;
    broken.variant = nullptr;
  }
  for (const JudgedSearch& later : stage.later_failures)
    add_harmed_effects(search, variant, later, measures, options);
}

// Returns false if the search was stopped.
bool search_measures(VariantSearch& search, std::span<const MeasureKind* const> measures,
                     const SearchOptions& options) {
  Variant changed = *search.stated;
  for (const MeasureKind* measure : measures)
    set_member(object_at(changed.document, "goals"), measure->name, string_node("none"));
  std::optional<Variant> variant = reread(std::move(changed));
  if (!variant) return false;
  variant->assume = search.stated->assume;
  const JudgedSearch judged = judge_search(*variant, options);
  add_harmed_effects(search, *variant, judged, measures, options);
  return judged.result.exhausted || judged.result.endless;
}

// The goal's own counterexample is that of the only effect.
void add_only_effect(VariantSearch& search, const BrokenGoal& broken, const MeasureKind* measure) {
  BrokenGoal& copy = search.harmed_effects.emplace_back(broken);
  copy.goal->measure = measure;
  copy.variant = nullptr;
}

}  // namespace

void search_each_effect(VariantSearch& search, SearchOptions options) {
  // The merge of the shards does this.
  if (!options.needs_every_goal || options.parts > 1 || options.most_faults == 0) return;
  const Variant& variant = *search.stated;
  const std::vector<std::string_view> effects = effect_names(variant.board);
  std::vector<const MeasureKind*> measures;
  for (const BrokenGoal& broken : search.broken) {
    const MeasureKind* const harm = broken.goal ? harm_behind(*broken.goal->measure, variant) : nullptr;
    for (const std::string_view effect : harm != nullptr ? effects : std::vector<std::string_view>{}) {
      if (effects.size() == 1 && harm == broken.goal->measure) {
        add_only_effect(search, broken, measure_of_effect(*harm, effect));
      } else {
        measures.push_back(measure_of_effect(*harm, effect));
      }
    }
  }
  if (measures.empty() && search.harmed_effects.empty()) return;

  // A search that was too long for one machine, or for --max-schedules, is not repeated in full.
  if (!measures.empty() && (options.learned != nullptr || options.most_schedules != UINT64_MAX))
    options.most_faults = 1;
  options.most_schedules = UINT64_MAX;
  options.given = nullptr;
  options.learned = nullptr;
  options.reached = nullptr;
  options.stage = nullptr;
  options.progress = nullptr;
  const std::size_t room = kMostSearchedGoals - std::min(variant.goals.size(), kMostSearchedGoals);
  bool is_complete = search.result.exhausted || search.result.endless;
  for (std::size_t at = 0; is_complete && at < measures.size(); at += room)
    is_complete = room > 0 &&
                  search_measures(
                      search, std::span(measures).subspan(at, std::min(room, measures.size() - at)), options);
  if (is_complete) search.faults_for_effects = options.most_faults;
  // A gate must not accept a failure whose effects are unknown.
  if (!is_complete && options.is_stopped()) search.result.exhausted = false;
}

}  // namespace ackboard
