#include "cli/search.hpp"

#include <algorithm>

#include "cli/progress.hpp"
#include "cli/run.hpp"
#include "cli/search_extent.hpp"
#include "explain/story/story.hpp"
#include "io/scenario/open_values.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard {

SearchLimit::SearchLimit(std::optional<Duration> budget) : budget_(budget), start_(Clock::now()) {}

bool SearchLimit::reached(std::int64_t hundredths) const {
  return interrupted() || (budget_ && Clock::now() - start_ >= *budget_ / 100 * hundredths);
}

std::string cause_of_violation(const Variant& variant, const Goal& goal, std::uint64_t seed) {
  return first_cause(variant.board, goal, seed);
}

void find_fixes(ScenarioSearch& search, const SearchLimit& limit) {
  SearchOptions options = search.options;
  options.stop = [&limit] { return limit.reached(); };
  for (VariantSearch& each : search.variants) {
    if (each.broken.empty()) continue;
    // Failures under the fewest faults are the ones to fix first.
    options = options_for(*each.variant, options);
    options.most_faults = kMostFaults;
    for (const BrokenGoal& broken : each.broken)
      options.most_faults =
          std::min(options.most_faults, static_cast<std::uint32_t>(broken.found.fault_count()));
    each.fix = fix_for_search(*each.variant, options);
  }
}

ExitStatus status_of(const VariantSearch& variant, const ScenarioSearch& search) {
  switch (conclusion_of(variant)) {
    case Conclusion::pass:
      return ExitStatus::all_met;
    case Conclusion::fail:
      return ExitStatus::goal_missed;
    case Conclusion::inconclusive:
      return ExitStatus::inconclusive;
    case Conclusion::incomplete:
      return search.end == SearchEnd::interrupted ? ExitStatus::interrupted : ExitStatus::budget_ended;
    case Conclusion::error:
      break;
  }
  return ExitStatus::internal_fault;
}

ExitStatus status_of(const ScenarioSearch& search) {
  ExitStatus status = ExitStatus::all_met;
  for (const VariantSearch& variant : search.variants) status = worse(status, status_of(variant, search));
  return interrupted() ? worse(status, ExitStatus::interrupted) : status;
}

void explain_break(const Variant& variant, const SearchOptions& options, BrokenGoal& broken) {
  find_cause(variant.board, options, broken);
}

namespace {

BrokenGoal broken_goal(const Variant& variant, const SearchOptions& options, const Break& found) {
  BrokenGoal broken;
  broken.found = found;
  for (std::size_t at = 0; at < variant.goals.size(); ++at) {
    if (found.bit == std::uint64_t{1} << at) broken.goal = variant.goals[at];
  }
  for (const Injection& injection : found.faults) {
    broken.faults.push_back(fault_words(variant.board, injection));
  }
  explain_break(variant, options, broken);
  return broken;
}

std::optional<SingleFaults> count_faults(const Board& board, SearchOptions options) {
  const auto all = count_single_faults(board, options);
  if (!all || options.kinds_together.empty())
    return all ? std::optional(SingleFaults{*all, *all}) : std::nullopt;
  options.kinds = options.kinds_together;
  const auto together = count_single_faults(board, options);
  return together ? std::optional(SingleFaults{*all, *together}) : std::nullopt;
}

// Says how much there is to try, and returns of how many schedules in all that is; 0: not known.
double announce(const std::vector<Variant>& variants, const SearchLimit& limit, const ScenarioSearch& search,
                Console& console) {
  SearchOptions options = search.options;
  options.stop = [&limit] { return limit.reached(); };
  double expected = 0;
  bool all_known = true;
  for (const Variant& variant : variants) {
    const std::string name = printable(variant.name);
    if (has_open_values(variant)) continue;
    if (const auto single_faults = count_faults(variant.board, options_for(variant, options))) {
      console.error << paragraph("", announced_text(name, *single_faults, options.most_faults),
                                 console.error_style.columns);
      expected += expected_schedules(*single_faults, options.most_faults);
      continue;
    }
    all_known = false;
    // Faults can come at every moment of a run, and this one has no last moment.
    if (limit.reached() || limit.budget() || search.most_schedules) continue;
    console.error << name << " never finishes, even without a fault, so the search can take very long. "
                  << "Limit it with --budget 10s or --max-schedules 100000.\n";
  }
  if (search.most_schedules)
    return std::min(all_known ? expected : 1e18, static_cast<double>(*search.most_schedules));
  return all_known ? expected : 0;
}

// The cost of pairs grows with the cube of the number of single faults. With this many, they can take
// minutes.
bool fails_before_costly_pairs(const Variant& variant, SearchOptions options) {
  constexpr std::uint64_t kManySingleFaults = 2'500;
  options = options_for(variant, std::move(options));
  if (count_single_faults(variant.board, options).value_or(0) < kManySingleFaults) return false;
  options.most_faults = 1;
  options.timings = Timings::until_violation;
  options.progress = nullptr;
  return !search(variant.board, variant.goals, options).breaks.empty();
}

VariantSearch search_variant(const Variant& variant, SearchOptions options, bool may_skip_pairs) {
  const bool skips_pairs =
      may_skip_pairs && !has_open_values(variant) && fails_before_costly_pairs(variant, options);
  if (skips_pairs) options.most_faults = 1;
  VariantSearch one{judge_search(variant, options), &variant};
  one.skipped_pairs = skips_pairs;
  one.variant = &searched_variant(one, variant);
  for (const Break& found : one.result.breaks)
    one.broken.push_back(broken_goal(*one.variant, options, found));
  return one;
}

// Of `all` that the variants share: how many the next one may have when so many are `used`. What one does not
// need is left to those after it.
std::uint64_t share_of(std::uint64_t all, std::uint64_t used, std::size_t variant, std::size_t variants) {
  const std::uint64_t up_to_this = all / variants * variant + all % variants * variant / variants;
  return std::max<std::uint64_t>(up_to_this - std::min(used, up_to_this), 1);
}

SearchEnd end_of(const SearchResult& result) {
  if (result.exhausted || result.endless) return SearchEnd::finished;
  if (result.reached_limit) return SearchEnd::schedules;
  if (result.out_of_memory) return SearchEnd::memory;
  return interrupted() ? SearchEnd::interrupted : SearchEnd::budget;
}

// What engines found out that run this board otherwise is left aside: all is searched here then.
void take_part(SearchParts& parts, std::size_t variant, const Board& board, SearchOptions& options) {
  options.part = parts.part;
  options.parts = parts.parts;
  const bool is_alike = variant < parts.fingerprints.size() && variant < parts.given.size() &&
                        run_and_judge(board, options.seed, {}).fingerprint == parts.fingerprints[variant];
  options.given = is_alike ? parts.given[variant].get() : nullptr;
  if (parts.learned.size() <= variant) parts.learned.resize(variant + 1);
  options.learned = &parts.learned[variant];
}

}  // namespace

void search_variants(const std::vector<Variant>& variants, const SearchLimit& limit, std::int64_t hundredths,
                     ScenarioSearch& search, Console& console) {
  std::atomic<std::uint64_t> schedules{0};
  std::atomic<std::size_t> begun{0};
  SearchOptions options = search.options;
  // A variant that needs less than its share leaves the rest to those after it.
  options.stop = [&] {
    const std::int64_t share =
        hundredths * static_cast<std::int64_t>(begun) / static_cast<std::int64_t>(variants.size());
    return limit.reached(std::max<std::int64_t>(share, 1));
  };
  options.progress = [&schedules](std::uint64_t more) { schedules += more; };
  const double expected = announce(variants, limit, search, console);
  const ProgressLine line(console, [&](std::chrono::milliseconds passed) {
    return search_progress_text({schedules, passed, limit.budget(), expected, begun, variants.size()});
  });
  std::uint64_t judged = 0;
  for (const Variant& variant : variants) {
    ++begun;
    if (search.most_schedules)
      options.most_schedules = share_of(*search.most_schedules, judged, begun, variants.size());
    if (search.parts != nullptr) take_part(*search.parts, search.variants.size(), variant.board, options);
    search.variants.push_back(search_variant(variant, options, search.may_skip_pairs && !limit.budget()));
    const SearchResult& result = search.variants.back().result;
    judged += result.schedules();
    search.end = std::max(search.end, end_of(result));
  }
}

}  // namespace ackboard
