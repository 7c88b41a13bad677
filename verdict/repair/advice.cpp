#include "verdict/repair/advice.hpp"

#include <algorithm>
#include <atomic>

#include "io/counterexample/counterexample.hpp"
#include "io/document/document.hpp"
#include "io/text/layout.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/usual_terms.hpp"
#include "io/values/value_text.hpp"
#include "sim/search/run_judge.hpp"
#include "verdict/repair/brief_repair.hpp"
#include "verdict/repair/traffic_check.hpp"
#include "verdict/search/recovery.hpp"
#include "verdict/search/scenario_search.hpp"
#include "verdict/search/search_words.hpp"

namespace ackboard {
namespace {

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

std::string evidence_for(const BriefRepair& found) {
  const Screening& screening = found.repair.screening;
  if (found.standing == BriefRepair::Standing::confirmed)
    return "The search passes with this change: no violation in " +
           tried_schedules_text(screening.search.result) + ".";
  return "This change removes the failure above, but the search has not confirmed it; `ackboard fix` checks "
         "it in full.";
}

// Whether the variant's own faults violate a goal only after the changes.
bool worsens_own_run(const Variant& variant, const std::vector<Remedy>& changes, SearchOptions options) {
  options.most_faults = 0;
  Screener screen(variant, {std::move(options)});
  const std::optional<TriedDesign> before = screen.read(variant.document, {}),
                                   after = screen.read(changed_document(variant, changes), changes);
  if (!before || !after) return true;
  const Screening old_run = screen.examine(*before, Timings::none),
                  new_run = screen.examine(*after, Timings::none);
  const auto is_judged = [](const Screening& run) {
    return run.passes || run.failure;
  };  // an endless run is not
  if (is_judged(old_run) && !is_judged(new_run)) return true;
  const MeasureList &known = old_run.violated_in_run, &now = new_run.violated_in_run;
  return std::any_of(now.begin(), now.end(),
                     [&known](const MeasureKind* each) { return !includes(known, each); });
}

// A change that has only met the first jobs may still fail under the file's backlog. Returns false if it
// does.
bool check_on_traffic(FixAdvice& fix, const Variant& fixed, SearchOptions options) {
  std::atomic<std::uint64_t> spent{0};
  options.threads = 1;
  options.spent_events = &spent;
  options.stop = [&spent, stop = options.stop] { return spent > kLimitsOfAdvice.events || (stop && stop()); };
  options.progress = nullptr;
  options.stage = nullptr;
  const SearchResult result = search_at_busiest_job(fixed.board, fixed.goals, options);
  options.stop = nullptr;
  if (!result.breaks.empty()) return false;
  fix.evidence += " " + traffic_sentence(fixed, options, result);
  return true;
}

std::optional<FixAdvice> advice_for(const Variant& variant, const Variant& in_file,
                                    const ScreenOptions& options, const JudgedSearch* failed) {
  const std::optional<BriefRepair> found = brief_repair(variant, options, kLimitsOfAdvice, failed);
  if (!found || (&in_file != &variant && worsens_own_run(in_file, found->repair.changes, options.search)))
    return std::nullopt;
  FixAdvice fix{{}, settings_of(found->repair), evidence_for(*found)};
  for (const Remedy& change : found->repair.changes) add_once(fix.advice, change.reason);
  fix.is_confirmed = found->standing == BriefRepair::Standing::confirmed;
  const Variant& fixed = found->repair.design.searched;
  if (!fix.is_confirmed && failed != nullptr &&
      searched_variant(*failed, variant).board.jobs < variant.board.jobs &&
      !check_on_traffic(fix, fixed, options_for(fixed, options.search)))
    return std::nullopt;
  if (!found->repair.caution().empty()) fix.evidence += " " + found->repair.caution();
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

std::optional<FixAdvice> fix_for_run(const Variant& variant, std::uint64_t seed, const Context& context) {
  SearchOptions options = search_options_of(seed, {}, context);
  options.stop = context.interrupt;
  return advice_for(variant, variant, {options, false}, nullptr);
}

std::optional<FixAdvice> fix_for_search(const Variant& variant, const Variant& in_file,
                                        const JudgedSearch& failed, const SearchOptions& options) {
  return advice_for(variant, in_file, {options, true}, &failed);
}

std::vector<std::string> fix_sentences(const FixAdvice& fix) {
  std::vector<std::string> sentences = fix.advice;
  if (!fix.is_confirmed) sentences.front().insert(0, "(unchecked) ");
  for (const FixSetting& setting : fix.settings)
    sentences.push_back("Set " + usual_key(setting.path, KeyScope::part) + " to " + setting.value + ".");
  sentences.push_back(fix.evidence);
  return sentences;
}

}  // namespace ackboard
