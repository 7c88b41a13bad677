// The advice for a run that fails with its own faults.
#include <algorithm>
#include <utility>

#include "io/counterexample/counterexample.hpp"
#include "sim/report.hpp"
#include "verdict/repair/advice.hpp"
#include "verdict/repair/advice_ledger.hpp"
#include "verdict/repair/brief_repair.hpp"
#include "verdict/repair/proposals.hpp"
#include "verdict/run_verdict.hpp"
#include "verdict/search/scenario_search.hpp"
#include "verdict/search/search_words.hpp"

namespace ackboard {
namespace {

// After this many events, a command confirms no more advice, and looks for each with a smaller budget.
constexpr std::uint64_t kEventsOfCommand = 2 * kLimitsOfAdvice.events;
// After this many, given advice only has to get the next run through, as its sentence says.
constexpr std::uint64_t kEventsOfReuse = kLimitsOfAdvice.events;
constexpr std::ptrdiff_t kMostFruitlessSearches = 3;  // in a row, for the same violated goals
constexpr std::uint64_t kEventsOfUnconfirmedAdvice = kLimitsOfAdvice.events / 4;

bool is_same_change(const Remedy& one, const Remedy& other) {
  const auto is_same = [](const ParamSetting& left, const ParamSetting& right) {
    return left.name == right.name && left.value == right.value;
  };
  return one.has_topic_of(other) && one.reason == other.reason &&
         std::equal(one.settings.begin(), one.settings.end(), other.settings.begin(), other.settings.end(),
                    is_same);
}

class RunAdviser {
 public:
  RunAdviser(const Variant& variant, std::uint64_t seed, const Context& context, AdviceLedger& ledger)
      : variant_(variant),
        context_(context),
        ledger_(ledger),
        options_(search_options_of(seed, {}, context)) {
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

  [[nodiscard]] std::optional<BriefRepair> search_from(const std::vector<Remedy>& start, bool confirms,
                                                       std::uint64_t* spent_events) const {
    const BriefLimits limits{confirms ? kLimitsOfAdvice.events : kEventsOfUnconfirmedAdvice,
                             kLimitsOfAdvice.allows, confirms, spent_events};
    return brief_repair(variant_, {options_, false}, limits, nullptr, start);
  }

  [[nodiscard]] bool was_given(const std::vector<Remedy>& changes) const {
    return std::any_of(ledger_.given.begin(), ledger_.given.end(),
                       [&changes](const AdviceLedger::Given& each) {
                         return std::equal(changes.begin(), changes.end(), each.changes.begin(),
                                           each.changes.end(), is_same_change);
                       });
  }

  // A change refers to the steps of its own board, so this looks each one up among the changes of this board.
  // The result is empty if one is missing.
  [[nodiscard]] std::vector<Remedy> own_form_of(const std::vector<Remedy>& changes) const {
    std::vector<Remedy> own;
    for (const Remedy& change : changes) {
      Variant changed = variant_;
      changed.document = changed_document(variant_, own);
      const std::optional<Variant> design = own.empty() ? std::move(changed) : reread(std::move(changed));
      std::vector<Remedy> candidates = design ? candidate_changes(design->board) : std::vector<Remedy>{};
      const auto same = std::find_if(candidates.begin(), candidates.end(),
                                     [&change](const Remedy& each) { return is_same_change(each, change); });
      if (same == candidates.end()) return {};
      own.push_back(std::move(*same));
    }
    return own;
  }

  [[nodiscard]] std::optional<Repair> repair_that_passes(std::vector<Remedy> changes) const {
    std::optional<TriedDesign> design =
        Screener(variant_, {options_}).read(changed_document(variant_, changes), changes);
    if (!design || !passes(run_of(design->variant))) return std::nullopt;
    return repair_with(variant_, std::move(changes), std::move(*design), {});
  }

  [[nodiscard]] std::optional<BriefRepair> without_screen(const std::vector<Remedy>& changes) const {
    std::optional<Repair> repair = repair_that_passes(changes);
    if (!repair || repair->added_cost > 0) return std::nullopt;
    return BriefRepair{BriefRepair::Standing::unchecked, std::move(*repair)};
  }

  // The latest advice for the same violations that fits this board, if it is free and passes the screen here.
  [[nodiscard]] std::optional<BriefRepair> reuse_advice(const MeasureList& violated) const {
    for (std::size_t at = ledger_.given.size(); at-- > 0;) {
      const AdviceLedger::Given& given = ledger_.given[at];
      const std::vector<Remedy> own =
          given.violated == violated ? own_form_of(given.changes) : std::vector<Remedy>{};
      if (own.empty()) continue;
      if (ledger_.screened_events >= kEventsOfReuse) return without_screen(own);
      std::optional<BriefRepair> found = search_from(own, false, &ledger_.screened_events);
      const bool fits = found && found->repair.added_cost == 0 && found->repair.screening.passes &&
                        std::equal(own.begin(), own.end(), found->repair.changes.begin(),
                                   found->repair.changes.end(), is_same_change);
      return fits ? std::move(found) : std::nullopt;
    }
    return std::nullopt;
  }

  // A change that only dodges the run's own faults is no cure for a duplicate or a loss, so those take a
  // search. A run that is only too slow needs none, and its cheapest change comes first.
  [[nodiscard]] std::optional<BriefRepair> find() const {
    const std::vector<GoalResult> goals = run_of(variant_).goals;
    const bool is_only_slow = std::all_of(goals.begin(), goals.end(), [](const GoalResult& each) {
      return each.met || (is_on_time(*each.goal.measure) && each.value);
    });
    MeasureList violated;
    for (const GoalResult& each : goals) {
      if (!each.met) violated.push_back(each.goal.measure);
    }
    if (std::optional<BriefRepair> known = is_only_slow ? std::nullopt : reuse_advice(violated)) return known;
    if (std::count(ledger_.fruitless.begin(), ledger_.fruitless.end(), violated) >= kMostFruitlessSearches)
      return std::nullopt;
    std::optional<Repair> quick = is_only_slow ? repair_of_run(variant_, options_) : std::nullopt;
    const std::vector<Remedy> start = quick ? quick->changes : std::vector<Remedy>{};
    const bool confirms = ledger_.spent_events < kEventsOfCommand && !was_given(start);
    std::optional<BriefRepair> found =
        confirms || !quick ? search_from(start, confirms, confirms ? &ledger_.spent_events : nullptr)
                           : std::nullopt;
    if (found || quick) ledger_.given.push_back({violated, quick ? start : found->repair.changes});
    if (found || quick) std::erase(ledger_.fruitless, violated);
    if (!found && !quick) ledger_.fruitless.push_back(violated);
    const bool is_confirmed = found && found->standing == BriefRepair::Standing::confirmed;
    if (!quick || (is_confirmed && needed_part_of(found->repair).added_cost <= quick->added_cost))
      return found;
    return BriefRepair{BriefRepair::Standing::unchecked, std::move(*quick)};
  }

  // Drops changes until the run fails without each one that is left. The search for a repair answers the
  // run's own failure first, so the earliest changes are kept, although a later one may get this run through
  // too.
  [[nodiscard]] Repair needed_part_of(Repair repair) const {
    const auto keep_if_enough = [&](std::vector<Remedy> fewer) {
      std::optional<Repair> smaller = repair_that_passes(std::move(fewer));
      if (smaller) repair = std::move(*smaller);
      return smaller.has_value();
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
  AdviceLedger& ledger_;
  SearchOptions options_;
};

}  // namespace

std::optional<FixAdvice> fix_for_run(const Variant& variant, std::uint64_t seed, const Context& context) {
  AdviceLedger alone;
  return RunAdviser(variant, seed, context, context.advice != nullptr ? *context.advice : alone).advise();
}

}  // namespace ackboard
