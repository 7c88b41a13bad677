#include "verdict/repair/missed_deadline.hpp"

#include <algorithm>

#include "io/text/layout.hpp"
#include "io/text/quoted_text.hpp"
#include "verdict/broken_goal.hpp"
#include "verdict/run/run_words.hpp"

namespace ackboard {
namespace {

std::string allowance_for(const MeasureList& measures) {
  std::vector<std::string> goals;
  for (const MeasureKind* measure : measures) goals.push_back(in_quotes(measure->name) + R"(: "any")");
  return R"("search": {"goals": {)" + joined(goals, ", ") + "}}";
}

}  // namespace

std::optional<MissedDeadline> missed_deadline_of(const Repair& design, const MeasureList& violated,
                                                 const ScreenOptions& options) {
  const MeasureList& left = design.screening.violated;
  const auto is_deadline = [](const MeasureKind* each) { return each != nullptr && is_on_time(*each); };
  if (left.empty() || !design.failing_pair.empty() || !std::all_of(left.begin(), left.end(), is_deadline))
    return std::nullopt;
  // The confirmation has usually searched this design with all its goals already.
  const Variant& searched = design.design.searched;
  SearchOptions brief = options.search;
  brief.ends_at_violation = true;
  const auto [known, is_new] = options.searches->try_emplace(document_text(searched.document));
  if (is_new) known->second = judge_search(searched, brief);
  const Variant& variant = searched_variant(known->second, searched);
  for (const Break& found : known->second.result.breaks) {
    const BrokenGoal broken = broken_goal(variant, options_for(variant, options.search), found);
    if (found.faults.empty() || !broken.goal || !is_deadline(broken.goal->measure)) continue;
    MeasureList repaired = violated;
    std::erase_if(repaired, is_deadline);
    return MissedDeadline{repaired, violation_text(*broken.goal, broken.value), broken.faults,
                          broken.explanation.headline, allowance_for(left)};
  }
  return std::nullopt;
}

}  // namespace ackboard
