// The advice for a run that fails with its own faults.
#include <algorithm>
#include <utility>

#include "sim/report.hpp"
#include "verdict/repair/advice.hpp"
#include "verdict/repair/brief_repair.hpp"
#include "verdict/run_verdict.hpp"
#include "verdict/search/scenario_search.hpp"
#include "verdict/search/search_words.hpp"

namespace ackboard {
namespace {

class RunAdviser {
 public:
  RunAdviser(const Variant& variant, std::uint64_t seed, const Context& context)
      : variant_(variant), context_(context), options_(search_options_of(seed, {}, context)) {
    options_.stop = context.interrupt;
  }

  std::optional<FixAdvice> advise() {
    const std::optional<BriefRepair> found = find();
    if (!found || !passes(run_of(found->repair.design.variant))) return std::nullopt;
    const Repair needed = needed_part_of(found->repair);
    const RunReport run = run_of(needed.design.variant);
    std::string evidence =
        run.draws > 0 ? "This run (seed " + std::to_string(options_.seed) + ")" : "This run";
    evidence += conclusion_of(judge_run(needed.design.variant, run)) == Conclusion::pass
                    ? " passes with the change."
                    : " violates no goal with the change.";
    if (found->standing != BriefRepair::Standing::confirmed)
      return advice_of(variant_, needed, evidence + " `ackboard fix` also tries other faults.");
    const std::string searched =
        "no violation in " + tried_schedules_text(found->repair.screening.search.result) + ".";
    if (needed.changes.size() == found->repair.changes.size())
      return advice_of(variant_, found->repair, evidence + " The search passes too: " + searched);
    FixAdvice fix = advice_of(variant_, needed, evidence);
    fix.guards =
        guards_of(variant_, found->repair, needed, "The search passes with all changes: " + searched);
    return fix;
  }

 private:
  [[nodiscard]] RunReport run_of(const Variant& variant) const {
    return run_without_fingerprint(variant.board, options_.seed, variant.goals,
                                   [this](const RunProgress&) { return !context_.is_interrupted(); });
  }

  static bool passes(const RunReport& run) {
    return run.met && !run.interrupted && run.outcome.fault.empty();
  }

  // A change that only dodges the run's own faults is no cure for a duplicate or a loss, so those take a
  // search. A run that is only too slow needs none, and its cheapest change comes first.
  [[nodiscard]] std::optional<BriefRepair> find() const {
    const std::vector<GoalResult> goals = run_of(variant_).goals;
    const bool is_only_slow = std::all_of(goals.begin(), goals.end(), [](const GoalResult& each) {
      return each.met || (is_on_time(*each.goal.measure) && each.value);
    });
    std::optional<Repair> quick = is_only_slow ? repair_of_run(variant_, options_) : std::nullopt;
    std::optional<BriefRepair> found = brief_repair(variant_, {options_, false}, kLimitsOfAdvice, nullptr,
                                                    quick ? quick->changes : std::vector<Remedy>{});
    const bool is_confirmed = found && found->standing == BriefRepair::Standing::confirmed;
    if (!quick || (is_confirmed && needed_part_of(found->repair).added_cost <= quick->added_cost))
      return found;
    return BriefRepair{BriefRepair::Standing::unchecked, std::move(*quick)};
  }

  // Drops changes until the run fails without each one that is left. The search for a repair answers the
  // run's own failure first, so the earliest changes are kept, although a later one may get this run through
  // too.
  [[nodiscard]] Repair needed_part_of(Repair repair) const {
    Screener screen(variant_, {options_});
    const auto keep_if_enough = [&](std::vector<Remedy> fewer) {
      std::optional<TriedDesign> design = screen.read(changed_document(variant_, fewer), fewer);
      if (!design || !passes(run_of(design->variant))) return false;
      repair = repair_with(variant_, std::move(fewer), std::move(*design), {});
      return true;
    };
    for (std::ptrdiff_t count = 1; count < std::ssize(repair.changes); ++count)
      keep_if_enough({repair.changes.begin(), repair.changes.begin() + count});
    for (std::size_t at = repair.changes.size(); at-- > 0 && repair.changes.size() > 1;) {
      std::vector<Remedy> fewer = repair.changes;
      fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(at));
      if (keep_if_enough(std::move(fewer))) at = repair.changes.size();
    }
    return repair;
  }

  const Variant& variant_;
  const Context& context_;
  SearchOptions options_;
};

}  // namespace

std::optional<FixAdvice> fix_for_run(const Variant& variant, std::uint64_t seed, const Context& context) {
  return RunAdviser(variant, seed, context).advise();
}

}  // namespace ackboard
