#include "verdict/repair/verified_fix.hpp"

#include <algorithm>
#include <bit>

#include "io/counterexample/counterexample.hpp"
#include "io/document/document.hpp"
#include "io/text/layout.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/usual_terms.hpp"
#include "io/values/value_text.hpp"
#include "sim/search/run_judge.hpp"
#include "verdict/repair/repair.hpp"
#include "verdict/repair/traffic_check.hpp"
#include "verdict/search/recovery.hpp"
#include "verdict/search/search_words.hpp"

namespace ackboard {
namespace {

bool can_be_set(const Remedy& change) {
  const auto removes = [](const ParamSetting& setting) { return setting.value == "null"; };
  return !change.is_foreign && !change.change_structure &&
         std::none_of(change.settings.begin(), change.settings.end(), removes);
}

std::vector<FixSetting> settings_of(const Repair& repair) {
  const Variant& fixed = repair.design.variant;
  std::vector<FixSetting> settings;
  const auto add = [&settings](const std::string& part, const std::string& name, const std::string& value) {
    const std::string path = "board." + part + "." + name;
    std::erase_if(settings, [&path](const FixSetting& each) { return each.path == path; });
    settings.push_back({path, std::string(trimmed(value.substr(0, value.find('\n'))))});
  };
  for (const Remedy& change : repair.changes) {
    const Part& part = fixed.board.parts[index(fixed.board.find_part(change.part).value_or(PartId{}))];
    if (change.change_handler) {
      const ParamSpec& spec = *find_param(part, change.list);
      add(change.part, change.list, value_text(spec, spec.get(part.params)));
    }
    for (const ParamSetting& setting : change.settings) {
      const Node& value = *fixed.document.find("board")->find(change.part)->find(setting.name);
      add(change.part, setting.name, document_text(value));
    }
  }
  return settings;
}

std::string traffic_sentence_with(const std::vector<Remedy>& changes, Variant file,
                                  const SearchOptions& options) {
  file.document = changed_document(file, changes);
  const std::optional<Variant> changed = reread(std::move(file));
  return changed ? " " + traffic_sentence(*changed, options) : "";
}

SearchOptions with_one_loss_or_crash(SearchOptions options) {
  options.most_faults = 1;
  options.kinds = {find_fault_kind("lose"), find_fault_kind("crash")};
  return options;
}

// The goals on duplicates and losses that single faults violate.
struct SingleFaultHarms {
  MeasureList goals;
  bool is_complete = false;  // false: the faults may violate other goals too
};

SingleFaultHarms harms_at_first_job(const Variant& variant, const SearchOptions& faults) {
  const Variant searched = variant_to_search(variant, false);
  std::optional<Variant> first = variant_in(searched, scope_of_first(searched.board, 1));
  if (!first) return {};
  std::vector<Goal>& goals = first->goals;
  std::erase_if(goals, [](const Goal& goal) { return !counts_harm(*goal.measure); });
  if (goals.empty() || goals.size() > kMostSearchedGoals) return {};
  SearchOptions options = options_for(*first, faults);
  options.timings = Timings::none;
  options.most_schedules = 400;
  options.event_limit = 20'000;
  const SearchResult result = search(first->board, goals, options);
  SingleFaultHarms harms{{}, result.exhausted && result.fault.empty()};
  for (const Break& found : result.breaks) {
    const auto at = static_cast<std::size_t>(std::countr_zero(found.bit));
    // A run that was cut short may still apply a missing effect, but it cannot take back a duplicate.
    if (at < goals.size() &&
        (goals[at].measure->told_by == ToldBy::duplicate ||
         (judge_schedule(first->board, goals, options, found.faults) & kUnsettled) == 0)) {
      add_missing(harms.goals, {goals[at].measure});
    } else {
      harms.is_complete = false;
    }
  }
  return harms;
}

// The repair of one run may still duplicate or lose a job when a fault hits elsewhere. This adds the changes
// that prevent that, if it finds some. Returns the goals that stay violated.
SingleFaultHarms extend_to_other_faults(Repair& repair, const SearchOptions& faults) {
  SingleFaultHarms harms = harms_at_first_job(repair.design.variant, faults);
  if (harms.goals.empty() || !repair.screening.violated.empty()) return harms;
  ScreenOptions screen{faults};
  for (const Goal& goal : repair.design.variant.goals) {
    if (!counts_harm(*goal.measure) && !goal.measure->name.starts_with("applied"))
      screen.tolerated_in_search.push_back(goal.measure);
  }
  constexpr std::size_t kDesigns = 30;
  std::optional<QuickRepair> more = quick_repair(repair.design.variant, screen, can_be_set, kDesigns);
  if (!more || !more->repair.screening.violated_in_run.empty()) return harms;
  for (const MeasureKind* measure : more->repair.screening.violated) {
    if (!includes(screen.tolerated_in_search, measure)) return harms;
  }
  SingleFaultHarms left = harms_at_first_job(more->repair.design.variant, faults);
  if (!left.goals.empty()) return harms;
  repair.changes.insert(repair.changes.end(), more->repair.changes.begin(), more->repair.changes.end());
  repair.design = std::move(more->repair.design);
  repair.reliance = std::move(more->repair.reliance);
  return left;
}

std::string other_faults_sentence(const SingleFaultHarms& harms) {
  if (!harms.goals.empty())
    return "Another crash or lost message still violates " + goal_labels(harms.goals) +
           "; `ackboard search` shows it.";
  return harms.is_complete ? "The goals on duplicates and losses also pass with one short crash or lost "
                             "message at the first job."
                           : "Other faults were not all checked; `ackboard search` tries them.";
}

std::optional<VerifiedFix> suggested_fix(const QuickRepair& found, const Variant& variant,
                                         const Variant& file, const SearchOptions& options) {
  const Screening& screening = found.repair.screening;
  // A change that only moves a pair of faults to another moment passes the screen, which also tries no other
  // phase of a timer.
  if (options.most_faults >= (has_recovery(variant) ? 1 : 2) && screening.violated.empty()) {
    SearchOptions whole = options;
    whole.most_faults = std::min(options.most_faults, 2U);
    whole.tries_all_jobs = whole.needs_every_goal = false;
    whole.always_counts_work = whole.times_pairs_briefly = screening.first_jobs > 0;
    // The evidence then names the first jobs, and says what the file's own traffic does.
    const Variant& fixed = found.repair.design.searched;
    const std::optional<Variant> checked =
        screening.first_jobs > 0 ? variant_in(fixed, scope_of_first(fixed.board, screening.first_jobs))
                                 : fixed;
    if (!checked || conclusion_of(judge_search(*checked, whole)) != Conclusion::pass) return std::nullopt;
  }
  const SearchResult& result = screening.search.result;
  std::string tried = options.most_faults == 0 ? "the same run" : tried_schedules_text(result);
  if (tried.empty()) return std::nullopt;
  if (result.timings.safe > 0 && result.timings.broken == 0) tried += " and their races";
  const bool is_whole = screening.first_jobs == 0;
  if (!is_whole) tried += " at the first " + number_text(screening.first_jobs) + " jobs";
  const char* passes = is_whole ? "every goal passes." : "the goals on duplicates and losses pass.";
  VerifiedFix fix{{}, settings_of(found.repair), "Checked by simulating " + tried + " with this change: "};
  for (const Remedy& change : found.repair.changes) add_once(fix.advice, change.reason);
  fix.evidence += screening.violated.empty() ? passes
                                             : "it fixes " + goal_labels(found.fixed) + ", but not " +
                                                   goal_labels(screening.violated) + ".";
  if (!is_whole || (options.most_faults == 1 && result.reached_limit) || &variant != &file)
    fix.evidence += traffic_sentence_with(found.repair.changes, file, options);
  if (!found.repair.reliance.empty()) fix.evidence += " " + found.repair.reliance;
  return fix;
}

}  // namespace

std::string goal_labels(const std::vector<const MeasureKind*>& measures) {
  std::vector<std::string> labels;
  labels.reserve(measures.size());
  for (const MeasureKind* measure : measures)
    labels.push_back(in_quotes(measure != nullptr ? measure->label : "Settled"));
  return listed(labels);
}

std::optional<VerifiedFix> fix_for_run(const Variant& variant, std::uint64_t seed, const Context& context) {
  SearchOptions options;
  options.seed = seed;
  options.most_faults = 0;
  options.stop = context.interrupt;
  std::optional<QuickRepair> found = quick_repair(variant, {options, true}, can_be_set);
  if (!found) return std::nullopt;
  const SearchOptions faults = with_one_loss_or_crash(options);
  const SingleFaultHarms harms = extend_to_other_faults(found->repair, faults);
  std::optional<VerifiedFix> fix = suggested_fix(*found, variant, variant, options);
  if (fix) fix->evidence += " " + other_faults_sentence(harms);
  if (!fix || harms.goals.empty()) return fix;
  MeasureList before = harms_at_first_job(variant, faults).goals;
  add_missing(before, found->fixed);
  add_missing(before, found->repair.screening.violated);
  const auto is_new = [&before](const MeasureKind* harm) { return !includes(before, harm); };
  if (std::any_of(harms.goals.begin(), harms.goals.end(), is_new)) return std::nullopt;
  return fix;
}

std::optional<VerifiedFix> fix_for_search(const Variant& variant, const Variant& file,
                                          const SearchOptions& options) {
  const std::optional<QuickRepair> found = quick_repair(variant, {options, true}, can_be_set);
  return found ? suggested_fix(*found, variant, file, options) : std::nullopt;
}

std::vector<std::string> fix_sentences(const VerifiedFix& fix) {
  std::vector<std::string> sentences = fix.advice;
  for (const FixSetting& setting : fix.settings)
    sentences.push_back("Set " + usual_key(setting.path, KeyScope::part) + " to " + setting.value + ".");
  sentences.push_back(fix.evidence);
  return sentences;
}

}  // namespace ackboard
